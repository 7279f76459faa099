import { strict as assert } from 'node:assert'
import { createCastBatcher } from '../../../../node/rpc/cast-batches.ts'
import { MAX_HELD_CASTS } from '../../../../node/rpc/limits.ts'
import { sleep } from '../../../../node/system/time/clock.ts'
import { aNodeChain } from '../../../support/node/node-chain.ts'

async function aScene() {
  const on = await aNodeChain()
  const scene = {
    on,
    slackMs: 800,
    released: 0,
    /** The number of verified ballots at each gossip. */
    gossiped: [] as number[],
    cast: (): void => void joinBatch(() => submit()),
  }
  let verified = 0
  const submit = (): Promise<number> => sleep(on.clock, ++scene.released).then(() => ++verified)
  const ownTransactions = { gossipPendingBatch: (): void => void scene.gossiped.push(verified) }
  const joinBatch = createCastBatcher({ ...on, ownTransactions, slackMs: (): number => scene.slackMs })
  return scene
}

describe('a batch of casts', () => {
  it('leaves when its first ballot can wait no longer, and is gossiped once all are verified', async () => {
    const scene = await aScene()
    scene.cast()
    await scene.on.clock.advance(799)
    scene.cast()
    assert.equal(scene.released, 0)
    await scene.on.clock.advance(1)
    assert.equal(scene.released, 2)
    await scene.on.clock.advance(2)
    assert.deepEqual(scene.gossiped, [2])
  })

  it('leaves at once when it is full, and leaves its gossip to the usual pause', async () => {
    const scene = await aScene()
    for (let casts = 0; casts <= MAX_HELD_CASTS; casts++) scene.cast()
    await scene.on.clock.advance(1)
    assert.equal(scene.released, MAX_HELD_CASTS)
    await scene.on.clock.advance(MAX_HELD_CASTS)
    assert.deepEqual(scene.gossiped, [])
  })

  it('leaves at once if a block leaves no time to wait', async () => {
    const scene = await aScene()
    scene.slackMs = 60_000
    scene.cast()
    scene.slackMs = 0
    await scene.on.extend([])
    await scene.on.clock.advance(1)
    assert.equal(scene.released, 1)
  })
})
