import { strict as assert } from 'node:assert'
import type { HeightReport } from '../../../../../consensus/index.ts'
import {
  type ConditionInputs,
  listNodeProblems,
  type NodeCondition,
} from '../../../../../node/monitoring/health/conditions.ts'
import { blameValidatorsForTimeouts } from '../../../../../node/monitoring/health/heights.ts'
import { SLOW_HEIGHT_MEMORY_MS } from '../../../../../node/monitoring/health/limits.ts'
import { someVitals, type VitalsOverrides } from '../../../../support/node/vitals.ts'

const TIMING = {
  heartbeatMs: 1000,
  roundTimeoutMs: 3000,
  roundTimeoutStepMs: 2000,
  roundTimeoutCapMs: 30_000,
}
const ID = 'ab'.repeat(32)

function aReport(changes: Partial<HeightReport> = {}): HeightReport {
  return { height: 101, round: 0, proposer: 1, phase: 'waiting-for-work', rounds: [], ...changes }
}

function situations(
  ailments: VitalsOverrides,
  scene: Partial<ConditionInputs> = {},
): readonly NodeCondition[] {
  return listNodeProblems({ timing: TIMING, vitals: someVitals(ailments), report: aReport(), ...scene })
}

const texts = (found: readonly NodeCondition[]): readonly string[] => found.map(({ text }) => text)

