/**
 * An interactive bash in a terminal of 80 columns and 24 rows. `script` makes the pseudo-terminal, and
 * xterm.js draws the screen. The screen is cleared before each command, so it shows only that command's output.
 * With PSEPHOS_SHOW=1, all terminals are copied to stderr.
 */
import { strict as assert } from 'node:assert'
import { type ChildProcessWithoutNullStreams, type SpawnOptionsWithoutStdio, spawn } from 'node:child_process'
import { EventEmitter, once } from 'node:events'
import xterm from '@xterm/headless'
import { MAX_WAIT_MS } from '../basics/max-wait.ts'
import { killSession } from './session.ts'

const SIZE = { cols: 80, rows: 24 }

/** The shell's prompts are invisible control sequences with this number, which report its state. */
const REPORT = 7777
const SHELL = [
  `stty cols ${SIZE.cols} rows ${SIZE.rows}; exec env HISTFILE= INPUTRC=/dev/null`,
  String.raw`PS0='\e]${REPORT};runs\a'`,
  String.raw`PS1='\[\e]${REPORT};ended $? $$\a\]'`,
  String.raw`PS2='\[\e]${REPORT};incomplete\a\]'`,
  'bash --norc --noprofile -i',
].join(' ')

/** If a journey has no answer to such a question, it fails at once. */
const USUAL_QUESTION = /\(yes\/no\)$/

/** Expected text. It is compared with the screen's words, with one blank between them, however they wrap. */
export type ExpectedText = string | RegExp

/** A question, and the line that the user types. */
export type PromptReply = readonly [question: ExpectedText, reply: string]

/** Has a function for each open terminal, which kills its programs. */
const killers = new Set<() => void>()
process.on('exit', () => {
  for (const kill of killers) kill()
})

export class JourneyTerminal {
  /** The commands that were typed. */
  readonly history: string[] = []
  readonly #screen = new xterm.Terminal({ ...SIZE, scrollback: 10_000, allowProposedApi: true })
  readonly #events = new EventEmitter()
  readonly #script: ChildProcessWithoutNullStreams
  readonly #closed: Promise<unknown>
  #state: 'typed' | 'runs' | 'ended' | 'incomplete' | 'closed' = 'runs'
  #exitCode = 0
  #shellPid: number | undefined
  /** The first row below the last answered question. */
  #unansweredRow = 0

