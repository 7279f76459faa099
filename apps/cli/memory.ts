/** Limits the memory that a process holds without using it. Both settings matter only in large elections. */
import { setFlagsFromString } from 'node:v8'

/**
 * How much a heap may grow beyond its live objects before V8 collects it. On a machine with much memory, V8's
 * default is up to 300%, and the garbage then takes more memory than a large election.
 */
const GROWTH_PERCENT = 60

/** Applies to all threads. Call it after threads have started, because any changed flag slows their start. */
export function keepHeapSmall(): void {
  setFlagsFromString(`--heap-growing-percent=${GROWTH_PERCENT}`)
}

/**
 * Makes the GNU C library return freed buffers of 2 MB or more to the system. By default, it raises that size
 * up to 32 MB, and keeps twice as much for each thread. The library reads this value only when a process
 * starts, so the systemd unit and the container image have it too.
 */
export const GLIBC_TUNABLES = 'glibc.malloc.mmap_threshold=2097152:glibc.malloc.trim_threshold=2097152'

/** Returns the environment in which to start a daemon. A value that the user has set stays. */
export function daemonEnvironment(): NodeJS.ProcessEnv {
  return { GLIBC_TUNABLES, ...process.env }
}
