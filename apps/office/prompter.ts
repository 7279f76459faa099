/**
 * Defines the interface through which the code in `apps/office` talks to a clerk, registrar or auditor. It is
 * implemented for terminals and for web pages.
 */

import { PROGRESS_INTERVAL_MS } from '../../node/chain/limits.ts'
import type { AskPassphrase } from '../../node/keys/keys.ts'
import type { Message } from './message.ts'

export interface Reporter {
  /** Reports progress. `share` is the fraction of the work that is done, from 0 to 1, if it is known. */
  progress(line: string, share?: number): void
  /**
   * Shows a warning. `line` is in English, and the optional `message` gives the same warning in any language.
   */
  warn(line: string, message?: Message): void
  /** Returns a signal that is aborted when the user cancels the work. */
  signal(): AbortSignal
}

export interface Prompter extends Reporter {
  /** Describes an action that cannot be undone, and returns whether the user agrees to it. */
  agrees(what: string): Promise<boolean>
  /**
   * Shows how a file was interpreted, and asks the user to confirm if the session is interactive. Returns
   * false if the user declines.
   */
  confirms(understood: readonly string[]): Promise<boolean>
  /**
   * Returns a function that asks for a passphrase. `of` describes what the passphrase unlocks, such as `the
   * keys in ./home`.
   */
  passphrase(of: string): AskPassphrase
}

/**
 * Returns a function that reports progress, but only from time to time. It shows nothing if the work finishes
 * quickly.
 */
export function slowProgress(
  prompter: Pick<Prompter, 'progress'>,
): (line: () => string, share?: number) => void {
  let toldAt = performance.now()
  return (line, share) => {
    if (performance.now() - toldAt < PROGRESS_INTERVAL_MS) return
    toldAt = performance.now()
    prompter.progress(line(), share)
  }
}

/**
 * Returns a prompter for one step of a larger task. The step's progress is scaled to the range `from` to `to`
 * of the whole task.
 */
export function partOf<R extends Reporter>(prompter: R, from: number, to: number): R {
  return {
    ...prompter,
    progress: (line: string, share?: number) =>
      prompter.progress(line, share === undefined ? undefined : from + share * (to - from)),
  }
}
