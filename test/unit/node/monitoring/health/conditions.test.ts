import { strict as assert } from 'node:assert'
import type { HeightReport } from '../../../../../consensus/types.ts'
import {
  type ConditionInputs,
  listNodeProblems,
  type NodeCondition,
} from '../../../../../node/monitoring/health/conditions.ts'
import { listAbsentProposers } from '../../../../../node/monitoring/health/heights.ts'
import { SLOW_HEIGHT_MEMORY_MS } from '../../../../../node/monitoring/health/limits.ts'
import { someVitals, type VitalsOverrides } from '../../../../support/node/vitals.ts'

const ID = 'ab'.repeat(32)

function aReport(changes: Partial<HeightReport> = {}): HeightReport {
  return { height: 101, round: 0, proposer: 1, phase: 'waiting-for-work', rounds: [], ...changes }
}

function situations(
  ailments: VitalsOverrides,
  scene: Partial<ConditionInputs> = {},
): readonly NodeCondition[] {
  return listNodeProblems({ vitals: someVitals(ailments), report: aReport(), ...scene })
}

const texts = (found: readonly NodeCondition[]): readonly string[] => found.map(({ text }) => text)

describe('why a node waits, in words', () => {
  it('is nothing where nothing is amiss', () => {
    assert.deepEqual(situations({}), [])
  })

  it('with one of four down names it', () => {
    assert.deepEqual(situations({ silent: [3] }), [
      {
        code: 'silent-validators',
        isWaiting: false,
        text: 'node-4 is stopped or unreachable. Call its operator.',
      },
    ])
  })

  it('with two of four down names both, how many are needed, and whom to call', () => {
    const text =
      'A block needs 3 of the 4 validators, but only 2 are up. node-3 and node-4 are stopped or unreachable. ' +
      'Call their operators. If validators are lost for good, see docs/guides/recovery.md.'
    assert.deepEqual(situations({ silent: [2, 3] }), [{ code: 'no-quorum', isWaiting: true, text }])
  })

  it('tells a validator that runs without voting from one that is down', () => {
    const { validators } = someVitals({ silent: [2, 3] })
    const idle = { ...validators[3]!, state: 'not-voting' } as const
    const [found] = situations({ validators: validators.with(3, idle) })
    assert.match(
      found?.text ?? '',
      /node-3 is stopped or unreachable\..* node-4 runs, but does not vote yet\./,
    )
  })

  it('blames the WAL only if that is ahead, and not each moment between two heights', () => {
    assert.deepEqual(situations({}, { report: undefined }), [])
    const [found] = situations({}, { report: undefined, isBehindWal: true })
    assert.match(found?.text ?? '', /^The journal is ahead of the chain/)
  })

  it('without a vote of its own says that first', () => {
    const [first] = situations({ silent: [3] }, { restored: 'this home was restored' })
    assert.deepEqual(first, { code: 'restored', isWaiting: true, text: 'This home was restored.' })
  })

  it('says that this node is cut off if no node is connected or heard', () => {
    const [found] = situations({ silent: [1, 2, 3], peers: 0 })
    assert.equal(found?.code, 'cut-off')
    assert.match(found?.text ?? '', /^No other node is connected\. Check the network of this machine first/)
  })

  it('says the same behind a sentry, which stays connected', () => {
    assert.equal(situations({ silent: [1, 2, 3], peers: 1 })[0]?.code, 'cut-off')
  })

  it('blames clocks that were set back, and no validator, when the chain is dated later than they show', () => {
    const chainLeadMs = 600_000
    const [goesOn, ...others] = situations({ chainLeadMs })
    assert.deepEqual(others, [])
    assert.equal(goesOn?.isWaiting, false)
    assert.match(goesOn?.text ?? '', /^The time of the chain is 10 min ahead of the clock of this machine/)
    const [waits, ...more] = situations({ chainLeadMs, progressAgeMs: 30_000 })
    assert.deepEqual(more, [])
    assert.equal(waits?.code, 'clocks-behind')
    assert.match(waits?.text ?? '', /^The time of the chain is 10 min ahead/)
  })

  it('says how far a node that catches up has to go', () => {
    const isCatchingUp = true
    assert.deepEqual(texts(situations({ isCatchingUp, othersHeight: 4000 })), [
      'This node is at height 100, and fetches the blocks up to 4000.',
    ])
    assert.match(texts(situations({ isCatchingUp, othersHeight: undefined }))[0] ?? '', /asks its peers/)
  })

  it('with a quorum up says what is awaited once a block is overdue, and names no validator', () => {
    const report = aReport({ phase: 'preparing' })
    assert.deepEqual(situations({ progressAgeMs: 9000 }, { report }), [])
    assert.deepEqual(texts(situations({ progressAgeMs: 9001 }, { report })), [
      'Enough validators are up, and this node waits for enough prepare votes in round 0 of height 101.',
    ])
  })

  it('names a backlog and a slow disk', () => {
    const waitCause = { code: 'backlog', stage: 'mempool', text: '719 are queued.' } as const
    const found = situations({ slowWriteMs: 300 }, { waitCause })
    assert.equal(situations({ silent: [2, 3] }, { waitCause }).length, 1, 'a halt is no backlog')
    assert.deepEqual(
      found.map(({ code }) => code),
      ['backlog', 'slow-disk'],
    )
    assert.match(texts(found).join(), /719 are queued.*a write takes 300 ms/)
  })

  it('tells for a while of a height that was slow, and names no validator that is up', () => {
    const slow = { height: 99, tookMs: 4100, rounds: 2, late: ['node-2'], agoMs: SLOW_HEIGHT_MEMORY_MS }
    assert.deepEqual(texts(situations({}, { slow })), [
      'A block was slow 60 s ago: height 99 took 4.1 s and 2 rounds.',
    ])
    assert.deepEqual(situations({}, { slow: { ...slow, agoMs: SLOW_HEIGHT_MEMORY_MS + 1 } }), [])
    assert.deepEqual(
      situations({ silent: [1] }, { slow }).map(({ code }) => code),
      ['silent-validators'],
    )
  })

  it('ends with what is wrong with the machine', () => {
    const found = situations({ silent: [3], diskFreeBytes: 2 ** 27, clockOffsetMs: -2500, verifying: 1500 })
    assert.deepEqual(
      found.map(({ code }) => code),
      ['silent-validators', 'machine', 'machine', 'machine'],
    )
    assert.match(found[1]?.text ?? '', /^1500 ballots wait to be verified\. Give/)
    assert.match(found[2]?.text ?? '', /^Little disk space is left\. Make room/)
    assert.match(found[3]?.text ?? '', /^The clock of this machine differs by 2\.5 s/)
  })
})

describe('the absent proposers of a height', () => {
  const votes = { round: 0, prepares: [], commits: [], roundChanges: [] }

  it('are those of the lost rounds that have sent nothing', () => {
    assert.deepEqual(listAbsentProposers(aReport(), 0, 4), [])
    assert.deepEqual(listAbsentProposers(aReport(), 2, 4), [1, 2])
  })

  it('include none whose round has failed for lack of a quorum', () => {
    const proposed = { ...votes, proposal: ID, prepares: [0] }
    const waited = { ...votes, round: 1, roundChanges: [0, 2] }
    assert.deepEqual(listAbsentProposers(aReport({ rounds: [proposed, waited] }), 3, 4), [3])
  })
})
