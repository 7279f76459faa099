/** A check that follows an earlier one verifies only what is new, and still finds all damage. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../../core/base/index.ts'
import type { VerifiedHistory } from '../../../../node/home/notes.ts'
import { checkStoredChain } from '../../../../node/offline/check-chain.ts'
import { hashAndCompareChainHistory } from '../../../../node/offline/verified-history.ts'
import { BUCKET, keyRangeOfBucket } from '../../../../storage/buckets.ts'
import { openChainStore, openLevelDatabase } from '../../../../storage/index.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { aGenesis, extend } from '../../../support/ledger/ledger-builders.ts'
import { aTalliedElection, storeBlocks } from '../../../support/storage/stored-chain.ts'

async function aScene(directory: string) {
  const genesis = aGenesis({ validators: 1 })
  const { chain } = aTalliedElection(genesis)
  extend(chain, [])
  const database = await openLevelDatabase(directory)
  const store = await openChainStore(database, chain.networkId)
  const growTo = (height: number) =>
    storeBlocks(store, genesis, chain.networkId, chain.blocks.slice(store.height(), height))
  const check = async (earlier?: VerifiedHistory) => {
    const heights: number[] = []
    const { count, history } = await checkStoredChain(
      store,
      chain,
      (height) => heights.push(height),
      (state) => hashAndCompareChainHistory(database, state, earlier),
    )
    return { heights, count, verified: history?.present }
  }
  return { database, growTo, check, last: chain.blocks.length }
}

function withScene(use: (scene: Awaited<ReturnType<typeof aScene>>) => Promise<void>): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const scene = await aScene(directory)
    await use(scene).finally(() => scene.database.close())
  })
}

describe('the verified history of a backup', () => {
  it('spares the older blocks at each step of an election, also after a compaction', () =>
    withScene(async ({ database, growTo, check, last }) => {
      await growTo(1)
      let { verified } = await check()
      assert.deepEqual(verified?.except, [0])
      for (let height = 2; height <= last; height++) {
        await growTo(height)
        await database.compact()
        const checked = await check(verified)
        assert.deepEqual([checked.heights, checked.count], [[height - 1, height], 0])
        verified = checked.verified
      }
      assert.deepEqual(verified?.except, [])
    }))

  it('is verified again, without an alarm, if the note does not fit the chain', () =>
    withScene(async ({ growTo, check, last }) => {
      await growTo(last)
      const verified = (await check()).verified!
      for (const change of [{ height: last + 1 }, { height: last - 1 }, { elections: 2 }, { sha256: '' }]) {
        const { heights, count } = await check({ ...verified, ...change })
        assert.deepEqual([heights.length, count], [last, 0])
      }
    }))

  it('hides no flipped bit and no lost entry that a whole check finds', () =>
    withScene(async ({ database, growTo, check, last }) => {
      await growTo(last)
      const { verified } = await check()
      for (const bucket of [
        BUCKET.block,
        BUCKET.certificate,
        BUCKET.transaction,
        BUCKET.state,
        BUCKET.subject,
      ])
        for await (const [key, value] of database.entries({ ...keyRangeOfBucket(bucket), limit: 8 })) {
          const flipped = value.map((byte, at) => (at === value.length >> 1 ? byte ^ 1 : byte))
          const damages = [
            { type: 'remove', key },
            { type: 'put', key, value: flipped },
          ] as const
          for (const damage of damages.slice(0, value.length > 0 ? 2 : 1)) {
            await database.write([damage])
            assert.ok((await check(verified)).count > 0, `${damage.type} ${toHex(key)}`)
          }
          await database.write([{ type: 'put', key, value }])
        }
    }))
})
