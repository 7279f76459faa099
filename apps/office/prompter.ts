/** The interface through which the office talks to a clerk, registrar or auditor: a terminal, or a page. */

import { PROGRESS_INTERVAL_MS } from '../../node/chain/limits.ts'
import type { AskPassphrase } from '../../node/keys/keys.ts'
import type { Message } from './message.ts'

export interface Prompter {
  /** Says how far the work is. `share` is the part that is done, from 0 to 1, if it is known. */
  progress(line: string, share?: number): void
  /** `line` is in English. `message` is the same warning in any language, if it has translations. */
  warn(line: string, message?: Message): void
  /** Shows an action that cannot be undone, and returns whether the person agrees to it. */
  agrees(what: string): Promise<boolean>
  /**
   * Shows how a file was understood, and asks whether that is right if a person is there. Returns false for
   * no.
   */
  confirms(understood: readonly string[]): Promise<boolean>
  /**
   * Returns a function that asks for the passphrase of keys; `of` names them, such as `the keys in ./home`.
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

/** Returns a prompter for one part of some work. The part begins and ends at these shares of the whole. */
export function partOf(prompter: Prompter, from: number, to: number): Prompter {
  return {
    ...prompter,
    progress: (line, share) =>
      prompter.progress(line, share === undefined ? undefined : from + share * (to - from)),
  }
}
