/** Says how the validator frees its memory. These settings can only be given when a process starts. */

/**
 * The size of each half of V8's young generation, in MB. With 32, a busy daemon needs 30 MB more,
 * and saves no processor time. It also replaces the limit of each thread.
 */
export const YOUNG_GENERATION = '--max-semi-space-size=8'

/**
 * Makes the GNU C library return freed buffers of 2 MB or more to the system, such as the lists of a count.
 * By default, it raises that size up to 32 MB. With a smaller size, each block and each batch of ballots
 * would need new pages from the system. All threads also share one arena, so that a count's threads reuse the
 * memory that others have freed.
 */
export const GLIBC_TUNABLES =
  'glibc.malloc.mmap_threshold=2097152:glibc.malloc.trim_threshold=8388608:glibc.malloc.arena_max=1'
