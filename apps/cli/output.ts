/**
 * Prints the output of commands. Progress goes to stderr. Text for people goes to stdout; with `--json`,
 * stdout gets exactly one JSON object at the end. Control characters are removed from all text, so that a
 * name or a peer cannot control the terminal. Text is wrapped and coloured only if its stream is a terminal.
 *
 * Remaining risks (docs/security/risks.md):
 * - In a terminal, another party's text can imitate psephos or reorder words. Commands mark control
 *   characters, and warn of right-to-left text. If a log-in command warns, the name that it shows may be
 *   false.
 * - The terminal itself breaks a word or command that is wider than a line, and does not indent the rest.
 * - Many short lines can push other text out of sight.
 */
import { assert } from '../../core/base/index.ts'
import { toJson } from '../office/format/text.ts'
import { columnsOf, layOut, type OutputPassage, type OutputSink, plainText } from './layout/layout.ts'
import type { Prompter } from './prompter.ts'

export interface CommandOutput extends Pick<Prompter, 'progress' | 'warn'> {
  readonly isJson: boolean
  /** Returns the width of a stream's terminal, or undefined if the stream is no terminal. */
  columns(stream: 'stdout' | 'stderr'): number | undefined
  /** Prints lines for people; prints nothing with `--json`. */
  say(...lines: readonly OutputPassage[]): void
  /** Adds fields to the JSON object that the command ends with, even if it fails. */
  include(fields: object): void
  /**
   * Reports the command's result, which is printed as JSON if `--json` is set. A command may call this only
   * once.
   */
  end(value: object): void
  /**
   * Prints an error as one line. With `--json`, also prints it as an object, unless the command has already
   * printed its result.
   */
  fail(code: string, detail: string): void
}

export function createOutput(
  isJson: boolean,
  stdout: OutputSink,
  stderr: OutputSink,
  hasColours = false,
): CommandOutput {
  const print = (sink: OutputSink, passages: readonly OutputPassage[]): void => {
    const columns = columnsOf(sink)
    const text =
      columns === undefined ? plainText(passages) : layOut(passages, { columns, hasColours }).join('\n')
    sink.write(`${text}\n`)
  }
  let hasEnded = false
  const included = {}
  const end = (value: object): void => {
    assert(!hasEnded, 'a command prints one JSON object')
    hasEnded = true
    if (isJson) stdout.write(`${toJson({ ...value, ...included })}\n`)
  }
  return {
    isJson,
    columns: (stream) => columnsOf({ stdout, stderr }[stream]),
    progress: (line) => print(stderr, [line]),
    warn: (line) => print(stderr, [[{ state: 'warn', text: 'warning:' }, ` ${line}`]]),
    say: (...lines) => {
      if (!isJson) print(stdout, lines)
    },
    include: (fields) => void Object.assign(included, fields),
    end,
    fail: (code, detail) => {
      print(stderr, [[{ state: 'fail', text: 'error:' }, ` ${code}: ${detail}`]])
      if (!hasEnded) end({ ok: false, error: { code, detail } })
    },
  }
}
