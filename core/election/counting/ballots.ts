/**
 * Sorts ballots into valid, blank and invalid ones. Identical ballots are grouped, because a counting method
 * only needs to know how often each ballot occurs.
 */
import { assert } from '../../base/assert.ts'
import { range } from '../range.ts'
import type { CountOutcome, MethodSettings, NumbersBallot } from './types.ts'

/**
 * A group of identical ballots: their content, as converted by the counting method, and how many there are.
 */
export interface BallotGroup<T> {
  readonly content: T
  readonly count: number
}

export interface SortedBallots<T> extends Pick<CountOutcome, 'valid' | 'blank' | 'invalid'> {
  readonly groups: readonly BallotGroup<T>[]
}

/**
 * Sorts ballots into valid, blank and invalid ones. `read` returns undefined for an invalid ballot, and is
 * never called for a blank ballot.
 */
export function sortBallots<T>(
  ballots: readonly NumbersBallot[],
  settings: MethodSettings,
  read: (ballot: NumbersBallot) => T | undefined,
): SortedBallots<T> {
  const groups = new Map<string, { readonly content: T | undefined; count: number }>()
  const invalid: number[] = []
  const remaining = remainingAnswers(settings)
  let blank = 0

  for (const [index, ballot] of ballots.entries()) {
    assert(ballot.length === settings.answers, 'a ballot has a number for each answer')
    if (remaining.every((answer) => ballot[answer] === 0)) {
      blank++
      continue
    }
    const key = ballot.join()
    const group = groups.get(key) ?? { content: read(ballot), count: 0 }
    group.count++
    groups.set(key, group)
    if (group.content === undefined) invalid.push(index)
  }

  return {
    groups: [...groups.values()].filter((group): group is BallotGroup<T> => group.content !== undefined),
    valid: ballots.length - blank - invalid.length,
    blank,
    invalid,
  }
}

/** Lists the answers that are not withdrawn. */
export function remainingAnswers({ answers, withdrawn = [] }: MethodSettings): readonly number[] {
  return range(0, answers).filter((answer) => !withdrawn.includes(answer))
}

/** Returns each answer's rank on a ballot. Unranked answers share a rank after all others. */
export function ranksOf(ballot: NumbersBallot): readonly number[] {
  return ballot.map((rank) => (rank === 0 ? Number.POSITIVE_INFINITY : rank))
}
