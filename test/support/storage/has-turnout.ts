/** Looks into the database of a stopped node. */
import { buildTurnoutDbKeyRange } from '../../../core/ledger/state/image.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { BUCKET, buildBucketKey } from '../../../storage/buckets.ts'
import { openLevelDatabase } from '../../../storage/index.ts'

/** Whether a home stores the turnout of any election apart from its record. */
export async function hasTurnout(home: string): Promise<boolean> {
  const { from, to } = buildTurnoutDbKeyRange()
  const range = { from: buildBucketKey(BUCKET.state, from), to: buildBucketKey(BUCKET.state, to!) }
  const database = await openLevelDatabase(dataPaths(home).database)
  try {
    for await (const _ of database.entries(range)) return true
    return false
  } finally {
    await database.close()
  }
}
