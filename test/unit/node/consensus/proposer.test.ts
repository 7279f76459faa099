import { strict as assert } from 'node:assert'
import { MIN_PROPOSED_TRANSACTIONS } from '../../../../node/consensus/limits.ts'
import { Proposer } from '../../../../node/consensus/proposer.ts'
import type { Clock } from '../../../../node/index.ts'
import { aNodeChain, ballotOn, openElectionOn } from '../../../support/node/node-chain.ts'

const TIMES = { roundTimeoutMs: 1000, roundTimeoutStepMs: 500, roundTimeoutCapMs: 10_000 }

describe('a proposer', () => {
  it('proposes all that waits, and less when the last block took a large part of a round', async () => {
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
    const size = async (): Promise<number> => (await proposer.buildBlock()).transactions.length
    assert.equal(await size(), voters)
    tookMs = 500
    assert.equal(await size(), voters)
    assert.equal(await size(), MIN_PROPOSED_TRANSACTIONS)
    tookMs = 0
    for (let blocks = 0; blocks < 8; blocks++) await size()
    assert.equal(await size(), voters)
  })

  it('proposes less after a block on which agreement took too long, however many rounds were lost before', async () => {
    const voters = 3 * MIN_PROPOSED_TRANSACTIONS
    const on = await aNodeChain()
    const { uuid } = await openElectionOn(on, voters)
    const all = Array.from({ length: voters }, (_, voter) => ballotOn(on, uuid, voter))
    for (const { id } of all) on.chain.markTransactionVerified(id)
    await on.mempool.addMany(
      all.map(({ bytes }) => ({ bytes })),
      undefined,
      true,
    )
    const proposer = new Proposer(() => TIMES, { ...on, ownTransactions: { gossipPendingBatch: () => {} } })
    const block = await proposer.buildBlock()
    assert.equal(block.transactions.length, voters)
    const sizeAfter = async (tookMs: number, round: number): Promise<number> => {
      proposer.afterCommit({ block, round }, on.clock.monotonic() - tookMs)
      return (await proposer.buildBlock()).transactions.length
    }
    assert.equal(await sizeAfter(1000, 0), voters / 2)
    assert.equal(await sizeAfter(60_000, 0), MIN_PROPOSED_TRANSACTIONS)
    assert.equal(await sizeAfter(500, 0), voters)
    assert.equal(await sizeAfter(1000 + 1500 + 500, 2), voters, 'two proposers were away')

    // One rejected candidate in each block must not keep the limit low after a slow block.
    const small = { ...block, transactions: block.transactions.slice(0, MIN_PROPOSED_TRANSACTIONS - 1) }
    await sizeAfter(60_000, 0)
    for (const tookMs of [100, 60_000]) {
      proposer.afterCommit({ block: small, round: 0 }, on.clock.monotonic() - tookMs)
      assert.equal((await proposer.buildBlock()).transactions.length, voters, 'a small block only raises it')
    }
  })
})
