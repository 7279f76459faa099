import { strict as assert } from 'node:assert'
import { BUCKET, buildBucketKey, encodeUint64 } from '../../../storage/buckets.ts'
import {
  type Database,
  type FinalisedHeight,
  loadHistoryDigestOffset,
  openChainStore,
  openLevelDatabase,
  type StateChange,
  StorageError,
  ZERO_DIGEST_OFFSET,
} from '../../../storage/index.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'

const NETWORK = new Uint8Array(32).fill(7)
const RANGES = [{ from: Uint8Array.of(1), to: Uint8Array.of(9) }]

function aHeight(height: number, ...changes: readonly StateChange[]): FinalisedHeight {
  const [bytes, ids] = [Uint8Array.of(height), [new Uint8Array(32).fill(height)]]
  return { height, block: bytes, certificate: bytes, transactionIds: ids, subjects: ids, changes }
}

function aChange(key: number, value?: number, history: 'new' | 'replacing' = 'replacing'): StateChange {
  return { key: Uint8Array.of(key), value: value === undefined ? undefined : Uint8Array.of(value), history }
}

function withDatabase(
  use: (database: Database, fits: (height: number) => Promise<boolean>) => Promise<void>,
): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const database = await openLevelDatabase(directory)
    const fits = async (height: number) =>
      (await loadHistoryDigestOffset(database, height, RANGES)) === ZERO_DIGEST_OFFSET
    await use(database, fits).finally(() => database.close())
  })
}

describe("the digest of a chain's history", () => {
  it('follows entries that are overwritten and removed, also within one write', () =>
    withDatabase(async (database, fits) => {
      const store = await openChainStore(database, NETWORK)
      const unmarked = { key: Uint8Array.of(9), value: Uint8Array.of(1) }
      await store.append(aHeight(1, aChange(1, 1), aChange(2, 1, 'new'), aChange(3), unmarked))
      assert.ok(await fits(1))
      await store.append(aHeight(2, aChange(1, 2), aChange(2)))
      assert.ok(await fits(2))
      await store.append(aHeight(3, aChange(1), aChange(4, 1, 'new')), aHeight(4, aChange(1, 3), aChange(4)))
      assert.ok(await fits(4))
    }))

  it('fits again if a mended block has its former bytes', () =>
    withDatabase(async (database, fits) => {
      const store = await openChainStore(database, NETWORK)
      await store.append(aHeight(1), aHeight(2))
      await store.replaceBlock(1, { ...aHeight(1), certificate: Uint8Array.of(9) })
      assert.equal(await fits(2), false)
      await store.replaceBlock(1, aHeight(1))
      assert.ok(await fits(2))
    }))

  it('does not fit if exactly the heights are lost that it has missed', () =>
    withDatabase(async (database, fits) => {
      await openChainStore(database, NETWORK)
      const keys = [BUCKET.block, BUCKET.certificate].map((bucket) => buildBucketKey(bucket, encodeUint64(1)))
      await database.write([
        { type: 'put', key: buildBucketKey(BUCKET.lastHeight), value: encodeUint64(1) },
        ...keys.map((key) => ({ type: 'put', key, value: Uint8Array.of(0, 1) }) as const),
      ])
      await (await openChainStore(database, NETWORK)).append(aHeight(2))
      await database.write(keys.map((key) => ({ type: 'remove', key })))
      assert.equal(await fits(2), false)
    }))

  it('ignores a failed write, and lets no unreadable entry stop the store', () =>
    withDatabase(async (database, fits) => {
      let isFull = false
      const ailing: Database = {
        get: (key) =>
          key[0] === BUCKET.state || key[0] === BUCKET.historyDigest
            ? Promise.reject(new StorageError('damaged', 'a bad sector'))
            : database.get(key),
        write: (batch) => (isFull ? Promise.reject(new Error('the disk is full')) : database.write(batch)),
        entries: (range) => database.entries(range),
        close: () => database.close(),
      }
      await openChainStore(database, NETWORK)
      const store = await openChainStore(ailing, NETWORK)
      isFull = true
      await assert.rejects(store.append(aHeight(1)), /full/)
      isFull = false
      await store.append(aHeight(1, aChange(1, 1, 'new')))
      assert.ok(await fits(1))

      await store.append(aHeight(2, aChange(1, 2)))
      assert.equal(await fits(2), false)
    }))
})
