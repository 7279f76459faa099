/** Converts a home's chain to schema 6 and back, so that release 0.10 can run on a network that this checkout has made. */
import { existsSync } from 'node:fs'
import { readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { unpackVoterCiphertexts } from '../../../core/ledger/state/image.ts'
import { openMigratedStore } from '../../../node/chain/migration.ts'
import { dataPaths } from '../../../node/home/home.ts'
import {
  BUCKET,
  buildBucketKey,
  encodeUint32,
  encodeUint64,
  keyRangeOfBucket,
} from '../../../storage/buckets.ts'
import { loadLastHeight } from '../../../storage/chain-store.ts'
import { HistoryBatch } from '../../../storage/history-digest.ts'
import { ENTRY_BYTES } from '../../../storage/id-index.ts'
import { readLastSigned } from '../../../storage/last-signed.ts'
import { openChainDatabase } from '../../../storage/level-database.ts'
import { loadSchemaVersion } from '../../../storage/migrations.ts'
import { SEGMENT_NAME } from '../../../storage/segment-files.ts'
import { Segments } from '../../../storage/segments.ts'
import { readWal } from '../../../storage/wal.ts'
import { RELEASED_DIRECTORY } from '../../support/releases/released.ts'

const RELEASED_SCHEMA = 6
const BATCH_OPERATIONS = 1000

export async function convertForRelease(home: string): Promise<void> {
  await convertGuards(home)
  const path = dataPaths(home).database
  if (!existsSync(path)) return
  const database = await openChainDatabase(path)
  await using _ = { [Symbol.asyncDispose]: database.close }
  if ((await loadSchemaVersion(database)) === RELEASED_SCHEMA) return

  const batch = new HistoryBatch()
  const writeIfFull = async (): Promise<void> => {
    if (batch.operations.length >= BATCH_OPERATIONS) await database.write(batch.operations.splice(0))
  }

  const [segments, last] = [await Segments.open(database), await loadLastHeight(database)]
  for (let height = 1; height <= last; height++) {
    const { packed, certificate } = await segments.read(height)
    batch.put(buildBucketKey(BUCKET.oldBlock, encodeUint64(height)), packed)
    batch.put(buildBucketKey(BUCKET.oldCertificate, encodeUint64(height)), certificate)
    await writeIfFull()
  }

  const added = { from: Uint8Array.of(BUCKET.moved), to: keyRangeOfBucket(BUCKET.idPage).to }
  for await (const [key, value] of database.entries(added)) {
    batch.remove(key)
    if (key[0] === BUCKET.recentIds || key[0] === BUCKET.idPage) addIndexKeys(batch, value)
    await writeIfFull()
  }

  const stateKey = (kind: string, ...parts: readonly Uint8Array[]) =>
    buildBucketKey(BUCKET.state, Uint8Array.of(kind.charCodeAt(0)), ...parts)
  for await (const [key, value] of database.entries({ from: stateKey('q'), to: stateKey('r') })) {
    batch.remove(key)
    for (const [voter, bytes] of unpackVoterCiphertexts(value) ?? [])
      batch.put(stateKey('n', key.subarray(2, 6), encodeUint32(voter)), bytes)
    await writeIfFull()
  }

  batch.put(buildBucketKey(BUCKET.schemaVersion), encodeUint32(RELEASED_SCHEMA))
  await database.write(batch.operations)
  await database.compact()
  for (const name of await readdir(path)) if (SEGMENT_NAME.test(name)) await rm(join(path, name))
}

/** Writes the WAL and the last-signed record again, with the release's own code. */
async function convertGuards(home: string): Promise<void> {
  const { journal, lastSigned } = dataPaths(home)
  const [wal, signed] = [await readWal(journal), await readLastSigned(lastSigned)]
  const load = (name: string) => import(join(RELEASED_DIRECTORY, 'storage', name))
  if (wal?.ok) await (await load('wal.ts')).saveWal(journal, wal.height, wal.records)
  if (signed) await (await load('last-signed.ts')).saveLastSigned(lastSigned, signed.recorded)
}

/** Migrates a home's chain, so that no measured start has to. */
export async function convertForCheckout(home: string): Promise<void> {
  const path = dataPaths(home).database
  if (!existsSync(path)) return
  const database = await openChainDatabase(path)
  await using _ = { [Symbol.asyncDispose]: database.close }
  const networkId = await database.get(buildBucketKey(BUCKET.networkId))
  if (networkId !== undefined) await openMigratedStore(database, networkId)
}

function addIndexKeys(batch: HistoryBatch, entries: Uint8Array): void {
  const padding = new Uint8Array(2)
  for (let at = 0; at < entries.length; at += ENTRY_BYTES) {
    const part = (from: number, to: number): Uint8Array => entries.subarray(at + from, at + to)
    const key = buildBucketKey(BUCKET.oldTransaction, part(0, 8), padding, part(8, 14), padding, part(14, 16))
    batch.put(key, new Uint8Array(0))
  }
}
