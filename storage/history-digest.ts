/**
 * Computes the digest of a chain's *history*: its blocks, certificates and indexes, and the entries of the
 * saved state that the caller marks. The chain store updates the digest with each height. If the entries on
 * disk have that digest, they are the bytes that the node verified and wrote.
 *
 * The digest is the height plus the sum of the entries' SHA-256 hashes, modulo 2^256 (AdHash; Bellare and
 * Micciancio, 1997). A sum needs no order, and can drop an overwritten entry. The height is a term, so that a
 * digest which has missed some heights never fits. The digest detects accidents, not tampering.
 *
 * Only bytes from memory are added. The disk is read only for a value that is subtracted, so a damaged read
 * spoils the digest and cannot make it fit a damaged database.
 */

import { hash } from 'node:crypto'
import { concat, hasErrorCode, sumBigInts, toHex } from '../core/base/index.ts'
import { BUCKET, buildBucketKey, keyRangeOfBucket } from './buckets.ts'
import type { BatchOperation, Database, DatabaseMaintenance, DatabaseRange, StateChange } from './types.ts'

const DIGEST_BYTES = 32
const DIGEST_KEY = buildBucketKey(BUCKET.historyDigest)
const HISTORY_BUCKETS = [BUCKET.block, BUCKET.certificate, BUCKET.transaction, BUCKET.subject]

/** Returns an entry's term in the digest. */
export function hashEntry(key: Uint8Array, value: Uint8Array): bigint {
  const bytes = value.length === 0 ? key : concat(key, hash('sha256', value, 'buffer'))
  return BigInt(`0x${hash('sha256', bytes)}`)
}

/** Returns the last change of each key of the history, and the keys whose stored values these may replace. */
export function mergeHistoryChanges(changes: readonly StateChange[]): {
  readonly latest: readonly StateChange[]
  readonly replaced: readonly Uint8Array[]
} {
  const latest = new Map<string, StateChange>()
  const replaced: Uint8Array[] = []
  for (const change of changes) {
    if (change.history === undefined) continue
    const name = toHex(change.key)
    if (change.history === 'replacing' && !latest.has(name)) replaced.push(change.key)
    latest.set(name, change)
  }
  return { latest: [...latest.values()], replaced }
}

/** Returns the sum of the terms of these keys of the saved state. */
export async function hashStoredState(database: Database, stateKeys: readonly Uint8Array[]): Promise<bigint> {
  const terms = stateKeys.map(async (stateKey) => {
    const key = buildBucketKey(BUCKET.state, stateKey)
    const value = await readOrEmpty(database, key)
    return value === undefined ? 0n : hashEntry(key, value)
  })
  return sumBigInts(await Promise.all(terms))
}

/** Loads the stored digest, which is 0 if it is missing or unreadable. */
export async function loadHistoryDigest(database: Database): Promise<bigint> {
  const stored = await readOrEmpty(database, DIGEST_KEY)
  return stored?.length === DIGEST_BYTES ? BigInt(`0x${toHex(stored)}`) : 0n
}

export function buildHistoryDigestWrite(digest: bigint): BatchOperation {
  return { type: 'put', key: DIGEST_KEY, value: new Uint8Array(Buffer.from(formatDigest(digest), 'hex')) }
}

/** The offset of a history that fits its stored digest. */
export const ZERO_DIGEST_OFFSET: string = formatDigest(0n)

/**
 * Hashes the history on disk, and returns its *offset*: its digest minus the stored one, in hexadecimal.
 * Appending heights does not change the offset. `stateRanges` have the history's keys of the saved state.
 */
export async function loadHistoryDigestOffset(
  database: Database & DatabaseMaintenance,
  height: number,
  stateRanges: readonly Pick<DatabaseRange, 'from' | 'to'>[],
): Promise<string> {
  const ranges = [
    ...HISTORY_BUCKETS.map(keyRangeOfBucket),
    ...stateRanges.map(({ from, to }) => ({
      from: buildBucketKey(BUCKET.state, from),
      to: buildBucketKey(BUCKET.state, to),
    })),
  ]

  let digest = BigInt(height)
  for (const range of ranges)
    await database.scan(range, (key, value) => {
      digest += hashEntry(key, value)
    })
  return formatDigest(digest - (await loadHistoryDigest(database)))
}

function formatDigest(digest: bigint): string {
  return BigInt.asUintN(8 * DIGEST_BYTES, digest)
    .toString(16)
    .padStart(2 * DIGEST_BYTES, '0')
}

/** Reads a value. A damaged one counts as empty, because a wrong digest must not stop the node. */
function readOrEmpty(database: Database, key: Uint8Array): Promise<Uint8Array | undefined> {
  return database.get(key).catch((error: unknown) => {
    if (hasErrorCode(error, 'damaged')) return new Uint8Array(0)
    throw error
  })
}
