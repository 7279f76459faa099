/** Types and helpers for the rankings, grades or points that are read from a file. */
import type { Refusal, Result } from '../../../core/base/index.ts'
import type { Ballot, CountSettings } from '../../../core/election/counting/index.ts'
import type { ReadOptions } from '../reading/read.ts'

export interface Rankings {
  readonly title?: string
  readonly answers: readonly string[]
  /** Each ballot has a number for each answer: a place, a grade or points. */
  readonly ballots: readonly Ballot[]
  /** The line or row number of each ballot. Missing if the format has no separate line for each ballot. */
  readonly lines?: readonly number[]
  /** The number of answers that win, if the file specifies it. */
  readonly seats?: number
  /** Names of the grades, best first, if the file has them. */
  readonly grades?: readonly string[]
  /** The counting rules of the election, if the file is an archive. */
  readonly settings?: CountSettings
  /** Lines that tell the user how the file was read. */
  readonly account: readonly string[]
  /** Whether the user should compare `account` with the file before anything is counted. */
  readonly isDoubtful: boolean
}

export interface RankingOptions extends ReadOptions {
  /** The words for grades or places in the file, best first. */
  readonly grades?: readonly string[]
}

export type RankingsRefusal = Refusal<string>
export type ReadRankings = Result<Rankings, RankingsRefusal>

/** A ranking that `count` voters cast. `places` lists the answers in each place, best first. */
export interface CountedRanking {
  readonly count: number
  readonly places: readonly (readonly number[])[]
}

/**
 * Returns one ballot for each voter, by repeating each ranking `count` times. The copies of a ranking share
 * one array, so that millions of ballots fit in memory.
 */
export function ballotsOf(rankings: readonly CountedRanking[], answers: number): readonly Ballot[] {
  return rankings.flatMap(({ count, places }) => {
    const ballot = Array.from({ length: answers }, () => 0)
    // An answer that is named twice keeps its better place.
    for (const [place, equal] of places.entries())
      for (const answer of equal) if (ballot[answer] === 0) ballot[answer] = place + 1
    return Array.from({ length: count }, () => ballot)
  })
}

/** Returns default names for answers: "answer 1", "answer 2" and so on. */
export function numbered(answers: number): readonly string[] {
  return Array.from({ length: answers }, (_, i) => `answer ${i + 1}`)
}
