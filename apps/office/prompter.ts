/**
 * The interface through which the code in `apps/office` talks to a clerk, registrar or auditor. A terminal or
 * a page implements it.
 */

import { PROGRESS_INTERVAL_MS } from '../../node/chain/limits.ts'
import type { AskPassphrase } from '../../node/keys/keys.ts'
import type { Message } from './message.ts'

export interface Prompter {
  /** Reports progress. `share` is the fraction of the work that is done, from 0 to 1, if it is known. */
  progress(line: string, share?: number): void
  /**
   * Shows a warning. `line` is in English, and the optional `message` gives the same warning in any language.
   */
  warn(line: string, message?: Message): void
  /** Shows an action that cannot be undone, and returns whether the person agrees to it. */
  agrees(what: string): Promise<boolean>
  /**
   * Shows how a file was understood, and asks the user to approve if the session is interactive. Returns
   * false if the user declines.
   */
  confirms(understood: readonly string[]): Promise<boolean>
  /**
   * Returns a function that asks for a passphrase. `of` names the keys that it unlocks, such as `the keys in
   * ./home`.
   */
  passphrase(of: string): AskPassphrase
  /** Returns a signal that is aborted when the person stops the work. */
  signal(): AbortSignal
}

/** Returns a function that shows a line of progress from time to time, and nothing if the work is quick. */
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
export function partOf(prompter: Prompter, from: number, to: number): Prompter {
  return {
    ...prompter,
    progress: (line, share) =>
      prompter.progress(line, share === undefined ? undefined : from + share * (to - from)),
  }
}
