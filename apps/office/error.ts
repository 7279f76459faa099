/** Defines the error class for the tools that clerks, registrars and auditors use. */
import type { Refusal, Result } from '../../core/base/index.ts'

/** A refusal of the office. `message` says what to do, in the words of the command for the same act. */
export class OfficeError extends Error {
  override readonly name: string = 'OfficeError'
  /**
   * The stable code that the commands print, such as `usage`, `no-peer`, `draft-invalid` or `plan-changed`.
   */
  readonly code: string
  constructor(code: string, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause })
    this.code = code
  }
}

export function usageError(message: string): OfficeError {
  return new OfficeError('usage', message)
}

/** Returns the value of a result, or throws its refusal as an `OfficeError`. */
export function orFail<T>(result: Result<T, Refusal>): T {
  if (result.ok) return result.value
  throw new OfficeError(result.error.code, result.error.detail)
}

/** Like {@link orFail}, for the result of reading a file. The error names the file. */
export function ofFile<T>(file: string, read: Result<T, Refusal>): T {
  if (read.ok) return read.value
  throw new OfficeError(read.error.code, `${file}: ${read.error.detail}`)
}

/** Rethrows an error, but replaces an `AbortError` with an `OfficeError` that has the code `interrupted`. */
export function interrupted(error: unknown): never {
  if (!(error instanceof Error && error.name === 'AbortError')) throw error
  throw new OfficeError('interrupted', 'stopped on request before it was done')
}

/**
 * Whether the office or the client has thrown `error`, with one of `codes` if any are given. Compares the
 * name, so that a command without a network need not load the client.
 */
export function isFailure(error: unknown, ...codes: readonly string[]): error is OfficeError {
  const isOurs = error instanceof OfficeError || (error instanceof Error && error.name === 'PsephosError')
  return isOurs && (codes.length === 0 || codes.includes((error as OfficeError).code))
}

/** The names of the error classes that carry a stable code and a message meant for users. */
const KNOWN: ReadonlySet<string> = new Set([
  'OfficeError',
  'PsephosError',
  'NodeError',
  'StorageError',
  'NetworkError',
])

/** Whether any layer of psephos has thrown `error` on purpose. */
export function hasStableCode(error: unknown): error is Error & { readonly code: string } {
  return error instanceof Error && KNOWN.has(error.name) && 'code' in error
}
