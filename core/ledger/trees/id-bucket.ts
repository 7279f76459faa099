/**
 * The leaves of the id trie (`id-trie.ts`): a few ids in ascending order, each with its position.
 *
 * A bucket is a string with one character for each byte, because a string is the only compact sequence of
 * bytes in JavaScript. A `Uint8Array` would take 200 bytes more, and reading it would miss the CPU cache
 * twice more.
 */
import { assert } from '../../base/index.ts'
import { ROOT_BYTES } from './merkle.ts'

/** The 32 bytes of an id, then the four bytes of its position, little-endian. */
export type BucketEntry = string
/** Entries in ascending order, one after the other. */
export type IdBucket = string

export const EMPTY_BUCKET: IdBucket = ''

const POSITION_BYTES = 4
const ENTRY_BYTES: number = ROOT_BYTES + POSITION_BYTES
/** Space for the bytes of a new entry. `String.fromCharCode` reads a plain array faster than a typed one. */
const CODES: number[] = Array.from({ length: ENTRY_BYTES }, () => 0)

export function encodeIdBucketEntry(id: Uint8Array, position: number): BucketEntry {
  assert(id.length === ROOT_BYTES, 'an id has 32 bytes')
  assert(position >= 0 && position < 2 ** (8 * POSITION_BYTES), 'a position has four bytes')

  for (let i = 0; i < ROOT_BYTES; i++) CODES[i] = id[i]!
  for (let i = 0; i < POSITION_BYTES; i++) CODES[ROOT_BYTES + i] = (position >>> (8 * i)) & 255
  return String.fromCharCode(...CODES)
}

export function countIdBucketEntries(bucket: IdBucket): number {
  return bucket.length / ENTRY_BYTES
}

export function splitBucket(bucket: IdBucket): readonly BucketEntry[] {
  return Array.from({ length: countIdBucketEntries(bucket) }, (_, i) =>
    bucket.slice(i * ENTRY_BYTES, (i + 1) * ENTRY_BYTES),
  )
}

/** Inserts an entry whose id is not in the bucket. */
export function withIdBucketEntry(bucket: IdBucket, entry: BucketEntry): IdBucket {
  let offset = 0
  while (offset < bucket.length && isIdBefore(bucket, offset, entry)) offset += ENTRY_BYTES

  // `join` copies the parts, whereas the result of `+` would keep them all in memory. It does not copy
  // a single part, so a bucket of one entry may keep the full bucket that it was split from.
  return [bucket.slice(0, offset), entry, bucket.slice(offset)].join('')
}

function isIdBefore(bucket: IdBucket, offset: number, entry: BucketEntry): boolean {
  for (let i = 0; i < ROOT_BYTES; i++) {
    const difference = bucket.charCodeAt(offset + i) - entry.charCodeAt(i)
    if (difference !== 0) return difference < 0
  }
  return false
}

export function findInBucket(bucket: IdBucket, id: Uint8Array): number | undefined {
  for (let offset = 0; offset < bucket.length; offset += ENTRY_BYTES) {
    if (!hasIdAt(bucket, offset, id)) continue

    let position = 0
    for (let i = ENTRY_BYTES - 1; i >= ROOT_BYTES; i--)
      position = 256 * position + bucket.charCodeAt(offset + i)
    return position
  }
  return undefined
}

/** Compares from the end, because the ids of a bucket begin alike. */
function hasIdAt(bucket: IdBucket, offset: number, id: Uint8Array): boolean {
  for (let i = ROOT_BYTES - 1; i >= 0; i--) if (bucket.charCodeAt(offset + i) !== id[i]) return false
  return true
}

/** Copies the bucket's ids to the byte `to` of `target`, and returns where they end. */
export function copyBucketIdsInto(bucket: IdBucket, target: Uint8Array, to: number): number {
  let end = to
  for (let offset = 0; offset < bucket.length; offset += ENTRY_BYTES)
    for (let i = 0; i < ROOT_BYTES; i++) target[end++] = bucket.charCodeAt(offset + i)
  return end
}

export function listBucketIds(bucket: IdBucket): readonly Uint8Array[] {
  return splitBucket(bucket).map((entry) => {
    const id = new Uint8Array(ROOT_BYTES)
    copyBucketIdsInto(entry, id, 0)
    return id
  })
}
