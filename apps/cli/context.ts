/** Defines the types of the context that every command receives from the process. */

import type { StartValidator } from '../../node/launch/request.ts'
import type { GivenArgs, RepeatedOptions } from './advice.ts'
import type { FullScreen } from './operating/screen.ts'
import type { CommandOutput } from './output.ts'
import type { Prompter, PromptTerminal } from './prompter.ts'

export type { PromptTerminal }

export interface CommandEnvironment extends Pick<Prompter, 'signal'> {
  /** Standard input. A command reads it only if an option says so. */
  readonly stdin: AsyncIterable<Uint8Array | string>
  /** The interactive terminal; undefined if no person can be asked, as in a script. */
  readonly terminal?: PromptTerminal | undefined
  /**
   * The screen for full-screen commands; undefined if standard output is not a terminal, or if there is no
   * keyboard.
   */
  readonly screen?: FullScreen | undefined
  /** Whether the streams that are terminals may show colours. */
  readonly hasColours?: boolean
  /** The scrypt cost parameter (n) for new keystores. Only tests set it, to override the default. */
  readonly scryptN?: number
  /** Takes the log of a daemon, as lines of JSON. Default: the standard error of the process. */
  readonly log?: { write(line: string): void }
  /**
   * Calls `act` at each SIGHUP, which tells a daemon that its settings changed. Undefined on systems without
   * signals.
   */
  readonly onHangUp?: (act: () => void) => void
  /** Starts the validator for `psephos start`. Default: as a child process. */
  readonly startValidator?: StartValidator
  readonly version: string
  /** The command line that runs this program again: the executable and its first arguments. */
  readonly self: readonly string[]
}

export interface CommandContext extends CommandEnvironment, CommandOutput, Prompter {
  /** The user's options, for the commands that this one advises. */
  readonly given: GivenArgs
  /** Asks for a line of text. Undefined without a terminal, and with `--yes` or `--json`. */
  readonly ask?: ((question: string) => Promise<string>) | undefined
}

/** The command-line options that answer a command's prompts in advance. */
export interface PromptOptions extends RepeatedOptions {
  /** A file with the current passphrase of the keys, or `-` for standard input. */
  readonly passphraseFile?: string
  /** Whether to skip the confirmation prompt before an action. */
  readonly yes?: boolean
}
