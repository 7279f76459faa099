import { strict as assert } from 'node:assert'
import { MAX_BLOCK_BYTES } from '../../../../core/ledger/limits.ts'
import { elections } from '../../../../core/ledger/state/state.ts'
import type { ExecutedBlock } from '../../../../node/chain/chain.ts'
import {
  BlockPacer,
  computeBlockIntervalMs,
  findNextDeadline,
} from '../../../../node/consensus/block-pacing.ts'
import {
  BATCH_LEAD_MS,
  BLOCK_INTERVAL_MAX_MS,
  COMMIT_PAUSE_MS,
  FULL_BLOCK_SHARE,
  RECENT_BALLOTS_MS,
} from '../../../../node/consensus/limits.ts'
import { aDraft, aPreparation, aRoll } from '../../../support/ledger/ledger-builders.ts'
import { aNodeChain, type NodeChain } from '../../../support/node/node-chain.ts'

interface Paced {
  readonly on: NodeChain
  readonly pace: BlockPacer
  /** Height and milliseconds since the block before. */
  readonly works: readonly (readonly [number, number])[]
  readonly waiting: { isThere: boolean }
}

async function aPace(): Promise<Paced> {
  const on = await aNodeChain()
  const works: [number, number][] = []
  const waiting = { isThere: false }
  const pace = new BlockPacer(() => on.genesis.parameters, {
    clock: on.clock,
    chain: on.chain,
    workDueAt: () => (waiting.isThere ? 0 : Number.POSITIVE_INFINITY),
    idleMs: () => on.genesis.parameters.heartbeatMs,
    presence: { findAbsent: () => [], haveAllReached: () => true, expectProposal: () => {} },
    onWork: (height) => works.push([height, on.clock.monotonic() - on.chain.lastCommittedAt()]),
    begunAt: () => undefined,
  })
  on.chain.onCommit((committed) => pace.afterCommit(committed))
  return { on, pace, works, waiting }
}

/** A height at which this node is not the proposer. */
function aHeight(height: number): Parameters<BlockPacer['setAwaitedHeight']>[0] {
  return { height, n: 4, self: (height + 1) % 4 }
}

function aBlockOf(transactions: number, bytes: number): ExecutedBlock {
  return { transactions: new Array(transactions), bytes: new Uint8Array(bytes) } as unknown as ExecutedBlock
}

