/** A clock for tests and simulators, whose time passes only when they advance it. */
import { assert } from '../../../core/base/assert.ts'
import type { Clock } from '../../../node/system/time/clock.ts'

/** A clock that advances only when a test tells it to. */
export interface ManualClock extends Clock {
  /** When the next timer is due, by the wall clock. Undefined without timers. */
  nextTimer(): number | undefined
  /** Moves the wall clock by `byMs`, forward or back. No time passes, so no timer fires. */
  jump(byMs: number): void
  /**
   * Moves time forward by `byMs` and fires the timers that become due, in order of due time, then of
   * creation. Calls `settle` before the first timer and after each.
   */
  advance(byMs: number): Promise<void>
  /** Resolves when all work that can run without time passing is done. */
  settle(): Promise<void>
}

/**
 * Work counts as done after this many turns of the event loop without a call of `pause`. Promise chains
 * across memory adapters are shorter.
 */
const QUIET_TURNS = 12

/** Creates a manual clock that starts at `startMs`. */
export function createManualClock(startMs: number): ManualClock {
  /** Milliseconds that have passed since the start. Timers use this time. */
  let passed = 0
  /** The wall clock's value at the start, plus all jumps. */
  let wallStart = startMs
  let sequence = 0
  let pauses = 0
  const timers = new Map<number, { readonly at: number; readonly callback: () => void }>()

  const next = (): readonly [number, number] | undefined => {
    let best: readonly [number, number] | undefined
    for (const [id, timer] of timers) {
      if (best === undefined || timer.at < best[1]) best = [id, timer.at]
    }
    return best
  }
  const settle = async (): Promise<void> => {
    for (let quiet = 0; quiet < QUIET_TURNS;) {
      const before = pauses
      await turn()
      quiet = pauses === before ? quiet + 1 : 0
    }
  }
  return {
    now: () => wallStart + passed,
    monotonic: () => passed,
    jump: (byMs) => {
      wallStart += byMs
    },
    setTimer: (afterMs, callback) => {
      const id = sequence++
      timers.set(id, { at: passed + Math.max(0, afterMs), callback })
      return { cancel: () => void timers.delete(id) }
    },
    pause: () => {
      pauses++
      return turn()
    },
    nextTimer: () => {
      const due = next()?.[1]
      return due === undefined ? undefined : wallStart + due
    },
    settle,
    advance: async (byMs) => {
      assert(byMs >= 0, 'time does not run backwards')
      const until = passed + byMs
      await settle()
      for (let due = next(); due !== undefined && due[1] <= until; due = next()) {
        const timer = timers.get(due[0])
        timers.delete(due[0])
        passed = Math.max(passed, due[1])
        timer?.callback()
        await settle()
      }
      passed = until
    },
  }
}

function turn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve))
}
