/**
 * Opens the stored chain. If an older release wrote the database, first converts it to the current layout,
 * and logs the progress. Also converts it back, so that release 0.7 can open a stopped home or a backup.
 */
import { type Change, readTurnoutMergeChanges, subjectsOfBlock } from '../../core/ledger/index.ts'
import { type ChainStore, type Database, openChainStore } from '../../storage/index.ts'
import { type Logger, SILENT } from '../system/log/logger.ts'
import type { Clock } from '../system/time/clock.ts'
import { MAX_MERGED_CHANGES, PROGRESS_INTERVAL_MS } from './limits.ts'

export function openAndMigrateChainStore(
  database: Database,
  networkId: Uint8Array,
  log?: { readonly clock: Clock; readonly logger: Logger },
): Promise<ChainStore> {
  const { clock, logger } = log ?? { clock: { monotonic: () => 0 }, logger: SILENT }
  let loggedAt = Number.NEGATIVE_INFINITY

  return openChainStore(database, networkId, {
    subjectsOf: (block) => {
      const subjects = subjectsOfBlock(block)
      return subjects.ok ? subjects.value : undefined
    },
    onProgress: ({ version, done, total }) => {
      if (done < total && clock.monotonic() - loggedAt < PROGRESS_INTERVAL_MS) return
      loggedAt = clock.monotonic()
      logger.info('the database is brought to the layout of this release', { version, done, total })
    },
  })
}

/**
 * Merges the stored turnouts into their records. It reads both from the store, because the state in memory
 * can be older after a failed write. The store stays valid if this fails or is killed at any point.
 */
export async function downgradeStoredTurnouts(
  store: Pick<ChainStore, 'stateEntries' | 'writeStateChanges'>,
): Promise<void> {
  const batch: Change[] = []
  for await (const changes of readTurnoutMergeChanges((range) => store.stateEntries(range))) {
    batch.push(...changes)
    if (batch.length >= MAX_MERGED_CHANGES) await store.writeStateChanges(batch.splice(0))
  }
  if (batch.length > 0) await store.writeStateChanges(batch)
}