describe('why a node waits, in words', () => {
  it('is nothing where nothing is amiss', () => {
    assert.deepEqual(situations({}), [])
  })

  it('with one of four silent names it, what it costs, and that the network goes on', () => {
    const [found, ...others] = situations({ silent: [3] })
    assert.deepEqual(others, [])
    assert.equal(found?.isWaiting, false)
    assert.equal(
      found?.text,
      'node-4 has not been heard for 40 s. The network goes on, and loses a round of 3.0 s whenever it would be its turn to propose',
    )
  })

  it('with two of four silent names both, how many are needed, and whom to call', () => {
    const [found, ...others] = situations({ silent: [2, 3], progressAgeMs: 41_000 })
    assert.deepEqual(others, [])
    assert.equal(found?.code, 'no-quorum')
    assert.equal(found?.isWaiting, true)
    assert.equal(
      found?.text,
      'nothing was finalised for 41 s: node-3 and node-4 have not been heard for 40 s; 2 of 4 validators are there, 3 are needed. Call those who run them; where they do run, the connection to them is cut. If they are lost for good, see docs/guides/recovery.md',
    )
  })

  describe('with two of four silent, of which one is connected,', () => {
    const say = (answersForMs?: number): string => {
      const vitals = someVitals({ silent: [2, 3] })
      const validators = vitals.validators.map((one) =>
        one.index === 3 ? { ...one, standsAt: 7, ...(answersForMs && { answersForMs }) } : one,
      )
      return (
        texts(
          listNodeProblems({ timing: TIMING, vitals: { ...vitals, validators }, report: aReport() }),
        )[0] ?? ''
      )
    }

    it('says that this one answers and does not vote, if it had the time to', () => {
      assert.match(say(7001), /for 40 s \(node-4 answers at height 7, but does not vote: psephos status of/)
    })

    it('says only that it is there again, shortly after a cut', () => {
      assert.match(say(7000), /for 40 s \(node-4 answers again, since 7 s\);/)
    })

    it('says nothing of it while the cut is too new to have ended the connection', () => {
      assert.match(say(), /for 40 s; 2 of 4/)
    })
  })

  it('blames the WAL only if that is ahead, and not each moment between two heights', () => {
    assert.deepEqual(situations({}, { report: undefined }), [])
    const [found] = situations({}, { report: undefined, isBehindWal: true })
    assert.match(found?.text ?? '', /^the journal is ahead of the chain/)
  })

  it('without a vote of its own says whom it waits for, and not that the network goes on', () => {
    const restored = 'this home was restored from a backup'
    const vitals = someVitals({ silent: [3] })
    assert.deepEqual(texts(listNodeProblems({ timing: TIMING, vitals, report: aReport(), restored })), [
      restored,
    ])
  })

  it('says that this node is cut off where nobody at all is connected or heard', () => {
    const [found] = situations({ silent: [1, 2, 3], peers: 0 })
    assert.equal(found?.code, 'cut-off')
    assert.match(
      found?.text ?? '',
      /any of the 3 other validators for 40 s. Look at the network of this machine/,
    )
  })

  it('says the same behind a sentry, which stays connected', () => {
    assert.equal(situations({ silent: [1, 2, 3], peers: 1 })[0]?.code, 'cut-off')
  })

  it('blames clocks that were set back, and no validator, when the chain is dated later than they show', () => {
    const chainLeadMs = 600_000
    const [goesOn, ...others] = situations({ chainLeadMs })
    assert.deepEqual(others, [])
    assert.equal(goesOn?.isWaiting, false)
    assert.match(goesOn?.text ?? '', /^the time of the chain is 10 min ahead of the clock of this machine/)
    const [waits, ...more] = situations({ chainLeadMs, progressAgeMs: 30_000 })
    assert.deepEqual(more, [])
    assert.equal(waits?.code, 'clocks-behind')
    assert.match(waits?.text ?? '', /^nothing was finalised for 30 s: the time of the chain is 10 min ahead/)
  })

  it('says how far a node that catches up has to go', () => {
    const isCatchingUp = true
    assert.deepEqual(texts(situations({ isCatchingUp, othersHeight: 4000 })), [
      'catching up: at height 100, the others are at 4000',
    ])
    assert.match(texts(situations({ isCatchingUp, othersHeight: undefined }))[0] ?? '', /asking the peers/)
  })

  it('with a quorum there names the proposer, or the votes that are missing', () => {
    const progressAgeMs = 5000
    const say = (changes: Partial<HeightReport>): string =>
      texts(situations({ progressAgeMs }, { report: aReport(changes) }))[0] ?? ''
    assert.match(
      say({ phase: 'waiting-for-proposal' }),
      /for 5 s; height 101, round 0: waiting for the proposal of node-2$/,
    )
    assert.match(say({ phase: 'checking' }), /checking the proposal of node-2$/)
    const rounds = [{ round: 0, proposal: ID, prepares: [0, 1], commits: [1], roundChanges: [] }]
    assert.match(say({ phase: 'preparing', rounds }), /2 of 3 prepares, without node-3 and node-4$/)
    assert.match(say({ phase: 'committing', rounds }), /1 of 3 commits, without node-1, node-3 and node-4$/)
  })

  it('tells for a while of a height that was slow, and of nobody twice', () => {
    const slow = { height: 99, tookMs: 4100, rounds: 2, late: ['node-2'], agoMs: SLOW_HEIGHT_MEMORY_MS }
    assert.deepEqual(texts(situations({}, { slow })), [
      'height 99 took 4.1 s and 2 rounds, waiting for node-2, 60 s ago',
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
    assert.match(found[1]?.text ?? '', /^1500 ballots wait to be verified: /)
    assert.match(found[2]?.text ?? '', /^little disk space is left: make room/)
    assert.match(found[3]?.text ?? '', /^the clock of this machine differs by 2\.5 s/)
  })
})

describe('who was late at a height', () => {
  const votes = { round: 0, proposal: ID, prepares: [], commits: [], roundChanges: [] }

  it('is the proposer of each lost round that had no proposal, or one that hardly anybody could prepare in time', () => {
    assert.deepEqual(blameValidatorsForTimeouts(aReport(), 0, 4), [])
    assert.deepEqual(blameValidatorsForTimeouts(aReport(), 2, 4), [1, 2])
    assert.deepEqual(
      blameValidatorsForTimeouts(aReport({ rounds: [{ ...votes, prepares: [1] }] }), 1, 4),
      [1],
    )
  })

  it('is a proposer whose proposal came too late for the commits of validators that were there', () => {
    const lost = { ...votes, prepares: [0, 1, 2, 3], commits: [1] }
    const next = { ...votes, round: 1, roundChanges: [0, 2, 3] }
    assert.deepEqual(blameValidatorsForTimeouts(aReport({ rounds: [lost, next] }), 1, 4), [1])
  })

  it('is whoever did not prepare or, after a quorum of prepares, did not commit', () => {
    assert.deepEqual(
      blameValidatorsForTimeouts(aReport({ rounds: [{ ...votes, prepares: [0, 1] }] }), 1, 4),
      [2, 3],
    )
    const prepares = [0, 1, 2]
    assert.deepEqual(
      blameValidatorsForTimeouts(aReport({ rounds: [{ ...votes, prepares, commits: [0, 2] }] }), 1, 4),
      [1, 3],
    )
  })
})
