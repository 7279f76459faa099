/** Keeps the pieces of an unfinished state sync in the chain's database, apart from the state and its digest. */
import { BUCKET, buildBucketKey, keyRangeOfBucket } from './buckets.ts'
import { SCAN_ENTRIES } from './limits.ts'
import type { BatchOperation, Database, Staging } from './types.ts'

export function createStaging(database: Database): Staging {
  const range = keyRangeOfBucket(BUCKET.staged)
  return {
    write: (changes) =>
      database.write(
        changes.map(({ key, value }): BatchOperation => {
          const storedKey = buildBucketKey(BUCKET.staged, key)
          return value === undefined
            ? { type: 'remove', key: storedKey }
            : { type: 'put', key: storedKey, value }
        }),
      ),
    get: (key) => database.get(buildBucketKey(BUCKET.staged, key)),
    entries: async function* () {
      for await (const [key, value] of database.entries(range)) yield [key.subarray(1), value]
    },
    clear: async () => {
      for (;;) {
        const removals: BatchOperation[] = []
        for await (const [key] of database.entries({ ...range, limit: SCAN_ENTRIES }))
          removals.push({ type: 'remove', key })
        if (removals.length === 0) return
        await database.write(removals)
      }
    },
  }
}
