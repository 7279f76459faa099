import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { MAX_ROUND } from '../../../../consensus/limits.ts'
import type {
  DatabaseCondition,
  GuardConditions,
  LastSignedCondition,
  WalCondition,
} from '../../../../node/offline/check-data.ts'
import type { RespondingNode } from '../../../../node/offline/peer-heads.ts'
import {
  type HomeState,
  planRepair,
  type RepairChoices,
  type RepairPlan,
  type RepairStep,
} from '../../../../node/offline/plan.ts'
import { createSigningBarrier } from '../../../../node/safety/signed-slots.ts'
import { compareSlots, type SignedSlot } from '../../../../storage/last-signed.ts'

type Findings = GuardConditions & { readonly database: DatabaseCondition }
type PlanOptions = RepairChoices &
  Partial<Pick<HomeState, 'isRestored' | 'others' | 'hasRun' | 'runsAt'>> & {
    readonly count?: number
    readonly isJoinDecided?: boolean
    readonly noted?: number
    readonly addresses?: readonly string[]
  }

const HEAD = 40
const database = { is: 'sound', height: HEAD } as const
const damaged = { is: 'damaged', what: 'torn' } as const
const missing = { is: 'missing' } as const
const slotAt = (height: number): SignedSlot => ({
  slot: { height, round: 2, step: 2 },
  hash: new Uint8Array(32).fill(1),
})
const journal: WalCondition = { is: 'sound', height: HEAD + 1, implies: slotAt(HEAD + 1) }
const lastSigned: LastSignedCondition = { is: 'sound', recorded: slotAt(HEAD + 1) }

function planOf({ database, ...guards }: Findings, options: PlanOptions): RepairPlan {
  const {
    count = 4,
    isJoinDecided = false,
    isRestored = false,
    others = [],
    hasRun = false,
    runsAt,
    noted,
  } = options
  const members = { count, isLone: count === 1, isJoinDecided, addresses: options.addresses ?? [] }
  const backup = noted === undefined ? undefined : { place: 'backup', height: noted }
  return planRepair(
    { faults: [], database, guards, isRestored, members, others, hasRun, runsAt, backup },
    options,
  )
}

function stepsOf(findings: Findings, options: PlanOptions = {}): readonly RepairStep[] {
  const plan = planOf(findings, options)
  assert.ok(plan.ok, JSON.stringify(plan))
  return plan.steps
}

function refusalOf(findings: Findings, options: PlanOptions = {}): string {
  const plan = planOf(findings, options)
  assert.ok(!plan.ok, JSON.stringify(plan))
  return plan.obstacle
}

const ASK = { act: 'ask-others' } as const
const MEND = { act: 'mend-database' } as const

const barred = (height: number): RepairStep => ({
  act: 'bar',
  height,
  recorded: createSigningBarrier(height),
  isSilent: true,
})

