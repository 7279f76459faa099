/** Limits that several parts of a node share. Other limits are in the `limits.ts` of each folder. */

export const KIB = 1024
export const MIB: number = 1024 * KIB
export const GIB: number = 1024 * MIB

/** Maximum number of peers whose rate limits are tracked. A node never has this many connections. */
export const MAX_PEER_RATE_LIMITERS = 1024

/** Maximum bytes of log lines that wait for a slow reader: as much again as a pipe holds. */
export const MAX_LOG_BACKLOG_BYTES: number = 64 * KIB
/** How long those lines wait before the next attempt. */
export const LOG_RETRY_MS = 100

/** How long one part may take to stop. The parts below it must close before systemd kills the node at 30 seconds. */
export const PART_STOP_MS = 20_000

/** Maximum step of the wall clock that a daemon believes at once. */
export const MAX_CLOCK_STEP_MS = 10_000
/** Maximum difference between clocks that agree at a start. Without NTP, a clock drifts by seconds a week. */
export const MAX_WITNESS_DIFFERENCE_MS = 120_000
/** Maximum rate at which the wall clock may gain or lose without a jump. chrony slews by up to a twelfth. */
export const MAX_CLOCK_SLEW = 0.1
/**
 * How long a jump must last before a daemon believes it. NTP has then asked twice at its shortest usual
 * interval of 64 seconds. The hold is short, because it also delays a correction.
 */
export const CLOCK_HOLD_MS = 180_000
/** How long the system may take to say whether NTP has set the clock. It may first start a service. */
export const NTP_QUERY_TIMEOUT_MS = 5000
/** Maximum error of the system's uptime, which macOS counts in whole seconds. */
export const UPTIME_PRECISION_MS = 1500

/** The open files for the database (74), Node.js, the home, and threads other than verifiers. */
export const RESERVED_FILES = 224
/** The open files of a thread's event loop. */
export const FILES_PER_THREAD = 6
/** Minimum number of files for connections, without which a node would be useless. */
export const MIN_SHARED_FILES = 64

/** How long a passing fault stays a task. It must outlast the wait of the alert `PsephosTask`. */
export const INCIDENT_MEMORY_MS = 3_600_000

/** Maximum number of HTTP connections: enough for a few monitoring programs and a few people. */
export const MAX_HTTP_CONNECTIONS = 64

/** How long a query waits in its queue. After that, the browser should ask another node. */
export const QUEUE_PATIENCE_MS = 5000

/** How long to wait before the next attempt to open a port. */
export const PORT_RETRY_MS = 2000
/**
 * How long a server that stops waits for its open responses. That is enough for the next block, which brings
 * the waiting voters their receipts, and far less than the 10 seconds after which Docker kills a process.
 */
export const STOP_GRACE_MS = 3000
/** How long the server then keeps its connections, so that its refusals are sent. */
export const STOP_REFUSAL_MS = 200

/** How long a child may take to confine itself. It starts Node.js twice, at a low priority. */
export const CONFINING_MS = 60_000
