/**
 * Implements the `Database` interface with LevelDB (classic-level 3).
 *
 * Every batch is written with `sync: true`, because `write` promises that the data survives a power cut.
 *
 * Before opening a database, this module checks that the file `CURRENT` exists. Without that file, LevelDB
 * would start an empty database and delete any existing tables.
 *
 * The library loads on first use, because it has native code, which the desk's download leaves out.
 */

import { mkdir, readdir, rename } from 'node:fs/promises'
import { join } from 'node:path'
import type { ClassicLevel } from 'classic-level'
import { reasonOf } from '../core/base/text.ts'
import { hasErrorCode } from '../core/base/unknown.ts'
import { assertDatabaseBatch, assertDatabaseKey, assertDatabaseRange } from './argument-checks.ts'
import { StorageError, type StorageErrorCode } from './errors.ts'
import { purgeLevel, Readers } from './level-purge.ts'
import { findDamagedTables } from './level-tables.ts'
import { MAX_OPEN_FILES, SCAN_BYTES, SCAN_ENTRIES } from './limits.ts'
import { SEGMENT_NAME, withSegmentFiles } from './segment-files.ts'
import type { BatchOperation, ChainDatabase, Database, DatabaseMaintenance, DatabaseRange } from './types.ts'

/** Opens the database in a directory, or creates one there. Rejects with `locked`, `damaged` or `failed`. */
export async function openLevelDatabase(path: string): Promise<Database & DatabaseMaintenance> {
  await requireLevelCurrentFile(path)

  const { ClassicLevel } = await import('classic-level')
  const level = new ClassicLevel<Uint8Array, Uint8Array>(path, {
    keyEncoding: 'view',
    valueEncoding: 'view',
    maxOpenFiles: MAX_OPEN_FILES,
  })
  const fail = createLevelErrorHandler(path)
  await level.open().catch(fail)
  return wrapLevel(level, fail)
}

/** Like {@link openLevelDatabase}, for a chain. Its segments lie in the same directory, and so move with it. */
export async function openChainDatabase(path: string): Promise<ChainDatabase & DatabaseMaintenance> {
  return withSegmentFiles(await openLevelDatabase(path), path)
}

/**
 * Rejects with `damaged` if a table could make LevelDB end the process (`level-tables.ts`), and with `locked`
 * if the database is open. It reads all tables except the `sound` ones, which would take too long at a node's
 * start. Also says whether one of them has a wrong checksum.
 */
export async function requireWellFormedLevelTables(
  path: string,
  sound?: ReadonlySet<string>,
): Promise<{ readonly hasWrongChecksum: boolean }> {
  await requireDatabaseUnlocked(path)
  let hasWrongChecksum = false
  const [name] = await findDamagedTables(path, sound, () => {
    hasWrongChecksum = true
  })
  if (name !== undefined) throw new StorageError('damaged', `${path}: the table ${name} is malformed`)
  return { hasWrongChecksum }
}

/** Rejects with `locked` if an existing database is open. LevelDB takes its lock, but reads nothing. */
export async function requireDatabaseUnlocked(path: string): Promise<void> {
  const { ClassicLevel } = await import('classic-level')
  // One of these two options always makes the attempt fail.
  await new ClassicLevel(path, { createIfMissing: false, errorIfExists: true }).open().catch((cause) => {
    const error = translateLevelError(cause, path)
    if (error.code === 'locked') throw error
  })
}

/**
 * Rebuilds a database from the files that LevelDB can read. Unreadable files move to the directory `lost`.
 * Check the content afterwards: the latest writes may be lost.
 */
export async function repairLevelDatabase(path: string): Promise<void> {
  const { ClassicLevel } = await import('classic-level')
  const fail = createLevelErrorHandler(path)

  for (const name of await findDamagedTables(path)) {
    await mkdir(join(path, 'lost'), { recursive: true }).catch(fail)
    await rename(join(path, name), join(path, 'lost', name)).catch(fail)
  }

  await ClassicLevel.repair(path).catch(fail)
}

