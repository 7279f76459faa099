/**
 * Limits how many ballots one credential may cast per minute of block time. The board keeps every ballot, so
 * without a limit one voter could fill the validators' disks. There is no limit on a credential's total
 * number of ballots, because someone who stole the credential could use up that allowance and lock the voter
 * out.
 *
 * The election's record stores the minute in which the latest ballot was cast, and the board position of the
 * first ballot in that minute. The count for each voter can be derived from the board, so it is not stored.
 */
import { ok, refuse } from '../../base/index.ts'
import { MAX_BALLOTS_PER_MINUTE } from '../limits.ts'
import type { Checked } from './transaction.ts'

/** Numbers of ballots, by the voter's place on the roll. */
export type BallotCounts = ReadonlyMap<number, number>

/** How many ballots each voter has cast in the minute in which the latest ballot was cast. */
export interface RecentBallots {
  /** Minutes since 1970. */
  readonly minute: number
  /** Position on the board of the minute's first ballot. */
  readonly from: number
  /**
   * One map of ballot counts for each block in this minute. With a single map, each new block would have to
   * copy all the counts.
   */
  readonly counts: readonly BallotCounts[]
}

export const NO_RECENT_BALLOTS: RecentBallots = { minute: 0, from: 0, counts: [] }

const minuteOf = (time: number): number => Math.floor(time / 60_000)

/** Counts the ballots that a voter cast in earlier blocks within the same minute as `time`. */
export function recentBallotsOf({ minute, counts }: RecentBallots, place: number, time: number): number {
  if (minute !== minuteOf(time)) return 0
  return counts.reduce((sum, ofBlock) => sum + (ofBlock.get(place) ?? 0), 0)
}

/** Checks that a voter who has cast `ballots` ballots in this minute may cast another. */
export function checkBallotRate(ballots: number): Checked {
  return ballots < MAX_BALLOTS_PER_MINUTE
    ? ok(undefined)
    : refuse(
        'too-often',
        `this credential has cast ${MAX_BALLOTS_PER_MINUTE} ballots in this minute; send the ballot again in a minute`,
      )
}

/**
 * Adds the ballot counts of a block at `time`. `position` is the board position of the block's first ballot.
 */
export function withRecent(
  recent: RecentBallots,
  counts: BallotCounts,
  position: number,
  time: number,
): RecentBallots {
  const minute = minuteOf(time)
  return minute === recent.minute
    ? { ...recent, counts: [...recent.counts, counts] }
    : { minute, from: position, counts: [counts] }
}

/**
 * Rebuilds each voter's number of recent ballots after a restart, from the board's ballots at position `from`
 * and later.
 */
export function loadRecent(
  minute: number,
  from: number,
  length: number,
  voterAt: (position: number) => number,
): RecentBallots {
  if (minute === 0) return NO_RECENT_BALLOTS
  const counts = new Map<number, number>()
  for (let position = from; position < length; position++) {
    const place = voterAt(position)
    counts.set(place, (counts.get(place) ?? 0) + 1)
  }
  return { minute, from, counts: [counts] }
}
