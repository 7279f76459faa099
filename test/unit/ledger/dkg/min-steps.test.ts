/**
 * From protocol version 2 on each step of a ceremony has a minimum length. A trustee that takes the others'
 * time is named in the end, and nobody whose time it took.
 */
import { strict as assert } from 'node:assert'
import { blockRoom } from '../../../../core/ledger/blocks/capacity.ts'
import {
  awaitedPlaces,
  enforceStepDeadline,
  newCeremony,
  recordCeremonyContribution,
} from '../../../../core/ledger/dkg/ceremony.ts'
import { leastStepMs } from '../../../../core/ledger/dkg/deadlines.ts'
import { MAX_TRUSTEES, POLYNOMIAL_OVERHEAD_BYTES } from '../../../../core/ledger/limits.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import type { Ceremony, CeremonyMember } from '../../../../core/ledger/types.ts'
import {
  aStage,
  assertOpens,
  type CeremonyStage,
  faultsOf,
  partsOfStep,
  passDeadline,
  passTime,
  playStep,
  playTo,
  stageCeremony,
  stageRecord,
} from '../../../support/ledger/ceremony-stage.ts'
import { aChainUpgradedAt, anUpgradedChain } from '../../../support/ledger/governance-builders.ts'
import {
  aChainOfVersion,
  aDraft,
  aGenesis,
  extend,
  type TestChain,
  thresholdTrustees,
} from '../../../support/ledger/ledger-builders.ts'
import { assertLastRefused } from '../../../support/ledger/rejections.ts'

const { parameters } = aGenesis()
/** The minimum for a few trustees. */
const LEAST_MS = 10_000

/**
 * An election of version 2 with the court as mandatory trustee; it opens so many milliseconds after its
 * draft.
 */
function aCourtStage(opensIn: number, chain: TestChain = anUpgradedChain()): CeremonyStage {
  const opensAt = chain.state.head.time + 100 + opensIn
  const changes = { opensAt, closesAt: opensAt + 60_000 }
  return aStage(4, 3, { chain, mandatory: ['court'], hasRoll: true, changes })
}

/** A stage with everything done in a step but the court's part, so many milliseconds before the opening. */
function awaitingCourt(step: 'commitments' | 'dealings', leftMs: number): CeremonyStage {
  const stage = aCourtStage(120_000)
  playTo(stage, step)
  playStep(stage, ['court'])
  passTime(stage, stage.draft.opensAt - leftMs)
  extend(stage.chain, [], stage.draft.opensAt - leftMs)
  return stage
}

describe('a mandatory trustee that is late', () => {
  for (const [step, steps, fault, words] of [
    ['commitments', 2, 'late-commitment', 'court published no commitment in time for the steps after it'],
    ['dealings', 1, 'late-key', 'court revealed no key in time for the steps after it'],
  ] as const) {
    const needed = steps * LEAST_MS
    it(`ends the ceremony when the others have less than ${needed} ms left, and it alone is named (${step})`, () => {
      const stage = awaitingCourt(step, needed)
      assert.deepEqual([stageCeremony(stage).step, faultsOf(stage)], [step, []])
      const late = partsOfStep(stage)
      extend(stage.chain, [])
      assert.deepEqual(faultsOf(stage), [`court 1 ${fault}`])
      const { phase, reason } = stageRecord(stage)
      assert.equal(phase, 'abandoned')
      const why = `the key ceremony cannot end before the opening, which is in ${steps}0 s, since each step needs 10 s`
      assert.equal(reason, `${why}: ${words}`)
      assertLastRefused(stage.chain, late, 'wrong-phase', /abandoned/)
    })

    it(`leaves them enough with its part a block earlier, and the election opens (${step})`, async () => {
      const stage = awaitingCourt(step, needed + 100)
      playStep(stage)
      while (stageCeremony(stage).step !== 'done') {
        const { deadline } = stageCeremony(stage)
        assert.ok(deadline - stage.chain.state.head.time >= LEAST_MS)
        passTime(stage, deadline)
        playStep(stage, [], deadline - 1)
      }
      assert.deepEqual(faultsOf(stage), [])
      await assertOpens(stage)
    })
  }

  it('has the others recorded as silent in version 1, which goes on as it was', () => {
    const stage = aStage(4, 3, { chain: aChainOfVersion(1), mandatory: ['court'], hasRoll: true })
    playTo(stage, 'dealings')
    playStep(stage, ['court'])
    const late = stage.draft.opensAt - 2000
    passTime(stage, late)
    playStep(stage, [], late)
    assert.equal(stageCeremony(stage).deadline, late + 666)
    extend(stage.chain, [], late + 1000)
    assert.deepEqual(
      faultsOf(stage),
      [1, 2, 3, 4].map((i) => `trustee ${i} 1 no-key`),
    )
  })

  it('is named by version 2 also where the ceremony began with version 1', () => {
    const stage = aCourtStage(120_000, aChainUpgradedAt(9))
    playTo(stage, 'dealings')
    playStep(stage, ['court'])
    assert.equal(stage.chain.blocks.at(-1)!.header.version, undefined)
    passTime(stage, stage.draft.opensAt - 2000)
    assert.equal(stage.chain.blocks.at(-1)!.header.version, 2)
    assert.deepEqual(faultsOf(stage), ['court 1 late-key'])
  })
})

