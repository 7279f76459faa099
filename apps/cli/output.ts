/**
 * Prints the output of commands. Progress goes to stderr. Text for people goes to stdout; with `--json`,
 * stdout gets exactly one JSON object at the end. Control characters are removed from all text, so that a
 * name or a peer cannot control the terminal.
 *
 * Remaining risks (docs/security/risks.md):
 * - In a terminal, another party's text can imitate psephos or reorder words. Commands mark control
 *   characters, and warn of right-to-left text. If a log-in command warns, the name that it shows may be
 *   false.
 * - Many short lines can push other text out of sight.
 */
import { assert } from '../../core/base/index.ts'
import { printable, toJson } from '../office/text.ts'
import type { Prompter } from './prompter.ts'

/** A stream for text output: the process's stdout or stderr, or a test's buffer. */
export interface Sink {
  write(text: string): unknown
}

export interface Output extends Pick<Prompter, 'progress' | 'warn'> {
  readonly isJson: boolean
  /** Prints lines for people; prints nothing with `--json`. */
  say(...lines: readonly string[]): void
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

export function createOutput(isJson: boolean, stdout: Sink, stderr: Sink): Output {
  let hasEnded = false
  const included = {}
  const end = (value: object): void => {
    assert(!hasEnded, 'a command prints one JSON object')
    hasEnded = true
    if (isJson) stdout.write(`${toJson({ ...value, ...included })}\n`)
  }
  return {
    isJson,
    progress: (line) => void stderr.write(`${printable(line)}\n`),
    warn: (line) => void stderr.write(`warning: ${printable(line)}\n`),
    say: (...lines) => {
      if (!isJson) stdout.write(`${printable(lines.join('\n'))}\n`)
    },
    include: (fields) => void Object.assign(included, fields),
    end,
    fail: (code, detail) => {
      stderr.write(`error: ${printable(`${code}: ${detail}`)}\n`)
      if (!hasEnded) end({ ok: false, error: { code, detail } })
    },
  }
}
