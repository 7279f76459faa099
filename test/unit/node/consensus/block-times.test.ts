import { strict as assert } from 'node:assert'
import { electionCeremony } from '../../../../core/ledger/state/state.ts'
import {
  BlockTimes,
  hasElectionDeadlineBetween,
  maxProposalAgeMs,
} from '../../../../node/consensus/block-times.ts'
import { MAX_BLOCK_DELAY_MS, MAX_CLOCK_LEAD_MS } from '../../../../node/consensus/limits.ts'
import { createManualClock, type ManualClock } from '../../../support/basics/manual-clock.ts'
import { LATE_OPENING } from '../../../support/ledger/ceremony-stage.ts'
import {
  aChain,
  aDraft,
  aFrozenElection,
  anOpenElection,
  aPreparation,
  aRoll,
  extend,
  GENESIS_TIME,
  type TestChain,
  thresholdTrustees,
} from '../../../support/ledger/ledger-builders.ts'

const OPENS_AT = GENESIS_TIME + 10_000
const CLOSES_AT = GENESIS_TIME + 20_000
const HOUR_MS = 3_600_000

interface Judge {
  readonly chain: TestChain
  readonly clock: ManualClock
  readonly times: BlockTimes
}

/** An election is open; the clock shows its closing time. */
function aJudge(): Judge {
  const chain = aChain()
  anOpenElection(chain)
  const clock = createManualClock(CLOSES_AT)
  return { chain, clock, times: new BlockTimes({ clock, chain: { state: () => chain.state } }) }
}

/** A block on the head, as far as its time is concerned. */
function dated(
  { chain }: Pick<Judge, 'chain'>,
  time: number,
  id = 'a',
): Parameters<BlockTimes['isProposalHarmfullyOld']>[0] {
  return { id: id.repeat(64), header: { ...chain.blocks.at(-1)!.header, time }, transactions: [] }
}

/** How long a validator waits before it prepares a block. */
async function waitOf(
  { clock, times }: Judge,
  block: ReturnType<typeof dated>,
  limitMs = 10_000,
): Promise<number> {
  const began = clock.monotonic()
  let endedAt: number | undefined
  const signal = new AbortController().signal
  void times
    .waitForBlockTime(block, () => false, signal)
    .then(() => {
      endedAt = clock.monotonic()
    })
  await clock.advance(limitMs)
  return (endedAt ?? Number.POSITIVE_INFINITY) - began
}

describe('[T1] a block that is dated ahead', () => {
  for (const [aheadMs, waitMs] of [
    [-5, 0],
    [MAX_CLOCK_LEAD_MS, 0],
    [MAX_CLOCK_LEAD_MS + 1, 1],
    [MAX_CLOCK_LEAD_MS + 3000, 3000],
  ] as const)
    it(`by ${aheadMs} ms is prepared after ${waitMs} ms`, async () => {
      const judge = aJudge()
      assert.equal(await waitOf(judge, dated(judge, CLOSES_AT + aheadMs)), waitMs)
    })

  it('is prepared at once when it follows its parent by a millisecond, whatever our clock says', async () => {
    const judge = aJudge()
    judge.clock.jump(-HOUR_MS)
    const parentTime = judge.chain.state.head.time
    assert.equal(await waitOf(judge, dated(judge, parentTime + 1)), 0)
    assert.equal(await waitOf(judge, dated(judge, parentTime + 2)), Number.POSITIVE_INFINITY)
  })

  it('is prepared soon after our clock was set', async () => {
    const judge = aJudge()
    const waited = waitOf(judge, dated(judge, CLOSES_AT + HOUR_MS))
    judge.clock.jump(HOUR_MS)
    assert.ok((await waited) <= 500)
  })

  it('is waited for no longer when it became exempt, or when the height is over', async () => {
    const judge = aJudge()
    const far = dated(judge, CLOSES_AT + HOUR_MS)
    await judge.times.waitForBlockTime(far, () => true, new AbortController().signal)
    await judge.times.waitForBlockTime(far, () => false, AbortSignal.abort())
  })
})

