/**
 * Reads and writes JSON exactly as Belenios prints it (specification 4.1 and 4.2): without whitespace, and
 * with fields in the order of the specification.
 *
 * A {@link Shape} writes one kind of value and accepts only the text that it would write. So each value has
 * only one JSON text, and its hash is well defined. A text is read in a single pass, because an audit may
 * parse millions of ballots. A shape refuses all of these (T05):
 * - extra spaces
 * - fields that are reordered, unknown or repeated
 * - escapes other than those described below
 * - numbers such as `1.0` and `-0`
 * - upper-case hexadecimal
 * - scalars that are not reduced modulo q
 *
 * We found the rules for escapes in strings by running the official Belenios tool. It uses the short escapes
 * `\b \t \n \f \r \" \\`. The other control characters (below U+0020, and U+007F) are written as `\u00xx` in
 * lower case. All other characters are unescaped, including `/`, U+2028 and characters outside the Basic
 * Multilingual Plane. A lone surrogate has no UTF-8 form and is refused.
 */

import { jsonOf } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { isObject } from '../../base/unknown.ts'

export interface JsonCursor {
  readonly text: string
  at: number
  /** The first fault: the path of the faulty value, and a description of what was expected there. */
  fault?: { path: string; readonly expected: string }
}

export interface Shape<T> {
  /**
   * Reads a value in its canonical form at the cursor, and moves the cursor past the value. On failure,
   * returns undefined and records the reason in `cursor.fault`.
   */
  scan(cursor: JsonCursor): T | undefined
  write(value: T): string
  /**
   * Reads a value from already parsed JSON, in which object fields may have any order. `path` names the value
   * in a refusal.
   */
  read(json: unknown, path: string): Result<T, CodedError<'json-malformed'>>
  /** Puts the fields of parsed JSON into the order of the specification. */
  arrange(json: unknown): unknown
}

/** Builds a shape from `scan` and `write`, and adds `read` for JSON that is already parsed. */
export function shapeOf<T>({
  scan,
  write,
  arrange = (json) => json,
}: Pick<Shape<T>, 'scan' | 'write'> & Partial<Pick<Shape<T>, 'arrange'>>): Shape<T> {
  const read: Shape<T>['read'] = (json, path) => {
    const cursor: JsonCursor = { text: json === undefined ? '' : jsonString(arrange(json)), at: 0 }
    const value = scan(cursor)
    return value !== undefined && cursor.at === cursor.text.length
      ? ok(value)
      : refuseAtCursor(cursor, path, 'json-malformed')
  }
  return { scan, write, read, arrange }
}

function refuseAtCursor<C extends string>(
  { fault }: JsonCursor,
  start: string,
  code: C,
): Result<never, CodedError<C>> {
  const { path = '', expected = 'canonical JSON' } = fault ?? {}
  return refuse(code, `${(start + path).replace(/^\./, '') || 'the value'} is not ${expected}`)
}

export type ShapedValue<S> = S extends Shape<infer T> ? T : never

/** A field that is optional, or that has a different name in the JSON than in the code. */
export interface JsonField<T, IsOptional extends boolean> {
  readonly shape: Shape<T>
  readonly isOptional: IsOptional
  readonly key: string | undefined
}

/** A shorter way to declare an optional field: `{ optional: shape }`. */
interface OptionalField<T> {
  readonly optional: Shape<T>
}

type Fields = Readonly<Record<string, Shape<unknown> | JsonField<unknown, boolean> | OptionalField<unknown>>>
type OptionalKeys<F extends Fields> = {
  [K in keyof F]: F[K] extends JsonField<unknown, true> | OptionalField<unknown> ? K : never
}[keyof F]
type ValueOf<F> = F extends JsonField<infer T, boolean> | OptionalField<infer T> ? T : ShapedValue<F>
type ObjectOf<F extends Fields> = {
  readonly [K in Exclude<keyof F, OptionalKeys<F>>]: ValueOf<F[K]>
} & { readonly [K in OptionalKeys<F>]?: ValueOf<F[K]> }

export const QUOTE = 0x22
const BACKSLASH = 0x5c
const NUMBER_ENDS = ',]}'

/**
 * Decodes a text that must be the canonical JSON of its value, with at most `maxLength` UTF-16 units. A
 * refusal has the given code. Never throws.
 */
export function decodeJson<T, C extends string = 'json-malformed'>(
  shape: Shape<T>,
  text: string,
  maxLength: number,
  code: C = 'json-malformed' as C,
): Result<T, CodedError<C>> {
  if (text.length > maxLength) return refuse(code, `${text.length} characters, at most ${maxLength}`)
  return scanWhole(shape, { text, at: 0 }, code)
}

/** Scans a value that must reach to the end of the cursor's text. */
export function scanWhole<T, C extends string>(
  shape: Shape<T>,
  cursor: JsonCursor,
  code: C,
): Result<T, CodedError<C>> {
  const value = shape.scan(cursor)
  if (value !== undefined)
    return cursor.at === cursor.text.length
      ? ok(value)
      : refuse(code, 'not the canonical JSON: more text follows it')
  return refuseAtCursor(cursor, '', code)
}

