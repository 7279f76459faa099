/**
 * Knows the ballots of the present period of block time, for the limits in ballots/further-ballot.ts. A
 * period is a minute, or from protocol version 5 on up to ten.
 *
 * The election's record stores the minute in which the latest ballot was cast, and the board position of the
 * first ballot in that period. The count for each voter can be derived from the board, so it is not stored.
 */
import { addTo, sumOf } from '../../base/collections.ts'

export const MINUTE_MS = 60_000

/** Numbers of ballots, by the voter's index on the roll. */
export type BallotCounts = ReadonlyMap<number, number>

/** How many ballots each voter has cast in the period in which the latest ballot was cast. */
export interface RecentBallots {
  /** The minute of the latest ballot, counted from 1970. */
  readonly minute: number
  /** Position on the board of the period's first ballot. */
  readonly from: number
  /**
   * One map of ballot counts for each block in this minute. With a single map, each new block would have to
   * copy all the counts. Elections of protocol version 5 do not need them.
   */
  readonly counts: readonly BallotCounts[]
}

export const NO_RECENT_BALLOTS: RecentBallots = { minute: 0, from: 0, counts: [] }

const minuteOf = (time: number): number => Math.floor(time / MINUTE_MS)

/** Counts the ballots that a voter cast in earlier blocks within the same minute as `time`. */
export function countRecentBallots(
  { minute, counts }: RecentBallots,
  rollIndex: number,
  time: number,
): number {
  if (minute !== minuteOf(time)) return 0
  return sumOf(counts, (blockCounts) => blockCounts.get(rollIndex) ?? 0)
}

/** Whether the ballot at this position was cast in the present period, which began at the time `since`. */
export function isInRatePeriod({ minute, from }: RecentBallots, position: number, since: number): boolean {
  return minute >= minuteOf(since) && position >= from
}

/**
 * Adds the ballots of a block at `time`, whose period began at `since`. `position` is the board position of
 * the block's first ballot.
 */
export function withRecentBallotsAdded(
  recent: RecentBallots,
  counts: BallotCounts | undefined,
  position: number,
  { time, since }: { readonly time: number; readonly since: number },
): RecentBallots {
  const [minute, added] = [minuteOf(time), counts === undefined ? [] : [counts]]
  return recent.minute >= minuteOf(since)
    ? { minute, from: recent.from, counts: [...recent.counts, ...added] }
    : { minute, from: position, counts: added }
}

/**
 * Rebuilds each voter's number of recent ballots after a restart, from the board's ballots at position `from`
 * and later.
 */
export function rebuildRecentBallots(
  minute: number,
  from: number,
  length: number,
  voterAt: (position: number) => number,
): RecentBallots {
  if (minute === 0) return NO_RECENT_BALLOTS

  const counts = new Map<number, number>()
  for (let position = from; position < length; position++) addTo(counts, voterAt(position))
  return { minute, from, counts: [counts] }
}
