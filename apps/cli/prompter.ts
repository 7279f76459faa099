/** The questions that a command can ask at the terminal. */
import type { PassphraseProvider } from '../../node/home/index.ts'
import type { Reporter } from '../office/diagnostics/reporter.ts'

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
  passphrase(of: string): PassphraseProvider
}
