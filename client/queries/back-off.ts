/** The pauses of a client whose peers are busy. `random` returns a number from 0 up to 1. */
import { BACK_OFF_MAX_MS, BACK_OFF_MS } from '../limits.ts'

/** Returns the pause before a read is repeated because peers are busy. `pauses` counts the earlier pauses. */
export function backOffMs(pauses: number, random: () => number): number {
  return jittered(Math.min(BACK_OFF_MAX_MS, BACK_OFF_MS * 2 ** pauses), random())
}

/**
 * Spreads a pause by a quarter in both directions, so that voters who came together do not return together.
 */
export function jittered(ms: number, chance: number): number {
  return Math.round(ms * (0.75 + chance / 2))
}
