/**
 * Counts each voter's ballots in the present minute of block time, for the limit in ballots/ballot.ts.
 *
 * The election's record stores the minute in which the latest ballot was cast, and the board position of the
 * first ballot in that minute. The count for each voter can be derived from the board, so it is not stored.
 */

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
