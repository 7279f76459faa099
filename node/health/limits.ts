/** Thresholds and intervals of the health checks. */
import { assert } from '../../core/base/index.ts'
import { MAX_CLOCK_LEAD_MS } from '../agreement/limits.ts'
import { GIB } from '../limits.ts'
import { MAX_POOL_BYTES } from '../pool/limits.ts'

/** After this many heartbeat intervals without a block, diagnostics say what the network waits for. */
export const WAITING_AFTER_HEARTBEATS = 3
/** Maximum number of waiting elections that a report lists. An operator would not read more at once. */
export const MAX_WAITING_ELECTIONS = 16

/**
 * A validator counts as silent if none of its votes arrives for `heartbeatMs` plus this many round timeouts.
 */
export const SILENT_ROUNDS = 2
/**
 * Maximum number of consecutive rounds that may time out because of faulty proposers before a node counts as
 * stuck. If f, the number of tolerated faulty validators, is smaller, f is used instead.
 */
export const MAX_LOST_ROUNDS = 2
/** A height is logged as slow if it took this many times the first round's timeout. */
export const SLOW_HEIGHT_ROUNDS = 1
/** How long `psephos status` mentions the last slow height. */
export const SLOW_HEIGHT_MEMORY_MS = 60_000
/**
 * How long no height may be slow before the log reports the return to normal. The time is long because, with
 * one of 100 validators offline, only one height in 100 is slow.
 */
export const SLOW_HEIGHTS_OVER_MS = 600_000
/** How often the log repeats that heights are slow. */
export const SLOW_HEIGHTS_REMINDER_MS = 3_600_000
/**
 * Maximum number of blocks that a ready node may be behind its peers. A node asks its peers for their heights
 * every two seconds, and the network may finalise twenty blocks in that time.
 */
export const MAX_BLOCKS_BEHIND = 32
/**
 * Free disk space below which the operator is warned. A bulletin board of a million ballots takes half a GiB,
 * and rewriting the board temporarily doubles that.
 */
export const LOW_DISK_BYTES: number = 2 * GIB
/**
 * Free disk space below which the node may fail at the next block, because the journal, the database and its
 * compaction need space at the same time.
 */
export const MIN_DISK_BYTES: number = GIB / 4
/** Clock offset above which the operator is warned. Clocks with NTP differ by only some milliseconds. */
export const HIGH_CLOCK_OFFSET_MS = 500
/** Event loop delay above which the operator is warned, because peers notice a delay of this length. */
export const HIGH_LAG_MS = 500
/** Maximum event loop delay of a ready node: half of the default round timeout. */
export const MAX_LAG_MS = 1500
/**
 * How often disk space and event loop delay are measured. The reported delay is the longest one of the
 * current and the previous interval.
 */
export const MACHINE_INTERVAL_MS = 5000
/** How often a daemon checks its own health, to log changes. */
export const HEALTH_INTERVAL_MS = 1000

assert(MIN_DISK_BYTES < LOW_DISK_BYTES && MIN_DISK_BYTES > MAX_POOL_BYTES, 'a full disk is announced')
assert(HIGH_CLOCK_OFFSET_MS < MAX_CLOCK_LEAD_MS && HIGH_LAG_MS < MAX_LAG_MS, 'a warning comes first')
