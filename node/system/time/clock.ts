/**
 * Defines `Clock`, the interface through which a node reads the time, sets timers and yields to the event
 * loop. The node has no other source of time. In tests and simulators, time stands still until the test
 * advances it.
 */

export interface Timer {
  cancel(): void
}

export interface Clock {
  /**
   * The wall clock: milliseconds since 1970. It may jump in either direction, so use it to date blocks and
   * messages, never to measure a duration.
   */
  now(): number
  /** The machine's own wall clock, if `now` can hold back its jumps (`safety/guarded-clock.ts`). */
  wall?(): number
  /**
   * Milliseconds since some moment in the past. Never goes back, even if the wall clock is changed. Use it
   * for durations and deadlines.
   */
  monotonic(): number
  /** Calls back once, after `afterMs` milliseconds. */
  setTimer(afterMs: number, callback: () => void): Timer
  /** Yields to the event loop. Long loops call it between two chunks of work. */
  pause(): Promise<void>
}

/** Waits for `afterMs` milliseconds. Resolves early if one of the signals is aborted, and never rejects. */
export function sleep(
  clock: Clock,
  afterMs: number,
  ...signals: readonly (AbortSignal | undefined)[]
): Promise<void> {
  return new Promise((resolve) => {
    if (signals.some((signal) => signal?.aborted === true)) return resolve()
    const finish = (): void => {
      timer.cancel()
      for (const signal of signals) signal?.removeEventListener('abort', finish)
      resolve()
    }
    const timer = clock.setTimer(afterMs, finish)
    for (const signal of signals) signal?.addEventListener('abort', finish, { once: true })
  })
}

export const systemClock: Clock = {
  now: () => Date.now(),
  // Rounded to whole milliseconds, like the wall clock, because durations appear in logs and reports.
  monotonic: () => Math.floor(performance.now()),
  setTimer: (afterMs, callback) => {
    const timer = setTimeout(callback, afterMs)
    return { cancel: () => clearTimeout(timer) }
  },
  pause: () => new Promise((resolve) => setImmediate(resolve)),
}
