/** Limits the garbage that a daemon's heap holds. */
import { setFlagsFromString } from 'node:v8'

/**
 * How much a heap may grow beyond its live objects before V8 collects it. On a machine with much memory, V8's
 * default is up to 300%, and the garbage then takes more memory than a large election.
 */
const GROWTH_PERCENT = 60

/** Applies to all threads. Call it after the daemon's start, because any changed flag slows a thread's start. */
export function keepHeapSmall(): void {
  setFlagsFromString(`--heap-growing-percent=${GROWTH_PERCENT}`)
}