/**
 * Parses any JSON text of at most `maxLength` UTF-16 units, even if it is not canonical. Returns undefined if
 * the text is too long or is not JSON.
 */
export function parseJson(text: string, maxLength: number): unknown {
  return text.length > maxLength ? undefined : jsonOf(text)
}

/**
 * Writes any JSON value, such as a string, with Belenios' escapes. Strings in the value must not contain lone
 * surrogates.
 */
export function jsonString(value: unknown): string {
  return JSON.stringify(value).replaceAll('\u007f', '\\u007f')
}

/** Whether the text has a UTF-8 form, which means that it has no lone surrogate. */
export function isWellFormed(text: string): boolean {
  return !/[\ud800-\udfff]/u.test(text)
}

export function noteError(cursor: JsonCursor, expected: string): undefined {
  cursor.fault ??= { path: '', expected }
}

/** Scans one field or element of a value. On failure, prepends `name` to the fault's path. */
export function scanPart<T>(shape: Shape<T>, cursor: JsonCursor, name: string | number): T | undefined {
  const value = shape.scan(cursor)
  if (value === undefined && cursor.fault !== undefined)
    cursor.fault.path = (typeof name === 'number' ? `[${name}]` : `.${name}`) + cursor.fault.path
  return value
}

/** Moves the cursor past `expected` if that text comes next. Returns whether the cursor moved. */
export function skip(cursor: JsonCursor, expected: string): boolean {
  if (!cursor.text.startsWith(expected, cursor.at)) return false
  cursor.at += expected.length
  return true
}

/**
 * Builds the shape of a string, number or boolean. `read` returns undefined for an invalid value, and
 * `expected` describes the valid values in a refusal.
 */
export function leafShape<T>(
  expected: string,
  read: (json: unknown) => T | undefined,
  write: (value: T) => string,
): Shape<T> {
  const scan = (cursor: JsonCursor): T | undefined => {
    const token = cursor.text.slice(cursor.at, endOfLeaf(cursor))
    const json = parseJson(token, token.length)
    const value = json === undefined ? undefined : read(json)
    if (value === undefined) return noteError(cursor, expected)
    if (write(value) !== token) return noteError(cursor, 'written in its only form')
    cursor.at += token.length
    return value
  }
  return shapeOf({ scan, write })
}

/** Finds the end of the string, number or keyword (such as `true`) that begins at the cursor. */
export function endOfLeaf({ text, at }: JsonCursor): number {
  let end = at + 1
  if (text.charCodeAt(at) !== QUOTE) {
    while (end < text.length && !NUMBER_ENDS.includes(text.charAt(end))) end += 1
    return end
  }
  while (end < text.length && text.charCodeAt(end) !== QUOTE)
    end += text.charCodeAt(end) === BACKSLASH ? 2 : 1
  return end + 1
}

/**
 * Builds the shape of a string of at most `maxLength` UTF-16 units. If `pattern` is given, the string must
 * match it.
 */
export function textShape(maxLength: number, pattern?: RegExp): Shape<string> {
  const isRight = (text: string): boolean =>
    text.length <= maxLength && isWellFormed(text) && (pattern?.test(text) ?? true)
  return leafShape(
    `a text of at most ${maxLength} characters${pattern === undefined ? '' : ' of the right form'}`,
    (json) => (typeof json === 'string' && isRight(json) ? json : undefined),
    jsonString,
  )
}

export function literalShape<const L extends string | number>(literal: L): Shape<L> {
  const text = JSON.stringify(literal)
  return leafShape<L>(
    text,
    (json) => (json === literal ? literal : undefined),
    () => text,
  )
}

/** Builds the shape of a JSON integer in min..max (at most 2^53 - 1). */
export function integerShape(min: number, max: number): Shape<number> {
  return leafShape(
    `an integer in ${min}..${max}`,
    (json) => (isIntegerIn(json, min, max) ? json : undefined),
    String,
  )
}

export const booleanShape: Shape<boolean> = leafShape(
  'true or false',
  (json) => (typeof json === 'boolean' ? json : undefined),
  String,
)

export function arrayShape<T>(element: Shape<T>, max: number, min = 0): Shape<readonly T[]> {
  const expected = `an array of ${min} to ${max} elements`
  return shapeOf({
    arrange: (json) => (Array.isArray(json) ? json.map(element.arrange) : json),
    scan: (cursor) => {
      if (!skip(cursor, '[')) return noteError(cursor, expected)
      const values: T[] = []
      while (!skip(cursor, ']')) {
        if (values.length === max || (values.length > 0 && !skip(cursor, ',')))
          return noteError(cursor, expected)
        const value = scanPart(element, cursor, values.length)
        if (value === undefined) return undefined
        values.push(value)
      }
      return values.length < min ? noteError(cursor, expected) : values
    },
    write: (values) => {
      let text = ''
      for (const value of values) text += (text === '' ? '' : ',') + element.write(value)
      return `[${text}]`
    },
  })
}

