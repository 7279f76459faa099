/**
 * Defines the database keys of the chain store. Each kind of entry has a numbered bucket, and every key
 * starts with one byte that holds its bucket number. A bucket number is never reused for another kind of
 * entry. If you change this layout, increase `SCHEMA_VERSION` and add a step to `migrations.ts`.
 */

import { assert } from '../core/base/assert.ts'
import { concat } from '../core/base/bytes.ts'
import type { ChainDatabase, Database, DatabaseMaintenance, DatabaseRange } from './types.ts'

/** The version of the layout below. */
export const SCHEMA_VERSION = 7

/**
 * The bucket numbers. Each comment below gives the bucket's layout as `key -> value`, without the key's
 * bucket byte. Numbers in keys are big-endian, so that keys sort by height.
 */
export const BUCKET = {
  /** nothing -> schema version (4 bytes) */
  schemaVersion: 0,
  /** nothing -> network id (32 bytes) */
  networkId: 1,
  /** nothing -> height of the last finalised block (8 bytes) */
  lastHeight: 2,
  /** Until version 6: height (8 bytes) -> block, packed (`block-compression.ts`) */
  oldBlock: 3,
  /** Until version 6: height (8 bytes) -> certificate */
  oldCertificate: 4,
  /** Until version 6: first 8 bytes of a transaction id, height (8 bytes), index in the block (4 bytes) -> nothing */
  oldTransaction: 5,
  /** key in the saved state -> its value */
  state: 6,
  /** nothing -> height up to which this node has verified the proofs of all ballots (8 bytes) */
  proofsVerified: 7,
  /** id of a subject such as an election (32 bytes), height of a block about it (8 bytes) -> nothing */
  subject: 8,
  /** nothing -> height up to which a migration from version 5 has indexed subjects (8 bytes); otherwise absent */
  migrated: 9,
  /**
   * nothing -> digest of the history (32 bytes, `history-digest.ts`). It needs no schema version, because it
   * may be missing or outdated, and older releases ignore it
   */
  historyDigest: 10,
  /** nothing -> height up to which a migration has moved blocks (8 bytes); absent when it is done */
  moved: 11,
  /** nothing -> where the next record goes (`segments.ts`) */
  tail: 12,
  /** offset in the open segment (4 bytes) -> a small record that the segment's file does not have yet */
  waiting: 13,
  /** height (8 bytes) -> location of its block and certificate (`segments.ts`) */
  location: 14,
  /** position in the recent list (4 bytes) -> entries of the index of transactions (`id-index.ts`) */
  recentIds: 15,
  /** page (2 bytes), run (8 bytes, or none after a migration) -> entries of that index */
  idPage: 16,
  /** nothing -> location of the next height's candidate, if it has one (`segments.ts`) */
  candidate: 17,
  /** first height of a gap (8 bytes) -> its last height (8 bytes); see `missing-history.ts` */
  gap: 18,
  /** number of an election whose lists the saved state lacks (4 bytes) -> nothing */
  missingLists: 19,
  /** height in a gap (8 bytes) -> its header and certificate, for light clients */
  header: 20,
  /** key of a piece of an unfinished state sync -> its value (`staging.ts`) */
  staged: 21,
  /** id of an election or a file that is erased (32 bytes) -> nothing (`erased-subjects.ts`) */
  erased: 22,
  /** nothing -> height (8 bytes) and number of elections (4 bytes) of the last state that a state sync has installed */
  installed: 23,
} as const

export type KeyBucket = (typeof BUCKET)[keyof typeof BUCKET]

export function buildBucketKey(bucket: KeyBucket, ...parts: readonly Uint8Array[]): Uint8Array {
  return concat(Uint8Array.of(bucket), ...parts)
}

export function keyRangeOfBucket(bucket: KeyBucket): { readonly from: Uint8Array; readonly to: Uint8Array } {
  return { from: Uint8Array.of(bucket), to: Uint8Array.of(bucket + 1) }
}

export function encodeUint32(value: number): Uint8Array {
  assert(Number.isSafeInteger(value) && value >= 0 && value < 2 ** 32, 'a stored count fits 32 bits')
  return Uint8Array.of(value >>> 24, value >>> 16, value >>> 8, value)
}

export function encodeUint32s(...values: readonly number[]): Uint8Array {
  return concat(...values.map(encodeUint32))
}

/** Decodes this many numbers; undefined if the bytes are missing or have another length. */
export function decodeUint32s(bytes: Uint8Array | undefined, count: number): readonly number[] | undefined {
  if (bytes?.length !== 4 * count) return undefined
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  return Array.from({ length: count }, (_, i) => view.getUint32(4 * i))
}

export function encodeUint64(value: number): Uint8Array {
  assert(Number.isSafeInteger(value) && value >= 0, 'a stored height is a safe non-negative integer')
  const bytes = new Uint8Array(8)
  new DataView(bytes.buffer).setBigUint64(0, BigInt(value))
  return bytes
}

export function decodeUint32(bytes: Uint8Array): number | undefined {
  if (bytes.length !== 4) return undefined
  return new DataView(bytes.buffer, bytes.byteOffset).getUint32(0)
}

export function decodeUint64(bytes: Uint8Array): number | undefined {
  if (bytes.length !== 8) return undefined
  const value = new DataView(bytes.buffer, bytes.byteOffset).getBigUint64(0)
  return value <= BigInt(Number.MAX_SAFE_INTEGER) ? Number(value) : undefined
}

/** Loads the number that is a bucket's only value. Returns undefined if it is missing or malformed. */
export async function loadUint64(database: Database, bucket: KeyBucket): Promise<number | undefined> {
  const stored = await database.get(buildBucketKey(bucket))
  return stored && decodeUint64(stored)
}

/** Reads all entries of a range, and leaves no iterator open. */
export async function readEntries(
  database: Database,
  range: DatabaseRange,
): Promise<readonly (readonly [key: Uint8Array, value: Uint8Array])[]> {
  const entries: (readonly [Uint8Array, Uint8Array])[] = []
  for await (const entry of database.entries(range)) entries.push(entry)
  return entries
}

/** Visits the entries of a range in order, by the faster `scan` if the database has it. */
export async function scanRange(
  database: ChainDatabase,
  ...[range, visit]: Parameters<DatabaseMaintenance['scan']>
): Promise<void> {
  if (database.scan !== undefined) return database.scan(range, visit)
  for await (const [key, value] of database.entries(range)) visit(key, value)
}
