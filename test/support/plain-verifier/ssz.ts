/** Strict decoding and `hash_tree_root` of SimpleSerialize, from Ethereum's consensus specifications. */
import { bytesToHex } from '@noble/hashes/utils.js'
import {
  demand,
  type Hex,
  hashHex,
  hexOf,
  littleEndian,
  numberOf,
  range,
  reversed,
  textOf,
  ZEROS,
} from './basics.ts'

export interface PlainSszType<T> {
  /** The length of an encoding, if all have the same. */
  readonly size?: number | undefined
  decode(bytes: Uint8Array): T
  root(value: T): Hex
  /** Encodes a number. Lists pack numbers into chunks, and hash all other elements. */
  pack?(value: T): Hex
}

type Fields<T> = { readonly [Name in keyof T]: PlainSszType<T[Name]> }

const MALFORMED = 'an encoding is malformed'

function merkleize(chunks: readonly Hex[], limit: number): Hex {
  let level = chunks
  let padding = ZEROS
  for (let width = 1; width < limit; width *= 2) {
    const below = level
    const pairs = range(0, Math.ceil(below.length / 2) - 1)
    level = pairs.map((pair) => hashHex(below[2 * pair] + (below[2 * pair + 1] ?? padding)))
    padding = hashHex(padding + padding)
  }
  return level[0] ?? padding
}

const packedRoot = (digits: Hex, maxBytes: number): Hex =>
  merkleize(
    (digits.match(/.{1,64}/g) ?? []).map((chunk) => chunk.padEnd(64, '0')),
    Math.ceil(maxBytes / 32),
  )

const withLength = (root: Hex, length: number): Hex => hashHex(root + littleEndian(length, 32))

const converted = <A, B>(
  type: PlainSszType<A>,
  read: (value: A) => B,
  write: (value: B) => A,
): PlainSszType<B> => ({
  size: type.size,
  decode: (bytes) => read(type.decode(bytes)),
  root: (value) => type.root(write(value)),
})

/** Exactly `size` bytes. */
export const bytes = (size: number): PlainSszType<Hex> => ({
  size,
  decode(encoded) {
    demand(encoded.length === size, MALFORMED)
    return bytesToHex(encoded)
  },
  root: (value) => packedRoot(value, size),
})

/** An unsigned number of `size` bytes, below 2^53. */
export const uint = (size: number): PlainSszType<number> => ({
  size,
  decode(encoded) {
    const value = Number(numberOf(reversed(bytes(size).decode(encoded))))
    demand(Number.isSafeInteger(value), MALFORMED)
    return value
  },
  root: (value) => littleEndian(value, 32),
  pack: (value) => littleEndian(value, size),
})

/** A `uint256`, in decimal digits as Belenios writes scalars. */
export const decimal: PlainSszType<string> = converted(
  bytes(32),
  (digits) => numberOf(reversed(digits)).toString(),
  (value) => littleEndian(BigInt(value), 32),
)

export const boolean: PlainSszType<boolean> = converted(
  uint(1),
  (value) => {
    demand(value <= 1, MALFORMED)
    return value === 1
  },
  Number,
)

/** Up to `limit` bytes. */
export const byteList = (limit: number): PlainSszType<Uint8Array> => ({
  decode(encoded) {
    demand(encoded.length <= limit, MALFORMED)
    return encoded
  },
  root: (value) => withLength(packedRoot(bytesToHex(value), limit), value.length),
})

/** Up to `limit` bytes, as digits. */
export const hexList = (limit: number): PlainSszType<Hex> => ({
  decode: (encoded) => bytesToHex(byteList(limit).decode(encoded)),
  root: (value) => withLength(packedRoot(value, limit), value.length / 2),
})

/** Up to `limit` bytes of UTF-8. */
export const text = (limit: number): PlainSszType<string> => ({
  decode: (encoded) => textOf(byteList(limit).decode(encoded)),
  root: (value) => hexList(limit).root(hexOf(value)),
})

const offsetAt = (encoded: Uint8Array, at: number): number => uint(4).decode(encoded.subarray(at, at + 4))

/**
 * Returns the length of the part of a container that has its values of fixed size and the offsets of others.
 */
export const fixedLength = (types: readonly PlainSszType<unknown>[]): number =>
  types.reduce((sum, type) => sum + (type.size ?? 4), 0)

function decodeAll<T>(types: readonly PlainSszType<T>[], encoded: Uint8Array): T[] {
  const offsets: number[] = []
  let at = 0
  const readers = types.map((type) => {
    const start = at
    at += type.size ?? 4
    if (type.size !== undefined) return () => type.decode(encoded.subarray(start, start + type.size!))
    const next = offsets.push(offsetAt(encoded, start))
    return () => type.decode(encoded.subarray(offsets[next - 1], offsets[next]))
  })
  offsets.push(encoded.length)
  demand(offsets[0] === at && offsets.every((offset, i) => offset >= (offsets[i - 1] ?? 0)), MALFORMED)
  return readers.map((read) => read())
}

/** Up to `limit` elements. */
export const list = <T>(element: PlainSszType<T>, limit: number): PlainSszType<readonly T[]> => ({
  decode(encoded) {
    if (encoded.length === 0) return []
    const count = element.size === undefined ? offsetAt(encoded, 0) / 4 : encoded.length / element.size
    demand(Number.isInteger(count) && count <= limit, MALFORMED)
    return decodeAll(Array<PlainSszType<T>>(count).fill(element), encoded)
  },
  root(values) {
    const root = element.pack
      ? packedRoot(values.map(element.pack).join(''), limit * element.size!)
      : merkleize(values.map(element.root), limit)
    return withLength(root, values.length)
  },
})

/** A `Vector` of two elements of fixed size that are not numbers. */
export const pair = <T>(element: PlainSszType<T>): PlainSszType<readonly T[]> => ({
  size: 2 * element.size!,
  decode: (encoded) => decodeAll([element, element], encoded),
  root: (values) => merkleize(values.map(element.root), 2),
})

/** A container of the first `count` fields, by default of all. */
export function container<T>(fields: Fields<T>, count: number = Infinity): PlainSszType<T> {
  const entries = Object.entries<PlainSszType<unknown>>(fields).slice(0, count)
  const types = entries.map(([, type]) => type)
  return {
    size: types.every((type) => type.size !== undefined) ? fixedLength(types) : undefined,
    decode: (encoded) =>
      Object.fromEntries(decodeAll(types, encoded).map((value, i) => [entries[i]![0], value])) as T,
    root: (value) =>
      merkleize(
        entries.map(([name, type]) => type.root(value[name as keyof T])),
        entries.length,
      ),
  }
}
