/**
 * Reads untrusted JSON strictly. Unknown fields and wrong types are errors, and each error says where in the
 * JSON it occurs.
 */
import { type CodedError, ok, type Result, refuse } from '../result.ts'

class JsonError extends Error {
  override readonly name = 'JsonError'
}

/** Throws an error about the JSON value at `where`. {@link checkedJson} turns the error into a refusal. */
export function throwJsonError(where: string, what: string): never {
  throw new JsonError(`${where}: ${what}`)
}

/**
 * Runs `read` and returns its value. If `read` finds the JSON invalid, returns a refusal with the given
 * `code` that describes the first error.
 */
export function checkedJson<T, C extends string>(code: C, read: () => T): Result<T, CodedError<C>> {
  try {
    return ok(read())
  } catch (error) {
    if (error instanceof SyntaxError) return refuse(code, `not JSON: ${error.message}`)
    if (error instanceof JsonError) return refuse(code, error.message)
    throw error
  }
}

export function object(
  value: unknown,
  where: string,
  keys: readonly string[],
  optional: readonly string[] = [],
): Readonly<Record<string, unknown>> {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throwJsonError(where, 'must be an object')
  for (const key of Object.keys(value))
    if (!keys.includes(key) && !optional.includes(key)) throwJsonError(where, `unknown key "${key}"`)
  for (const key of keys) if (!Object.hasOwn(value, key)) throwJsonError(where, `"${key}" is missing`)
  return value as Readonly<Record<string, unknown>>
}

export function list<T>(
  value: unknown,
  where: string,
  [min, max]: readonly [number, number],
  read: (item: unknown, where: string) => T,
): readonly T[] {
  if (!Array.isArray(value)) throwJsonError(where, 'must be a list')
  if (value.length < min || value.length > max)
    throwJsonError(where, `has ${value.length} elements, allowed are ${min} to ${max}`)
  return value.map((item, i) => read(item, `${where}[${i}]`))
}

export function text(value: unknown, where: string): string {
  return typeof value === 'string' ? value : throwJsonError(where, 'must be a text')
}

export function wholeNumber(value: unknown, where: string, [min, max]: readonly [number, number]): number {
  const isInRange = typeof value === 'number' && Number.isSafeInteger(value) && value >= min && value <= max
  return isInRange ? value : throwJsonError(where, `must be a whole number from ${min} to ${max}`)
}

export function oneOf<T extends string>(value: unknown, where: string, words: readonly T[]): T {
  return words.find((word) => word === value) ?? throwJsonError(where, `must be one of ${words.join(', ')}`)
}
