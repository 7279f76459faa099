/** Sets how a daemon's process frees its memory. */
import { setFlagsFromString } from 'node:v8'

/**
 * Makes each thread collect its young objects without helper threads. Under load, the helpers only compete
 * for the cores with the verifiers, and a ballot then costs about a sixth more processor time.
 */
export function collectWithoutHelpers(): void {
  setFlagsFromString('--no-parallel-scavenge')
}

/**
 * Makes the GNU C library return freed buffers of 2 MB or more to the system, such as the lists of a count.
 * By default, it raises that size up to 32 MB. With a smaller size, each block and each batch of ballots
 * would need new pages from the system. All threads also share one arena, so that a count's threads reuse the
 * memory that others have freed. The library reads this value only when a process starts, so the systemd unit
 * and the container image have it too.
 */
export const GLIBC_TUNABLES =
  'glibc.malloc.mmap_threshold=2097152:glibc.malloc.trim_threshold=8388608:glibc.malloc.arena_max=1'

/** Returns the environment in which to start a daemon. A value that the user has set stays. */
export function daemonEnvironment(): NodeJS.ProcessEnv {
  return { GLIBC_TUNABLES, ...process.env }
}
