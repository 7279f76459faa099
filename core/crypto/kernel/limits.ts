/** Defines the kernel's limits. */

/**
 * Maximum number of keys whose tables (568 kB each) are cached. This is enough for the elections that are
 * busy at the same time. Building a table takes 1.5 ms.
 */
export const MAX_KEY_TABLES = 32
/**
 * Maximum memory that the kernel may use. This is enough for the tables, plus many times the scratch memory
 * that the largest question needs (20 kB per ciphertext).
 */
export const MAX_KERNEL_BYTES: number = 256 * 1024 * 1024
/** Maximum number of received points decoded in one call. */
export const POINTS_AT_ONCE = 1024
/**
 * Maximum number of commitments (480 bytes each) that share one inversion. With a few dozen or more, the
 * inversion's cost per commitment is negligible.
 */
export const COMMITMENTS_AT_ONCE = 1024
/**
 * Maximum number of stride pairs (640 bytes each) in a search for discrete logarithms;
 * `assembly/logarithm.ts` defines strides. 512 pairs fit into an L2 cache, and let 2049 steps share one
 * inversion.
 */
export const STRIDE_PAIRS = 512
/** Maximum bound of the logarithms that share one table. It covers the voters of a district. */
export const MAX_SHARED_LOGARITHM = 16_384n

/**
 * Maximum number of tables in the kernel for secrets: one for the generator, the rest for the most recently
 * used keys. A table takes 53 kB (850 kB in all), and 0.3 ms to build.
 */
export const SECRET_TABLES = 16
/**
 * Maximum number of terms in one sum that may use a precomputed table. Two sums are computed at once, and
 * together they must not need more than SECRET_TABLES tables.
 */
export const FIXED_TERMS = 4
/** Maximum number of secret sums (300 bytes each) that share one inversion. */
export const SUMS_AT_ONCE = 1024
/**
 * Maximum number of pairs without a table (3 kB each) that are multiplied in one loop, where they share the
 * doubling steps. 64 pairs fit into an L2 cache.
 */
export const GIVEN_AT_ONCE = 64
/** Minimum number of pairs for which checking sums of subsets is faster than checking each point. */
export const MIN_SUBSET_PAIRS = 512
