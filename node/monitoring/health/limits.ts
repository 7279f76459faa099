/** Thresholds and intervals of the health checks and of the operator's tasks. */
import { assert } from '../../../core/base/assert.ts'
import { MAX_CLOCK_LEAD_MS } from '../../consensus/limits.ts'
import { MAX_MEMPOOL_BYTES, MIN_WAITING_TRANSACTIONS } from '../../mempool/limits.ts'
import { GIB } from '../../system/limits.ts'

/** Maximum number of waiting elections that a report lists. An operator would not read more at once. */
export const MAX_WAITING_ELECTIONS = 16

/**
 * A validator counts as silent if no vote arrives from it for `heartbeatMs` plus this many round timeouts.
 */
export const SILENT_ROUNDS = 2
/**
 * Maximum number of consecutive rounds that may time out because of faulty proposers before a node counts as
 * stuck. If the network tolerates fewer faulty validators than this, that smaller number is the limit.
 */
export const MAX_LOST_ROUNDS = 2
/** A height is logged as slow if it took at least this multiple of the first round's timeout. */
export const SLOW_HEIGHT_ROUNDS = 1
/** How long `psephos status` keeps showing the last slow height. */
export const SLOW_HEIGHT_MEMORY_MS = 60_000
/**
 * How long the node must go without a slow height before it logs the return to normal. The time is long
 * because slow heights can be far apart: if one of 100 validators is slow, only one height in 100 is slow.
 */
export const SLOW_HEIGHTS_OVER_MS = 600_000
/** How often the node logs a reminder that heights are still slow. */
export const SLOW_HEIGHTS_REMINDER_MS = 3_600_000
/** How long a block counts in the figures on ballots' waits. A cause is gone this long after its end. */
export const WAIT_WINDOW_MS = 30_000
/** Maximum wait of a ballot that is not slow. A healthy network needs about a second at its highest rate. */
export const SLOW_BALLOT_MS = 2000
/** How long ballots must be slow before the node says so. A burst or a lost round is over sooner. */
export const SLOW_BALLOTS_MS = 10_000
/** Minimum number of blocks with slow ballots in that time. */
export const MIN_SLOW_BLOCKS = 3
/** How long a ballot must wait to be reported at once. Two lost rounds take less. */
export const STUCK_BALLOT_MS = 15_000
/** Minimum number of recent ballots whose waits a peer may read. Fewer would tell of single voters. */
export const MIN_PUBLIC_BALLOTS = 20
/** The bounds by which waits are counted, from 50 ms to a minute. Each is at most 20% above the one before. */
export const WAIT_BOUNDS_MS: readonly number[] = [1, 10, 100, 1000]
  .flatMap((scale) =>
    [10, 12, 14, 16, 18, 20, 24, 28, 32, 36, 42, 50, 60, 70, 84].map((step) => step * scale),
  )
  .filter((bound) => bound >= 50 && bound <= 60_000)
/** Minimum number of ballots that a block leaves waiting in a backlog. Clients must wait at twice as many. */
export const FULL_MEMPOOL_BALLOTS: number = MIN_WAITING_TRANSACTIONS / 2
/** Maximum time of a request over a link that is not slow. A round trip around the world takes 300 ms. */
export const SLOW_LINK_MS = 700
/** A validator is late if it delays blocks this long on average, and this many times as long as any other. */
export const LATE_VALIDATOR_MS = 500
export const LATE_VALIDATOR_FACTOR = 3
/** Maximum number of remembered writes. Half of them cover more than a minute of the fastest blocks. */
export const MAX_TIMED_WRITES = 8192
/** How long the disk must be slow before the node says so, if no ballot is slow. */
export const SLOW_DISK_MS = 20_000
/** Minimum number of writes in that time. A resting node has few. */
export const MIN_SLOW_WRITES = 5
/** Maximum time of a write that is not slow. A solid-state disk needs a few milliseconds. */
export const SLOW_WRITE_MS = 100
/**
 * Maximum number of blocks that a ready node may be behind its peers. A node asks its peers for their heights
 * every two seconds, and the network may finalise twenty blocks in that time.
 */
export const MAX_BLOCKS_BEHIND = 32
/**
 * Free disk space below which the operator is warned. A bulletin board with a million ballots takes half a
 * GiB, and temporarily twice as much while it is rewritten.
 */
export const LOW_DISK_BYTES: number = 2 * GIB
/**
 * Free disk space below which the node might fail to store the next block. The WAL, the database and the
 * database's compaction all need space at the same time.
 */
export const MIN_DISK_BYTES: number = GIB / 4
/** Clock offset above which the operator is warned. Clocks that use NTP differ by only a few milliseconds. */
export const HIGH_CLOCK_OFFSET_MS = 500
/** Event loop delay above which the operator is warned, because peers notice a delay of this length. */
export const HIGH_LAG_MS = 500
/** Maximum event loop delay of a ready node: half of the default round timeout. */
export const MAX_LAG_MS = 1500
/**
 * How often disk space and event loop delay are measured. The node reports the longest delay seen during the
 * current or the previous interval.
 */
export const MACHINE_INTERVAL_MS = 5000
/**
 * The share of a limit over the network's life at which it becomes a task. The rest lasts a third as long.
 */
export const NEAR_LIMIT_SHARE = 0.75
/** How often the event loop is sampled. A measured delay can be too short by this much. */
export const LAG_SAMPLE_MS = 100
export const RESTING_LAG_SAMPLE_MS = 1000
/** How often a daemon checks its own health, so that it can log changes. */
export const HEALTH_INTERVAL_MS = 1000
/** The same during a rest. Each measured delay of the event loop is reported for at least this long. */
export const RESTING_HEALTH_INTERVAL_MS: number = MACHINE_INTERVAL_MS

const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS

/** How long a live copy may be silent, or lack the last block. It is asked every two seconds. */
export const COPY_DELAY_MS = 20_000

/** Maximum number of decryptions, and of motions, that become tasks. An operator would not read more. */
export const MAX_TASKS_OF_A_KIND = 16
/** Maximum age of a backup without a task or a warning. */
export const BACKUP_AGE_MS: number = 7 * DAY_MS
/** The same if setup has arranged nightly ones: a day, the timer's random hour, winter time, and the work. */
export const NIGHTLY_BACKUP_AGE_MS: number = 27 * HOUR_MS
/** How long before it stops for lack of a newer release a node wakes its operator. */
export const URGENT_UPGRADE_MS: number = DAY_MS / 2
/**
 * How long a certificate must still be valid without a task of each urgency: a share of its lifetime, but at
 * most `ms`. Renewals begin when a third or more is left.
 */
export const CERTIFICATE_LEFT: Readonly<Record<'now' | 'soon', { share: number; ms: number }>> = {
  now: { share: 1 / 24, ms: 3 * DAY_MS },
  soon: { share: 1 / 6, ms: 14 * DAY_MS },
}
/** How long a node waits before it asks a peer again that did not tell its release, or lacks history. */
export const RELEASE_RETRY_MS = 60_000

assert(MIN_DISK_BYTES < LOW_DISK_BYTES && MIN_DISK_BYTES > MAX_MEMPOOL_BYTES, 'a full disk is announced')
assert(HIGH_CLOCK_OFFSET_MS < MAX_CLOCK_LEAD_MS && HIGH_LAG_MS < MAX_LAG_MS, 'a warning comes first')
