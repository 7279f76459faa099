/** Defines the limits for the code in this folder. */

/**
 * Maximum number of checked public keys in the cache. This is more than the number of validators (100),
 * registrars and administrators that sign at the same time.
 */
export const MAX_CACHED_KEYS = 1024

/**
 * Maximum number of points in one batch. This is enough for a few hundred ballots with a few options each,
 * and larger batches are no faster. It is also twice the number of points in the largest possible ballot.
 * Every implementation of `ProofBatch` has enough memory for this many points.
 */
export const MAX_BATCH_POINTS = 16384
/**
 * Maximum discrete logarithm that a search can find. Searching up to this bound takes a fraction of a second
 * and 16 MiB.
 */
export const MAX_LOGARITHM: bigint = 2n ** 40n
/** Maximum baby step in the table of discrete logarithms. Each step takes 16 bytes. */
export const MAX_LOGARITHM_TABLE: number = 2 ** 20 - 1
/** Maximum number of pairs of points in one bulk operation. They take 12 MB in the kernel. */
export const MAX_BULK_PAIRS = 16384
/** Minimum length of a list for which the kernels' bulk operations pay off. */
export const MIN_BULK_LENGTH = 256
