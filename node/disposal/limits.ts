/** Limits for erasing. */

/**
 * How long the node waits before an erasure. The wait doubles with each one, up to the maximum, and begins anew
 * after that long without any. So disposals that come one by one, or a lasting failure, cause few erasures.
 */
export const FIRST_ERASURE_WAIT_MS = 2000
export const MAX_ERASURE_WAIT_MS: number = 3_600_000

/** How long an erasure works at a stretch, and then rests. It takes at most half of the main thread. */
export const ERASURE_SLICE_MS = 20

/** How long an erasure waits before it looks again whether a proposed block is settled. */
export const CANDIDATE_WAIT_MS = 500

/** How long the log stays silent during an erasure. */
export const ERASURE_PROGRESS_MS = 30_000

/**
 * Maximum lead of the chain's time over this node's clock at which the node erases. Honest clocks differ by
 * seconds, and validators who want to skip the notice of a disposal need 30 days.
 */
export const MAX_CHAIN_LEAD_MS: number = 600_000

/** How long a backup can take. Older links to the database's files are those of a backup that was killed. */
export const MAX_BACKUP_MS: number = 86_400_000
