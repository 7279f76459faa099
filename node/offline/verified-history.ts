/**
 * Lets a backup skip the history that the node has verified: blocks, certificates, indexes and the lists of
 * elections. The backup hashes them, and compares the result with the node's digest
 * (`storage/history-digest.ts`). If they differ, everything is verified.
 *
 * A sound history differs from the digest if an older release has stored blocks, or if the digest was damaged.
 * The difference stays the same while the node goes on, so the backup notes it in the home, and the next backup
 * accepts it.
 */

import { loadHistoryDigestOffset, ZERO_DIGEST_OFFSET } from '../../storage/history-check.ts'
import type { ChainDatabase, DatabaseMaintenance } from '../../storage/types.ts'
import { HISTORY_RANGES } from '../chain/history.ts'

export interface ComparedHistory {
  /** Whether the history has exactly the bytes that the node or an earlier backup has verified. */
  readonly isVerified: boolean
  /** How the history differs from the node's digest. Note it only if the check finds no fault. */
  readonly offset: string
}

/** Hashes the history of a database, and compares it with the node's digest and the noted offset. */
export async function compareHistory(
  database: ChainDatabase & DatabaseMaintenance,
  height: number,
  notedOffset: string | undefined,
): Promise<ComparedHistory> {
  const offset = await loadHistoryDigestOffset(database, height, HISTORY_RANGES)
  return { offset, isVerified: offset === ZERO_DIGEST_OFFSET || offset === notedOffset }
}
