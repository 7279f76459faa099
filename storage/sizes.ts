/** Measures how much disk space each part of the chain database uses. */
import { BUCKET, buildBucketKey, encodeUint64, type KeyBucket, keyRangeOfBucket } from './buckets.ts'
import type { DatabaseMaintenance } from './types.ts'

/** The parts of the database, under the names shown to operators. */
export type DataKind = 'blocks' | 'certificates' | 'transactionIndex' | 'electionIndex' | 'state'

const KINDS: Readonly<Record<DataKind, KeyBucket>> = {
  blocks: BUCKET.block,
  certificates: BUCKET.certificate,
  transactionIndex: BUCKET.transaction,
  electionIndex: BUCKET.subject,
  state: BUCKET.state,
}

export async function estimateDiskSizeByKind(
  database: DatabaseMaintenance,
): Promise<Readonly<Record<DataKind, number>>> {
  const sizes = Object.entries(KINDS).map(
    async ([kind, bucket]) => [kind, await database.estimateRangeSize(keyRangeOfBucket(bucket))] as const,
  )
  return Object.fromEntries(await Promise.all(sizes)) as Record<DataKind, number>
}

/**
 * Returns the approximate number of bytes on disk used by the blocks from height `from` (inclusive) to `to`
 * (exclusive).
 */
export function estimateBlockRangeSize(
  database: DatabaseMaintenance,
  from: number,
  to: number,
): Promise<number> {
  return database.estimateRangeSize({
    from: buildBucketKey(BUCKET.block, encodeUint64(from)),
    to: buildBucketKey(BUCKET.block, encodeUint64(to)),
  })
}
