/** Passes the progress and the warnings of long work to a terminal or a page. The office asks no question. */

import { PROGRESS_INTERVAL_MS } from '../../../../node/chain/limits.ts'
import type { TranslatableMessage } from './message.ts'
import type { Remedy } from './refusal.ts'

export interface Reporter {
  /** Reports progress. `share` is the fraction of the work that is done, from 0 to 1, if it is known. */
  progress(line: string, share?: number): void
  /** Shows a fact that must stay on a screen on which each line of progress replaces the last. */
  show?(line: string): void
  /**
   * Shows a warning. `line` is in English, and the optional `message` gives the same warning in any language.
   */
  warn(line: string, message?: TranslatableMessage, remedy?: Remedy): void
  /** Returns a signal that is aborted when the user cancels the work. */
  signal(): AbortSignal
}

/** Reports a fact that the user must be able to read after the work. */
export function reportFact(reporter: Pick<Reporter, 'progress' | 'show'>, line: string): void {
  if (reporter.show === undefined) reporter.progress(line)
  else reporter.show(line)
}

/**
 * Returns a function that reports progress, but only from time to time. It shows nothing if the work finishes
 * quickly.
 */
export function throttleProgress(
  reporter: Pick<Reporter, 'progress'>,
): (line: () => string, share?: number) => void {
  // `performance.now` would load another module of Node.js.
  const now = (): number => 1000 * process.uptime()
  let reportedAt = now()
  return (line, share) => {
    if (now() - reportedAt < PROGRESS_INTERVAL_MS) return
    reportedAt = now()
    reporter.progress(line(), share)
  }
}

/**
 * Returns a reporter for one step of a larger task. The step's progress is scaled to the range `from` to `to`
 * of the whole task.
 */
export function partOf<R extends Reporter>(reporter: R, from: number, to: number): R {
  return {
    ...reporter,
    progress: (line: string, share?: number) =>
      reporter.progress(line, share === undefined ? undefined : from + share * (to - from)),
  }
}