describe('the plan of a repair', () => {
  it('is to do nothing where everything is sound, or new', () => {
    assert.deepEqual(stepsOf({ database, journal, lastSigned }), [])
    const fresh = { is: 'sound', height: 0 } as const
    assert.deepEqual(stepsOf({ database: fresh, journal: missing, lastSigned: missing }), [])
    assert.deepEqual(
      stepsOf({
        database: fresh,
        journal: { is: 'sound', height: 0, implies: undefined },
        lastSigned: { is: 'sound', recorded: undefined },
      }),
      [],
    )
  })

  it('rebuilds a lost record from the WAL', () => {
    for (const record of [missing, damaged]) {
      const steps = stepsOf({ database, journal, lastSigned: record })
      assert.deepEqual(steps, [{ act: 'write-record', recorded: slotAt(HEAD + 1) }])
    }
  })

  it('T31 bars the height under way where the WAL is lost, damaged, full or that of an older backup', () => {
    const lost: readonly WalCondition[] = [
      missing,
      { ...damaged, height: undefined },
      { ...damaged, height: HEAD + 1 },
      { is: 'full', height: HEAD + 1 },
      { is: 'sound', height: HEAD, implies: slotAt(HEAD) },
    ]
    for (const one of lost) {
      assert.deepEqual(stepsOf({ database, journal: one, lastSigned }), [barred(HEAD + 1)])
    }
    const unsigned = { is: 'sound', recorded: undefined } as const
    assert.deepEqual(stepsOf({ database, journal: missing, lastSigned: unsigned }), [barred(HEAD + 1)])
  })

  it('T31 bars the height that a sound guard names where the database is behind it', () => {
    const behind = { is: 'sound', height: 3 } as const
    assert.deepEqual(stepsOf({ database: behind, journal: missing, lastSigned }), [barred(HEAD + 1)])
    const header: WalCondition = { ...damaged, height: HEAD + 1 }
    assert.deepEqual(stepsOf({ database: behind, journal: header, lastSigned: missing }), [barred(HEAD + 1)])
  })

  it('T31 asks the others where both guards are lost, because the database may be another one', () => {
    assert.deepEqual(stepsOf({ database, journal: missing, lastSigned: missing }), [ASK])
    const older: WalCondition = { is: 'sound', height: HEAD - 1, implies: slotAt(HEAD - 1) }
    assert.deepEqual(stepsOf({ database, journal: older, lastSigned: missing }), [ASK])
    const header: WalCondition = { ...damaged, height: HEAD - 1 }
    assert.deepEqual(stepsOf({ database, journal: header, lastSigned: missing }), [ASK])
  })

  it('T31 guesses no height where everything is lost', () => {
    for (const nothing of [damaged, { is: 'sound', height: 0 } as const]) {
      const findings: Findings = {
        database: nothing,
        journal: { ...damaged, height: undefined },
        lastSigned: damaged,
      }
      const mend: readonly RepairStep[] = nothing.is === 'damaged' ? [{ act: 'mend-database' }] : []
      assert.deepEqual(stepsOf(findings), [ASK, ...mend])
    }
  })

  it('mends the database last, and alone where the guards are sound', () => {
    const mend = { act: 'mend-database' } as const
    assert.deepEqual(stepsOf({ database: damaged, journal, lastSigned }), [mend])
    const steps = stepsOf({ database: damaged, journal, lastSigned: missing })
    assert.deepEqual(steps, [{ act: 'write-record', recorded: slotAt(HEAD + 1) }, mend])
  })

  it('bars no height that the network needs this validator for', () => {
    const findings = { database, journal: missing, lastSigned }
    assert.deepEqual(stepsOf(findings, { count: 2 }), [ASK])
    const [step] = stepsOf(findings, { count: 2, isRestored: true, giveUpAfter: HEAD })
    // The record still stands above what is barred, and is never lowered.
    assert.deepEqual(step, { act: 'bar', height: HEAD, recorded: slotAt(HEAD + 1), isSilent: false })
  })

  it('T31 never lowers a record that is sound, whatever else was found', async () => {
    const heights = fc.integer({ min: 1, max: 9 })
    const slots = fc.record({ height: heights, round: fc.nat(3), step: fc.nat(3) })
    const signed = slots.map((slot) => ({ slot, hash: new Uint8Array(32) }))
    const journals: fc.Arbitrary<WalCondition> = fc.oneof(
      fc.constant(missing),
      fc.record({
        is: fc.constant('damaged' as const),
        what: fc.constant(''),
        height: fc.option(heights, { nil: undefined }),
      }),
      signed.map((implies) => ({ is: 'sound' as const, height: implies.slot.height, implies })),
    )
    const databases = fc.oneof(
      fc.constant(damaged),
      heights.map((height) => ({ is: 'sound' as const, height })),
    )
    const choices = fc.record({ count: fc.constantFrom(2, 4) })
    await fc.assert(
      fc.property(databases, journals, signed, choices, (chain, log, recorded, options) => {
        const plan = planOf({ database: chain, journal: log, lastSigned: { is: 'sound', recorded } }, options)
        if (!plan.ok) return
        for (const step of plan.steps) {
          assert.notEqual(step.act, 'write-record')
          if (step.act !== 'bar') continue
          assert.ok(compareSlots(step.recorded.slot, recorded.slot) >= 0)
          assert.ok(step.recorded.slot.round === MAX_ROUND)
        }
      }),
      { numRuns: 500 },
    )
  })
})

