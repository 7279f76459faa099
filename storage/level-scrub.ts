/**
 * Opens a node's LevelDB database so that a bad sector ends the process at most once.
 *
 * LevelDB aborts if it parses a malformed block of a table (`level-tables.ts`). A *scrub* reads all tables,
 * and gives each such block a kind of compression that does not exist. LevelDB then refuses the block with
 * an error, as it would if it verified checksums, and the node can fetch the content again. The scrub changes
 * only that one bit, so the rest of the block is kept. A compaction that needs the block still fails.
 *
 * After a clean stop, the scrub runs slowly in the background, so a read can come first. After any other end,
 * which the file `OPEN` shows, it runs before LevelDB reads anything.
 */
import { mkdir, open, rm, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { reasonOf } from '../core/base/text.ts'
import { StorageError } from './errors.ts'
import { toStorageError } from './files.ts'
import { openChainDatabase, requireDatabaseUnlocked } from './level-database.ts'
import { findMalformedBlocks, listTables, readTable } from './level-tables.ts'
import { SCRUB_PAUSE_MS } from './limits.ts'
import type { ChainDatabase } from './types.ts'

/** The bit that no kind of compression has. */
const UNREADABLE = 0x80

export interface ScrubListener {
  /** Is called for each damaged table, by its file's name. */
  onDamagedTable(name: string): void
  /** Is called if the scrub in the background cannot go on. */
  onScrubFailure(reason: string): void
}

/**
 * Opens a database like {@link openChainDatabase}, and scrubs it. After an unclean end, it also rejects with
 * `damaged` if a table cannot be made harmless.
 */
export async function openScrubbedLevelDatabase(
  path: string,
  listener: ScrubListener,
): Promise<ChainDatabase> {
  const marker = join(path, 'OPEN')
  const wasUnclean = (await stat(marker).catch(() => undefined)) !== undefined
  if (wasUnclean) await scrubClosedDatabase(path, listener)

  // Write the marker first, because opening can begin a compaction. If the disk refuses, so will LevelDB.
  await mkdir(path, { recursive: true })
    .then(() => writeFile(marker, ''))
    .catch(() => undefined)
  const database = await openChainDatabase(path)

  const closing = new AbortController()
  const scrubbing = wasUnclean ? undefined : scrubInBackground(path, listener, closing.signal)
  return {
    ...database,
    close: async () => {
      closing.abort()
      await scrubbing
      await database.close()
      await rm(marker).catch(() => undefined)
    },
  }
}

async function scrubClosedDatabase(path: string, { onDamagedTable }: ScrubListener): Promise<void> {
  await requireDatabaseUnlocked(path)
  for (const name of await listTables(path)) {
    const outcome = await scrubTable(join(path, name))
    if (outcome !== 'sound') onDamagedTable(name)
    if (outcome === 'dangerous') throw new StorageError('damaged', `${path}: the table ${name} is malformed`)
  }
}

/** Never rejects. A dangerous table does not stop a running node, which may never read the damaged part. */
async function scrubInBackground(path: string, listener: ScrubListener, signal: AbortSignal): Promise<void> {
  try {
    for (const name of await listTables(path)) {
      if ((await scrubTable(join(path, name))) !== 'sound') listener.onDamagedTable(name)
      await sleep(SCRUB_PAUSE_MS, undefined, { signal })
    }
  } catch (error) {
    if (!signal.aborted) listener.onScrubFailure(reasonOf(error))
  }
}

/** Marks the malformed blocks of a table as unreadable. The table stays `dangerous` if they are not known. */
async function scrubTable(path: string): Promise<'sound' | 'harmless' | 'dangerous'> {
  const table = await readTable(path)
  const blocks = table && findMalformedBlocks(table)
  if (table === undefined || blocks === undefined) return 'dangerous'
  if (blocks.length === 0) return 'sound'

  try {
    const file = await open(path, 'r+')
    try {
      for (const { offset, size } of blocks) {
        const kindAt = offset + size
        await file.write(Uint8Array.of(table.readUInt8(kindAt) | UNREADABLE), 0, 1, kindAt)
      }
    } finally {
      await file.close()
    }
    return 'harmless'
  } catch (error) {
    throw toStorageError(path, error)
  }
}
