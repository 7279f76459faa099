/** Tells a registrar how a removal changes the rules that depend on the eligible voters, or on the ballots. */

import { votesText } from '../../../../client/format/index.ts'
import { type Client, currentRecords } from '../../../../client/index.ts'
import { dependsOnEligible } from '../../../../client/rules/index.ts'
import { lowerHurdles } from '../../../../client/verdict/index.ts'
import {
  closingOf,
  companionOf,
  type ElectionRecord,
  eligibleOf,
  isVoid,
  provisionsOf,
} from '../../../../core/ledger/index.ts'
import type { TranslatableMessage } from '../../diagnostics/message.ts'
import type { Problem } from '../../diagnostics/problem.ts'
import { oneLine } from '../../format/text.ts'
import type { AnyRequested } from '../../reading/chain/request-status.ts'
import { readGroupForActs } from './subjects.ts'

/** Returns a line for each such quorum and majority. Those of a poll are shares of all its electorates. */
export async function fetchLoweredHurdles(
  client: Client,
  record: ElectionRecord,
  weight: bigint,
): Promise<readonly TranslatableMessage[]> {
  const { rules } = companionOf(record)
  if (rules === undefined || !dependsOnEligible(rules)) return []
  const group = await readGroupForActs(client, record.draft.uuid)
  const contest = group.kind === 'poll' ? currentRecords(group).filter((one) => !isVoid(one)) : [record]
  const rolls = contest.map(eligibleOf)
  const roll = {
    ...eligibleOf(record)!,
    voters: rolls.reduce((sum, one) => sum + (one?.voters ?? 0), 0),
    totalWeight: rolls.reduce((sum, one) => sum + (one?.totalWeight ?? 0n), 0n),
  }

  return lowerHurdles({ rules, roll }, { voters: 1, weight }).map(({ question, counts, before, after }) => {
    // The numbers are unknown while an electorate has no roll.
    const text = (needed: bigint): string =>
      rolls.includes(undefined) ? '?' : votesText(needed, counts === 'weights' ? rules.weightScale : 1)
    const name = question === undefined ? record.draft.name : record.draft.questions[question]!.question
    const values = { name: oneLine(name), before: text(before), after: text(after) }
    return (t) => t.spares[question === undefined ? 'quorum' : 'majority'](values)
  })
}

/** Warns if the removal of a voter with a ballot would leave fewer ballots than the draft asks for. */
export function shortageWarnings({ record, request }: AnyRequested): readonly Problem[] {
  const { draft, voted } = record
  if (request.change.kind !== 'remove' || voted <= 1) return []

  const name = oneLine(draft.name)
  const { leastBallots = 0, closing } = provisionsOf(record)
  if (voted === leastBallots)
    return [{ code: 'ballots-too-few', message: (t) => t.spares.uncounted({ name, least: leastBallots }) }]

  // The ledger checks `leastVoters` only when it brings the closing forward.
  const least = closingOf(record) < draft.closesAt ? (closing?.leastVoters ?? 0) : 0
  if (voted > least || voted < leastBallots) return []
  return [{ code: 'ballots-exposed', message: (t) => t.spares.exposed({ name, least }) }]
}
