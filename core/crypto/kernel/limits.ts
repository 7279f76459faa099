/** The kernel's limits, each with its reason. */

/**
 * Maximum keys whose tables are kept, 568 kB each. This covers the elections that are busy at the same time.
 * Building another table takes 1.5 ms.
 */
export const MAX_KEY_TABLES = 32
/**
 * Maximum memory that the kernel may use: the tables, and many times the doublings of the largest question's
 * ciphertexts, 20 kB each.
 */
export const MAX_KERNEL_BYTES: number = 256 * 1024 * 1024
/** Maximum received points that are decoded in one call. */
export const POINTS_AT_ONCE = 1024
/**
 * Maximum commitments that share one inversion, 480 bytes each. From a few dozen on, the inversion costs each
 * of them next to nothing.
 */
export const COMMITMENTS_AT_ONCE = 1024
/**
 * Maximum pairs of strides for discrete logarithms, 640 bytes each. They share one inversion for 2049 steps
 * and fit into a second-level cache.
 */
export const STRIDE_PAIRS = 512

/**
 * Maximum tables of points that are multiplied by secrets, 53 kB each: the generator's and those of the last
 * keys, 850 kB in all. Building one takes 0.3 ms.
 */
export const SECRET_TABLES = 16
/**
 * Maximum points with tables in one sum, so that the two sums of a pair never need more than SECRET_TABLES.
 */
export const FIXED_TERMS = 4
/** Maximum secret sums that share one inversion, 300 bytes each. */
export const SUMS_AT_ONCE = 1024
/**
 * Maximum pairs of points without tables that share their doublings, 3 kB each. They fit into a second-level
 * cache.
 */
export const GIVEN_AT_ONCE = 64
