/** A validator does not vote while it misses proven blocks. It must not wait for one that it has dropped. */
import { strict as assert } from 'node:assert'
import { sleep } from '../../../node/system/time/clock.ts'
import { aLongChain, aPeer, honestly, rangeOf } from '../../support/ledger/made-chain.ts'
import { aNodeNetwork } from '../../support/node/node-network.ts'

const VALIDATOR = 3
const HOLD_MS = 1000

describe('a validator that has dropped proven blocks', () => {
  it('votes at the height of the honest peers, although none of them has those blocks', async () => {
    const network = aNodeNetwork(4)
    const { clock, hub } = network
    const made = aLongChain(network.genesis, 3)
    const { failures } = await network.start(VALIDATOR)

    // One peer holds the request for block 1, so that the next peer is asked for blocks 2 and 3.
    // That one withholds block 1, too.
    let isHeld = false
    async function* hold(): AsyncGenerator<Uint8Array> {
      isHeld = true
      await sleep(clock, HOLD_MS)
      yield* []
    }
    const holder = await aPeer(hub, 'holder', made, hold, 1)
    await network.runUntil(() => isHeld, 10_000, 'a request for block 1')
    const shown: { readonly from: number; readonly to: number }[] = []
    const cheat = await aPeer(hub, 'cheat', made, (from, request, signal) => {
      shown.push(rangeOf(request))
      return rangeOf(request).from === 1 ? hold() : honestly(made)(from, request, signal)
    })
    await network.run(HOLD_MS / 2)
    assert.deepEqual(shown[0], { from: 2, to: 4 })

    // Both leave. Without block 1, the fetch ends and drops the other two.
    await cheat.stop()
    await holder.stop()
    await network.run(HOLD_MS)
    assert.equal(network.height(VALIDATOR), 0)

    await aPeer(hub, 'honest', made, honestly(made), 1)
    await network.runUntil(() => network.height(VALIDATOR) === 1, 10_000, 'block 1')
    const hasVoted = (): boolean => network.disks[VALIDATOR]!.lastSigned.lastSlot()?.height === 2
    await network.runUntil(hasVoted, 60_000, 'a vote at height 2')
    assert.deepEqual(failures, [])
    await network.stopAll()
  })
})
