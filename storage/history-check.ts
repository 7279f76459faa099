/** Compares the history on disk with its digest (`history-digest.ts`). */
import { BUCKET, buildBucketKey, encodeUint32, keyRangeOfBucket } from './buckets.ts'
import { formatDigest, hashEntry, loadHistoryDigest } from './history-digest.ts'
import { buildLocationKey, Segments } from './segments.ts'
import type { ChainDatabase, DatabaseMaintenance, DatabaseRange } from './types.ts'

const HISTORY_BUCKETS = [
  BUCKET.location,
  BUCKET.recentIds,
  BUCKET.idPage,
  BUCKET.subject,
  BUCKET.gap,
  BUCKET.missingLists,
]

/** The offset of a history that fits its stored digest. */
export const ZERO_DIGEST_OFFSET: string = formatDigest(0n)

/**
 * Hashes the history on disk, and returns its *offset*: its digest minus the stored one, in hexadecimal.
 * Appending heights does not change the offset. `stateRanges` have the history's keys of the saved state.
 */
export async function loadHistoryDigestOffset(
  database: ChainDatabase & DatabaseMaintenance,
  height: number,
  stateRanges: readonly Pick<DatabaseRange, 'from' | 'to'>[],
): Promise<string> {
  const ranges = [
    ...HISTORY_BUCKETS.map(keyRangeOfBucket),
    ...stateRanges.map(({ from, to }) => ({
      from: buildBucketKey(BUCKET.state, from),
      to: buildBucketKey(BUCKET.state, to),
    })),
  ]

  let digest = BigInt(height)
  for (const range of ranges)
    await database.scan(range, (key, value) => {
      digest += hashEntry(key, value)
    })
  for await (const { height, crc, isSound } of (await Segments.open(database)).scan())
    if (!isSound) digest += hashEntry(buildLocationKey(height), encodeUint32(crc))
  return formatDigest(digest - (await loadHistoryDigest(database)))
}
