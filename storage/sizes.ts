/** Measures how much disk space each part of the chain database uses. */
import { BUCKET, type KeyBucket, keyRangeOfBucket } from './buckets.ts'
import { iterateLocations } from './segments.ts'
import type { Database, DatabaseMaintenance } from './types.ts'

/** The parts of the database, under the names shown to operators. */
export type DataKind = 'blocks' | 'certificates' | 'transactionIndex' | 'electionIndex' | 'state'

export async function estimateDiskSizeByKind(
  database: Database & DatabaseMaintenance,
): Promise<Readonly<Record<DataKind, number>>> {
  const estimate = (bucket: KeyBucket): Promise<number> =>
    database.estimateRangeSize(keyRangeOfBucket(bucket))
  return {
    ...(await measureRecords(database, 1)),
    transactionIndex: (await estimate(BUCKET.recentIds)) + (await estimate(BUCKET.idPage)),
    electionIndex: await estimate(BUCKET.subject),
    state: await estimate(BUCKET.state),
  }
}

/** Returns the bytes that the blocks and the certificates from a height on take in the segments. */
export async function measureRecords(
  database: Database,
  fromHeight: number,
): Promise<{ readonly blocks: number; readonly certificates: number }> {
  let [blocks, certificates] = [0, 0]
  for await (const [, { length, certificateLength, certificate }] of iterateLocations(database, fromHeight)) {
    blocks += length - certificateLength
    certificates += certificate?.length ?? certificateLength
  }
  return { blocks, certificates }
}
