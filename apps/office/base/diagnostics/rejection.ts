/**
 * Lets a reader of people's files stop at the first fault. Its steps throw, and its entry returns the refusal as
 * a result.
 */
import { type CodedError, ok, type Result } from '../../../../core/base/result.ts'

type Refused<E = CodedError> = { readonly ok: false; readonly error: E }

class Rejection extends Error {
  refused!: Refused
}

/** Stops reading, up to the surrounding {@link catchRejection}. */
export function reject<E extends CodedError>(refused: Refused<E>): never {
  throw Object.assign(new Rejection(refused.error.detail), { refused })
}

/** Returns the value of a result, or stops reading with its refusal. */
export function orReject<T>(result: Result<T, CodedError>): T {
  return result.ok ? result.value : reject(result)
}

/** Runs a reader that can call {@link reject}. `E` must cover all of its refusals. */
export function catchRejection<T, E extends CodedError = CodedError>(read: () => T): Result<T, E> {
  try {
    return ok(read())
  } catch (error) {
    if (error instanceof Rejection) return error.refused as Result<T, E>
    throw error
  }
}
