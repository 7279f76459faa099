import { strict as assert } from 'node:assert'
import { MIN_PROPOSED_TRANSACTIONS } from '../../../../node/consensus/limits.ts'
import { Proposer } from '../../../../node/consensus/proposer.ts'
import type { Clock } from '../../../../node/system/time/clock.ts'
import { aNodeChain, ballotOn, openElectionOn } from '../../../support/node/node-chain.ts'

const TIMES = { roundTimeoutMs: 1000 }

describe('a proposer', () => {
  for (const [gapMs, isBackdated] of [
    [1000, true],
    [9000, false],
  ] as const)
    it(`[T5] ${isBackdated ? 'dates a last ballot back' : 'shows an outage'} ${gapMs} ms after the block before a closing`, async () => {
      const on = await aNodeChain()
      const { uuid, closesAt } = await openElectionOn(on, 1)
      await on.extend([], closesAt - gapMs)
      await on.mempool.add(ballotOn(on, uuid, 0).bytes, undefined, true)

      const now = closesAt + 15_000
      const parts = { ...on, clock: { ...on.clock, now: () => now } }
      const proposer = new Proposer(() => TIMES, { ...parts, ownTransactions: { gossipPendingBatch() {} } })
      const { header, transactions } = await proposer.buildBlock(2)
      assert.deepEqual([header.time, transactions.length], isBackdated ? [closesAt - 100, 1] : [now, 0])
    })

  it('proposes all that waits, and less when building the last block took a large part of a round', async () => {
    const voters = MIN_PROPOSED_TRANSACTIONS + 6
    const on = await aNodeChain()
    const { uuid } = await openElectionOn(on, voters)
    const all = Array.from({ length: voters }, (_, voter) => ballotOn(on, uuid, voter))
    for (const { id } of all) on.chain.markTransactionVerified(id)
    await on.mempool.addMany(
      all.map(({ bytes }) => ({ bytes })),
      undefined,
      true,
    )
    // Time passes whenever somebody looks: each block seems to take so long.
    let tookMs = 0
    let passedMs = 0
    const clock: Clock = {
      now: () => on.clock.now(),
      monotonic: () => {
        passedMs += tookMs
        return passedMs
      },
      setTimer: (afterMs, callback) => on.clock.setTimer(afterMs, callback),
      pause: () => on.clock.pause(),
    }
    const proposer = new Proposer(() => TIMES, {
      ...on,
      clock,
      ownTransactions: { gossipPendingBatch: () => {} },
    })
    const size = async (): Promise<number> => (await proposer.buildBlock(0)).transactions.length
    assert.equal(await size(), voters)
    tookMs = 500
    assert.equal(await size(), voters)
    assert.equal(await size(), MIN_PROPOSED_TRANSACTIONS)
    tookMs = 0
    for (let blocks = 0; blocks < 8; blocks++) await size()
    assert.equal(await size(), voters)
  })
})