  /** `enter` is a command that runs a program on another machine. That machine ends the shell's programs. */
  constructor(options: SpawnOptionsWithoutStdio, enter: readonly string[] = []) {
    const env = { ...options.env, TERM: 'xterm-256color', SHELL: '/bin/sh' }
    const [program, ...words] = [...enter, 'script', '--quiet', '--command', SHELL, '/dev/null']
    this.#script = spawn(program, words, { ...options, env })
    killers.add(this.#kill)
    this.#closed = once(this.#script, 'close').then(() => {
      this.#state = 'closed'
      this.#draw('')
    })
    this.#script.stdin.on('error', () => {})
    for (const stream of [this.#script.stdout, this.#script.stderr])
      stream.on('data', (bytes) => this.#draw(bytes))
    this.#screen.parser.registerOscHandler(REPORT, (report) => {
      const [state, exitCode, pid] = report.split(' ') as ['runs' | 'ended' | 'incomplete', string?, string?]
      // While the user types, the shell may draw its prompt again.
      if (state === 'ended' && this.#state === 'typed' && !this.text.includes('bash: ')) return true
      if (state === 'runs' && this.#state === 'typed') this.#screen.clear()
      if (state === 'ended') this.#exitCode = Number(exitCode)
      // Another machine's process ids mean other processes here.
      if (state === 'ended' && enter.length === 0) this.#shellPid = Number(pid)
      this.#state = state
      return true
    })
  }

  /** The output as the user sees it, with the rows that have scrolled away. */
  get rows(): readonly string[] {
    return this.#read(0, '\n').split('\n')
  }

  /** The output as the user copies it: a line that the terminal's edge has cut is whole. */
  get text(): string {
    return this.#read(0, '')
  }

  /** The lines that the terminal's edge has cut. */
  get cutLines(): readonly string[] {
    const rows = new Set(this.rows.map((row) => row.trimEnd()))
    return this.text.split('\n').filter((line) => !rows.has(line.trimEnd()))
  }

  /** Pastes a command, which may have several lines, and presses Enter. */
  type(command: string): void {
    this.enter(command, `\x1b[200~${command}\x1b[201~`)
  }

  /** Like {@link type}, but presses each key, so that the shell completes words at a tab. */
  enter(command: string, keys: string = command): void {
    if (this.#state !== 'ended') this.#fail(`cannot type "${command}" yet`)
    this.history.push(command)
    this.#state = 'typed'
    this.#unansweredRow = 0
    this.#screen.clear()
    this.press(`${keys}\r`)
  }

  /** Presses keys, without Enter. */
  press(keys: string): void {
    this.#script.stdin.write(keys)
  }

  /** Runs a command that must succeed, answers its questions in order, and returns its output. */
  async run(command: string, ...answers: readonly PromptReply[]): Promise<string> {
    this.type(command)
    for (const [question, reply] of answers) await this.answer(question, reply)
    return this.ends()
  }

  /** Waits for a text, and returns the match and its groups. Fails at once if the command ends without it. */
  sees(text: ExpectedText): Promise<readonly string[]> {
    return this.#until(`"${text}"`, () => findText(text, this.text))
  }

  /** Waits for a new question, and types a line. */
  async answer(question: ExpectedText, reply: string): Promise<void> {
    const { buffer } = this.#screen
    await this.#until(`the question "${question}"`, () =>
      this.#state === 'runs' && buffer.active.cursorX > 0
        ? findText(question, this.#read(this.#unansweredRow, ''))
        : undefined,
    )
    this.#unansweredRow = buffer.active.baseY + buffer.active.cursorY + 1
    this.press(`${reply}\r`)
  }

  /** Waits until the command ends, and returns its exit code. */
  exitCode(): Promise<number> {
    return this.#until('the end', () => {
      if (this.#state === 'ended') return this.#exitCode
      if (USUAL_QUESTION.test(this.#read(this.#unansweredRow, ''))) this.#fail('expected no more questions')
      return undefined
    })
  }

  /** Waits until the command ends with this exit code, and returns its output. */
  async ends(exitCode = 0): Promise<string> {
    if ((await this.exitCode()) !== exitCode) this.#fail(`expected the exit code ${exitCode}`)
    return this.text
  }

  /** Presses Ctrl+C in a command that must still be running, and continues like {@link ends}. */
  interrupt(exitCode = 0): Promise<string> {
    if (this.#state !== 'runs') this.#fail('expected that the command keeps running')
    this.#unansweredRow = Number.POSITIVE_INFINITY
    this.press('\x03')
    return this.ends(exitCode)
  }

  /** Copies the first printed command that begins with these words, up to the end of its line. */
  advice(start: string): string {
    const index = this.text.indexOf(start)
    if (index < 0) this.#fail(`expected the advice "${start}"`)
    return (this.text.slice(index).split(/(?<!\\)\n/)[0] ?? '').trimEnd()
  }

  /** Ends a shell that waits for a command. */
  async logOut(): Promise<void> {
    this.type('exit')
    await this.#closed
  }

  /** Kills the shell and all programs that it has started. */
  async close(): Promise<void> {
    killers.delete(this.#kill)
    this.#kill()
    await this.#closed
  }

  readonly #kill = (): void => {
    if (this.#shellPid !== undefined) killSession(this.#shellPid)
    this.#shellPid = undefined
    this.#script.kill('SIGKILL')
  }

  #draw(bytes: Uint8Array | string): void {
    if (process.env.PSEPHOS_SHOW === '1') process.stderr.write(bytes)
    this.#screen.write(bytes, () => this.#events.emit('drawn'))
  }

  /** Returns the text from a row on, with `edge` at each place at which the terminal has cut a line. */
  #read(firstRow: number, edge: string): string {
    const { active } = this.#screen.buffer
    let text = ''
    for (let index = firstRow; index < active.length; index++) {
      text += active.getLine(index)?.translateToString(true)
      text += active.getLine(index + 1)?.isWrapped ? edge : '\n'
    }
    return text.trimEnd()
  }

  async #until<T>(expected: string, look: () => T | undefined): Promise<T> {
    const signal = AbortSignal.timeout(MAX_WAIT_MS)
    for (;;) {
      if (this.#state !== 'typed') {
        const found = look()
        if (found !== undefined) return found
        if (this.#state !== 'runs') this.#fail(`expected ${expected}`)
      }
      await once(this.#events, 'drawn', { signal }).catch(() => this.#fail(`waited in vain for ${expected}`))
    }
  }

  #fail(problem: string): never {
    const state = this.#state === 'ended' ? `exit code ${this.#exitCode}` : this.#state
    assert.fail(
      [problem, `$ ${this.history.at(-1) ?? ''}`, ...this.rows.slice(-100), `[${state}]`].join('\n'),
    )
  }
}

/** Returns the match of an expected text, and its groups. */
export function findText(expected: ExpectedText, text: string): readonly string[] | undefined {
  const words = `${text} `.replace(/\s+/g, ' ')
  if (typeof expected !== 'string') return expected.exec(words) ?? undefined
  return words.includes(expected.replace(/\s+/g, ' ')) ? [expected] : undefined
}
