/**
 * Keeps the store's note of what it has erased. A *subject* is 32 bytes that name an election or a file. It is
 * noted only when no file of the database has its data any more, so the note is also true of each later copy.
 */
import { toHex } from '../core/base/bytes.ts'
import { BUCKET, buildBucketKey, keyRangeOfBucket, readEntries } from './buckets.ts'
import type { Database } from './types.ts'

/** Loads the erased subjects in hexadecimal. The database may have any schema version. */
export async function loadErasedSubjects(database: Database): Promise<ReadonlySet<string>> {
  const entries = await readEntries(database, keyRangeOfBucket(BUCKET.erased))
  return new Set(entries.map(([key]) => toHex(key.subarray(1))))
}

/** Notes subjects durably. */
export function noteErasedSubjects(database: Database, subjects: readonly Uint8Array[]): Promise<void> {
  const keys = subjects.map((subject) => buildBucketKey(BUCKET.erased, subject))
  return database.write(keys.map((key) => ({ type: 'put', key, value: new Uint8Array(0) })))
}
