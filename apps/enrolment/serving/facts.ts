/**
 * Gets the facts that an enrolment server needs from the network: the election, its registrars and its
 * exchanges. A quorum of the validators has certified these facts. The server saves them in its directory, so
 * that it can restart while the network is unreachable.
 */

import { join } from 'node:path'
import * as z from 'zod'
import type { Client } from '../../../client/connection/client.ts'
import { memberFor } from '../../../client/group/member.ts'
import { fromJson, toHex } from '../../../core/base/bytes.ts'
import { present } from '../../../core/base/present.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { cancellationOf, provisionsOf } from '../../../core/ledger/record/course.ts'
import { registrarsOf } from '../../../core/ledger/record/registrars.ts'
import { hasEndedWithoutResult, statusOf } from '../../../core/ledger/record/status.ts'
import { fetchEnrolled } from '../../office/acts/roll/enrolled-papers.ts'
import { OfficeError } from '../../office/base/error.ts'
import { readInput, replaceFile } from '../../office/base/files/read-write.ts'
import { requireEligible } from '../../office/importing/drafts/eligible.ts'
import { nameOf } from '../../office/network/party-names.ts'
import { mayNamePapers } from '../../office/network/queries/papers.ts'
import { recordsIn } from '../../office/network/queries/records.ts'
import { requireCurrent } from '../../office/network/require-version.ts'
import { asPaper } from '../../office/register/codes/shared-codes.ts'
import { listPreparedExchanges, SERIES } from '../entries/terms.ts'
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
  series: SERIES.exactOptional(),
  weightScale: z.int().min(1).exactOptional(),
})

export type ElectionFacts = Readonly<z.infer<typeof FACTS>>

/**
 * Reads the facts from the network. Undefined while the trustees are still making the keys of the exchanges.
 */
export async function readFacts(
  client: Pick<Client, 'election' | 'exchanges' | 'genesis' | 'group'>,
  uuid: string,
): Promise<ElectionFacts | undefined> {
  const papers = mayNamePapers(uuid) ? await fetchEnrolled(client, uuid) : []
  const live = papers.filter((paper) => !hasEndedWithoutResult(paper))
  const election = await client.election((live[0] ?? papers[0])?.uuid ?? uuid)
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
  const { series: stated, codesId, membership } = memberFor(record)
  if (provisionsOf(record).spares !== undefined || (stated && codesId !== membership?.id))
    throw new OfficeError(
      'draft-invalid',
      `election ${uuid} has spare codes or belongs to a meeting, so a registrar must make its codes. ` +
        'For log-ins, draft an election with "logIn: true"',
    )
  if (stated !== undefined && papers.length === 0)
    throw new OfficeError('draft-invalid', `${uuid} is one ballot paper; give the id of all, ${codesId}`)
  for (const paper of [record, ...recordsIn(live)]) requireEligible(paper)

  const series = membership && asPaper(membership)?.series
  const genesis = await client.genesis()
  const exchanges = series ? [] : listPreparedExchanges(await client.exchanges(election))
  return (
    exchanges && {
      election: uuid,
      electionName: series?.name ?? draft.name,
      opensAt: draft.opensAt,
      exchanges,
      ...present({ series, weightScale: companionOf(record).rules?.weightScale }),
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
