/**
 * Reads long lists of records without an object for each record. A record consists of *words*: encoded points
 * and big-endian scalars of 32 bytes each. The functions that return `StoredBytes` copy nothing until it is
 * read.
 */
import { assert } from '../../base/assert.ts'
import { bigEndian, concatAll } from '../../base/bytes.ts'
import { sumOf } from '../../base/collections.ts'
import { ORDER } from '../../crypto/group.ts'
import { MAX_BULK_PAIRS } from '../../crypto/limits.ts'

/** Bytes that can be read in any order, such as a `Uint8Array` or a file. They must not change. */
export interface StoredBytes {
  readonly length: number
  /** Returns the bytes from..to-1, with 0 <= from <= to <= length. The caller must not change them. */
  subarray(from: number, to: number): Uint8Array
}

export const WORD_BYTES = 32
/** Size of a ciphertext: two points. */
export const CIPHERTEXT_BYTES: number = 2 * WORD_BYTES

/** The records from..to-1 of a list. */
export type RecordChunk = readonly [from: number, to: number]

/** Splits `count` records into chunks of about equal length. */
export function chunksOf(count: number, maxLength: number = MAX_BULK_PAIRS): readonly RecordChunk[] {
  const length = Math.ceil(count / maxLength)
  const start = (i: number): number => Math.floor((i * count) / length)
  return Array.from({ length }, (_, i) => [start(i), start(i + 1)])
}

/** Reads a chunk of a list whose records have `words` words. */
export function chunkIn(list: StoredBytes, [from, to]: RecordChunk, words = 1): Uint8Array {
  return list.subarray(from * words * WORD_BYTES, to * words * WORD_BYTES)
}

/** Number of words that are read at a time to be copied or hashed. Longer chunks need new memory pages. */
const READ_AT_ONCE = 512

/** Reads a list of words chunk by chunk, for example to hash it. */
export function* allChunksIn(list: StoredBytes): Generator<Uint8Array> {
  for (const chunk of chunksOf(list.length / WORD_BYTES, READ_AT_ONCE)) yield chunkIn(list, chunk)
}

/** Number of bytes that {@link wholeOf} reads at a time. */
const COPIED_AT_ONCE: number = READ_AT_ONCE * WORD_BYTES

/** Reads all bytes into a new array. It reads chunk by chunk, so that no second copy exists meanwhile. */
export function wholeOf(stored: StoredBytes): Uint8Array {
  const whole = new Uint8Array(stored.length)
  for (let from = 0; from < whole.length; from += COPIED_AT_ONCE)
    whole.set(stored.subarray(from, Math.min(from + COPIED_AT_ONCE, whole.length)), from)
  return whole
}

export function sliceOf(stored: StoredBytes, start: number, length: number): StoredBytes {
  assert(length >= 0 && start + length <= stored.length, 'a slice lies within its bytes')
  return { length, subarray: (from, to) => stored.subarray(start + from, start + to) }
}

export function equalParts(stored: StoredBytes, count: number): readonly StoredBytes[] {
  const length = stored.length / count
  return Array.from({ length: count }, (_, i) => sliceOf(stored, i * length, length))
}

export function joined(parts: readonly StoredBytes[]): StoredBytes {
  return {
    length: sumOf(parts, ({ length }) => length),
    subarray: (from, to) => {
      const pieces: Uint8Array[] = []
      let start = 0
      for (const part of parts) {
        const first = Math.max(0, from - start)
        const end = Math.min(part.length, to - start)
        if (first < end) pieces.push(part.subarray(first, end))
        start += part.length
      }
      return pieces.length === 1 ? pieces[0]! : concatAll(pieces)
    },
  }
}

/** Makes a list of `count` records of `words` words, whose chunks are computed when they are read. */
export function computed(
  count: number,
  words: number,
  compute: (chunk: RecordChunk) => Uint8Array,
): StoredBytes {
  const size = words * WORD_BYTES
  return {
    length: count * size,
    subarray: (from, to) => {
      const first = Math.floor(from / size)
      const end = Math.ceil(to / size)
      const chunks = chunksOf(end - first).map(([start, stop]) => compute([first + start, first + stop]))
      return (chunks.length === 1 ? chunks[0]! : concatAll(chunks)).subarray(
        from - first * size,
        to - first * size,
      )
    },
  }
}

/** A part of each record: `words` words from word `at` on, in records of `of` words. */
export interface RecordField {
  readonly at: number
  readonly words: number
  readonly of: number
}

export const ALPHA: RecordField = { at: 0, words: 1, of: 2 }
export const BETA: RecordField = { at: 1, words: 1, of: 2 }

/** Copies a field out of each record. */
export function fieldIn(records: Uint8Array, { at, words, of }: RecordField): Uint8Array {
  const size = words * WORD_BYTES
  const values = new Uint8Array((records.length / of) * words)
  for (let to = 0, from = at * WORD_BYTES; to < values.length; to += size, from += of * WORD_BYTES)
    for (let i = 0; i < size; i++) values[to + i] = records[from + i]!
  return values
}

/** Copies values into a field of the records. Value i goes into record `places[i]`, or else into record i. */
export function setField(
  records: Uint8Array,
  { at, words, of }: RecordField,
  values: Uint8Array,
  places?: Uint32Array,
): void {
  const size = words * WORD_BYTES
  for (let i = 0; i * size < values.length; i++)
    records.set(values.subarray(i * size, (i + 1) * size), ((places?.[i] ?? i) * of + at) * WORD_BYTES)
}

/** Returns the list of one field of all records. */
export function columnOf(records: StoredBytes, field: RecordField): StoredBytes {
  const count = records.length / (field.of * WORD_BYTES)
  return computed(count, field.words, (chunk) => fieldIn(chunkIn(records, chunk, field.of), field))
}

export function wordAt(words: StoredBytes, index: number): Uint8Array {
  return words.subarray(index * WORD_BYTES, (index + 1) * WORD_BYTES)
}

export function scalarsIn(words: Uint8Array): readonly bigint[] {
  return Array.from({ length: words.length / WORD_BYTES }, (_, i) => bigEndian(wordAt(words, i)))
}

export function areReduced(scalars: readonly bigint[]): boolean {
  return scalars.every((scalar) => scalar < ORDER)
}

export function scalarWords(scalars: readonly bigint[]): Uint8Array {
  const view = new DataView(new ArrayBuffer(scalars.length * WORD_BYTES))
  for (const [i, scalar] of scalars.entries()) {
    view.setBigUint64(i * WORD_BYTES, scalar >> 192n)
    view.setBigUint64(i * WORD_BYTES + 8, scalar >> 128n)
    view.setBigUint64(i * WORD_BYTES + 16, scalar >> 64n)
    view.setBigUint64(i * WORD_BYTES + 24, scalar)
  }
  return new Uint8Array(view.buffer)
}

/** Computes a1 b1 + a2 b2 + ..., without reducing it. */
export function innerProduct(a: readonly bigint[], b: readonly bigint[]): bigint {
  return a.reduce((sum, value, i) => sum + value * b[i]!, 0n)
}