describe('the pace of blocks', () => {
  it('is the heartbeat when there is nothing to do', async () => {
    const { on, pace, works } = await aPace()
    pace.setAwaitedHeight(aHeight(1))
    await on.clock.advance(999)
    assert.deepEqual(works, [])
    await on.clock.advance(1)
    assert.deepEqual(works, [[1, 1000]])
    await on.clock.advance(5000)
    assert.equal(works.length, 1, 'once a height')
  })

  it('is the block interval when something waits, and at once when that is over', async () => {
    const { on, pace, works, waiting } = await aPace()
    pace.setAwaitedHeight(aHeight(1))
    await on.clock.advance(50)
    waiting.isThere = true
    pace.beginHeightWhenDue()
    await on.clock.advance(49)
    assert.deepEqual(works, [])
    await on.clock.advance(1)
    assert.deepEqual(works, [[1, 100]])
    await on.extend([])
    await on.clock.advance(300)
    pace.setAwaitedHeight(aHeight(2))
    assert.deepEqual(works.at(-1), [2, 300])
  })

  it('counts the interval from when the last height began, but pauses after each commit', async () => {
    for (const [tookMs, waitMs] of [
      [120, 180],
      [250, 50],
      [330, COMMIT_PAUSE_MS],
    ] as const) {
      const { on, pace, works, waiting } = await aPace()
      waiting.isThere = true
      const begunAt = on.clock.monotonic()
      await on.clock.advance(tookMs)
      await on.extend([])
      pace.afterCommit({ block: aBlockOf(200, 100_000), round: 0 }, begunAt)
      pace.setAwaitedHeight(aHeight(2))
      await on.clock.advance(waitMs - 1)
      assert.deepEqual(works, [])
      await on.clock.advance(1)
      assert.deepEqual(works, [[2, waitMs]])
    }
  })

  it('waits only the shortest interval after a full block, because the next one cannot be larger', async () => {
    const full = Math.ceil(FULL_BLOCK_SHARE * MAX_BLOCK_BYTES)
    for (const [bytes, waitMs] of [
      [full - 1, BLOCK_INTERVAL_MAX_MS],
      [full, 100],
    ] as const) {
      const { on, pace, works, waiting } = await aPace()
      waiting.isThere = true
      await on.extend([])
      pace.afterCommit({ block: aBlockOf(2000, bytes), round: 0 })
      pace.setAwaitedHeight(aHeight(2))
      await on.clock.advance(waitMs)
      assert.deepEqual(works, [[2, waitMs]])
    }
  })

  for (const jumpMs of [-600_000, 600_000])
    it(`does not change when the wall clock jumps by ${jumpMs / 60_000} minutes`, async () => {
      const { on, pace, works, waiting } = await aPace()
      pace.setAwaitedHeight(aHeight(1))
      on.clock.jump(jumpMs)
      waiting.isThere = true
      pace.beginHeightWhenDue()
      await on.clock.advance(99)
      assert.deepEqual(works, [])
      await on.clock.advance(1)
      assert.deepEqual(works, [[1, 100]])
    })

  it('brings a block when an election is due to open or close', async () => {
    const { on, pace, works } = await aPace()
    const draft = aDraft({ opensAt: on.clock.now() + 3400, closesAt: on.clock.now() + 8000 })
    const { draft: first, keys, chunks, signatures } = aPreparation(on.networkId, draft, aRoll(1))
    await on.extend([first])
    assert.equal(findNextDeadline(elections(on.chain.state())), draft.opensAt)
    await on.extend([...keys, ...chunks, ...signatures], draft.opensAt - 400)
    pace.setAwaitedHeight(aHeight(on.chain.height() + 1))
    await on.clock.advance(400)
    assert.deepEqual(works.at(-1), [on.chain.height() + 1, 400])
    await on.extend([])
    assert.equal(findNextDeadline(elections(on.chain.state())), draft.closesAt)
    await on.extend([], draft.closesAt)
    const [counting] = elections(on.chain.state())
    assert.equal(findNextDeadline([counting!]), counting?.ending?.count?.failsAt)
    assert.equal(findNextDeadline([{ ...counting!, phase: 'tallied' }]), Number.POSITIVE_INFINITY)
  })

  it('holds no ballot back if an election is about to close', async () => {
    for (const [leftMs, heldMs] of [
      [1300, 0],
      [4000, 380 - BATCH_LEAD_MS],
    ] as const) {
      const { on, pace, works, waiting } = await aPace()
      const draft = aDraft({ opensAt: on.clock.now() + 3400, closesAt: on.clock.now() + 9000 })
      const { draft: first, keys, chunks, signatures } = aPreparation(on.networkId, draft, aRoll(1))
      await on.extend([first])
      await on.extend([...keys, ...chunks, ...signatures])
      await on.extend([], draft.closesAt - leftMs)
      waiting.isThere = true
      const transactions = Array(2000).fill({ transaction: { kind: 'ballot' } })
      pace.afterCommit({ block: { ...aBlockOf(0, 1), transactions }, round: 0 }, on.clock.monotonic())
      pace.setAwaitedHeight(aHeight(4))
      assert.equal(pace.computeHarmlessDelayMs(), heldMs)
      await on.clock.advance(BLOCK_INTERVAL_MAX_MS)
      assert.deepEqual(works, [[4, BLOCK_INTERVAL_MAX_MS]])
    }
  })

  it('follows the rate of ballots and the usual agreement, but no failed round or single slow proposer', async () => {
    for (const [rate, agreementsMs, round, expectedMs] of [
      [10, [20, 20, 20], 0, 100],
      [30, [20, 20, 20], 0, 140],
      [100, [20, 20, 20], 0, 278],
      [1300, [200, 200, 200], 0, 494],
      [2500, [200, 200, 200], 0, 710],
      [30, [20, 300, 300], 0, 375],
      [30, [20, 900, 20], 0, 140],
      [30, [900, 900, 20], 1, 140],
      [30, [900, 900, 900], 0, BLOCK_INTERVAL_MAX_MS],
    ] as const) {
      const { on, pace, works, waiting } = await aPace()
      waiting.isThere = true
      await on.extend([])
      const block = { ...aBlockOf(0, 1), transactions: Array(rate).fill({ transaction: { kind: 'ballot' } }) }
      for (const ms of agreementsMs) pace.afterCommit({ block, round }, on.clock.monotonic() - ms)
      pace.setAwaitedHeight({ height: 2, n: 1, self: 0 })
      await on.clock.advance(BLOCK_INTERVAL_MAX_MS)
      assert.deepEqual(works, [[2, expectedMs - agreementsMs[2]]], `${rate} a second, ${agreementsMs} ms`)
    }
  })

  it('does not rest while ballots are sorted', async () => {
    const { on } = await aPace()
    const { draft } = aPreparation(on.networkId, aDraft(), aRoll(1))
    await on.extend([draft])
    const [record] = elections(on.chain.state())
    assert.equal(findNextDeadline([{ ...record!, phase: 'sorting' }, record!]), 0)
  })

  it('is slower after a block with more in it', async () => {
    const { on, pace, works, waiting } = await aPace()
    waiting.isThere = true
    const draft = aDraft({ opensAt: on.clock.now() + 3400, closesAt: on.clock.now() + 8000 })
    const { draft: first, keys, chunks } = aPreparation(on.networkId, draft, aRoll(1))
    await on.extend([first])
    await on.extend([...keys, ...chunks])
    const interval = 100 + keys.length + chunks.length
    pace.setAwaitedHeight(aHeight(3))
    await on.clock.advance(interval - 1)
    assert.deepEqual(works, [])
    await on.clock.advance(1)
    assert.deepEqual(works, [[3, interval]])
  })

  it('is never slower than its limit, nor than the heartbeat, nor faster than the block interval', () => {
    const parameters = { blockIntervalMs: 100, heartbeatMs: 1000 }
    assert.equal(computeBlockIntervalMs(0, parameters), 100)
    assert.equal(computeBlockIntervalMs(4096, parameters), BLOCK_INTERVAL_MAX_MS)
    assert.equal(computeBlockIntervalMs(4096, { ...parameters, heartbeatMs: 300 }), 300)
    assert.equal(computeBlockIntervalMs(4096, { ...parameters, blockIntervalMs: 1900 }), 1900)
  })

  it('lets blocks grow if single ballots keep coming, but not after a lone ballot', async () => {
    const { on, pace, works, waiting } = await aPace()
    waiting.isThere = true
    const block = { ...aBlockOf(0, 1), transactions: Array(1).fill({ transaction: { kind: 'ballot' } }) }
    const waitAfterBallot = async (): Promise<number> => {
      await on.extend([])
      pace.afterCommit({ block, round: 0 })
      const before = works.length
      pace.setAwaitedHeight(aHeight(on.chain.height() + 1))
      while (works.length === before) await on.clock.advance(1)
      return works[before]![1]
    }
    const waits: number[] = []
    for (let blocks = 0; blocks < 8; blocks++) waits.push(await waitAfterBallot())
    assert.deepEqual(waits, [101, 101, 101, 101, 101, 101, 201, 301])
    await on.clock.advance(RECENT_BALLOTS_MS)
    assert.equal(await waitAfterBallot(), 101)
  })

  it('does not begin a height that is not the next one', async () => {
    const { on, pace, works } = await aPace()
    pace.setAwaitedHeight(aHeight(2))
    await on.clock.advance(5000)
    assert.deepEqual(works, [])
  })
})
