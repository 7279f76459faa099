import { strict as assert } from 'node:assert'
import { REPUBLISH_AFTER_MS } from '../../../node/peers/limits.ts'
import { OwnTransactions } from '../../../node/peers/own-transactions.ts'
import { aNodeChain, ballotOn, openElectionOn } from '../../support/node/node-chain.ts'

/** A pool, a ballot for it, and the messages that its node gossips. */
async function aScene() {
  const on = await aNodeChain()
  const { uuid } = await openElectionOn(on, 2)
  const sent: Uint8Array[] = []
  new OwnTransactions({ ...on, publish: (_topic, batch) => void sent.push(batch) }).start()
  return { on, sent, ...ballotOn(on, uuid, 0) }
}

describe('a ballot that a stranger has gossiped to one node only', () => {
  for (const state of ['waits', 'is being verified'])
    it(`is passed on if its voter submits it while it ${state}`, async () => {
      const { on, sent, bytes } = await aScene()
      const parked = on.pool.addMany([{ bytes }, { bytes: Uint8Array.of(0) }], 'stranger', false)
      if (state === 'waits') await parked
      assert.equal((await on.pool.add(bytes, 'voter', true)).code, 'known')
      await on.clock.advance(REPUBLISH_AFTER_MS - 1)
      assert.equal(sent.length, 0)
      // The voter's next attempt does not postpone it.
      await on.pool.add(bytes, 'voter', true)
      await on.clock.advance(2)
      assert.equal(sent.length, 1)
    })

  it('causes no gossip if it is final soon, or if no client submits it', async () => {
    for (const isSubmitted of [true, false]) {
      const { on, sent, bytes, transaction } = await aScene()
      await on.pool.add(bytes, 'node', false)
      await on.pool.add(bytes, 'other', isSubmitted)
      if (isSubmitted) await on.extend([transaction])
      await on.clock.advance(3 * REPUBLISH_AFTER_MS)
      assert.equal(sent.length, 0)
    }
  })

  it('does not stay held if the pool fails on a later transaction of the batch', async () => {
    const { on, bytes, id } = await aScene()
    const failing = {
      get bytes(): Uint8Array {
        throw new Error('a fault')
      },
    }
    await assert.rejects(async () => on.pool.addMany([{ bytes }, failing], 'stranger', false), /a fault/)
    assert.deepEqual([on.pool.verifying, on.pool.find(id)], [0, undefined])
    assert.equal((await on.pool.add(bytes, 'voter', true)).code, 'accepted')
  })
})