function wrapLevel(
  level: ClassicLevel<Uint8Array, Uint8Array>,
  fail: (error: unknown) => never,
): Database & DatabaseMaintenance {
  const readers = new Readers()
  return {
    async get(key: Uint8Array): Promise<Uint8Array | undefined> {
      assertDatabaseKey(key)
      using _ = readers.add()
      const value = await level.get(key).catch(fail)
      return value && toPlainBytes(value)
    },

    async write(batch: readonly BatchOperation[]): Promise<void> {
      assertDatabaseBatch(batch)
      try {
        // A chained batch is three times as fast as passing an array, because the library copies an array's
        // operations one by one.
        const chained = level.batch()
        for (const operation of batch) {
          if (operation.type === 'put') chained.put(operation.key, operation.value)
          else chained.del(operation.key)
        }
        await chained.write({ sync: true })
      } catch (error) {
        fail(error)
      }
    },

    async *entries(range: DatabaseRange): AsyncIterable<readonly [Uint8Array, Uint8Array]> {
      assertDatabaseRange(range)
      const { from, to, reverse = false, limit = Number.POSITIVE_INFINITY } = range
      if (limit === 0) return

      using _ = readers.add()
      try {
        const iterator = level.iterator({ gte: from, lt: to, reverse })
        let left = limit
        for await (const [key, value] of iterator) {
          yield [toPlainBytes(key), toPlainBytes(value)]
          // LevelDB skips a damaged block, and the library reports that only at the end of the range. Its own
          // option `limit` can stop before then. `to` is outside the range, so this jumps to the end.
          // Seek only after an entry: in an empty database, that jump ends the process.
          if (--left === 0) iterator.seek(to)
        }
      } catch (error) {
        fail(error)
      }
    },

    async scan(
      { from, to }: Pick<DatabaseRange, 'from' | 'to'>,
      visit: (key: Uint8Array, value: Uint8Array) => void,
    ): Promise<void> {
      using _ = readers.add()
      const iterator = level.iterator({ gte: from, lt: to, highWaterMarkBytes: SCAN_BYTES })
      const readBatch = (): Promise<[Uint8Array, Uint8Array][]> => iterator.nextv(SCAN_ENTRIES).catch(fail)

      try {
        for (let batch = await readBatch(); batch.length > 0; batch = await readBatch())
          for (const entry of batch) visit(entry[0], entry[1])
      } finally {
        await iterator.close()
      }
    },

    async estimateRangeSize({ from, to }: Pick<DatabaseRange, 'from' | 'to'>): Promise<number> {
      return level.approximateSize(from, to).catch(fail)
    },

    async compact({ from, to } = { from: Uint8Array.of(0), to: Uint8Array.of(255) }): Promise<void> {
      await level.compactRange(from, to).catch(fail)
    },

    purge: () => purgeLevel(level, readers).catch(fail),

    async close(): Promise<void> {
      readers.endAll()
      await level.close().catch(fail)
    },
  }
}

/**
 * Returns the bytes as a plain `Uint8Array`, because methods of `Buffer` such as `slice` behave differently.
 */
function toPlainBytes(bytes: Uint8Array): Uint8Array {
  return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length)
}

/**
 * Throws if the directory has tables, logs or segments but no file `CURRENT`. LevelDB would delete these tables
 * and logs and start with an empty database.
 */
async function requireLevelCurrentFile(path: string): Promise<void> {
  let names: readonly string[]
  try {
    names = await readdir(path)
  } catch (error) {
    if (hasErrorCode(error, 'ENOENT')) return
    throw new StorageError('failed', `${path}: cannot be read: ${reasonOf(error)}`, error)
  }

  const hasDataFiles = names.some((name) => /^\d+\.(?:ldb|sst|log)$/.test(name) || SEGMENT_NAME.test(name))
  if (names.includes('CURRENT') || !hasDataFiles) return
  throw new StorageError('damaged', `${path}: the file CURRENT is missing although there are data files`)
}

/**
 * Matches LevelDB's message about a missing file, which can mean that the database is damaged. The files LOCK
 * and LOG are excluded, because they are missing only when LevelDB cannot write to the directory.
 */
const LOST_FILE = /\/(?!LOCK:|LOG:)[^/]+: No such file or directory/

/** Matches LevelDB's message about a read beyond the end of a table, which was cut short. */
const CUT_TABLE = /\.(?:ldb|sst): Invalid argument/

function createLevelErrorHandler(path: string): (error: unknown) => never {
  return (error) => {
    throw translateLevelError(error, path)
  }
}

function translateLevelError(error: unknown, path: string): StorageError {
  if (error instanceof StorageError) return error

  // If an operation fails because the database could not be opened, the error's `cause` holds the real
  // reason.
  const cause = error instanceof Error && error.cause instanceof Error ? error.cause : error
  const reason = reasonOf(cause)
  const createError = (code: StorageErrorCode, what: string) =>
    new StorageError(code, `${path}: ${what}`, error)

  if (hasErrorCode(cause, 'LEVEL_LOCKED'))
    return createError('locked', 'in use by another process; stop its node first, or use another home')
  if (hasErrorCode(cause, 'LEVEL_DATABASE_NOT_OPEN', 'LEVEL_ITERATOR_NOT_OPEN'))
    return createError('closed', 'the database is closed')
  return hasErrorCode(cause, 'LEVEL_CORRUPTION') || LOST_FILE.test(reason) || CUT_TABLE.test(reason)
    ? createError('damaged', reason)
    : createError('failed', `${reason}; check the disk's free space, health and permissions`)
}
