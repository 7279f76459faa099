import { strict as assert } from 'node:assert'
import { computeHeartbeatMs, restsUntil } from '../../../core/ledger/blocks/idle.ts'
import { memberUuid, seriesId } from '../../../core/ledger/record/series.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'

import { BlockTimes } from '../../../node/consensus/block-times.ts'
import { createManualClock } from '../../support/basics/manual-clock.ts'
import { atSecond, aVote, frozenWith } from '../../support/ledger/changes.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import { aMotionFor, anApproval } from '../../support/ledger/governance-builders.ts'
import {
  aChain,
  aChainOfVersion,
  aDraft,
  aGenesis,
  anOpenElection,
  aPreparation,
  aRoll,
  extend,
  keyOf,
  recordOf,
  restart,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { encodeWithId } from '../../support/ledger/plain-transactions.ts'

/** An election that closes at second 3000, and whose last block, at second 70, begins a rest. */
function aRestingElection(): { readonly chain: TestChain; readonly uuid: string } {
  const chain = aChain()
  const uuid = anOpenElection(chain, { draft: { closesAt: atSecond(3000) } })
  for (const second of [25, 40, 55, 70]) {
    assert.equal(restsUntil(chain.state), undefined)
    extend(chain, [], atSecond(second))
  }
  return { chain, uuid }
}

/** Adds the block at the end of each rest, and returns the blocks' times. */
function restOut(chain: TestChain): readonly number[] {
  const times: number[] = []
  for (let time = restsUntil(chain.state); time !== undefined; time = restsUntil(chain.state)) {
    extend(chain, [], time)
    times.push(time)
  }
  return times
}

describe('a rest', () => {
  it('does not exist in protocol version 1', () => {
    assert.equal(restsUntil(aChainOfVersion(1).state), undefined)
  })

  it('lasts ten minutes, ends ten minutes before a closing, and is no standstill', () => {
    const { chain, uuid } = aRestingElection()
    assert.deepEqual(restOut(chain), [670, 1270, 1870, 2400].map(atSecond))
    assert.equal(recordOf(chain, uuid).changes, undefined)
  })

  it('is followed by a standstill from its end on, if the next block is late', () => {
    const { chain, uuid } = aRestingElection()
    extend(chain, [], atSecond(689))
    assert.deepEqual(recordOf(chain, uuid).changes?.standstills, [{ from: atSecond(670), to: atSecond(689) }])
  })

  it('waits for a whole minute without a ballot, also after a restart', () => {
    const { chain, uuid } = aRestingElection()
    extend(chain, [aVote(chain, uuid, 0)], atSecond(179))
    restart(chain)
    extend(chain, [], atSecond(239))
    assert.deepEqual(recordOf(chain, uuid).changes?.standstills, [{ from: atSecond(179), to: atSecond(239) }])
    assert.equal(restsUntil(chain.state), undefined)
    extend(chain, [], atSecond(240))
    assert.equal(restsUntil(chain.state), atSecond(840))
  })

  it("ends ten minutes before a ceremony's deadline, and does not move it", () => {
    const chain = aChain()
    const draft = aDraft({ opensAt: atSecond(9000), closesAt: atSecond(9900) })
    extend(chain, [aPreparation(chain.networkId, draft, aRoll(3)).draft])
    const { deadline } = electionCeremony(chain.state, draft.uuid)!
    assert.equal(restOut(chain).at(-1), deadline - 600_000)
    assert.equal(electionCeremony(chain.state, draft.uuid)?.deadline, deadline)
  })

  it('does not stretch the notice of a motion or a decision', () => {
    const chain = aChain(aGenesis({ validators: 4, noticeBlocks: 2 }))
    const motion = aMotionFor(chain, 'validator 1', {
      kind: 'parameters',
      values: { heartbeatMs: 500 },
      from: 5,
    })
    const approvals = ['validator 2', 'validator 3'].map((name) => anApproval(chain, name, motion))
    const resting = [[motion], approvals, [], [], []].map((transactions) => {
      extend(chain, transactions)
      return restsUntil(chain.state) !== undefined
    })
    assert.deepEqual(resting, [false, false, false, false, true])
  })

  it('[T3] does not let a proposer date a ballot back, which would feign a standstill', () => {
    const { chain, uuid } = aRestingElection()
    const clock = createManualClock(atSecond(500))
    const times = new BlockTimes({ clock, chain: { state: () => chain.state } })
    const transactions = [encodeWithId(aVote(chain, uuid, 0))]
    const isLate = (second: number): boolean => {
      const header = { ...chain.blocks.at(-1)!.header, time: atSecond(second) }
      return times.isProposalHarmfullyOld({ id: `${second}`, header, transactions }, 0)
    }
    assert.deepEqual([71, 497, 498].map(isLate), [true, true, false])
  })

  it('[T3] after a backdated empty block hides an outage, but not the last ten minutes before a closing', () => {
    const { chain, uuid } = aRestingElection()
    const clock = createManualClock(atSecond(2900))
    const times = new BlockTimes({ clock, chain: { state: () => chain.state } })
    for (const second of [670, 1270, 1870, 2400]) {
      const header = { ...chain.blocks.at(-1)!.header, time: atSecond(second) }
      assert.equal(times.isProposalHarmfullyOld({ id: `${second}`, header, transactions: [] }, 0), false)
      extend(chain, [], header.time)
    }
    extend(chain, [], clock.now())
    assert.deepEqual(recordOf(chain, uuid).changes?.standstills, [{ from: atSecond(2400), to: clock.now() }])
  })
})

describe('a meeting', () => {
  it('keeps the network at a slow heartbeat, while another election that waits for its opening lets it rest', () => {
    const rests = [true, false].map((isMeeting) => {
      const chain = aChain()
      const series = { kind: 'meeting', name: 'Town', nonce: aDraft().uuid, motions: 1 } as const
      const uuid = memberUuid(seriesId(chain.networkId, keyOf('administrator 1'), aDraft(), series), 0)
      const provisions = { opensByHand: true } as const
      const draft = isMeeting ? aDraftWith({ series, provisions }, { uuid }) : aDraftWith({ provisions })
      frozenWith(chain, { ...draft, closesAt: atSecond(3000) })
      for (let second = 15; second < 120; second += 15) extend(chain, [], atSecond(second))
      assert.equal(computeHeartbeatMs(chain.state), 6000)
      return restsUntil(chain.state) !== undefined
    })
    assert.deepEqual(rests, [false, true])
  })
})
