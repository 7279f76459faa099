/**
 * Upgrades a database of schema version 5 or 6, which has a key for each block, certificate and transaction.
 * A kill at any point is safe, because every step is a batch, and the next start goes on.
 *
 * 1. If the disk has too little room, or a table with blocks is damaged, nothing changes. The deletions of step 4
 *    would make LevelDB compact that table, and fail.
 * 2. The index of transactions is copied into pages (`id-index.ts`). The older release ignores them and can
 *    still use the database, so an interrupted copy begins anew.
 * 3. One batch sets the new version, which the older release refuses, and marks the migration as under way.
 * 4. The blocks move into segments, in chunks. Compactions return their space meanwhile, so the disk never
 *    holds the chain twice. A height without its block or certificate stays behind, and is mended like any
 *    damaged one.
 * 5. The old index is deleted, and then the mark.
 *
 * The history's digest loses the term of each old entry as it was read. So damage from before still shows.
 * `test/fixtures` holds a sample database for each schema version.
 */

import { concatAll } from '../core/base/bytes.ts'
import { megabytes } from '../core/base/text.ts'
import { decompressBlock } from './block-compression.ts'
import {
  BUCKET,
  buildBucketKey,
  decodeUint32,
  decodeUint64,
  encodeUint32,
  encodeUint64,
  type KeyBucket,
  keyRangeOfBucket,
  loadUint64,
  SCHEMA_VERSION,
  scanRange,
} from './buckets.ts'
import { createDamagedDatabaseError, StorageError } from './errors.ts'
import { buildHistoryDigestWrite, HistoryBatch, loadHistoryDigest } from './history-digest.ts'
import { buildPageKey, ENTRY_BYTES, encodeEntryInto, INDEXED_BYTES, pageOf } from './id-index.ts'
import {
  BLOCKS_PER_MIGRATION_CHUNK,
  KEYS_PER_MIGRATION_CHUNK,
  MIGRATION_COMPACTION_BYTES,
  MIGRATION_SLACK_BYTES,
  STORE_SIZES,
} from './limits.ts'
import { type BlockRecord, Segments } from './segments.ts'
import type { ChainDatabase, Database } from './types.ts'

/** The oldest schema version from which an upgrade is possible. It lacks the index of subjects. */
export const OLDEST_SCHEMA = 5

/**
 * The callbacks of a migration. The storage code cannot decode blocks, so the caller supplies a function that
 * does.
 */
export interface MigrationHooks {
  /** Returns the ids of a block's subjects, such as elections; undefined if the block cannot be read. */
  readonly subjectsOf: (block: Uint8Array) => readonly Uint8Array[] | undefined
  readonly onProgress?: (progress: MigrationProgress) => void
}

/** The progress of a step. It counts heights, or for the two steps on the index the first bytes of ids. */
export interface MigrationProgress {
  readonly step: 'read blocks' | 'index elections' | 'copy index' | 'move blocks' | 'delete old index'
  readonly done: number
  readonly total: number
}

const MARK_KEY = buildBucketKey(BUCKET.moved)
const VERSION_KEY = buildBucketKey(BUCKET.schemaVersion)
const OLD_INDEX = keyRangeOfBucket(BUCKET.oldTransaction)

export async function loadSchemaVersion(database: Database): Promise<number | undefined> {
  const stored = await database.get(VERSION_KEY)
  return stored && decodeUint32(stored)
}

/** Whether a database of the current version still has entries of an older one. */
export async function isMigrationUnfinished(database: Database): Promise<boolean> {
  return (await database.get(MARK_KEY)) !== undefined
}

/** Begins or resumes the upgrade of a chain of this height. Rejects with `full` if the disk has too little room. */
export async function migrateDatabaseSchema(
  database: ChainDatabase,
  { version, height }: { readonly version: number; readonly height: number },
  hooks: MigrationHooks,
): Promise<void> {
  if (version < SCHEMA_VERSION) {
    await requireFreeSpace(database)
    await requireReadableBlocks(database, height, hooks)
    if (version === OLDEST_SCHEMA) await indexSubjects(database, height, hooks)

    const batch = new HistoryBatch()
    batch.digestChange = await copyIndex(database, hooks)
    Segments.create(batch)
    batch.put(VERSION_KEY, encodeUint32(SCHEMA_VERSION))
    batch.put(MARK_KEY, encodeUint64(0))
    await writeWithDigest(database, batch)
  }

  await moveBlocks(database, height, hooks)
  await deleteOldIndex(database, hooks)
  await database.compact?.({ from: Uint8Array.of(BUCKET.oldBlock), to: OLD_INDEX.to })
  await database.write([{ type: 'remove', key: MARK_KEY }])
}

