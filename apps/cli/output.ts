/**
 * Prints the output of commands. Progress and previews go to stderr, and the outcome to stdout; with `--json`,
 * stdout gets exactly one JSON object at the end. Control characters are removed from all text, so that a name
 * or a peer cannot control the terminal. Only at a terminal, text is wrapped and coloured, and each line of
 * progress replaces the last.
 *
 * Remaining risks (docs/security/risks.md):
 * - In a terminal, another party's text can imitate psephos or reorder words. Commands mark control
 *   characters, and warn of right-to-left text. If a log-in command warns, the name that it shows may be
 *   false.
 * - The terminal itself breaks a word or command that is wider than a line, and does not indent the rest.
 * - Many short lines can push other text out of sight.
 */

import { assert } from '../../core/base/assert.ts'
import { COLUMNS_USUAL, columnsOf } from '../../node/system/terminal/text.ts'
import { cutTo } from '../../node/system/terminal/wrap.ts'
import type { Reporter } from '../office/base/diagnostics/reporter.ts'
import { jsonEscape, oneLine, toJson } from '../office/base/format/text.ts'
import { FOR_PERSON, FOR_SCRIPTS, type Wording } from '../office/base/format/wording.ts'
import { layOut, type OutputPassage, type OutputSink, plainText, selectPassages } from './layout/layout.ts'
import { withRemedy } from './remedies.ts'

const ERASE_LINE = '\r\x1b[K'

export interface CommandOutput extends Pick<Reporter, 'progress' | 'warn'>, Wording {
  /** Prints facts on stderr. Unlike progress, they stay on the screen. */
  show(...lines: readonly OutputPassage[]): void
  readonly isJson: boolean
  /** Returns the width of a stream's terminal, or undefined if the stream is no terminal. */
  columns(stream: 'stdout' | 'stderr'): number | undefined
  /** Prints lines for people; prints nothing with `--json`. */
  say(...lines: readonly OutputPassage[]): void
  /** Prints one line of JSON on stdout, for a command whose output is a stream. False if the reader has left. */
  emit(value: object): boolean
  /** Erases the progress line from a terminal, so that other text can follow. */
  endProgress(): void
  /** Adds fields to the JSON object that the command ends with, even if it fails. */
  include(fields: object): void
  /**
   * Reports the command's result, which is printed as JSON if `--json` is set. `ok` is true unless it says
   * otherwise. A command may call this only once.
   */
  end(value: object): void
  /**
   * Prints an error as one line. With `--json`, also prints it as an object, unless the command has already
   * printed its result.
   */
  fail(code: string, detail: string): void
}

export interface TerminalAbilities {
  readonly hasColours?: boolean
  readonly canEraseLines?: boolean
}

export function createOutput(
  isJson: boolean,
  stdout: OutputSink,
  stderr: OutputSink,
  { hasColours = false, canEraseLines = false }: TerminalAbilities = {},
): CommandOutput {
  let hasProgressLine = false
  const endProgress = (): void => {
    if (hasProgressLine) stderr.write(ERASE_LINE)
    hasProgressLine = false
  }
  const print = (sink: OutputSink, passages: readonly OutputPassage[]): void => {
    const columns = columnsOf(sink)
    const selected = selectPassages(columns === undefined ? 'inPipe' : 'atTerminal', passages)
    if (selected.length === 0 && passages.length > 0) return

    endProgress()
    sink.write(
      `${columns === undefined ? plainText(selected) : layOut(selected, { columns, hasColours }).join('\n')}\n`,
    )
  }
  const progress = (line: string): void => {
    const columns = columnsOf(stderr)
    hasProgressLine = columns !== undefined && canEraseLines
    // A line that wraps could not be erased.
    if (hasProgressLine) stderr.write(ERASE_LINE + cutTo(oneLine(line), (columns ?? COLUMNS_USUAL) - 1))
    else print(stderr, [line])
  }

  let hasEnded = false
  const included = {}
  const end = (value: object): void => {
    assert(!hasEnded, 'a command prints one JSON object')
    hasEnded = true
    endProgress()
    if (isJson) stdout.write(`${toJson({ ok: true, ...value, ...included })}\n`)
  }

  return {
    ...(columnsOf(stdout) === undefined ? FOR_SCRIPTS : FOR_PERSON),
    isJson,
    columns: (stream) => columnsOf({ stdout, stderr }[stream]),
    progress,
    endProgress,
    show: (...lines) => print(stderr, lines),
    warn: (line, message, remedy) =>
      print(stderr, [[{ state: 'warn', text: 'warning:' }, ` ${withRemedy(line, remedy, message?.values)}`]]),
    say: (...lines) => {
      if (!isJson) print(stdout, lines)
    },
    emit: (value) => {
      stdout.write(`${toJson(value).replace(/\p{C}/gu, (text) => text.split('').map(jsonEscape).join(''))}\n`)
      return !stdout.errored
    },
    include: (fields) => void Object.assign(included, fields),
    end,
    fail: (code, detail) => {
      print(stderr, [[{ state: 'fail', text: 'error:' }, ` ${code}: ${detail}`]])
      if (!hasEnded) end({ ok: false, error: { code, detail } })
    },
  }
}
