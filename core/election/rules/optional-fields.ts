/** Reads the optional fields of an object in untrusted JSON. */
import { wholeNumber } from '../../base/json/strict.ts'

/** Reads each field that is present, in the order of `readers`. A reader also gets the name of its field. */
export function requireOptional<T>(
  fields: Readonly<Record<string, unknown>>,
  readers: { readonly [K in keyof T]: (json: unknown, key: string) => T[K] },
): Partial<T> {
  const present = (Object.keys(readers) as (keyof T & string)[]).filter((key) => fields[key] !== undefined)
  return Object.fromEntries(present.map((key) => [key, readers[key](fields[key], key)])) as Partial<T>
}

/** Returns a reader of whole numbers in a range. */
export function within(range: readonly [number, number]): (json: unknown, where: string) => number {
  return (json, where) => wholeNumber(json, where, range)
}
