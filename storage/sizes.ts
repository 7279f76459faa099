/** Measures how much disk space each part of the chain database uses. */
import { BUCKET, type KeyBucket, keyIn, rangeOf, uint64 } from './buckets.ts'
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

export async function measureSizesByKind(
  database: DatabaseMaintenance,
): Promise<Readonly<Record<DataKind, number>>> {
  const sizes = Object.entries(KINDS).map(
    async ([kind, bucket]) => [kind, await database.sizeOf(rangeOf(bucket))] as const,
  )
  return Object.fromEntries(await Promise.all(sizes)) as Record<DataKind, number>
}

/**
 * Returns the approximate number of bytes on disk used by the blocks from height `from` (inclusive) to `to`
 * (exclusive).
 */
export function measureBlockSizes(database: DatabaseMaintenance, from: number, to: number): Promise<number> {
  return database.sizeOf({ from: keyIn(BUCKET.block, uint64(from)), to: keyIn(BUCKET.block, uint64(to)) })
}
