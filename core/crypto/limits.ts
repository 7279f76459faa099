/** The limits of this folder. */

/**
 * Maximum checked public keys in the cache: more than the validators (100), registrars and administrators
 * that sign at the same time.
 */
export const REMEMBERED_KEYS = 1024

/**
 * Maximum points that one batch may store. This is enough for some hundred ballots with a few choices, and
 * larger batches are no faster. It is also twice what the ballot with the most choices needs. Each arithmetic
 * has memory for this many.
 */
export const MAX_BATCH_POINTS = 16384
/** Maximum logarithm that can be searched for. That search takes a fraction of a second and 16 MiB. */
export const MAX_LOGARITHM: bigint = 2n ** 40n
/** Maximum baby step in the table of discrete logarithms. Each step takes 16 bytes. */
export const MAX_LOGARITHM_TABLE: number = 2 ** 20 - 1
