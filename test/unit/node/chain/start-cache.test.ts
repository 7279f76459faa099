import { strict as assert } from 'node:assert'
import { equalBytes } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { createUuid } from '../../../../core/election/setup/election.ts'
import { loadLiveState, type ReadImage } from '../../../../core/ledger/loading/load.ts'
import { decodeStartCache, encodeStartCache } from '../../../../core/ledger/loading/start-cache.ts'
import { encodeRecord } from '../../../../core/ledger/record/record.ts'
import { encodeCeremonyDbKey, encodeElectionRecordDbKey } from '../../../../core/ledger/state/image.ts'
import { elections } from '../../../../core/ledger/state/state.ts'
import { Chain } from '../../../../node/chain/chain.ts'
import { MIN_UNCACHED_ELECTIONS } from '../../../../node/chain/limits.ts'
import { createStartCacheFile } from '../../../../node/chain/start-cache-file.ts'
import { aCertificate } from '../../../support/ledger/certificates.ts'
import { aDraft, aPreparation, aRoll, seededRandom } from '../../../support/ledger/ledger-builders.ts'
import { aNodeChain } from '../../../support/node/node-chain.ts'

/** A node that has abandoned this many drafts, and has stopped. `written` has each version of its cache. */
async function aStoppedNode(count = MIN_UNCACHED_ELECTIONS) {
  const on = await aNodeChain()
  const drafts = Array.from({ length: count }, (_, i) => aDraft({ uuid: createUuid(seededRandom(`${i}`)) }))
  await on.extend(drafts.map((draft) => aPreparation(on.networkId, draft, aRoll(1)).draft))
  const written: Uint8Array[] = []
  const files = {
    read: async () => written.at(-1),
    replace: async (_: string, bytes: Uint8Array) => void written.push(bytes),
  }
  const start = () => Chain.open(on, { ...on, startCache: createStartCacheFile('cache', files) })
  const chain = await start()
  const { block } = await chain.buildBlock([], drafts[0]!.opensAt)
  await chain.commit(block, aCertificate(on.networkId, block, [0, 1]))
  await chain.stop()
  return { on, written, start, state: chain.state() }
}

describe('the start cache', () => {
  it('is written at a stop, and gives the next start the same state', async () => {
    const { written, start, state } = await aStoppedNode()
    const chain = await start()
    await chain.stop()
    assert.equal(written.length, 1, 'the start has used all items')
    assert.deepEqual(elections(chain.state()).map(encodeRecord), elections(state).map(encodeRecord))
    assert.deepEqual(chain.state().inside.usedPlaces, state.inside.usedPlaces)
  })

  it('is not written for few elections', async () => {
    assert.deepEqual((await aStoppedNode(MIN_UNCACHED_ELECTIONS - 1)).written, [])
  })

  it('is made again if it is damaged, or has a wrong root', async () => {
    const { written, start } = await aStoppedNode()
    written.push(written[0]!.with(-20, written[0]!.at(-20)! ^ 1))
    await start()
    const items = unwrap(decodeStartCache(written[0]!))
    written.push(encodeStartCache(items.with(0, { ...items[0]!, root: items[1]!.root })))
    await start()
    assert.deepEqual([written[2], written[4]], [written[0], written[0]])
  })

  it('hides no flipped bit in a record or a ceremony', async () => {
    const { on, written } = await aStoppedNode()
    const cache = unwrap(decodeStartCache(written[0]!))
    for (const flipped of [encodeElectionRecordDbKey(7), encodeCeremonyDbKey(7)]) {
      const read: ReadImage = async function* (range) {
        for await (const [key, value] of on.store.stateEntries(range))
          yield [key, equalBytes(key, flipped) ? value.with(5, value[5]! ^ 1) : value]
      }
      assert.equal((await loadLiveState(on.genesis, on.networkId, read, undefined, cache)).ok, false)
    }
  })
})
