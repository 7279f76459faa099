/** Tells a registrar how a removal changes the quorum and the majorities. */

import type { Client } from '../../../../client/connection/client.ts'
import { votesText } from '../../../../client/format/votes.ts'
import { dependsOnEligible } from '../../../../client/rules/lines.ts'
import { lowerHurdles } from '../../../../client/verdict/eligible.ts'
import { sumBigInts, sumOf } from '../../../../core/base/collections.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import { eligibleOf } from '../../../../core/ledger/record/course.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { oneLine } from '../../base/format/text.ts'
import { recordsIn } from '../../network/queries/records.ts'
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
  const contest = group.addsUp ? recordsIn(group.live) : [record]
  const rolls = contest.map(eligibleOf)
  const roll = {
    ...eligibleOf(record)!,
    voters: sumOf(rolls, (eligible) => eligible?.voters ?? 0),
    totalWeight: sumBigInts(rolls, (eligible) => eligible?.totalWeight ?? 0n),
  }

  return lowerHurdles({ rules, roll }, { voters: 1, weight }).map(({ question, counts, before, after }) => {
    // The numbers are unknown while an electorate has no roll.
    const text = (needed: bigint): string =>
      rolls.includes(undefined) ? '?' : votesText(needed, counts === 'weights' ? rules.weightScale : 1)
    const name = question === undefined ? record.draft.name : record.draft.questions[question]!.question
    const values = { name: oneLine(name), before: text(before), after: text(after) }
    return say.spares[question === undefined ? 'quorum' : 'majority'](values)
  })
}
