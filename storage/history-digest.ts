/**
 * Computes the digest of a chain's *history*: its indexes, the entries of the saved state that the caller marks,
 * and the locations of its blocks, which hold their CRCs. The chain store updates the digest with each height.
 * If the data on disk has that digest (`history-check.ts`), it is what the node verified and wrote.
 *
 * The digest is the height plus the sum of the entries' SHA-256 hashes, modulo 2^256 (AdHash; Bellare and
 * Micciancio, 1997). A sum needs no order, and can drop an overwritten entry. The height is a term, so that a
 * digest which has missed some heights never fits. The digest detects accidents, not tampering.
 *
 * Only bytes from memory are added. The disk is read only for a value that is subtracted, so a damaged read
 * spoils the digest and cannot make it fit a damaged database.
 */

import { hash } from 'node:crypto'
import { concat, toHex } from '../core/base/bytes.ts'
import { sumBigInts } from '../core/base/collections.ts'
import { hasErrorCode } from '../core/base/unknown.ts'
import { BUCKET, buildBucketKey } from './buckets.ts'
import type { BatchOperation, Database, StateChange } from './types.ts'

const DIGEST_BYTES = 32
const DIGEST_KEY = buildBucketKey(BUCKET.historyDigest)

/** Collects the operations of a batch, and how they change the digest. */
export class HistoryBatch {
  readonly operations: BatchOperation[] = []
  digestChange = 0n

  put(key: Uint8Array, value: Uint8Array): void {
    this.operations.push({ type: 'put', key, value })
  }

  remove(key: Uint8Array): void {
    this.operations.push({ type: 'remove', key })
  }

  /** Puts an entry of the history. */
  add(key: Uint8Array, value: Uint8Array): void {
    this.put(key, value)
    this.digestChange += hashEntry(key, value)
  }

  /** Takes an entry out of the digest, because the batch replaces or removes it. */
  subtract(key: Uint8Array, value: Uint8Array): void {
    this.digestChange -= hashEntry(key, value)
  }
}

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

/** Returns the sum of the terms that these keys have on disk. */
export async function hashStoredEntries(database: Database, keys: readonly Uint8Array[]): Promise<bigint> {
  const terms = keys.map(async (key) => {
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

export function formatDigest(digest: bigint): string {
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
