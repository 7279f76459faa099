/**
 * Implements `psephos db`, which measures and compacts a home's database. If another process has the
 * database open, LevelDB's lock makes the command fail with `home-in-use`.
 */

import { statSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { sumOf } from '../../core/base/collections.ts'
import { present } from '../../core/base/present.ts'
import { reasonOf } from '../../core/base/text.ts'
import { decodeHeaderOf } from '../../core/ledger/blocks/block.ts'
import { loadLiveState } from '../../core/ledger/loading/load.ts'
import { elections } from '../../core/ledger/state/state.ts'
import { openChainDatabase, requireWellFormedLevelTables } from '../../storage/level-database.ts'
import { previewChainDatabase } from '../../storage/level-preview.ts'
import { type DataKind, estimateDiskSizeByKind, measureRecords } from '../../storage/sizes.ts'
import type { ChainDatabase, ChainStore, Database, DatabaseMaintenance } from '../../storage/types.ts'
import { type OnMigration, openMigratedStore } from '../chain/migration.ts'
import { dataPaths, type PublicHome, pathExists } from '../home/home.ts'
import { NodeError } from '../system/error.ts'
import { toAdvisedError } from '../system/process/lifetime.ts'

export interface DatabaseFigures {
  readonly bytes: number
  /** Approximate sizes by kind of data, excluding data that LevelDB has not merged yet. */
  readonly kinds: Readonly<Record<DataKind, number>>
  readonly height: number
  readonly elections: number
  readonly ballots: number
  /**
   * Average daily growth over the last `days` days of the chain (at most 30). Absent if there are too few
   * blocks to estimate it.
   */
  readonly growth?: { readonly days: number; readonly bytesPerDay: number }
}

const DAY_MS = 86_400_000
const GROWTH_DAYS = 30

export function loadDatabaseStats(home: PublicHome, onMigration?: OnMigration): Promise<DatabaseFigures> {
  return withHomeDatabase(home, previewChainDatabase, async (database) => {
    const store = await openMigratedStore(database, home.networkId, onMigration)
    const state = await loadLiveState(home.genesis, home.networkId, (range) => store.stateEntries(range))
    if (!state.ok) throw new NodeError('storage-damaged', `the stored state: ${state.error.detail}`)

    const records = elections(state.value)
    const bytes = await measureDatabase(home)
    const kinds = await estimateDiskSizeByKind(database)
    const growth = await estimateDatabaseGrowth(database, store, bytes, kinds.blocks)
    return present({
      bytes,
      kinds,
      height: store.height(),
      elections: records.length,
      ballots: sumOf(records, ({ ballots }) => ballots),
      growth,
    })
  })
}

/**
 * Compacts the database, so that LevelDB frees the space of overwritten and deleted data. Returns the size of
 * the database on disk before and after. Both are measured while the database is closed, because LevelDB
 * begins to merge files as soon as it opens.
 */
export async function compactDatabase(
  home: PublicHome,
  onMigration?: OnMigration,
): Promise<{ readonly before: number; readonly after: number }> {
  const before = await measureDatabase(home)
  await withHomeDatabase(home, openChainDatabase, async (database) => {
    await openMigratedStore(database, home.networkId, onMigration)
    await database.compact()
  })
  return { before, after: await measureDatabase(home) }
}

async function withHomeDatabase<T>(
  home: PublicHome,
  open: typeof openChainDatabase,
  use: (database: ChainDatabase & DatabaseMaintenance) => Promise<T>,
): Promise<T> {
  const path = dataPaths(home.directory).database
  try {
    if (!(await pathExists(path)))
      throw new NodeError('home-missing', `${path}: there is no database yet: start the node first`)
    await requireWellFormedLevelTables(path)
    const database = await open(path)
    return await use(database).finally(database.close)
  } catch (error) {
    throw toAdvisedError(error, home.directory)
  }
}

/** Adds up the database's files. A missing file counts as 0, because an open LevelDB deletes merged files. */
async function measureDatabase({ directory }: PublicHome): Promise<number> {
  const path = dataPaths(directory).database
  try {
    if (!(await pathExists(path))) return 0
    return sumOf(
      await readdir(path),
      (name) => statSync(join(path, name), { throwIfNoEntry: false })?.size ?? 0,
    )
  } catch (error) {
    throw new NodeError(
      'storage-failed',
      `${path}: cannot list the database's files: ${reasonOf(error)}`,
      error,
    )
  }
}

/**
 * Estimates how fast the database grows, assuming that its total size is proportional to the size of the
 * blocks.
 */
async function estimateDatabaseGrowth(
  database: Database,
  store: ChainStore,
  bytes: number,
  blockBytes: number,
): Promise<DatabaseFigures['growth']> {
  const height = store.height()
  if (height < 2 || blockBytes === 0) return undefined
  const lastTime = await loadBlockTime(store, height)

  // Find the first block within the last GROWTH_DAYS days. Binary search works because block times increase
  // with the height.
  let [low, high] = [(store.missingHistory().gaps.at(-1)?.to ?? 0) + 1, height]
  while (low < high) {
    const middle = Math.floor((low + high) / 2)
    if ((await loadBlockTime(store, middle)) < lastTime - GROWTH_DAYS * DAY_MS) low = middle + 1
    else high = middle
  }

  const days = (lastTime - (await loadBlockTime(store, low))) / DAY_MS
  if (days === 0) return undefined
  const share = (await measureRecords(database, low)).blocks / blockBytes
  return { days, bytesPerDay: Math.round((bytes * share) / days) }
}

async function loadBlockTime(store: ChainStore, height: number): Promise<number> {
  const stored = await store.loadBlock(height)
  const header = stored && decodeHeaderOf(stored.block)
  if (!header?.ok) throw new NodeError('storage-damaged', `block ${height} cannot be read`)
  return header.value.time
}
