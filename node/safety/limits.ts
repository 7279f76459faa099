/** Limits and delays of the guards. */

/** How long the commands wait for the other nodes, which they ask all at once. */
export const QUERY_OTHERS_MS = 20_000
/** How long a start waits for a twin's answer. Only a firewall that drops packets makes it wait so long. */
export const FIND_TWIN_MS = 5000
/** How long a validator waits for other nodes before it turns to the operator. */
export const OVERDUE_MS = 10_000
/** How long blocks wait for a missing validator after an unclean stop. Most machines boot in that time. */
export const BLOCK_PATIENCE_MS = 120_000
/** How long a count then waits at most. An operator can start the missing machine in that time. */
export const COUNT_PATIENCE_MS = 3_600_000
/** How long a recovered validator still asks for votes of a twin after its first own one. */
export const TWIN_WATCH_MS = 120_000
/** How long a validator answers its peers after it has found a fork. They poll it several times by then. */
export const FORK_NOTICE_MS = 10_000
/** Maximum number of blocks that a running copy misses because its validator stops. */
export const MAX_COPY_LAG = 2
/** Maximum number of decryptions whose wait for a live copy is remembered. A forgotten one waits anew. */
export const MAX_AWAITED_DECRYPTIONS = 4096
/**
 * Maximum number of times that the chain may grow while a validator that every block needs is silent. Late
 * peers can explain a few.
 */
export const MAX_UNEXPLAINED_GROWTHS = 3

/** How long a jump of the clock must show. One reading is wrong if the process pauses in the middle of it. */
export const MIN_JUMP_DURATION_MS = 500
/** How long a starting node waits for NTP. After a power cut, routers need a few minutes, too. */
export const NTP_WAIT_MS = 300_000
/** How long after its boot a machine can expect NTP. If NTP has failed for longer, a start does not wait. */
export const RECENT_BOOT_MS = 900_000
/**
 * How often a node that is unsure of its clock asks the system, and looks for the operator's confirmation.
 */
export const CLOCK_QUERY_INTERVAL_MS = 1000
/** How often it asks otherwise, until the first synchronisation. Each question starts a process. */
export const SLOW_CLOCK_QUERY_INTERVAL_MS = 600_000
/** Maximum age of the operator's confirmation. An older one is about another setting of the clock. */
export const MAX_CONFIRMATION_AGE_MS = 30_000

/** How long the trustee waits for its transaction to become final before it submits the transaction again. */
export const TRUSTEE_RETRY_MS = 5000
/**
 * Maximum number of jobs of one kind (such as recounts or shuffles) that a trustee runs in parallel, each for
 * a different administrator. The number is small because each recount or shuffle needs threads.
 */
export const MAX_TRUSTEE_LANES = 4
/** How often a recount logs its progress. */
export const RECOUNT_PROGRESS_MS = 30_000
