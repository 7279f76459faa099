/**
 * Finds transactions by their ids, without a database key for each of them.
 *
 *     entry = first 8 bytes of the id | height, 6 | index in the block, 2
 *
 * New entries go to the *recent* list, which is stored in chunks in the order of arrival. The first look-up
 * loads it into memory. When the list is full, one batch sorts it into 4,096 *pages* by the ids' first 12 bits.
 * A page's key starts with these bits, so the database keeps all pages with the same bits together, and a
 * look-up reads them as one range. Memory does not grow with the chain, but a look-up reads 4 kB for each million
 * ids. At 30 million, it takes about as long as reading the block that it finds.
 *
 * Among a billion ids, the chance that some pair shares 8 bytes is 1 in 40. An attacker needs about 2^64 hashes
 * for each id that is to match a given one.
 */
import { assert } from '../core/base/assert.ts'
import { concat, concatAll } from '../core/base/bytes.ts'
import {
  BUCKET,
  buildBucketKey,
  decodeUint32,
  encodeUint32,
  keyRangeOfBucket,
  readEntries,
  scanRange,
} from './buckets.ts'
import { createDamagedDatabaseError } from './errors.ts'
import type { HistoryBatch } from './history-digest.ts'
import { MIN_CHUNK_IDS, STORE_SIZES } from './limits.ts'
import type { ChainDatabase, IndexedId, TransactionLocation } from './types.ts'

export const INDEXED_BYTES = 8
export const ENTRY_BYTES = 16
const PAGES = 4096
const NO_ENTRIES: Uint8Array = new Uint8Array(0)

/** A stored part of the recent list. `position` counts entries. */
interface Chunk {
  readonly position: number
  readonly entries: Uint8Array
}

/** The index of one chain store. Calls of `append`, `dropRecent` and `loadRecent` must not overlap. */
export class IdIndex {
  readonly #database: ChainDatabase
  #lastChunk: Chunk | undefined
  #recent: RecentList | undefined
  /** Is told the height of each entry that is appended. */
  onAppend: ((height: number) => void) | undefined

  constructor(database: ChainDatabase) {
    this.#database = database
  }