describe('a ceremony of version 2 that is short of time', () => {
  it('ends, if members were left out, with their names only', () => {
    const stage = aCourtStage(60_000)
    playTo(stage, 'commitments')
    playStep(stage, ['trustee 2'])
    passDeadline(stage)
    assert.deepEqual(faultsOf(stage), ['trustee 2 1 no-commitment'])
    const { phase, reason } = stageRecord(stage)
    assert.equal(phase, 'abandoned')
    assert.match(reason ?? '', /in 40 s, since each step needs 10 s: trustee 2 published no commitment$/)
  })

  it('because the election opens too soon blames nobody: whoever is quick makes the key, and else the opening ends it', async () => {
    const stage = aCourtStage(9000)
    playTo(stage, 'keys')
    playStep(stage, ['trustee 3'])
    const silent = aCourtStage(9000)
    playStep(silent, ['trustee 3'])
    for (const { chain, draft } of [stage, silent]) extend(chain, [], draft.opensAt - 1)
    assert.deepEqual([...faultsOf(stage), ...faultsOf(silent)], [])
    extend(silent.chain, [], silent.draft.opensAt)
    assert.deepEqual(faultsOf(silent), [])
    assert.match(stageRecord(silent).reason ?? '', /^not ready at its opening: .* waits .* for trustee 3$/)
  })

  it('because the network stood still blames nobody', async () => {
    const stage = aCourtStage(120_000)
    playTo(stage, 'dealings')
    extend(stage.chain, [], stage.draft.opensAt - 3000)
    playStep(stage)
    extend(stage.chain, [], stage.draft.opensAt - 1000)
    assert.deepEqual(faultsOf(stage), [])
    playTo(stage, 'done')
    await assertOpens(stage)
  })
})

const ZEROS = new Uint8Array(32)
const PART: Readonly<Record<string, Omit<CeremonyMember, 'place'>>> = {
  certificates: { certificate: ZEROS },
  commitments: { commitment: ZEROS },
  dealings: { dealing: { polynomial: ZEROS, sharesRoot: ZEROS, transaction: ZEROS } },
  keys: { key: ZEROS },
}

/** Plays a ceremony with so many seconds, in which members fall silent in one step. Checks each step's length. */
function playSlowCeremony(seconds: number, silentIn: string): 'done' | 'ended' {
  const opensAt = 1000 * seconds
  const draft = aDraft({ ...thresholdTrustees(5, 3), opensAt, closesAt: opensAt + 1 })
  let begun = 0
  let outcome: { readonly ceremony: Ceremony; readonly failure?: unknown } = {
    ceremony: newCeremony(draft, { time: 0, bounds: parameters }),
  }
  while (outcome.failure === undefined && outcome.ceremony.step !== 'done') {
    let { ceremony } = outcome
    const { step, deadline, members } = ceremony
    assert.ok(deadline - begun >= LEAST_MS, `${step} has ${deadline - begun} ms of ${seconds} s`)
    const silent = step === silentIn && members.length > 3 ? members.at(-1)!.place : undefined
    begun = silent === undefined ? deadline - 1 : deadline
    const moment = { time: deadline - 1, bounds: parameters }
    for (const place of awaitedPlaces(ceremony))
      if (place !== silent) ceremony = recordCeremonyContribution(draft, ceremony, place, PART[step]!, moment)
    outcome =
      silent === undefined
        ? { ceremony }
        : enforceStepDeadline(draft, ceremony, { time: deadline, bounds: parameters, stalledMs: 0 })
  }
  const named = outcome.ceremony.faults.map(({ place }) => place)
  assert.deepEqual(named, [4, 3].slice(0, named.length))
  assert.ok(begun < opensAt)
  return outcome.failure === undefined ? 'done' : 'ended'
}

describe('members who delay each step to its last millisecond and fall silent one after another, in version 2', () => {
  it('leave each step of the honest ones its minimum, or are named when that no longer fits', () => {
    const ends = new Set<string>()
    for (let seconds = 40; seconds < 500; seconds += 7)
      for (const silentIn of Object.keys(PART)) ends.add(playSlowCeremony(seconds, silentIn))
    assert.deepEqual([...ends].sort(), ['done', 'ended'])
  })
})

describe('the minimum length of a step', () => {
  it('is a heartbeat and three rounds, and a round more for each further block that the dealings fill', () => {
    for (const [size, threshold, blocks] of [
      [0, 0, 1],
      [4, 3, 1],
      [14, 10, 1],
      [32, 22, 3],
      [MAX_TRUSTEES, 64, 256],
    ] as const) {
      assert.equal(leastStepMs(parameters, { trusteeThreshold: threshold }, size), 1000 + 3000 * (2 + blocks))
      assert.equal(blocksOfDealings(size, threshold), size === 0 ? 0 : blocks)
    }
  })
})

/** Blocks that the dealings of an attempt fill, by the limits of blocks. */
function blocksOfDealings(size: number, threshold: number): number {
  const dealing = {
    kind: 'ceremonyDealing',
    polynomial: new Uint8Array(POLYNOMIAL_OVERHEAD_BYTES + 32 * threshold),
    shares: Array.from({ length: size }, () => ZEROS),
  } as unknown as Transaction
  let [blocks, room] = [0, { takes: (): boolean => false } as unknown as ReturnType<typeof blockRoom>]
  for (let i = 0; i < size; i++) {
    if (room.takes(dealing, ZEROS)) continue
    blocks++
    room = blockRoom()
    assert.ok(room.takes(dealing, ZEROS))
  }
  return blocks
}
