/** Limits that the node sets on its web server. */
import { assert } from '../../core/base/assert.ts'
import { WEB_PROTOCOLS } from '../../network/http/responses.ts'
import { PROTOCOL_LIMITS } from '../../network/protocol-limits.ts'
import { KIB, MIB } from '../system/limits.ts'
import { MAX_HELD_BYTES, READING_MS } from '../web-link/limits.ts'

// ---- the process ----------------------------------------------------------------------------------------------------
/** How much lower the server's priority is, so that consensus gets the processor first. */
export const SERVER_NICENESS = 5
/** Maximum size of each half of its young generation. A larger one keeps ended streams in memory for longer. */
export const SERVER_SEMI_SPACE_MIB = 8
/**
 * Maximum size of its old generation, far above its needs. With a larger one, V8 lets the heap grow to four
 * times its live objects, and closed connections keep their memory until they are collected.
 */
export const SERVER_OLD_SPACE_MIB = 1024
/** The open files that the server needs beside its connections. */
export const SERVER_RESERVED_FILES = 64
/** How long the node waits for the server's end after the grace period. Then it kills the server. */
export const STOP_SERVER_MS = 2000
/** How long the node waits before a restart. The wait doubles, until a server has run for `STABLE_MS`. */
export const RESTART_MS = 250
export const STABLE_MS = 60_000
/** Maximum wait after a server that was ready. It is short, because a visitor may have found a way to crash it. */
export const MAX_RESTART_MS = 3000
/** Maximum wait after a server that could not start. */
export const MAX_RETRY_MS = 60_000
/** How often the node asks the server for a report. */
export const HEARTBEAT_MS = 1000
/** How long the server may stay silent while the node runs, without the time that it waits for a processor. */
export const HANG_MS = 20_000

// ---- from the server ------------------------------------------------------------------------------------------------
/** Maximum sizes in a frame: a log line in which each character is escaped, and the largest request. */
export const FRAME_LIMITS: { readonly messageBytes: number; readonly bodyBytes: number } = {
  messageBytes: 64 * KIB,
  bodyBytes: Math.max(...WEB_PROTOCOLS.map((protocol) => PROTOCOL_LIMITS[protocol].requestBytes)),
}
/** Maximum share of the node's time for decoding frames, and how long it may decode without a pause. */
export const DECODING_SHARE = 0.25
export const DECODING_BURST_MS = 25
/** The time that a read from the pipe costs beside its frames. */
export const READ_COST_MS = 0.02
/** How many times the slots of its own queue the server may use. It frees a slot before its `cancel` crosses. */
export const QUOTA_FACTOR = 2
/** Maximum bytes of the queries that the node works on, including cancelled ones that have not ended yet. */
export const MAX_QUERY_BYTES: number = 2 * MAX_HELD_BYTES
/** A query counts as this many bytes more than its request has. */
export const QUERY_OVERHEAD_BYTES: number = 4 * KIB
/** How many heartbeats a response waits for `more`. The server drops a slow reader sooner. */
export const MAX_IDLE_BEATS: number = READING_MS / HEARTBEAT_MS
/** Maximum rate of useless messages: dropped log lines, and queries beyond a quota. A faster server is killed. */
export const EXCESS_RATE = { perSecond: 500, burst: 20_000, keys: 1 } as const
/** Maximum rate of the log lines that the server causes. Further lines are dropped. */
export const LOG_RATE = { perSecond: 1, burst: 50, keys: 1 } as const
/** Maximum bytes that the server writes to stderr. Its first `MAX_TEXT_LENGTH` characters explain a crash. */
export const MAX_STDERR_BYTES: number = MIB
/** How long each request to the broker waits. They come one at a time, so this limits their rate. */
export const BROKER_PAUSE_MS = 10
/** Maximum rate of writes to the ACME store, which shares the disk with the WAL. An attempt needs six. */
export const SAVE_RATE = { perSecond: 0.1, burst: 64, keys: 1 } as const
/** Maximum size of an entry of the ACME store: the authority's longest response, and a key. */
export const MAX_ENTRY_BYTES: number = 72 * KIB

// ---- to the server --------------------------------------------------------------------------------------------------
/** The node collects this many bytes of a response before it sends them. */
export const CROSSING_BYTES: number = 64 * KIB
/** Maximum bytes that the server has not read, before the node stops making further pieces. */
export const CONGESTED_BYTES: number = 4 * MIB
/** Maximum bytes that it has not read, with the pieces that were begun before. Beyond them it is killed. */
export const MAX_UNSENT_BYTES: number = 256 * MIB

// ---- the operator's certificate -------------------------------------------------------------------------------------
/** How often the certificate's files are checked for changes. */
export const CERTIFICATE_CHECK_MS = 60_000
/**
 * How long before a certificate expires the server starts to log warnings. Let's Encrypt renews a certificate
 * 30 days before it expires, so if only 14 days are left, the renewal has probably failed.
 */
export const CERTIFICATE_WARNING_MS: number = 14 * 24 * 3_600_000

assert(MAX_ENTRY_BYTES <= FRAME_LIMITS.bodyBytes, 'an entry fits into a frame')
