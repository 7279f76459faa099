import { strict as assert } from 'node:assert'
import { BUCKET, buildBucketKey, encodeUint32 } from '../../../storage/buckets.ts'
import { openChainStore } from '../../../storage/chain-store.ts'
import { StorageError } from '../../../storage/errors.ts'
import { loadHistoryDigestOffset, ZERO_DIGEST_OFFSET } from '../../../storage/history-check.ts'
import { openChainDatabase } from '../../../storage/level-database.ts'
import type { ChainDatabase, FinalisedHeight, StateChange } from '../../../storage/types.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { eraseRecord } from '../../support/storage/damaged-blocks.ts'
import { SMALL_SIZES } from '../../support/storage/memory-chain.ts'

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
  use: (database: ChainDatabase, fits: (height: number) => Promise<boolean>) => Promise<void>,
): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const database = await openChainDatabase(directory)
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

  it('sees a changed record, and fits again when the block is mended', () =>
    withDatabase(async (database, fits) => {
      const store = await openChainStore(
        { ...database, sizes: { ...SMALL_SIZES, smallRecordBytes: 0 } },
        NETWORK,
      )
      await store.append(aHeight(1), aHeight(2))
      await eraseRecord(database, 1)
      assert.equal(await fits(2), false)
      await store.replaceBlock(1, { ...aHeight(1), certificate: Uint8Array.of(9) })
      assert.ok(await fits(2))
    }))

  it('follows the index into its pages, and sees damage that was sorted into them', () =>
    withDatabase(async (database, fits) => {
      const store = await openChainStore({ ...database, sizes: SMALL_SIZES }, NETWORK)
      for (let height = 1; height <= 12; height++) await store.append(aHeight(height))
      assert.ok(await fits(12))

      const key = buildBucketKey(BUCKET.recentIds, encodeUint32(0))
      await database.write([{ type: 'put', key, value: (await database.get(key))!.with(3, 0) }])
      await store.append({ ...aHeight(13), transactionIds: Array.from({ length: 9 }, () => NETWORK) })
      assert.equal(await database.get(key), undefined)
      assert.equal(await fits(13), false)
    }))

  it('does not fit a height that it has missed', () =>
    withDatabase(async (database, fits) => {
      await (await openChainStore(database, NETWORK)).append(aHeight(1))
      assert.deepEqual([await fits(1), await fits(2)], [true, false])
    }))

  it('ignores a failed write, and lets no unreadable entry stop the store', () =>
    withDatabase(async (database, fits) => {
      let isFull = false
      const ailing: ChainDatabase = {
        ...database,
        get: (key) =>
          key[0] === BUCKET.state || key[0] === BUCKET.historyDigest
            ? Promise.reject(new StorageError('damaged', 'a bad sector'))
            : database.get(key),
        write: (batch) => (isFull ? Promise.reject(new Error('the disk is full')) : database.write(batch)),
      }
      await openChainStore(database, NETWORK)
      isFull = true
      await assert.rejects((await openChainStore(ailing, NETWORK)).append(aHeight(1)), /full/)
      isFull = false
      const store = await openChainStore(ailing, NETWORK)
      await store.append(aHeight(1, aChange(1, 1, 'new')))
      assert.ok(await fits(1))

      await store.append(aHeight(2, aChange(1, 2)))
      assert.equal(await fits(2), false)
    }))
})
