/**
 * Opens the stored chain. If an older release wrote the database, first converts it to the current layout,
 * and logs the progress.
 */
import { subjectsOfBlock } from '../../core/ledger/index.ts'
import { type ChainStore, type Database, openChainStore } from '../../storage/index.ts'
import { type Logger, SILENT } from '../system/log/logger.ts'
import type { Clock } from '../system/time/clock.ts'
import { PROGRESS_INTERVAL_MS } from './limits.ts'

export function openMigratedStore(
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
