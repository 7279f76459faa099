/**
 * The JSON forms of points, scalars, hashes and large numbers in Belenios (specification 4.1 to 4.3). Each
 * value has exactly one valid form.
 */
import { fromBase64, hexAt, toBase64, toHex } from '../../base/bytes.ts'
import { encodePoint, ORDER, POINT_BYTES, type Point } from '../../crypto/group.ts'
import { decodePoint } from '../../crypto/points.ts'
import type { Proof } from '../types.ts'
import {
  leafShape,
  mappedShape,
  noteError,
  objectShape,
  QUOTE,
  type Shape,
  shapeOf,
  textShape,
} from './json.ts'

const ZERO = 0x30
const SCALAR_DIGITS = 76
const isDigit = (code: number): boolean => code >= ZERO && code <= ZERO + 9

/** An element of Z_q: a decimal string, reduced modulo q. */
export const scalarShape: Shape<bigint> = shapeOf({
  scan: (cursor) => {
    const { text, at } = cursor
    const start = at + 1
    let end = start
    while (end - start < SCALAR_DIGITS && isDigit(text.charCodeAt(end))) end += 1
    const isQuoted = text.charCodeAt(at) === QUOTE && text.charCodeAt(end) === QUOTE
    const isShortest = end === start + 1 || (end > start && text.charCodeAt(start) !== ZERO)
    const value = isQuoted && isShortest ? BigInt(text.slice(start, end)) : ORDER
    if (value >= ORDER) return noteError(cursor, 'a scalar in decimal, reduced modulo the order')
    cursor.at = end + 1
    return value
  },
  write: (value) => `"${value}"`,
})

export function hexShape(length: number): Shape<Uint8Array> {
  return shapeOf({
    scan: (cursor) => {
      const { text, at } = cursor
      const end = at + 1 + 2 * length
      const isQuoted = text.charCodeAt(at) === QUOTE && text.charCodeAt(end) === QUOTE
      const bytes = isQuoted ? hexAt(text, at + 1, length) : undefined
      if (bytes === undefined) return noteError(cursor, `${2 * length} lower-case hexadecimal digits`)
      cursor.at = end + 1
      return bytes
    },
    write: (bytes) => `"${toHex(bytes)}"`,
  })
}

export const hashShape: Shape<Uint8Array> = hexShape(32)

export const base64HashShape: Shape<Uint8Array> = leafShape(
  'a hash in base64 without padding',
  (json) => (typeof json === 'string' ? fromBase64(json, 32) : undefined),
  (bytes) => `"${toBase64(bytes)}"`,
)

export function base64Shape(maxBytes: number): Shape<Uint8Array> {
  const text = textShape(Math.ceil((maxBytes * 4) / 3))
  return mappedShape(text, 'base64 without padding', (json) => fromBase64(json), toBase64)
}

/** The 32 bytes of a point in hexadecimal. The parser does NOT check that the bytes encode a point. */
export const encodedPointShape: Shape<Uint8Array> = hexShape(POINT_BYTES)

/** A point. Its encoding must be canonical, and it must be on the curve and in the subgroup. */
export const pointShape: Shape<Point> = shapeOf({
  scan: (cursor) => {
    const bytes = encodedPointShape.scan(cursor)
    if (bytes === undefined) return undefined
    const point = decodePoint(bytes)
    return point.ok ? point.value : noteError(cursor, `a point of the group (${point.error.code})`)
  },
  write: (point) => encodedPointShape.write(encodePoint(point)),
})

/** A proof's challenge and response (specification 4.3). */
export const proofShape: Shape<Proof> = objectShape({ challenge: scalarShape, response: scalarShape })

/**
 * The smallest number that the official Belenios tool prints as a string. We found it by running releases 2.5
 * to 3.3. Numbers of 2^30 or more do not fit into the tool's integers on 32-bit platforms.
 */
const FIRST_AS_STRING = 2n ** 30n

/**
 * Builds the shape of a "small integer" of the specification (4.2, 4.18, 4.21): a JSON number if it is below
 * 2^30, otherwise a decimal string.
 */
export function naturalShape(max: bigint): Shape<bigint> {
  return leafShape(
    `a number in 0..${max} in its only form`,
    (json) => {
      const isNumber =
        Number.isSafeInteger(json) || (typeof json === 'string' && /^[1-9]\d{0,29}$/.test(json))
      const value = isNumber ? BigInt(json as number | string) : -1n
      return value >= 0n && value <= max ? value : undefined
    },
    (value) => (value < FIRST_AS_STRING ? `${value}` : `"${value}"`),
  )
}
