/** Measures how long a voter's order has waited (`replacement.ts`). */
import type { VotingReader } from './cast.ts'

/**
 * Returns a function that gives the milliseconds since this call. It reads both clocks, because the monotonic one
 * stands still while a device sleeps, and the other can be set back.
 */
export function startStopwatch({ now, timeOfDay }: VotingReader): () => number {
  const [monotonic, ofDay] = [now(), timeOfDay()]
  return () => Math.max(now() - monotonic, timeOfDay() - ofDay)
}
