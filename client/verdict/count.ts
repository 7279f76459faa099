/** Gives the verdict on a ranked or graded question, with the lot if the question has one for its ties. */

import { countFrom, countWhere, intersect, unique } from '../../core/base/lists.ts'
import { memoize } from '../../core/base/memoize.ts'
import { type DecisiveTie, findDecisiveTie } from '../../core/election/counting/decisive-tie.ts'
import { testMargin } from '../../core/election/counting/margins.ts'
import type { BrokenTie } from '../../core/election/counting/types.ts'
import { statedMethod } from '../../core/election/numbers/stated-method.ts'
import { type CountedNumbers, countNumbers, isByLot } from '../counting/count-numbers.ts'
import { withdrawnAnswers } from './rows.ts'
import type { CountVerdict, DecidedNumbers } from './types.ts'

export type RuledNumbers = Omit<DecidedNumbers, 'verdict'>

/** Counts a ranked or graded question by its rule, without the withdrawn answers. */
export function countByRule(
  { question, ballots, rule, withdrawn }: RuledNumbers,
  tieOrder?: readonly number[],
): CountedNumbers | undefined {
  return countNumbers(question, ballots, {
    ...(rule.kind === 'ranked' && { mistakes: rule.mistakes }),
    ...(withdrawn.length > 0 && { withdrawn: withdrawnAnswers(withdrawn) }),
    ...(tieOrder && { tieOrder }),
  })
}

/** Turns the count of {@link countByRule} into a verdict. A lot must name all tied answers to decide. */
export function countVerdict(
  ruled: RuledNumbers,
  first: CountedNumbers,
  invalid: bigint,
  lot: readonly number[] = [],
): CountVerdict {
  const counted = statedMethod(ruled.question)?.hasLot ? countWithLot(ruled, first, lot) : first
  // Paper ballots that registrars stated as invalid have no content. They are numbered after all others.
  const onPaper = countFrom(ruled.ballots.length, Number(invalid))
  const outcome = { ...counted.outcome, invalid: [...counted.outcome.invalid, ...onPaper] }
  const status = counted.openTie ? 'tied' : outcome.winners.length === 0 ? 'nobody' : 'elected'
  return { kind: 'count', status, counted: { ...counted, outcome } }
}

function countWithLot(ruled: RuledNumbers, first: CountedNumbers, drawn: readonly number[]): CountedNumbers {
  const tie = findDecisiveTie(first, ruled.ballots)
  if (tie === undefined) return { ...first, lot: [] }

  const lot = intersect(drawn, tie.answers)
  if (lot.length < tie.answers.length) return cutAtTie(first, tie)
  return { ...countByRule(ruled, unique([...lot, ...first.answers.keys()]))!, lot }
}

/** Returns the ties of a count that a result speaks of: all that may have changed who wins. */
export const listDecidingTies: (decided: DecidedNumbers) => readonly BrokenTie[] = memoize(
  ({ verdict, ballots }: DecidedNumbers) => {
    if (verdict.kind !== 'count') return []
    const { counted } = verdict
    const { lot, openTie, outcome } = counted
    // The search for the lot has already told the ties by order apart.
    const ties = outcome.ties.filter((tie) => lot === undefined || tie.by !== 'order' || isByLot(tie, lot))
    if (ties.length === 0 || openTie || outcome.kind !== 'rounds') return ties
    // The test follows every choice at every tie, and is not firm if that takes too many steps.
    return testMargin(counted, ballots, { tooMany: 0, tooFew: 0 }) === 'firm' ? [] : ties
  },
)

/** Cuts a count off at its open tie, so that no screen shows what the order of the answers would decide. */
export function cutAtTie(counted: CountedNumbers, { certain, ...tie }: DecisiveTie): CountedNumbers {
  const { answers } = tie
  const { winners, ties } = counted.outcome
  const isOpen = ({ by, answers: tied }: BrokenTie): boolean =>
    by === 'order' && countWhere(tied, (answer) => answers.includes(answer)) > 1
  const open = Math.max(0, ties.findIndex(isOpen))
  const outcome = { ...counted.outcome, winners: certain, ties: ties.slice(0, open) }
  const tied = { ...counted, outcome, lot: [], openTie: { ...tie, seats: winners.length - certain.length } }
  if (outcome.kind !== 'rounds') return tied

  const [chosen] = ties[open]!.chosen
  const last = outcome.rounds.findIndex(({ excluded, transfer }) => (excluded ?? transfer?.from) === chosen)
  const { votes } = outcome.rounds.at(last)!
  const rounds = [...outcome.rounds.slice(0, last), { votes, elected: [], remaining: [] }]
  return { ...tied, outcome: { ...outcome, rounds } }
}

/** Returns a count without winners. It keeps the tables that programs expect. */
export function withoutWinners(counted: CountedNumbers): CountedNumbers {
  const outcome = { ...counted.outcome, winners: [] }
  if (outcome.kind !== 'rounds') return { ...counted, outcome }
  const rounds = outcome.rounds.map((round) => ({ ...round, elected: [], remaining: [] }))
  return { ...counted, outcome: { ...outcome, rounds } }
}
