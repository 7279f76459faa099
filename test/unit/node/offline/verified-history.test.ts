/** A backup's check skips the history that the node has verified, and still finds all damage. */

import { strict as assert } from 'node:assert'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { toHex } from '../../../../core/base/bytes.ts'
import { HISTORY_RANGES } from '../../../../node/chain/history.ts'
import { checkStoredChain } from '../../../../node/offline/check-chain.ts'
import { checkDatabase } from '../../../../node/offline/check-data.ts'
import { compareHistory } from '../../../../node/offline/verified-history.ts'
import { BUCKET, buildBucketKey, keyRangeOfBucket } from '../../../../storage/buckets.ts'
import { openChainStore } from '../../../../storage/chain-store.ts'
import { openChainDatabase } from '../../../../storage/level-database.ts'
import { buildLocationKey } from '../../../../storage/segments.ts'
import type { BatchOperation } from '../../../../storage/types.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { aGenesis, extend } from '../../../support/ledger/ledger-builders.ts'
import { flipCertificateBit } from '../../../support/storage/damaged-blocks.ts'
import { SMALL_SIZES } from '../../../support/storage/memory-chain.ts'
import { aTalliedElection, storeBlocks } from '../../../support/storage/stored-chain.ts'

const DIGEST_KEY = buildBucketKey(BUCKET.historyDigest)

async function aScene(directory: string) {
  const genesis = aGenesis({ validators: 1 })
  const { chain } = aTalliedElection(genesis)
  extend(chain, [])
  const database = { ...(await openChainDatabase(directory)), sizes: SMALL_SIZES }
  const openStore = () => openChainStore(database, chain.networkId)
  const growTo = async (height: number) => {
    const store = await openStore()
    await storeBlocks(store, genesis, chain.networkId, chain.blocks.slice(store.height(), height))
  }
  /** Stores blocks as release 0.8 does, which leaves the digest as it is. */
  const growWithoutDigest = async (height: number) => {
    const value = await database.get(DIGEST_KEY)
    await growTo(height)
    await database.write([
      value ? { type: 'put', key: DIGEST_KEY, value } : { type: 'remove', key: DIGEST_KEY },
    ])
  }
  const check = async (notedOffset?: string) => {
    const store = await openStore()
    let blocks = 0
    const { count, history } = await checkStoredChain(
      store,
      chain,
      () => blocks++,
      () => compareHistory(database, store.height(), notedOffset),
    )
    return { found: { blocks, faults: count }, offset: history?.offset }
  }
  return { directory, chain, database, growTo, growWithoutDigest, check, last: chain.blocks.length }
}

function withScene(use: (scene: Awaited<ReturnType<typeof aScene>>) => Promise<void>): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const scene = await aScene(directory)
    await use(scene).finally(() => scene.database.close())
  })
}

function listDamages(key: Uint8Array, value: Uint8Array): readonly BatchOperation[] {
  const flipped = value.map((byte, at) => (at === value.length >> 1 ? byte ^ 1 : byte))
  const removal = { type: 'remove', key } as const
  return value.length > 0 ? [removal, { type: 'put', key, value: flipped }] : [removal]
}

describe('the verified history of a backup', () => {
  it('spares a first backup the older blocks at each step of an election, also after a compaction', () =>
    withScene(async ({ database, growTo, check, last }) => {
      for (let height = 1; height <= last; height++) {
        await growTo(height)
        await database.compact()
        assert.deepEqual((await check()).found, { blocks: 1, faults: 0 })
      }
    }))

  for (const [when, from] of [
    ['its first blocks', 0],
    ['some later blocks', 2],
  ] as const)
    it(`is verified once, without an alarm, if an older release has stored ${when}`, () =>
      withScene(async ({ growTo, growWithoutDigest, check, last }) => {
        await growTo(from)
        await growWithoutDigest(4)
        await growTo(5)
        const { found, offset } = await check()
        assert.deepEqual(found, { blocks: 5, faults: 0 })

        await growTo(last)
        assert.deepEqual((await check(offset)).found, { blocks: 1, faults: 0 })
        assert.deepEqual((await check(`${offset}0`)).found, { blocks: last, faults: 0 })
      }))

  it('is verified again, without an alarm, if the digest is damaged', () =>
    withScene(async ({ database, growTo, check, last }) => {
      await growTo(last)
      for (const length of [0, 31, 32]) {
        await database.write([{ type: 'put', key: DIGEST_KEY, value: new Uint8Array(length).fill(1) }])
        assert.deepEqual((await check()).found, { blocks: last, faults: 0 })
      }
    }))

  it("is verified again if a table's filter has a wrong checksum, because look-ups may miss an entry", () =>
    withScene(async ({ directory, chain, database, growTo, last }) => {
      await growTo(last)
      await database.compact()
      await database.close()
      const isSkipped = async (): Promise<boolean | undefined> => {
        const checked = await checkDatabase(directory, chain, undefined, { digestOffset: undefined })
        await checked.close()
        assert.equal(checked.count, 0)
        return checked.history?.isVerified
      }
      assert.equal(await isSkipped(), true)

      // The filter's checksum ends three lengths before the filter's name.
      const path = join(directory, readdirSync(directory).find((name) => name.endsWith('.ldb'))!)
      const table = readFileSync(path)
      table[table.lastIndexOf('filter.leveldb') - 4]! ^= 1
      writeFileSync(path, table)
      assert.equal(await isSkipped(), false)
    }))

  for (const [whose, isUpgraded] of [
    ["the node's digest", false],
    ['a noted offset', true],
  ] as const)
    it(`hides no flipped bit and no lost entry behind ${whose}`, () =>
      withScene(async ({ database, growTo, growWithoutDigest, check, last }) => {
        if (isUpgraded) await growWithoutDigest(4)
        await growTo(last)
        const noted = isUpgraded ? (await check()).offset : undefined
        const ranges = [
          ...[BUCKET.recentIds, BUCKET.idPage, BUCKET.subject].map(keyRangeOfBucket),
          // The boards and the rolls.
          ...HISTORY_RANGES.slice(0, 2).map(({ from, to }) => ({
            from: buildBucketKey(BUCKET.state, from),
            to: buildBucketKey(BUCKET.state, to),
          })),
        ]

        for (const range of ranges) {
          let entries = 0
          for await (const [key, value] of database.entries({ ...range, limit: 4 })) {
            entries++
            for (const damage of listDamages(key, value)) {
              await database.write([damage])
              assert.ok((await check(noted)).found.faults > 0, `${damage.type} ${toHex(key)}`)
            }
            await database.write([{ type: 'put', key, value }])
          }
          assert.ok(entries > 0)
        }
        for (let height = 1; height <= last; height++) {
          await flipCertificateBit(database, height)
          assert.ok((await check(noted)).found.faults > 0, `certificate ${height}`)
          await flipCertificateBit(database, height)
        }
        assert.deepEqual((await check(noted)).found, { blocks: 1, faults: 0 })

        await database.write([{ type: 'remove', key: buildLocationKey(2) }])
        assert.ok((await check(noted)).found.faults > 0)
      }))
})
