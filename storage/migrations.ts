/**
 * Upgrades a database from an older release to the current layout.
 *
 * Each step upgrades one schema version to the next, and works in chunks. Each chunk is written as one batch
 * that also records the step's progress, so that an interrupted migration can resume. The last batch of a
 * step increases the schema version. Until then, the older release must still be able to read the database,
 * so a step may only add entries that the older release ignores.
 *
 * `test/fixtures` holds a sample database for each schema version that can be upgraded.
 */

import { assert } from '../core/base/index.ts'
import { decompressBlock } from './block-compression.ts'
import {
  BUCKET,
  buildBucketKey,
  buildPut,
  decodeUint32,
  encodeUint32,
  encodeUint64,
  loadUint64,
  SCHEMA_VERSION,
} from './buckets.ts'
import { createDamagedDatabaseError } from './errors.ts'
import { BLOCKS_PER_MIGRATION_CHUNK } from './limits.ts'
import type { BatchOperation, Database } from './types.ts'

/**
 * The callbacks of a migration. The storage code cannot decode blocks, so the caller supplies a function that
 * does.
 */
export interface MigrationHooks {
  /** Returns the ids of a block's subjects, such as elections; undefined if the block cannot be read. */
  readonly subjectsOf: (block: Uint8Array) => readonly Uint8Array[] | undefined
  readonly onProgress?: (progress: MigrationProgress) => void
}

/** The progress of a step: `done` out of `total` heights have been converted to schema version `version`. */
export interface MigrationProgress {
  readonly version: number
  readonly done: number
  readonly total: number
}

/**
 * An upgrade from schema version `from` to the next. `convertChunk` returns the changes for the heights above
 * `done`, up to `upTo`.
 */
interface Step {
  readonly from: number
  readonly convertChunk: (
    database: Database,
    heights: { readonly done: number; readonly upTo: number },
    upgrade: MigrationHooks,
  ) => Promise<readonly BatchOperation[]>
}

/** The steps in order, without a gap; the last one leads to `SCHEMA_VERSION`. */
const STEPS: readonly [Step, ...Step[]] = [{ from: 5, convertChunk: buildSubjectIndexWrites }]

/** The oldest schema version from which an upgrade is possible. */
export const OLDEST_SCHEMA: number = STEPS[0].from

/**
 * Upgrades a database from `version` to `SCHEMA_VERSION`. `version` must be at least `OLDEST_SCHEMA`. Rejects
 * with the code `damaged` if a block cannot be read.
 */
export async function migrateDatabaseSchema(
  database: Database,
  version: number,
  upgrade: MigrationHooks,
): Promise<void> {
  assert(version >= OLDEST_SCHEMA && version <= SCHEMA_VERSION, 'there is a way from this version')
  const total = (await loadUint64(database, BUCKET.lastHeight)) ?? 0

  for (const step of STEPS.slice(version - OLDEST_SCHEMA)) {
    let done = (await loadUint64(database, BUCKET.migrated)) ?? 0
    while (done < total) {
      const upTo = Math.min(total, done + BLOCKS_PER_MIGRATION_CHUNK)
      const operations = await step.convertChunk(database, { done, upTo }, upgrade)
      await database.write([...operations, buildPut(BUCKET.migrated, encodeUint64(upTo))])
      done = upTo
      upgrade.onProgress?.({ version: step.from + 1, done, total })
    }

    await database.write([
      { type: 'remove', key: buildBucketKey(BUCKET.migrated) },
      buildPut(BUCKET.schemaVersion, encodeUint32(step.from + 1)),
    ])
  }
}

export async function loadSchemaVersion(database: Database): Promise<number | undefined> {
  const stored = await database.get(buildBucketKey(BUCKET.schemaVersion))
  return stored && decodeUint32(stored)
}

/** Returns the entries that index these blocks by subject, for the upgrade to schema version 6. */
async function buildSubjectIndexWrites(
  database: Database,
  { done, upTo }: { readonly done: number; readonly upTo: number },
  { subjectsOf }: MigrationHooks,
): Promise<readonly BatchOperation[]> {
  const operations: BatchOperation[] = []
  for (let height = done + 1; height <= upTo; height++) {
    const stored = await database.get(buildBucketKey(BUCKET.block, encodeUint64(height)))
    const block = stored && decompressBlock(stored)
    const subjects = block && subjectsOf(block)
    if (subjects === undefined)
      throw createDamagedDatabaseError(`the block of height ${height} cannot be read`)

    for (const subject of subjects)
      operations.push(buildPut(BUCKET.subject, new Uint8Array(0), subject, encodeUint64(height)))
  }
  return operations
}
