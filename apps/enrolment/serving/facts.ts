/**
 * Gets the facts that an enrolment server needs from the network: the election, its registrars and its
 * exchanges. A quorum of the validators has certified these facts. The server saves them in its directory, so
 * that it can restart while the network is unreachable.
 */

import { join } from 'node:path'
import * as z from 'zod'
import type { Client } from '../../../client/index.ts'
import { fromJson, present, toHex } from '../../../core/base/index.ts'
import {
  cancellationOf,
  companionOf,
  hasEndedWithoutResult,
  provisionsOf,
  registrarsOf,
  statusOf,
} from '../../../core/ledger/index.ts'
import { OfficeError, readInput, replaceFile } from '../../office/base/index.ts'
import { requireEligible } from '../../office/importing/index.ts'
import { nameOf, requireCurrent } from '../../office/network/index.ts'
import { listPreparedExchanges } from '../entries/terms.ts'
import { FACTS_BYTES_MAX } from '../limits.ts'

const FACTS = z.object({
  election: z.string(),
  electionName: z.string(),
  /** When the election opens, in milliseconds since 1970. */
  opensAt: z.number(),
  /** Public keys of the registrars in hexadecimal, with their names. */
  registrars: z.array(z.tuple([z.string(), z.string()]).readonly()).readonly(),
  /** Each exchange as a Belenios election in JSON. */
  exchanges: z.array(z.string()).readonly(),
  weightScale: z.int().min(1).exactOptional(),
})

export type ElectionFacts = Readonly<z.infer<typeof FACTS>>

/**
 * Reads the facts from the network. Undefined while the trustees are still making the keys of the exchanges.
 */
export async function readFacts(
  client: Pick<Client, 'election' | 'exchanges' | 'genesis'>,
  uuid: string,
): Promise<ElectionFacts | undefined> {
  const election = await client.election(uuid)
  const { record } = election
  const { draft, reason } = record
  requireCurrent([record])

  const cancelled = cancellationOf(record)
  if (cancelled !== undefined)
    throw new OfficeError('election-cancelled', `election ${uuid} was cancelled: ${cancelled.request.reason}`)
  if (hasEndedWithoutResult(record))
    throw new OfficeError(
      'election-abandoned',
      `election ${uuid} ${statusOf(record) === 'failed' ? 'has failed' : 'was abandoned'}: ${reason ?? 'no reason is given'}`,
    )
  if (provisionsOf(record).spares !== undefined || companionOf(record).series !== undefined)
    throw new OfficeError(
      'draft-invalid',
      `election ${uuid} has spare codes or belongs to a series, so a registrar must make its codes. ` +
        'For log-ins, draft a single election with "logIn: true"',
    )
  requireEligible(record)

  const genesis = await client.genesis()
  const exchanges = listPreparedExchanges(await client.exchanges(election))
  return (
    exchanges && {
      election: uuid,
      electionName: draft.name,
      opensAt: draft.opensAt,
      exchanges,
      ...present({ weightScale: companionOf(record).rules?.weightScale }),
      registrars: registrarsOf(record).map((key) => [toHex(key), nameOf(genesis, 'registrar', key)]),
    }
  )
}

const fileIn = (directory: string): string => join(directory, 'election.json')

export async function saveFacts(directory: string, facts: ElectionFacts): Promise<void> {
  await replaceFile(fileIn(directory), `${JSON.stringify(facts)}\n`)
}

/**
 * Reads the facts that the enrolment server has saved. Returns undefined if there are none for this election.
 */
export async function loadFacts(directory: string, election: string): Promise<ElectionFacts | undefined> {
  const { data } = FACTS.safeParse(await loadSavedJson(fileIn(directory)))
  return data?.election === election ? data : undefined
}

/** Reads a small JSON file that the server has saved. Returns undefined if it is missing or damaged. */
export function loadSavedJson(path: string): Promise<unknown> {
  return readInput(path, FACTS_BYTES_MAX).then(fromJson, () => undefined)
}
