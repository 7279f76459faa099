/** Treats an expected failure as a missing value. */
import { ignoring } from '../../office/base/error.ts'

/** Returns undefined if the work fails with one of these codes, or with any code if none is given. A bug still throws. */
export function unlessFailed<T>(work: Promise<T>, ...codes: readonly string[]): Promise<T | undefined> {
  return work.catch(ignoring(...codes))
}

/** Returns the value of a result; undefined if it is a refusal, or missing. */
export function valueIn<T>(
  result: { readonly ok: true; readonly value: T } | { readonly ok: false } | undefined,
): T | undefined {
  return result?.ok ? result.value : undefined
}
