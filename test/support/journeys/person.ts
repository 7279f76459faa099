/** A person at a terminal, who types the commands of the guides with their own values in the placeholders. */
import { strict as assert } from 'node:assert'
import type { Computer } from './computer.ts'
import { commandIn, commandsIn } from './manual.ts'
import type { ExpectedText, JourneyTerminal, PromptReply } from './terminal.ts'

export const AGREE: PromptReply = ['? (yes/no)', 'y']

export const SECRET = 'seven geese cross the harbour'
export const PASSPHRASE: PromptReply = ['Passphrase of', SECRET]
export const NEW_PASSPHRASE: readonly PromptReply[] = [
  ['New passphrase of', SECRET],
  ['The same again:', SECRET],
]

/** Returns a voter's answers to the command `vote`, for a ballot with one question. */
export function choosing(choice: string): readonly PromptReply[] {
  return [['Numbers or names', choice], AGREE]
}

/** A person or a colleague. */
export type Clerk = Pick<TerminalUser, 'runs' | 'follows' | 'sees'>

export class TerminalUser {
  readonly computer: Computer
  readonly terminal: JourneyTerminal
  readonly #values = new Map<string, string>()
  readonly #followed = new Set<string>()

  constructor(computer: Computer, terminal: JourneyTerminal) {
    this.computer = computer
    this.terminal = terminal
  }

  /** From now on, the person types each value in place of its key. */
  uses(values: Readonly<Record<string, string>>): void {
    for (const [key, value] of Object.entries(values)) this.#values.set(key, value)
  }

  /** Replaces the placeholders, but not inside a longer word such as an id. */
  fill(command: string): string {
    const keys = [...this.#values.keys()].map((key) => key.replace(/\W/g, '\\$&'))
    const placeholders = new RegExp(String.raw`(?<!\w)(?:${keys.join('|')})(?!\w)`, 'g')
    return command.replace(placeholders, (key) => this.#values.get(key) ?? key)
  }

  /** Returns the first command of a guide that has these words. */
  looksUp(guide: string, words: string): string {
    const command = commandIn(`docs/guides/${guide}.md`, words)
    this.#followed.add(command)
    return command
  }

  /** Runs a command that must succeed, and must not show the passphrase. */
  async runs(command: string, ...answers: readonly PromptReply[]): Promise<string> {
    const output = await this.terminal.run(this.fill(command), ...answers)
    assert.ok(!output.includes(SECRET), output)
    return output
  }

  follows(guide: string, words: string, ...answers: readonly PromptReply[]): Promise<string> {
    return this.runs(this.looksUp(guide, words), ...answers)
  }

  /** Runs the advice of the last command that begins with these words. */
  pastes(start: string, ...answers: readonly PromptReply[]): Promise<string> {
    return this.runs(this.terminal.advice(start), ...answers)
  }

  /** Runs a command that must end with exit code 1 and this text. */
  async isRefused(command: string, text: ExpectedText): Promise<void> {
    this.terminal.type(this.fill(command))
    await this.terminal.ends(1)
    await this.sees(text)
  }

  /** Starts a command in a new terminal, and waits for a text. */
  async starts(
    command: string,
    ready: ExpectedText,
    ...answers: readonly PromptReply[]
  ): Promise<JourneyTerminal> {
    const terminal = await this.computer.terminal()
    terminal.type(this.fill(command))
    for (const answer of answers) await terminal.answer(...answer)
    await terminal.sees(ready)
    return terminal
  }

  /** Expects a text on the screen, and returns its last group. */
  async sees(text: ExpectedText): Promise<string> {
    return (await this.terminal.sees(text)).at(-1)!
  }

  /** Returns the commands of a guide that the person has not looked up. */
  skipped(guide: string): readonly string[] {
    const commands = commandsIn(`docs/guides/${guide}.md`)
    return commands.filter((command) => command.startsWith('psephos ') && !this.#followed.has(command))
  }
}
