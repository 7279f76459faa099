/** Opens a chain's database for a command that only reads, and so must leave it usable for an older release. */
import { SCHEMA_VERSION } from './buckets.ts'
import { removeRecursively } from './files.ts'
import { copyLevelDatabase } from './level-copy.ts'
import { openChainDatabase } from './level-database.ts'
import { loadSchemaVersion } from './migrations.ts'
import type { ChainDatabase, DatabaseMaintenance } from './types.ts'

/**
 * Like {@link openChainDatabase}, but returns a copy of a database that needs a migration. The original stays
 * locked meanwhile, and closing deletes the copy.
 */
export async function previewChainDatabase(path: string): Promise<ChainDatabase & DatabaseMaintenance> {
  const original = await openChainDatabase(path)
  const to = `${path}.preview`
  const release = (): Promise<void> => removeRecursively(to).finally(original.close)
  try {
    await removeRecursively(to)
    if (((await loadSchemaVersion(original)) ?? SCHEMA_VERSION) >= SCHEMA_VERSION) return original

    await copyLevelDatabase({ from: path, staging: `${to}-links`, to })
    const copy = await openChainDatabase(to)
    return { ...copy, close: () => copy.close().finally(release) }
  } catch (error) {
    await release().catch(() => undefined)
    throw error
  }
}
