/** Sets how a daemon's process frees its memory. */

/**
 * The size of each half of V8's young generation, in MB. With 32, a busy daemon needs 30 MB more,
 * and saves no processor time. It also replaces the limit of each thread.
 */
const YOUNG_GENERATION = '--max-semi-space-size=8'

/**
 * Makes the GNU C library return freed buffers of 2 MB or more to the system, such as the lists of a count.
 * By default, it raises that size up to 32 MB. With a smaller size, each block and each batch of ballots
 * would need new pages from the system. All threads also share one arena, so that a count's threads reuse the
 * memory that others have freed. The systemd unit and the container image have it too, for a start with descriptors.
 */
export const GLIBC_TUNABLES =
  'glibc.malloc.mmap_threshold=2097152:glibc.malloc.trim_threshold=8388608:glibc.malloc.arena_max=1'

/** Returns the environment in which to start a daemon. A value that the user has set stays. */
export function daemonEnvironment(): NodeJS.ProcessEnv {
  return { GLIBC_TUNABLES, ...process.env }
}

/**
 * Replaces this process by one with the settings above, which can only be given at a start. It keeps its id and its
 * standard streams, but would lose other descriptors.
 */
export function restartWithMemorySettings(): void {
  const { execPath, execArgv, argv, env } = process
  const isSized = [...execArgv, env.NODE_OPTIONS].join().includes('semi-space-size')
  const hasDescriptors = process.channel !== undefined || argv.some((argument) => argument.includes('/fd/'))
  if (isSized || hasDescriptors || process.platform !== 'linux') return

  process.execve?.(
    execPath,
    [process.argv0, YOUNG_GENERATION, ...execArgv, ...argv.slice(1)],
    daemonEnvironment(),
  )
}