async function requireFreeSpace(database: ChainDatabase): Promise<void> {
  const estimate = async (bucket: KeyBucket): Promise<number> =>
    (await database.estimateRangeSize?.(keyRangeOfBucket(bucket))) ?? 0
  const moving = (await estimate(BUCKET.oldBlock)) + (await estimate(BUCKET.oldCertificate))
  // A compaction writes its new files before it deletes the old ones.
  const needed =
    2 * (Math.min(moving, 2 * MIGRATION_COMPACTION_BYTES) + (await estimate(BUCKET.oldTransaction))) +
    MIGRATION_SLACK_BYTES

  const free = await database.segments.measureFreeSpace()
  if (free >= needed) return
  throw new StorageError(
    'full',
    `converting the database for this release needs ${megabytes(needed)}, and its disk has ` +
      `${megabytes(free)} free: make room. The previous release can still use the database`,
  )
}

/** Rejects with `damaged` if LevelDB refuses a part of the old blocks or certificates. */
async function requireReadableBlocks(
  database: ChainDatabase,
  total: number,
  hooks: MigrationHooks,
): Promise<void> {
  const range = { from: Uint8Array.of(BUCKET.oldBlock), to: OLD_INDEX.from }
  let done = 0
  await scanRange(database, range, (key) => {
    if (key[0] === BUCKET.oldBlock && ++done % BLOCKS_PER_MIGRATION_CHUNK === 0 && done < total)
      hooks.onProgress?.({ step: 'read blocks', done, total })
  })
  hooks.onProgress?.({ step: 'read blocks', done: total, total })
}

/** Upgrades to schema version 6. Rejects with `damaged` if a block cannot be read. */
async function indexSubjects(database: Database, total: number, hooks: MigrationHooks): Promise<void> {
  const doneKey = buildBucketKey(BUCKET.migrated)
  for (let done = (await loadUint64(database, BUCKET.migrated)) ?? 0; done < total;) {
    const batch = new HistoryBatch()
    for (const upTo = Math.min(total, done + BLOCKS_PER_MIGRATION_CHUNK); done < upTo; done++) {
      const height = encodeUint64(done + 1)
      const stored = await database.get(buildBucketKey(BUCKET.oldBlock, height))
      const block = stored && decompressBlock(stored)
      const subjects = block && hooks.subjectsOf(block)
      if (subjects === undefined)
        throw createDamagedDatabaseError(`the block of height ${done + 1} cannot be read`)
      for (const subject of subjects)
        batch.put(buildBucketKey(BUCKET.subject, subject, height), new Uint8Array(0))
    }
    batch.put(doneKey, encodeUint64(done))
    await database.write(batch.operations)
    hooks.onProgress?.({ step: 'index elections', done, total })
  }

  await database.write([
    { type: 'remove', key: doneKey },
    { type: 'put', key: VERSION_KEY, value: encodeUint32(OLDEST_SCHEMA + 1) },
  ])
}

/** Writes the pages of all indexed transactions, and returns how the digest changes if they replace the old keys. */
async function copyIndex(database: Database, { onProgress }: MigrationHooks): Promise<bigint> {
  let digestChange = 0n
  let batch = new HistoryBatch()
  let [page, entries, count] = [0, [] as Uint8Array[], 0]

  const endPage = (): void => {
    if (entries.length > 0) batch.add(buildPageKey(page, new Uint8Array(0)), concatAll(entries))
    entries = []
  }
  const writeBatch = async (done: number): Promise<void> => {
    await database.write(batch.operations)
    digestChange += batch.digestChange
    batch = new HistoryBatch()
    count = 0
    onProgress?.({ step: 'copy index', done, total: 256 })
  }

  // The old keys are sorted by id, so the entries of a page follow each other.
  for await (const [key, value] of database.entries(OLD_INDEX)) {
    const entry = convertIndexKey(key)
    if (pageOf(entry, 0) !== page) {
      endPage()
      page = pageOf(entry, 0)
      if (count >= KEYS_PER_MIGRATION_CHUNK) await writeBatch(page >>> 4)
    }
    entries.push(entry)
    batch.subtract(key, value)
    count++
  }
  endPage()
  await writeBatch(256)
  return digestChange
}