export function pairShape<A, B>(first: Shape<A>, second: Shape<B>): Shape<readonly [A, B]> {
  return shapeOf({
    scan: (cursor) => {
      if (!skip(cursor, '[')) return noteError(cursor, 'a pair')
      const a = scanPart(first, cursor, 0)
      if (a === undefined) return undefined
      const b = skip(cursor, ',') ? scanPart(second, cursor, 1) : undefined
      return b !== undefined && skip(cursor, ']') ? [a, b] : noteError(cursor, 'a pair')
    },
    write: ([a, b]) => `[${first.write(a)},${second.write(b)}]`,
  })
}

export function named<T>(key: string, shape: Shape<T>): JsonField<T, false> {
  return { shape, isOptional: false, key }
}

/** Declares a field that may be absent. `null` does not count as absent. */
export function optional<T>(shape: Shape<T>, key?: string): JsonField<T, true> {
  return { shape, isOptional: true, key }
}

export function objectShape<F extends Fields>(fields: F): Shape<ObjectOf<F>> {
  const declared = Object.entries(fields).map(([name, field]) => {
    const declaration = 'optional' in field ? optional(field.optional) : field
    const {
      shape,
      isOptional,
      key = name,
    } = 'shape' in declaration ? declaration : { shape: declaration, isOptional: false }
    return { name, key, before: `"${key}":`, shape, isOptional }
  })
  const names = declared.map(({ key, isOptional }) => (isOptional ? `${key} (optional)` : key))
  const expected = `an object of the fields ${names.join(', ')} in this order`

  return shapeOf({
    arrange: (json) => {
      if (!isObject(json) || Array.isArray(json)) return json
      const object = json as Readonly<Record<string, unknown>>
      const known = declared.filter(({ key }) => Object.hasOwn(object, key))
      return {
        ...Object.fromEntries(known.map(({ key, shape }) => [key, shape.arrange(object[key])])),
        ...pickUnknown(object, known),
      }
    },
    scan: (cursor) => {
      if (!skip(cursor, '{')) return noteError(cursor, expected)
      const values: Record<string, unknown> = {}
      let comma = ''
      for (const { name, key, before, shape, isOptional } of declared) {
        if (!skip(cursor, comma + before)) {
          if (isOptional) continue
          return noteError(cursor, expected)
        }
        const value = scanPart(shape, cursor, key)
        if (value === undefined) return undefined
        values[name] = value
        comma = ','
      }
      return skip(cursor, '}') ? (values as ObjectOf<F>) : noteError(cursor, expected)
    },
    write: (object) => {
      const values = object as Readonly<Record<string, unknown>>
      let text = ''
      for (const { name, before, shape } of declared) {
        const value = values[name]
        if (value !== undefined) text += (text === '' ? '' : ',') + before + shape.write(value)
      }
      return `{${text}}`
    },
  })
}

/** Returns the unknown fields of an object. `arrange` puts them last, so that `scan` refuses them. */
function pickUnknown(object: object, known: readonly { readonly key: string }[]): object {
  return Object.fromEntries(Object.entries(object).filter(([name]) => !known.some(({ key }) => key === name)))
}

/**
 * Builds a shape that converts between a JSON value and the program's own type. `to` returns undefined for an
 * invalid value, and `expected` describes the valid values in a refusal.
 */
export function mappedShape<J, T>(
  shape: Shape<J>,
  expected: string,
  to: (json: J) => T | undefined,
  from: (value: T) => J,
): Shape<T> {
  return shapeOf({
    arrange: shape.arrange,
    scan: (cursor) => {
      const json = shape.scan(cursor)
      return json === undefined ? undefined : (to(json) ?? noteError(cursor, expected))
    },
    write: (value) => shape.write(from(value)),
  })
}

/** Builds the shape `["Tag", value]`, in which the tag selects the shape of the value. */
export function taggedShape<F extends Readonly<Record<string, Shape<unknown>>>>(
  tags: F,
): Shape<{ readonly [K in keyof F & string]: readonly [K, ShapedValue<F[K]>] }[keyof F & string]> {
  type Tagged = { readonly [K in keyof F & string]: readonly [K, ShapedValue<F[K]>] }[keyof F & string]
  const pairs = Object.entries(tags).map(([tag, shape]) => ({
    tag,
    pair: pairShape(literalShape(tag), shape),
  }))
  const expected = `a pair that begins with ${Object.keys(tags).join(' or ')}`

  return shapeOf({
    scan: (cursor) => {
      const match = pairs.find(({ tag }) => cursor.text.startsWith(`["${tag}"`, cursor.at))
      return match === undefined
        ? noteError(cursor, expected)
        : (match.pair.scan(cursor) as Tagged | undefined)
    },
    write: ([tag, value]) => `["${tag}",${tags[tag]!.write(value)}]`,
  })
}

/** Whether a value is a whole number from `min` to `max`. */
export function isIntegerIn(value: unknown, min: number, max: number): value is number {
  return Number.isSafeInteger(value) && Number(value) >= min && Number(value) <= max
}