describe('the plan of a lone validator', () => {
  const lone = { count: 1 }
  const sound = { database, journal, lastSigned }
  const restored = [
    { database, journal: missing, lastSigned: missing },
    { count: 1, isRestored: true },
  ] as const
  const commit = { ...slotAt(HEAD + 1), slot: { height: HEAD + 1, round: 0, step: 3 } }
  const at = (height: number, is: 'same-chain' | 'other-chain' = 'same-chain'): RespondingNode => ({
    address: `${is} ${height}`,
    is,
    height,
    time: 0,
    validators: [],
  })

  it('needs no consent if its guards show that no block is lost, also after a kill in a commit', () => {
    const killed = { is: 'sound', recorded: commit } as const
    assert.deepEqual(
      stepsOf({ database, journal: { ...journal, implies: commit }, lastSigned: killed }, lone),
      [],
    )
    assert.equal(stepsOf({ ...sound, journal: missing }, lone)[0]?.act, 'bar')
    assert.equal(refusalOf({ database, journal: missing, lastSigned: killed }, lone), 'loss')
  })

  it('gives up blocks only with consent to the very height, and then forgets its higher record', () => {
    const short = { ...sound, database: { is: 'sound', height: 30 } } as const
    for (const choice of [{}, { giveUpAfter: 29 }])
      assert.equal(refusalOf(short, { ...lone, ...choice }), 'loss')
    assert.deepEqual(stepsOf(short, { ...lone, giveUpAfter: 30 }), [barred(30)])
  })

  it('accepts no consent while a node has a later block or another chain, or its old machine runs', () => {
    const [findings, options] = restored
    for (const count of [1, 2]) {
      const consent = { ...options, count, giveUpAfter: HEAD }
      assert.equal(refusalOf(findings, { ...consent, others: [at(HEAD + 1)] }), 'behind')
      assert.equal(refusalOf(findings, { ...consent, others: [at(3, 'other-chain')] }), 'fork')
      assert.equal(refusalOf(findings, { ...consent, runsAt: 'old' }), 'key-in-use')
      assert.deepEqual(planOf(findings, consent), {
        ok: true,
        steps: [barred(HEAD)],
        next: 'start',
        isLoss: true,
      })
    }
  })

  it('locks guards that do not cover the blocks of another node', () => {
    assert.deepEqual(planOf(sound, { ...lone, others: [at(HEAD + 1)] }), {
      ok: true,
      steps: [],
      next: 'catch-up',
    })
    assert.deepEqual(stepsOf(sound, { ...lone, others: [at(HEAD + 2)] }), [ASK])
  })

  it('does not take a lost data folder for a new home', () => {
    const empty = { database: { is: 'sound', height: 0 }, journal: missing, lastSigned: missing } as const
    assert.deepEqual(stepsOf(empty, lone), [])
    assert.equal(refusalOf(empty, { ...lone, hasRun: true }), 'loss')
  })

  it('sets its database aside only if another node has every block that its guards know', () => {
    const torn = { ...sound, database: damaged }
    assert.deepEqual(stepsOf(torn, { ...lone, others: [at(HEAD)] }), [MEND])
    assert.deepEqual(stepsOf(torn, { ...lone, others: [at(HEAD - 1)] }), [
      { act: 'try-on-copy', height: HEAD },
      MEND,
    ])
    assert.equal(
      stepsOf(torn, { ...lone, others: [{ ...at(HEAD), lacksHistory: true }] })[0]?.act,
      'try-on-copy',
    )
    assert.equal(stepsOf(torn, { ...lone, isRestored: true, others: [at(HEAD)] })[0]?.act, 'try-on-copy')
  })

  it('differs from that of a member, which ignores a false chain if a node has its own', () => {
    const others = [at(99, 'other-chain'), at(HEAD)]
    assert.deepEqual(stepsOf(sound, { others }), [])
    assert.equal(refusalOf(sound, { ...lone, others }), 'fork')
    assert.deepEqual(stepsOf(sound, { ...lone, others, fetch: true }), [ASK, { act: 'leave-chain' }])
  })

  it('equals that of a member if a present validator has the other chain, whoever else has its own', () => {
    const others = [at(99, 'other-chain'), at(HEAD)]
    const addresses = others.map(({ address }) => address)
    assert.equal(refusalOf(sound, { others, addresses }), 'fork')
    assert.deepEqual(stepsOf(sound, { others, addresses, fetch: true }), [ASK, { act: 'leave-chain' }])
  })
})
