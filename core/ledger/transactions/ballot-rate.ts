/**
 * The limit on the ballots of one credential in one minute of block time. The board keeps every ballot, so
 * without a limit one voter could fill the validators' disks. A credential's total number of ballots has no
 * limit, because a thief of the credential could exhaust such a limit and lock the voter out.
 *
 * The election's record stores the minute of the latest ballot, and the board position of that minute's first
 * ballot. Each voter's number of ballots follows from the board, so it is not stored.
 */
import { ok, refuse } from '../../base/index.ts'
import { MAX_BALLOTS_PER_MINUTE } from '../limits.ts'
import type { Checked } from './transaction.ts'

/** Numbers of ballots, by the voter's place on the roll. */
export type BallotCounts = ReadonlyMap<number, number>

/** How many ballots each voter cast in the minute of the latest ballot. */
export interface RecentBallots {
  /** Minutes since 1970. */
  readonly minute: number
  /** Position on the board of the minute's first ballot. */
  readonly from: number
  /**
   * The ballot counts of each block in this minute. Separate maps save copying the counts for each new block.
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
