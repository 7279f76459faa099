/**
 * Breaks ties by a rule that is fixed in advance: first by the votes in earlier rounds, then by a given order
 * of the answers.
 */
import { assert } from '../../base/assert.ts'
import { range } from '../range.ts'
import type { BrokenTie, MethodSettings, RankedOutcome } from './types.ts'

/** Returns the order in which answers win ties. */
export function tieOrderOf({ answers, tieOrder }: MethodSettings): readonly number[] {
  const questionOrder = range(0, answers)
  assert(
    tieOrder === undefined || questionOrder.every((answer) => tieOrder.includes(answer)),
    'the order for ties has every answer',
  )
  return tieOrder ?? questionOrder
}

/**
 * Fills the seats from groups of equally ranked answers, best first. A tie needs breaking only if a group is
 * larger than the number of seats left. An answer without support takes no seat.
 */
export function fillSeats(
  ranking: RankedOutcome['ranking'],
  settings: MethodSettings,
  hasSupport: (answer: number) => boolean,
): Pick<RankedOutcome, 'seats' | 'ranking' | 'winners' | 'ties'> {
  const { seats = 1 } = settings
  const winners: number[] = []
  const ties: BrokenTie[] = []
  for (const equals of ranking) {
    const group = equals.filter(hasSupport)
    const left = seats - winners.length
    if (left === 0) break
    const order = tieOrderOf(settings).filter((answer) => group.includes(answer))
    const chosen = group.length > left ? order.slice(0, left) : group
    if (chosen !== group) ties.push({ answers: group, chosen, about: 'seat', by: 'order' })
    winners.push(...chosen)
  }
  return { seats, ranking, winners, ties }
}

/**
 * Sorts answers into groups of equal rank, best first. `compare` is negative if its first argument is the
 * better answer.
 */
export function groupByRank(
  answers: readonly number[],
  compare: (a: number, b: number) => number,
): RankedOutcome['ranking'] {
  const sorted = [...answers].sort(compare)
  const groups: number[][] = []
  for (const answer of sorted) {
    const last = groups.at(-1)
    if (last !== undefined && compare(last[0]!, answer) === 0) last.push(answer)
    else groups.push([answer])
  }
  return groups
}
