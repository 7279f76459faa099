/**
 * Hashes the entries of a chain store that never change, so that a check can skip what an earlier one has
 * verified. It hashes keys and values, because LevelDB moves them from file to file.
 */
import { createHash, type Hash } from 'node:crypto'
import { BUCKET, buildBucketKey, encodeUint64, type KeyBucket, keyRangeOfBucket } from './buckets.ts'
import type { DatabaseMaintenance, DatabaseRange } from './types.ts'

type Bounds = Pick<DatabaseRange, 'from' | 'to'>

/** Where a height stands in the keys of each index, counted from the key's end (`buckets.ts`). */
const HEIGHT_FROM_END: readonly (readonly [KeyBucket, number])[] = [
  [BUCKET.transaction, 12],
  [BUCKET.subject, 8],
]
/** Small entries are collected up to this size, because each call of a hash function has a fixed cost. */
const BUFFER_BYTES = 16_384

/** The SHA-256 of a sequence of entries. Each key and value follows its length. */
class EntryHash {
  readonly #hash: Hash = createHash('sha256')
  readonly #buffer = Buffer.allocUnsafe(BUFFER_BYTES)
  #length = 0

  add(key: Uint8Array, value: Uint8Array): void {
    this.#appendLengthPrefixed(key)
    this.#appendLengthPrefixed(value)
  }

  /** Returns the hash of the entries so far. More may follow. */
  digest(): string {
    this.#flush()
    return this.#hash.copy().digest('hex')
  }

  #appendLengthPrefixed(bytes: Uint8Array): void {
    if (this.#length + 4 + bytes.length > BUFFER_BYTES) this.#flush()
    this.#length = this.#buffer.writeUInt32BE(bytes.length, this.#length)
    if (this.#length + bytes.length > BUFFER_BYTES) {
      this.#flush()
      this.#hash.update(bytes)
    } else {
      this.#buffer.set(bytes, this.#length)
      this.#length += bytes.length
    }
  }

  #flush(): void {
    this.#hash.update(this.#buffer.subarray(0, this.#length))
    this.#length = 0
  }
}

/**
 * Returns for each of the ascending heights a digest of the blocks, certificates and index entries up to it.
 * Reads each entry once.
 */
export async function digestBlocksUpToHeights(
  database: DatabaseMaintenance,
  heights: readonly number[],
): Promise<readonly string[]> {
  const digests = heights.map(() => '')
  for (const bucket of [BUCKET.block, BUCKET.certificate]) {
    const hash = new EntryHash()
    let { from } = keyRangeOfBucket(bucket)
    for (const [index, height] of heights.entries()) {
      const to = buildBucketKey(bucket, encodeUint64(height + 1))
      await database.scan({ from, to }, (key, value) => hash.add(key, value))
      digests[index] += hash.digest()
      from = to
    }
  }

  // The indexes are not sorted by height, so each height needs its own hash.
  const indexHashes = heights.map((maxHeight) => ({ maxHeight, hash: new EntryHash() }))
  for (const [bucket, fromEnd] of HEIGHT_FROM_END)
    await database.scan(keyRangeOfBucket(bucket), (key, value) => {
      const height = decodeHeightFromKey(key, key.length - fromEnd)
      for (const { maxHeight, hash } of indexHashes) if (height <= maxHeight) hash.add(key, value)
    })

  return indexHashes.map(({ hash }, index) => digests[index] + hash.digest())
}

/** Reads a big-endian height. Bytes outside the key count as zeros. */
function decodeHeightFromKey(key: Uint8Array, offset: number): number {
  let height = 0
  for (let at = offset; at < offset + 8; at++) height = 256 * height + (key[at] ?? 0)
  return height
}

/**
 * Returns a digest for each group of the saved state's entries in these ranges. A group's keys are mostly
 * adjacent.
 */
export async function digestStateByGroup(
  database: DatabaseMaintenance,
  ranges: readonly Bounds[],
  groupOf: (key: Uint8Array) => number,
): Promise<ReadonlyMap<number, string>> {
  const digests = new Map<number, string>()
  for (const { from, to } of ranges) {
    let run: { readonly group: number; readonly hash: EntryHash } | undefined
    const endRun = (): void => {
      if (run !== undefined) digests.set(run.group, (digests.get(run.group) ?? '') + run.hash.digest())
    }

    await database.scan(
      { from: buildBucketKey(BUCKET.state, from), to: buildBucketKey(BUCKET.state, to) },
      (key, value) => {
        const group = groupOf(key.subarray(1))
        if (run?.group !== group) {
          endRun()
          run = { group, hash: new EntryHash() }
        }
        run.hash.add(key, value)
      },
    )
    endRun()
  }
  return digests
}