  /** Adds entries to a batch. The caller must call the result when the batch is written. */
  async append(entries: Uint8Array, batch: HistoryBatch): Promise<() => void> {
    if (entries.length === 0) return () => {}
    const { onAppend } = this
    if (onAppend !== undefined) visitAll(entries, (_, at) => onAppend(decodeLocation(entries, at).height))

    const last = this.#lastChunk ?? (await this.#loadLastChunk())
    const end = last.position + last.entries.length / ENTRY_BYTES
    if (end + entries.length / ENTRY_BYTES > (this.#database.sizes ?? STORE_SIZES).recentIds)
      return this.#sortIntoPages(entries, batch)

    // A short chunk is extended, so that small blocks do not leave a key for each ballot.
    const isExtended = last.entries.length > 0 && last.entries.length < MIN_CHUNK_IDS * ENTRY_BYTES
    const chunk = isExtended
      ? { ...last, entries: concat(last.entries, entries) }
      : { position: end, entries }
    const key = buildBucketKey(BUCKET.recentIds, encodeUint32(chunk.position))
    if (isExtended) batch.subtract(key, last.entries)
    batch.add(key, chunk.entries)
    return () => {
      this.#lastChunk = chunk
      this.#recent?.add(entries)
    }
  }

  /** Like `append`, but removes entries from the recent list. Those in pages need only {@link dropEntries}. */
  async dropRecent(isDropped: IsDropped, batch: HistoryBatch): Promise<() => void> {
    const chunks = await readEntries(this.#database, keyRangeOfBucket(BUCKET.recentIds))
    const before = concatAll(chunks.map(([, entries]) => entries))
    const entries = dropEntries(before, isDropped)
    if (entries.length === before.length) return () => {}

    for (const [key, stored] of chunks) {
      batch.subtract(key, stored)
      batch.remove(key)
    }
    if (entries.length > 0) batch.add(buildBucketKey(BUCKET.recentIds, encodeUint32(0)), entries)
    return () => {
      this.#lastChunk = { position: 0, entries }
      this.#recent = new RecentList()
      this.#recent.add(entries)
    }
  }

  isRecentLoaded(): boolean {
    return this.#recent !== undefined
  }

  /** Loads the recent list, which {@link find} needs. */
  async loadRecent(): Promise<void> {
    if (this.#recent !== undefined) return
    const recent = new RecentList()
    for await (const [, entries] of this.#database.entries(keyRangeOfBucket(BUCKET.recentIds)))
      recent.add(requireWholeEntries(entries))
    this.#recent = recent
  }

  /** Returns the locations of the ids that begin with these 2 to 8 bytes, in the order of the chain. */
  async find(prefix: Uint8Array): Promise<readonly TransactionLocation[]> {
    assert(prefix.length >= 2 && prefix.length <= INDEXED_BYTES, 'a prefix names a page, and fits an entry')
    assert(this.#recent !== undefined, 'the recent list is loaded')

    const found = new Map<string, TransactionLocation>()
    const visit = (entries: Uint8Array, at: number): void => {
      for (let i = prefix.length - 1; i >= 0; i--) if (entries[at + i] !== prefix[i]) return
      const location = decodeLocation(entries, at)
      found.set(`${location.height} ${location.index}`, location)
    }

    // Memory comes first. If the list is sorted meanwhile, an entry is seen twice, but never missed.
    const page = pageOf(prefix, 0)
    this.#recent.visitPage(page, visit)
    await this.#visitStoredPage(page, visit)
    return [...found.values()].sort((a, b) => a.height - b.height || a.index - b.index)
  }

  /** Reads the whole index as look-ups do. Returns a function that says if it has exactly these entries for a height. */
  async scan(lastHeight: number): Promise<(height: number, entries: Uint8Array) => boolean> {
    const sums = new Int32Array(lastHeight + 1)
    const visit = (entries: Uint8Array, at: number): void => {
      const { height } = decodeLocation(entries, at)
      if (height <= lastHeight) sums[height]! += mixEntry(entries, at)
    }

    for await (const [, entries] of this.#database.entries(keyRangeOfBucket(BUCKET.recentIds)))
      visitAll(entries, visit)
    const pages = new Set<number>()
    for await (const [key] of this.#database.entries(keyRangeOfBucket(BUCKET.idPage)))
      pages.add(256 * (key[1] ?? 0) + (key[2] ?? 0))
    for (const page of pages)
      await this.#visitStoredPage(page, (entries, at) => pageOf(entries, at) === page && visit(entries, at))

    return (height, entries) => {
      let sum = 0
      visitAll(entries, (_, at) => {
        sum = (sum + mixEntry(entries, at)) | 0
      })
      return sum === sums[height]
    }
  }

  async #visitStoredPage(page: number, visit: Visit): Promise<void> {
    const range = { from: buildPageKey(page, NO_ENTRIES), to: buildPageKey(page + 1, NO_ENTRIES) }
    await scanRange(this.#database, range, (_, entries) => visitAll(entries, visit))
  }

  async #loadLastChunk(): Promise<Chunk> {
    const range = { ...keyRangeOfBucket(BUCKET.recentIds), reverse: true, limit: 1 }
    for await (const [key, entries] of this.#database.entries(range)) {
      const position = decodeUint32(key.subarray(1))
      if (position === undefined) throw createDamagedDatabaseError('a key of the index has no position')
      return { position, entries: requireWholeEntries(entries) }
    }
    return { position: 0, entries: NO_ENTRIES }
  }

  /** Moves the recent list and the new entries into pages. */
  async #sortIntoPages(entries: Uint8Array, batch: HistoryBatch): Promise<() => void> {
    const all = new RecentList()
    for await (const [key, stored] of this.#database.entries(keyRangeOfBucket(BUCKET.recentIds))) {
      all.add(requireWholeEntries(stored))
      batch.subtract(key, stored)
      batch.remove(key)
    }
    all.add(entries)

    // No other batch has an entry with this location.
    const run = entries.subarray(INDEXED_BYTES, ENTRY_BYTES)
    for (const [page, sorted] of all.splitIntoPages()) batch.add(buildPageKey(page, run), sorted)
    return () => {
      this.#lastChunk = { position: 0, entries: NO_ENTRIES }
      this.#recent = new RecentList()
    }
  }
}

type IsDropped = (location: TransactionLocation) => boolean
type Visit = (entries: Uint8Array, at: number) => unknown

/** Entries in one array. Those of a page form a linked list, so no entry needs an object. */
class RecentList {
  #entries = new Uint8Array(0)
  /** For each page its last entry, and for each entry the previous one of its page; -1 if there is none. */
  readonly #last = new Int32Array(PAGES).fill(-1)
  #previous = new Int32Array(0)
  #count = 0

  add(entries: Uint8Array): void {
    const count = this.#count + entries.length / ENTRY_BYTES
    if (count > this.#previous.length) {
      const capacity = 2 ** Math.ceil(Math.log2(count))
      const [longer, previous] = [new Uint8Array(capacity * ENTRY_BYTES), new Int32Array(capacity)]
      longer.set(this.#entries)
      previous.set(this.#previous)
      this.#entries = longer
      this.#previous = previous
    }

    this.#entries.set(entries, this.#count * ENTRY_BYTES)
    for (; this.#count < count; this.#count++) {
      const page = pageOf(this.#entries, this.#count * ENTRY_BYTES)
      this.#previous[this.#count] = this.#last[page]!
      this.#last[page] = this.#count
    }
  }

  visitPage(page: number, visit: Visit): void {
    for (let entry = this.#last[page]!; entry >= 0; entry = this.#previous[entry]!)
      visit(this.#entries, entry * ENTRY_BYTES)
  }

  /** Yields each page that has entries. */
  *splitIntoPages(): Generator<readonly [page: number, entries: Uint8Array]> {
    const sorted = new Uint8Array(this.#count * ENTRY_BYTES)
    let end = 0
    const copy: Visit = (entries, at) => {
      for (let i = 0; i < ENTRY_BYTES; i++) sorted[end++] = entries[at + i]!
    }

    for (let page = 0; page < PAGES; page++) {
      const start = end
      this.visitPage(page, copy)
      if (end > start) yield [page, sorted.subarray(start, end)]
    }
  }
}

/** Encodes the entries of a block's transactions: one for each of `ids` by its place, and one for each of `others`. */
export function encodeEntries(
  height: number,
  ids: readonly Uint8Array[],
  others: readonly IndexedId[] = [],
): Uint8Array {
  const entries = new Uint8Array((ids.length + others.length) * ENTRY_BYTES)
  let at = 0
  const add = (id: Uint8Array, index: number): void => {
    assert(id.length === 32, 'a transaction id has 32 bytes')
    encodeEntryInto(entries, at, id, height, index)
    at += ENTRY_BYTES
  }
  ids.forEach(add)
  for (const [index, id] of others) add(id, index)
  return entries
}

/** Returns the entries whose locations are not dropped. */
export function dropEntries(entries: Uint8Array, isDropped: IsDropped): Uint8Array {
  const kept = new Uint8Array(entries.length)
  let end = 0
  visitAll(entries, (_, at) => {
    if (isDropped(decodeLocation(entries, at))) return
    for (let i = 0; i < ENTRY_BYTES; i++) kept[end++] = entries[at + i]!
  })
  return kept.subarray(0, end)
}

export function encodeEntryInto(
  entries: Uint8Array,
  at: number,
  id: Uint8Array,
  height: number,
  index: number,
): void {
  assert(height < 2 ** 48 && index < 2 ** 16, 'a location fits an entry')
  for (let i = 0; i < INDEXED_BYTES; i++) entries[at + i] = id[i]!
  for (let i = 13, rest = height; i >= INDEXED_BYTES; i--, rest = Math.floor(rest / 256))
    entries[at + i] = rest % 256
  entries[at + 14] = index >>> 8
  entries[at + 15] = index
}

/** Returns the page of the id or entry that starts at this offset. */
export function pageOf(bytes: Uint8Array, at: number): number {
  return (bytes[at]! << 4) | (bytes[at + 1]! >>> 4)
}

/** Returns the key of a page. `run` tells the pages of different batches apart. */
export function buildPageKey(page: number, run: Uint8Array): Uint8Array {
  return buildBucketKey(BUCKET.idPage, Uint8Array.of(page >>> 8, page), run)
}

function decodeLocation(entries: Uint8Array, at: number): TransactionLocation {
  let height = 0
  for (let i = INDEXED_BYTES; i < 14; i++) height = 256 * height + entries[at + i]!
  return { height, index: 256 * entries[at + 14]! + entries[at + 15]! }
}

/** Hashes an entry with FNV-1a. Each step is a permutation, so a change of one byte always changes the result. */
function mixEntry(entries: Uint8Array, at: number): number {
  let hash = 0x811c9dc5
  for (let i = 0; i < ENTRY_BYTES; i++) hash = Math.imul(hash ^ entries[at + i]!, 0x01000193)
  return hash
}

function visitAll(entries: Uint8Array, visit: Visit): void {
  const { length } = requireWholeEntries(entries)
  for (let at = 0; at < length; at += ENTRY_BYTES) visit(entries, at)
}

function requireWholeEntries(entries: Uint8Array): Uint8Array {
  if (entries.length % ENTRY_BYTES === 0) return entries
  throw createDamagedDatabaseError(`a part of the index of transactions has ${entries.length} bytes`)
}
