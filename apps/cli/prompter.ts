/** The questions that a command can ask at the terminal. All questions for a yes or no take the same answers. */

import type { PassphraseProvider } from '../../node/keys/files/key-files.ts'
import type { Reporter } from '../office/base/diagnostics/reporter.ts'
import { OfficeError } from '../office/base/error.ts'
import { inPipe, type OutputPassage } from './layout/layout.ts'
import type { CommandOutput } from './output.ts'

export interface PromptTerminal {
  /**
   * Asks a question and returns the line that the user types. Rejects with `interrupted` if the input ends or
   * `signal` is aborted. `fresh` typing is shown, and discards the keys that were pressed before the question.
   */
  ask(question: string, typing: 'shown' | 'fresh' | 'hidden', signal?: AbortSignal): Promise<string>
}

export interface Prompter extends Reporter {
  show: CommandOutput['show']
  /** Marks the preview of an act. `--yes` skips the question, so a terminal then shows none. */
  preview(text: string): OutputPassage
  /**
   * Shows the facts of an act that cannot be undone, and asks a question that names the act. If no person can be
   * asked, only `--yes` agrees.
   */
  agrees(facts: OutputPassage, question: string): Promise<boolean>
  /** Like {@link agrees}, but the answer is yes if no person can be asked. The facts go to stderr. */
  confirms(facts: readonly OutputPassage[], question: string): Promise<boolean>
  /**
   * Returns a function that asks for a passphrase. `of` describes what the passphrase unlocks, such as `the
   * keys in ./home`.
   */
  passphrase(of: string): PassphraseProvider
}

/** Asks until the person types yes or no. Keys that were pressed before the question are no answer. */
export async function askYesOrNo(terminal: PromptTerminal, question: string): Promise<boolean> {
  for (;;) {
    const typed = (await terminal.ask(`${question} (yes/no) `, 'fresh')).trim().toLowerCase()
    if (['y', 'yes'].includes(typed)) return true
    if (['n', 'no'].includes(typed)) return false
  }
}

/** Asks with {@link Prompter.confirms}. After a no, fails with `not-confirmed` and the message `refusal`. */
export async function requireYes(
  prompter: Pick<Prompter, 'confirms'>,
  facts: readonly OutputPassage[],
  question: string,
  refusal: string,
): Promise<void> {
  if (!(await prompter.confirms(facts, question))) throw new OfficeError('not-confirmed', refusal)
}

/** A command's context. It lacks `ask` if no person can be asked. */
interface Asker {
  readonly ask?: PromptTerminal['ask'] | undefined
}

/** Returns the advice to add `--yes`, as a sentence that follows another. A person who said no gets none. */
export function yesAdvice({ ask }: Asker, purpose: string): string {
  return ask === undefined ? ` ${purpose}, repeat the command with --yes` : ''
}

/** Says the `outcome` of a question that got no yes, and tells a script how to reach its `purpose`. */
export function sayDeclined(context: Asker & CommandOutput, outcome: string, purpose: string): void {
  context.say(`\n${outcome}${yesAdvice(context, purpose)}`)
}

/** Returns the questions of a command. `person` is undefined if no person is to be asked. */
export function createQuestions(
  person: PromptTerminal | undefined,
  hasYesOption: boolean,
  output: CommandOutput,
): Pick<Prompter, 'preview' | 'agrees' | 'confirms'> {
  return {
    preview: (text) => (hasYesOption ? inPipe(text) : text),
    agrees: async (facts, question) => {
      output.say(facts)
      return person === undefined ? hasYesOption : askYesOrNo(person, `\n${question}`)
    },
    confirms: async (facts, question) => {
      if (facts.length > 0) output.show(...facts)
      return person === undefined || askYesOrNo(person, `\n${question}`)
    },
  }
}
