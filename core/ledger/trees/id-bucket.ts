/**
 * The leaves of the id trie (`id-trie.ts`): a few ids in ascending order, each with its position.
 *
 * A bucket is a string with one character for each byte, because a string is the only compact sequence of
 * bytes in JavaScript. A `Uint8Array` would take 200 bytes more, and reading it would miss the CPU cache
 * twice more.
 */
import { assert } from '../../base/assert.ts'
import { TextBuffer } from '../../base/text-buffer.ts'
import { ROOT_BYTES } from './merkle.ts'

/** The ids in ascending order, then their positions in four little-endian bytes each. */
export type IdBucket = string

export const EMPTY_BUCKET: IdBucket = ''
export const MAX_BUCKET_IDS = 15
export const BUCKET_TAG = 'psephos/id-bucket/1'

const POSITION_BYTES = 4
const ENTRY_BYTES: number = ROOT_BYTES + POSITION_BYTES
/** Space for the tag and one bucket, which begins at `IDS_AT`. */
const SPACE = /* @__PURE__ */ new TextBuffer(BUCKET_TAG.length + MAX_BUCKET_IDS * ENTRY_BYTES)
const IDS_AT: number = SPACE.write(BUCKET_TAG, 0)

export function countBucketIds(bucket: IdBucket): number {
  return bucket.length / ENTRY_BYTES
}

/** Inserts the new ids from index `from` to just before `to`. The position of `ids[i]` is `first + i`. */
export function withBucketIds(
  bucket: IdBucket,
  ids: readonly Uint8Array[],
  from: number,
  to: number,
  first: number,
): IdBucket {
  const { bytes } = SPACE
  let end = SPACE.write(bucket, IDS_AT)
  for (let i = from, count = countBucketIds(bucket); i < to; i++, count++, end += ENTRY_BYTES) {
    const id = ids[i]!
    let place = 0
    while (place < count && isIdBefore(IDS_AT + place * ROOT_BYTES, id)) place++

    const idAt = IDS_AT + place * ROOT_BYTES
    const positionAt = IDS_AT + count * ROOT_BYTES + place * POSITION_BYTES
    bytes.copyWithin(positionAt + ENTRY_BYTES, positionAt, end)
    bytes.copyWithin(idAt + ROOT_BYTES, idAt, positionAt)
    assert(id.length === ROOT_BYTES, 'an id has 32 bytes')
    bytes.set(id, idAt)
    for (let k = 0; k < POSITION_BYTES; k++) bytes[positionAt + ROOT_BYTES + k] = (first + i) >>> (8 * k)
  }
  return SPACE.read(IDS_AT, end)
}

function isIdBefore(at: number, id: Uint8Array): boolean {
  for (let i = 0; i < ROOT_BYTES; i++) {
    const difference = SPACE.bytes[at + i]! - id[i]!
    if (difference !== 0) return difference < 0
  }
  return false
}

export function idByteInBucket(bucket: IdBucket, place: number, byte: number): number {
  return bucket.charCodeAt(place * ROOT_BYTES + byte)
}

/** Returns a bucket with the ids from place `from` to just before `to`. */
export function sliceBucket(bucket: IdBucket, from: number, to: number): IdBucket {
  const positionsAt = countBucketIds(bucket) * ROOT_BYTES
  const positions = bucket.slice(positionsAt + from * POSITION_BYTES, positionsAt + to * POSITION_BYTES)
  // `join` copies the parts, whereas the result of `+` would keep the whole bucket in memory.
  return [bucket.slice(from * ROOT_BYTES, to * ROOT_BYTES), positions].join('')
}

export function findInBucket(bucket: IdBucket, id: Uint8Array): number | undefined {
  const count = countBucketIds(bucket)
  for (let place = 0; place < count; place++) {
    if (!hasIdAt(bucket, place, id)) continue

    let position = 0
    for (let i = POSITION_BYTES - 1; i >= 0; i--)
      position = 256 * position + bucket.charCodeAt(count * ROOT_BYTES + place * POSITION_BYTES + i)
    return position
  }
  return undefined
}

/** Compares from the end, because the ids of a bucket begin alike. */
function hasIdAt(bucket: IdBucket, place: number, id: Uint8Array): boolean {
  for (let i = ROOT_BYTES - 1; i >= 0; i--) if (idByteInBucket(bucket, place, i) !== id[i]) return false
  return true
}

/** Returns the input of a bucket's hash: the tag and the ids. The next call in this module overwrites it. */
export function encodeBucket(bucket: IdBucket): Uint8Array {
  SPACE.write(bucket, IDS_AT)
  return SPACE.start(IDS_AT + countBucketIds(bucket) * ROOT_BYTES)
}

export function listBucketIds(bucket: IdBucket): readonly Uint8Array[] {
  const encoded = encodeBucket(bucket)
  return Array.from({ length: countBucketIds(bucket) }, (_, place) =>
    encoded.slice(IDS_AT + place * ROOT_BYTES, IDS_AT + (place + 1) * ROOT_BYTES),
  )
}
