/** Looks into values of unknown type, such as parsed JSON and caught errors. */

/** Whether a value has fields that can be read. Arrays have them, too. */
export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null
}

/** Whether a value is an array of strings. */
export function isTexts(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((item) => typeof item === 'string')
}

/** Whether an error has one of these codes, such as `ENOENT`. */
export function hasErrorCode(error: unknown, ...codes: readonly string[]): boolean {
  return error instanceof Error && 'code' in error && codes.includes(String(error.code))
}

/** Drops the error of a promise whose failure does not matter: `promise.catch(ignoreError)`. */
export function ignoreError(): undefined {}
