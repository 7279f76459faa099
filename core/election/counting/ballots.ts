/**
 * Sorts ballots into valid, blank and invalid ones. Identical ballots are grouped, because a counting method
 * only needs to know how often each ballot occurs.
 */
import { assert } from '../../base/index.ts'
import type { Ballot, Outcome, Settings } from './types.ts'

/**
 * A group of identical ballots: their content, as converted by the counting method, and how many there are.
 */
export interface Group<T> {
  readonly content: T
  readonly count: number
}

export interface SortedBallots<T> extends Pick<Outcome, 'valid' | 'blank' | 'invalid'> {
  readonly groups: readonly Group<T>[]
}

/**
 * Sorts ballots into valid, blank and invalid ones. `read` returns undefined for an invalid ballot, and is
 * never called for a blank ballot (all zeros).
 */
export function sortBallots<T>(
  ballots: readonly Ballot[],
  { answers }: Pick<Settings, 'answers'>,
  read: (ballot: Ballot) => T | undefined,
): SortedBallots<T> {
  const groups = new Map<string, { readonly content: T | undefined; count: number }>()
  const invalid: number[] = []
  let blank = 0
  for (const [place, ballot] of ballots.entries()) {
    assert(ballot.length === answers, 'a ballot has a number for each answer')
    if (ballot.every((number) => number === 0)) {
      blank++
      continue
    }
    const key = ballot.join()
    const group = groups.get(key) ?? { content: read(ballot), count: 0 }
    group.count++
    groups.set(key, group)
    if (group.content === undefined) invalid.push(place)
  }
  return {
    groups: [...groups.values()].filter((group): group is Group<T> => group.content !== undefined),
    valid: ballots.length - blank - invalid.length,
    blank,
    invalid,
  }
}

/**
 * Returns the answers from best to worst rank. Undefined unless the ballot uses the ranks 1, 2, 3 and so on,
 * each once and without gaps.
 */
export function strictRanking(ballot: Ballot): readonly number[] | undefined {
  const ranking = clearRanking(ballot)
  return ranking?.length === ballot.filter((place) => place > 0).length ? ranking : undefined
}

/**
 * Returns the answers from best to worst rank, stopping before the first rank that is missing or used twice.
 * Undefined if rank 1 is missing or used twice.
 */
export function clearRanking(ballot: Ballot): readonly number[] | undefined {
  const ranking: number[] = []
  for (let place = 1; place <= ballot.length; place++) {
    const answer = ballot.indexOf(place)
    if (answer === -1 || ballot.includes(place, answer + 1)) break
    ranking.push(answer)
  }
  return ranking.length === 0 ? undefined : ranking
}