function convertIndexKey(key: Uint8Array): Uint8Array {
  const location = key.subarray(1 + INDEXED_BYTES)
  const [height, index] = [decodeUint64(location.subarray(0, 8)), decodeUint32(location.subarray(8))]
  if (height === undefined || index === undefined || height >= 2 ** 48 || index >= 2 ** 16)
    throw createDamagedDatabaseError('a key of the index of transactions is malformed')

  const entry = new Uint8Array(ENTRY_BYTES)
  encodeEntryInto(entry, 0, key.subarray(1), height, index)
  return entry
}

/** Moves the blocks that are left. */
async function moveBlocks(database: ChainDatabase, total: number, hooks: MigrationHooks): Promise<void> {
  const segments = await Segments.open(database)
  const { segmentBytes } = database.sizes ?? STORE_SIZES
  let done = await loadUint64(database, BUCKET.moved)
  if (done === undefined) throw createDamagedDatabaseError('the progress of its conversion is not known')

  // A resumed migration compacts soon, because the killed one may not have.
  let uncompactedBytes = done === 0 ? 0 : MIGRATION_COMPACTION_BYTES
  while (done < total) {
    const [batch, records] = [new HistoryBatch(), [] as BlockRecord[]]
    const upTo = Math.min(total, done + BLOCKS_PER_MIGRATION_CHUNK)
    let bytes = 0
    while (done < upTo && bytes < segmentBytes / 4) {
      const height = encodeUint64(++done)
      const [blockKey, certificateKey] = [
        buildBucketKey(BUCKET.oldBlock, height),
        buildBucketKey(BUCKET.oldCertificate, height),
      ]
      const [packed, certificate] = await Promise.all([database.get(blockKey), database.get(certificateKey)])
      if (packed === undefined || certificate === undefined) continue

      records.push({ height: done, packed, certificate })
      bytes += packed.length + certificate.length
      batch.subtract(blockKey, packed)
      batch.subtract(certificateKey, certificate)
      batch.remove(blockKey)
      batch.remove(certificateKey)
    }

    await segments.append(records, batch)
    batch.put(MARK_KEY, encodeUint64(done))
    await writeWithDigest(database, batch)
    hooks.onProgress?.({ step: 'move blocks', done, total })

    uncompactedBytes += bytes
    if (uncompactedBytes < MIGRATION_COMPACTION_BYTES) continue
    for (const bucket of [BUCKET.oldBlock, BUCKET.oldCertificate])
      await database.compact?.({
        from: Uint8Array.of(bucket),
        to: buildBucketKey(bucket, encodeUint64(done)),
      })
    uncompactedBytes = 0
  }
}

async function deleteOldIndex(database: Database, { onProgress }: MigrationHooks): Promise<void> {
  for (let { from } = OLD_INDEX; ;) {
    const range = { from, to: OLD_INDEX.to, limit: KEYS_PER_MIGRATION_CHUNK }
    const keys: Uint8Array[] = []
    for await (const [key] of database.entries(range)) keys.push(key)
    const last = keys.at(-1)
    if (last === undefined) return onProgress?.({ step: 'delete old index', done: 256, total: 256 })

    await database.write(keys.map((key) => ({ type: 'remove', key })))
    onProgress?.({ step: 'delete old index', done: last[1] ?? 0, total: 256 })
    from = last
  }
}

async function writeWithDigest(
  database: Database,
  { operations, digestChange }: HistoryBatch,
): Promise<void> {
  const digest = (await loadHistoryDigest(database)) + digestChange
  await database.write([...operations, buildHistoryDigestWrite(digest)])
}