describe('[T2] a new block that comes late', () => {
  it('may be 2 s old when an election was due since its time, four times as much in each later round', () => {
    assert.deepEqual([0, 1, 2, 6].map(maxProposalAgeMs), [2000, 8000, 32_000, 8_192_000])
    for (const round of [0, 1, 2]) {
      const judge = aJudge()
      judge.clock.jump(maxProposalAgeMs(round) - 1)
      const block = dated(judge, CLOSES_AT - 1)
      assert.equal(judge.times.isProposalHarmfullyOld(block, round), false)
      judge.clock.jump(1)
      assert.equal(judge.times.isProposalHarmfullyOld(block, round), true)
      assert.equal(judge.times.isProposalHarmfullyOld(block, round + 1), false)
    }
    assert.equal(maxProposalAgeMs(2 ** 32 - 1), Number.POSITIVE_INFINITY)
  })

  it('[T3] may be any age when no election was due since its time', () => {
    const judge = aJudge()
    judge.clock.jump(HOUR_MS)
    assert.equal(judge.times.isProposalHarmfullyOld(dated(judge, CLOSES_AT), 0), false)
    assert.equal(judge.times.isProposalHarmfullyOld(dated(judge, CLOSES_AT - 1), 0), true)
  })

  it('[T3] an election is due at its opening, its closing, and the deadlines of its key ceremony', () => {
    const frozen = aChain()
    aFrozenElection(frozen)
    const open = aChain()
    anOpenElection(open)
    const drafted = aChain()
    const draft = aDraft({ ...thresholdTrustees(3, 2), ...LATE_OPENING })
    extend(drafted, [aPreparation(drafted.networkId, draft, aRoll(1)).draft])
    const deadline = electionCeremony(drafted.state, draft.uuid)!.deadline
    assert.ok(deadline > 0 && deadline < draft.opensAt)
    for (const [chain, time] of [
      [frozen, OPENS_AT],
      [open, CLOSES_AT],
      [drafted, draft.opensAt],
      [drafted, deadline],
    ] as const) {
      assert.equal(hasElectionDeadlineBetween(chain.state, time - 1, time), true)
      assert.equal(hasElectionDeadlineBetween(chain.state, time - 1, time - 1), false)
      assert.equal(hasElectionDeadlineBetween(chain.state, time, time), false)
    }
    assert.equal(hasElectionDeadlineBetween(open.state, 0, OPENS_AT), false, 'it is open already')
  })
})

describe('[T4] a validator whose clock is ahead', () => {
  /** Blocks of these ages become final among so many validators. */
  function afterAges(n: number, ...ages: readonly number[]): Judge {
    const judge = aJudge()
    for (const [index, ageMs] of ages.entries()) {
      const block = dated(judge, judge.clock.now() - ageMs, `${index}`)
      judge.times.isProposalHarmfullyOld(block, 0)
      judge.times.noteFinalisedBlockAge(block.id, n)
    }
    judge.clock.jump(60_000)
    return judge
  }
  const isLate = (judge: Judge): boolean => judge.times.isProposalHarmfullyOld(dated(judge, CLOSES_AT - 1), 0)

  it('finds out when the last f + 1 final blocks were all late, and allows as much', () => {
    assert.equal(isLate(afterAges(4, 60_000, 60_000)), false)
    assert.equal(isLate(afterAges(4, 60_000)), true)
    assert.equal(isLate(afterAges(4, 60_000, 10, 60_000)), true)
    assert.equal(isLate(afterAges(4, 60_000, 60_000, 10)), true)
    assert.equal(isLate(afterAges(7, 60_000, 60_000)), true)
    assert.equal(isLate(afterAges(7, 60_000, 60_000, 60_000)), false)
  })

  it('allows no more than the least of them, beside the usual limit', () => {
    assert.equal(isLate(afterAges(4, HOUR_MS, 60_001 - MAX_BLOCK_DELAY_MS)), false)
    assert.equal(isLate(afterAges(4, HOUR_MS, 60_000 - MAX_BLOCK_DELAY_MS)), true)
  })

  it('learns nothing from blocks that it did not see arrive', () => {
    const judge = aJudge()
    for (const id of ['b', 'c']) judge.times.noteFinalisedBlockAge(id.repeat(64), 4)
    judge.clock.jump(60_000)
    assert.equal(isLate(judge), true)
  })
})
