/** Decides the results that a declaration would fix, with the lots for their ties. */

import type { Member } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import { currentRecords } from '../../../../client/queries/group.ts'
import { addFigures, recordFigures } from '../../../../client/queries/record-figures.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { type OpenTie, openTies, withLot } from '../../../../client/verdict/lots.ts'
import type { DecidedElection } from '../../../../client/verdict/types.ts'
import { includesAny, intersect } from '../../../../core/base/lists.ts'
import type { ElectionRecord, Lot } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { requireSameQuestions } from '../../network/queries/polls.ts'
import { recordsIn } from '../../network/queries/records.ts'
import { electionName } from '../requests/faults.ts'

/** The elections that have one verdict: the electorates of a poll, or else a single election. */
export interface DeclaredContest {
  /** The uuid of the first of them. It names the contest. */
  readonly election: string
  readonly records: readonly ElectionRecord[]
  readonly members: readonly Member[]
  readonly lots: readonly Lot[]
  /** What the votes and `lots` decide. */
  readonly decision: DecidedElection
  /** The ties that `lots` leave open. */
  readonly ties: readonly OpenTie[]
  /** Whether uncertain ballots could change a verdict, so that it needs their acceptance. */
  readonly isUncertain: boolean
}

/** The drawn lots of each contest, by its `election`. `withLot` adds one. */
export type DrawnLots = Readonly<Record<string, readonly Lot[]>>

/**
 * Returns the contests whose results are provisional, as if the uncertain ballots of the elections `accepted`
 * were accepted. Fails if a lot fits no tie, or a poll has no sum.
 */
export function contestsOf(
  group: GroupModel,
  drawn: DrawnLots = {},
  accepted: readonly ElectionRecord[] = [],
): readonly DeclaredContest[] {
  const { addsUp, contests } = group
  if (addsUp) requireSameQuestions(currentRecords(group))
  return contests.flatMap((electorates) => {
    const members = electorates.filter(({ status }) => status === 'tallied')
    const [first] = members
    if (first === undefined) return []

    const election = first.uuid
    const records = recordsIn(members)
    const counted = addsUp
      ? addFigures(recordsIn(electorates).map(recordFigures))!
      : recordFigures(first.record)
    const figures: ElectionFigures = includesAny(accepted, records)
      ? { ...counted, isAccepted: true }
      : counted

    const lots = drawn[election] ?? []
    const unfit = lots.find((lot) => !fitsTies(figures, lot))
    if (unfit !== undefined)
      throw new Refusal(
        'lot-unfit',
        say.changeError.lotUnfit({ election: electionName(first), question: unfit.question + 1 }),
      )

    const decided = decide({ ...figures, lots })
    const isUncertain = decided.questions.some((question) => question.isUncertain)
    // A declaration accepts no ballots that cannot change a verdict.
    const harmless = !isUncertain && decided.uncertain
    const decision = harmless ? { ...decided, uncertain: { ...harmless, isAccepted: false } } : decided
    return {
      election,
      records,
      members,
      lots,
      decision,
      ties: openTies(decision),
      isUncertain,
    }
  })
}

/** Whether a lot orders all answers of a tie and no others. In a budget, it may go on with the next ties. */
function fitsTies(figures: ElectionFigures, { question, order }: Lot): boolean {
  let used: readonly Lot[] = []
  for (const _ of order) {
    const tie = openTies(decide({ ...figures, lots: used })).find((open) => open.question === question)
    if (!tie?.answers.every((answer) => order.includes(answer))) break
    used = withLot(used, { question, order: intersect(order, tie.answers) })
  }
  return used[0]?.order.length === order.length
}
