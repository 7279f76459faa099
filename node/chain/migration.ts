/** Opens the stored chain. If an older release wrote the database, first converts it to the current layout. */
import { subjectsOfBlock } from '../../core/ledger/blocks/election-index.ts'
import { openChainStore, type RewritableChainStore } from '../../storage/chain-store.ts'
import type { MigrationProgress } from '../../storage/migrations.ts'
import type { ChainDatabase } from '../../storage/types.ts'
import type { Logger } from '../system/log/logger.ts'
import type { Clock } from '../system/time/clock.ts'
import { PROGRESS_INTERVAL_MS } from './limits.ts'

export type OnMigration = (done: number, total: number, step: MigrationProgress['step']) => void

export function openMigratedStore(
  database: ChainDatabase,
  networkId: Uint8Array,
  onMigration?: OnMigration,
): Promise<RewritableChainStore> {
  return openChainStore(database, networkId, {
    subjectsOf: (block) => {
      const subjects = subjectsOfBlock(block)
      return subjects.ok ? subjects.value : undefined
    },
    onProgress: ({ done, total, step }) => onMigration?.(done, total, step),
  })
}

/** Returns a listener that logs a migration's progress now and then, and at the end of each step. */
export function createMigrationLog(clock: Clock, logger: Logger): OnMigration {
  let loggedAt = Number.NEGATIVE_INFINITY
  return (done, total, step) => {
    if (done < total && clock.monotonic() - loggedAt < PROGRESS_INTERVAL_MS) return
    loggedAt = clock.monotonic()
    logger.info('the database is brought to the layout of this release', { step, done, total })
  }
}
