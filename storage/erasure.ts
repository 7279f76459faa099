/**
 * Erases data from a chain store while it is in use, so that no file keeps it:
 *
 * 1. the parts of blocks (`erase-blocks.ts`);
 * 2. their entries in the index of transactions;
 * 3. ranges of the saved state;
 * 4. all old values of the database, such as waiting records and earlier versions of the state's entries.
 *
 * An erasure keeps no record of its progress. After a crash the next one reads everything again, and writes only
 * what is left. It reads all blocks, so one erasure should cover everything that is due.
 */
import { BUCKET, buildBucketKey, keyRangeOfBucket } from './buckets.ts'
import { type BlockCutter, type ErasableStore, eraseBlocks, sealSegments } from './erase-blocks.ts'
import { ErasedPlaces } from './erased-places.ts'
import { StorageError } from './errors.ts'
import { HistoryBatch } from './history-digest.ts'
import { dropEntries } from './id-index.ts'
import { ERASURE_STEP_BYTES, ERASURE_STEP_ITEMS, STORE_SIZES } from './limits.ts'
import type { ChainDatabase, Database, DatabaseRange, TransactionLocation } from './types.ts'

type Range = Pick<DatabaseRange, 'from' | 'to'>
type Entry = readonly [key: Uint8Array, value: Uint8Array]

export interface Erasure extends BlockCutter {
  /** The keys of the saved state that go. They must belong to the history (`history-digest.ts`). */
  readonly stateRanges: readonly Range[]
}

export type ErasureProgress =
  /** The caller should wait for the next commit, which settles the candidate. */
  | { readonly step: 'candidate' }
  | { readonly step: 'blocks'; readonly share: number }
  | { readonly step: 'index' | 'state' | 'compaction' }

/**
 * Yields after each short step, and before the long compaction, which holds up no write. The caller may stop at
 * any of them. Only one erasure may run at a time.
 *
 * Returns the heights of damaged blocks. If there are any, their segments are not erased. Rejects with `full` if
 * the disk has no room for a step.
 */
export async function* eraseFromStore(
  store: ErasableStore,
  erasure: Erasure,
): AsyncGenerator<ErasureProgress, readonly number[]> {
  const parts = await store.rewrite(async (parts) => parts)
  const { database, index } = parts
  await requireFreeSpace(database, 2 * STORE_SIZES.segmentBytes)

  const open = await sealSegments(store)
  while (await store.rewrite(async ({ candidate }) => candidate !== undefined && candidate.segment < open))
    yield { step: 'candidate' }

  // A mended block can get back a transaction that a peer has cut wrongly.
  const places = new ErasedPlaces(store.height())
  index.onAppend = (height) => places.spare(height)
  const blocks = eraseBlocks({ store, parts, cutter: erasure, places }, open)
  let next: IteratorResult<number, readonly number[]>
  try {
    for (next = await blocks.next(); !next.done; next = await blocks.next())
      yield { step: 'blocks', share: next.value }
    for await (const _ of eraseIndexEntries(store, database, places)) yield { step: 'index' }
  } finally {
    index.onAppend = undefined
  }

  const toStoredKey = (key: Uint8Array): Uint8Array => buildBucketKey(BUCKET.state, key)
  const ranges = erasure.stateRanges.map(({ from, to }) => ({
    from: toStoredKey(from),
    to: toStoredKey(to),
  }))
  for await (const entries of readInSteps(database, ranges)) {
    await shortenEntries(store, entries, () => new Uint8Array(0))
    yield { step: 'state' }
  }

  yield { step: 'compaction' }
  const size = await database.estimateRangeSize?.({ from: Uint8Array.of(0), to: Uint8Array.of(255) })
  await requireFreeSpace(database, (size ?? 0) + STORE_SIZES.segmentBytes)
  await database.purge?.()
  return next.value
}

/** Begins with the recent list, because entries move from there into pages. */
async function* eraseIndexEntries(
  store: ErasableStore,
  database: Database,
  places: ErasedPlaces,
): AsyncGenerator<void> {
  const isDropped = (location: TransactionLocation): boolean => places.has(location)
  await store.rewrite(async ({ index, commit }) => {
    const batch = new HistoryBatch()
    const finish = await index.dropRecent(isDropped, batch)
    if (batch.operations.length > 0) await commit(batch, [], async () => {})
    finish()
  })
  yield

  for await (const pages of readInSteps(database, [keyRangeOfBucket(BUCKET.idPage)])) {
    await shortenEntries(store, pages, (entries) => dropEntries(entries, isDropped))
    yield
  }
}

/** Replaces entries of the history by shorter values, and removes those of which nothing remains. */
function shortenEntries(
  store: ErasableStore,
  entries: readonly Entry[],
  shorten: (value: Uint8Array) => Uint8Array,
): Promise<void> {
  return store.rewrite(async ({ commit }) => {
    const batch = new HistoryBatch()
    for (const [key, value] of entries) {
      const rest = shorten(value)
      if (rest.length === 0) batch.remove(key)
      else if (rest.length < value.length) batch.add(key, rest)
    }
    const replaced = batch.operations.map(({ key }) => key)
    if (replaced.length > 0) await commit(batch, replaced, async () => {})
  })
}

/** Yields the entries of ranges in parts. No iterator stays open in between, and an empty range counts as an entry. */
async function* readInSteps(database: Database, ranges: readonly Range[]): AsyncGenerator<readonly Entry[]> {
  let step = { entries: [] as Entry[], items: 0, bytes: 0 }
  const isFull = (): boolean => step.items >= ERASURE_STEP_ITEMS || step.bytes >= ERASURE_STEP_BYTES

  for (let { from, to } of ranges)
    for (;;) {
      step.items++
      for await (const entry of database.entries({ from, to })) {
        step.entries.push(entry)
        step.items++
        step.bytes += entry[1].length
        from = Uint8Array.of(...entry[0], 0)
        if (isFull()) break
      }
      if (!isFull()) break
      yield step.entries
      step = { entries: [], items: 0, bytes: 0 }
    }
  yield step.entries
}

async function requireFreeSpace(database: ChainDatabase, bytes: number): Promise<void> {
  const free = await database.segments.measureFreeSpace()
  if (free >= bytes) return
  const toMegabytes = (count: number): number => Math.ceil(count / 1e6)
  throw new StorageError(
    'full',
    `erasing needs ${toMegabytes(bytes)} MB of free space for a moment, and the disk has ${toMegabytes(free)} MB; free some space`,
  )
}
