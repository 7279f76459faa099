/** Asserts outcomes by their codes, values and message keys, so that a rewording breaks no test. */
import { strict as assert } from 'node:assert'
import { inspect, isDeepStrictEqual } from 'node:util'
import { type TranslatableMessage, textOf } from '../../../apps/office/base/diagnostics/message.ts'
import type { CommandRun } from '../processes/command-line.ts'

/** Stands for a value of a message that differs between runs, such as a path or a time. */
export const ANY = '…'

/** A failure with this code, whose message or remedy has these values. */
interface Failure {
  readonly code: string
  readonly values: readonly Expected[]
}

/** An object with these fields, at any depth of the printed JSON. */
interface Fields {
  readonly fields: object
}

/** What an output must have. A list stands for all of its items, in any order. */
export type Expected = string | number | RegExp | TranslatableMessage | Failure | Fields | readonly Expected[]

/** A text, a command's run, a thrown error, or the `error` of `--json`. */
type Output = string | CommandRun | Error | { readonly code: string; readonly detail: string }

export function failure(code: string, ...values: readonly Expected[]): Expected {
  return { code, values }
}

export function withFields(fields: object): Expected {
  return { fields }
}

export function assertShows(output: Output, ...expected: readonly Expected[]): void {
  const text = outputText(output)
  for (const one of expected.flat()) assert.ok(shows(text, one), `${describe(one)} is missing in:\n${text}`)
}

export function assertLacks(output: Output, ...unwanted: readonly Expected[]): void {
  const text = outputText(output)
  for (const one of unwanted.flat()) assert.ok(!shows(text, one), `${describe(one)} is in:\n${text}`)
}

/** Asserts that a command has failed with this code, and names these values. */
export function assertFails(output: Output, code: string, ...values: readonly Expected[]): void {
  assertShows(output, failure(code, ...values))
  if (typeof output === 'object' && 'exitCode' in output) assert.notEqual(output.exitCode, 0)
}

/** Asserts a command's exit status and output, and returns its stdout. */
export async function exits(
  running: Promise<CommandRun>,
  exitCode: number,
  ...expected: readonly Expected[]
): Promise<string> {
  const run = await running
  assert.equal(run.exitCode, exitCode, outputText(run))
  assertShows(run, ...expected)
  return run.stdout
}

/** Returns a check for `assert.throws` and `assert.rejects`: the error has this code, and names these values. */
export function withCode(code: string, ...values: readonly Expected[]): (error: unknown) => true {
  return naming(failure(code, ...values))
}

/** Like {@link withCode}, for an error of any code. */
export function naming(...values: readonly Expected[]): (error: unknown) => true {
  return (error) => {
    assert.ok(error instanceof Error)
    assertShows(error, ...values)
    return true
  }
}

function outputText(output: Output): string {
  if (typeof output === 'string') return output
  if ('exitCode' in output) return output.stderr + output.stdout
  const message = 'detail' in output ? output.detail : output.message
  return 'code' in output ? `error: ${output.code}: ${message}` : message
}

function shows(text: string, expected: Expected): boolean {
  if (typeof expected === 'string') return hasWords(text, expected)
  if (typeof expected === 'function') return hasWords(text, textOf(expected))
  // A number does not count as a part of a path, an id or a time.
  if (typeof expected === 'number') return new RegExp(`(?<![\\w:.-])${expected}(?![\\w-]|[:.]\\d)`).test(text)
  if (expected instanceof RegExp) return text.search(expected) >= 0
  if ('fields' in expected) return text.split('\n').some((line) => hasFields(jsonIn(line), expected.fields))
  if (!('code' in expected)) return expected.every((one) => shows(text, one))

  const start = text.search(`(?<!\\S)error: ${expected.code}: |"error":\\{"code":"${expected.code}"`)
  return start >= 0 && shows(text.slice(start), expected.values)
}

/** Ignores how lines are broken and quotes are escaped. In a page, it looks at the markup and at the text. */
function hasWords(text: string, words: string): boolean {
  const pattern = flatten(words)
    .split(ANY)
    .map((part) => RegExp.escape(part))
    .join('.*?')
  const whole = new RegExp(
    `${/^\d/.test(words) ? '(?<!\\d)' : ''}${pattern}${/\d$/.test(words) ? '(?!\\d)' : ''}`,
  )
  const plain = text.replace(/<\/?bdi>/g, '')
  return [plain, plain.replace(/<[^>]*>/g, ' ')].some((one) => whole.test(flatten(one)))
}

function flatten(text: string): string {
  return text
    .replace(/[\u2068\u2069]/g, '')
    .replace(/&quot;|&#34;|\\"/g, '"')
    .replaceAll('&#39;', "'")
    .replace(/\s+/g, ' ')
}

function jsonIn(line: string): unknown {
  try {
    return JSON.parse(line.slice(line.indexOf('{"'), line.lastIndexOf('}') + 1))
  } catch {
    return undefined
  }
}

function hasFields(value: unknown, fields: object): boolean {
  if (typeof value !== 'object' || value === null) return false
  const isOwn = Object.entries(fields).every(([name, one]) =>
    isDeepStrictEqual(Reflect.get(value, name), one),
  )
  return isOwn || Object.values(value).some((inner) => hasFields(inner, fields))
}

function describe(expected: Expected): string {
  if (typeof expected === 'function') return inspect(textOf(expected))
  if (Array.isArray(expected)) return expected.map(describe).join(', ')
  const isFailure = typeof expected === 'object' && 'code' in expected
  return isFailure ? `the failure ${expected.code} (${describe(expected.values)})` : inspect(expected)
}
