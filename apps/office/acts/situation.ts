/** Says how a vote stands, and what an officer can do now or why not, as plain data for commands and programs. */

import type { CertifiedGenesis } from '../../../client/types.ts'
import { mapValues } from '../../../core/base/collections.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { present } from '../../../core/base/present.ts'
import { type TranslatableMessage, textOf } from '../base/diagnostics/message.ts'
import { localTime } from '../base/format/local-time.ts'
import { oneLine } from '../base/format/text.ts'
import type { NetworkConnection } from '../network/connection.ts'
import { uuidsOf } from '../network/queries/records.ts'
import type { Asker, Offer, Scope } from './offer.ts'
import { fetchOffers } from './offers.ts'
import type { ChangeScope } from './requests/changes.ts'
import { readGroupForActs } from './requests/subjects.ts'
import type { PossibleAct, RefusedAct, Situation } from './situation-types.ts'
import { readDecisions } from './succession.ts'

/** Reads the situation of an election, a poll or a series for the holder of these keys. */
export async function fetchSituation(
  connection: Pick<NetworkConnection, 'client' | 'trust'> & { readonly genesis: CertifiedGenesis },
  id: string,
  keys: Pick<Asker, 'administrator' | 'registrar'>,
): Promise<Situation> {
  const [group, decisions] = await Promise.all([
    readGroupForActs(connection.client, id),
    readDecisions(connection),
  ])
  const { status, waitsFor } = group.selected.length > 1 ? group.slowest : group.selected[0]!
  const asker = { ...keys, decisions, genesis: connection.genesis, now: Date.now() }
  const offers: Readonly<Record<string, Offer<Partial<ChangeScope> & Scope>>> = await fetchOffers(
    connection,
    id,
    group,
    asker,
  )
  return {
    status,
    ...present({ waitsFor }),
    acts: mapValues(offers, toPlainAct),
  }
}

function toPlainAct(offer: Offer<Partial<ChangeScope> & Scope>): PossibleAct | RefusedAct {
  if (!offer.ok) {
    const { code, message } = offer.error
    const values = mapValues(offer.error.values, (value) =>
      typeof value === 'function' ? textOf(value as TranslatableMessage) : value,
    )
    return { isPossible: false, code, message, values }
  }

  const { members, range, suggested, candidates } = offer.value
  const closing =
    range && suggested?.kind === 'move'
      ? { from: isoTime(range.from), to: isoTime(range.to), suggested: isoTime(suggested.to) }
      : undefined
  return {
    isPossible: true,
    elections: uuidsOf(members),
    ...present({ closing, candidates: candidates?.map(({ name }) => name) }),
  }
}

/** Words a situation for a terminal: first the possible acts, and then each reason once, with the acts that it bars. */
export function describeSituation({ status, waitsFor, acts }: Situation): readonly string[] {
  const possible: string[] = []
  const refused = new Map<string, string[]>()
  for (const [name, act] of Object.entries(acts))
    if (act.isPossible) possible.push(`  ${name}${describeRange(act)}`)
    else refused.getOrInsert(act.message, []).push(name)

  return [
    `Status: ${status}.${waitsFor ? ` It waits for: ${waitsFor}.` : ''}`,
    '',
    possible.length > 0 ? 'This officer can now:' : 'This officer can do nothing now.',
    ...possible,
    '',
    'This officer cannot now:',
    ...Array.from(refused, ([reason, names]) => `  ${names.join(', ')}: ${reason}`),
  ]
}

function describeRange({ closing, candidates }: PossibleAct): string {
  const at = (time: string): string => localTime(Date.parse(time))
  if (closing) return `: to a time between ${at(closing.from)} and ${at(closing.to)}`
  return candidates ? `: ${oneLine(candidates.join(', '))}` : ''
}
