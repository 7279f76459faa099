import { strict as assert } from 'node:assert'
import { MAX_SUBMITTED_JOBS } from '../../../../../node/chain/verifier/limits.ts'
import { MAX_CLOCK_LEAD_MS } from '../../../../../node/consensus/limits.ts'
import {
  type HealthCheck,
  type HealthCheckName,
  isEveryCheckPassing,
  runHealthChecks,
} from '../../../../../node/monitoring/health/checks.ts'
import {
  HIGH_CLOCK_OFFSET_MS,
  HIGH_LAG_MS,
  LOW_DISK_BYTES,
  MAX_BLOCKS_BEHIND,
  MAX_LAG_MS,
  MIN_DISK_BYTES,
} from '../../../../../node/monitoring/health/limits.ts'
import { findHonestHeight } from '../../../../../node/monitoring/health/vitals.ts'
import { someVitals, type VitalsOverrides } from '../../../../support/node/vitals.ts'

const stateOf = (name: HealthCheckName, vitals: VitalsOverrides): HealthCheck['state'] | undefined =>
  runHealthChecks(someVitals(vitals)).find((check) => check.name === name)?.state

describe('the checks of a node', () => {
  it('find nothing in a network that is idle and beats', () => {
    const checks = runHealthChecks(someVitals())
    assert.ok(isEveryCheckPassing(checks))
    assert.deepEqual(new Set(checks.map(({ state }) => state)), new Set(['ok']))
    assert.ok(checks.every(({ advice }) => advice === undefined))
  })

  it('warn and fail one past their limits, and not at them', () => {
    const cases = [
      ['sync', 'ok', { othersHeight: 100 + MAX_BLOCKS_BEHIND }],
      ['sync', 'fail', { othersHeight: 101 + MAX_BLOCKS_BEHIND }],
      ['progress', 'ok', { progressAgeMs: 9000 }],
      ['progress', 'fail', { progressAgeMs: 9001 }],
      ['validators', 'warn', { silent: [3] }],
      ['validators', 'fail', { silent: [2, 3] }],
      ['peers', 'ok', { peers: 1 }],
      ['peers', 'fail', { peers: 0 }],
      ['verification', 'ok', { verifying: MAX_SUBMITTED_JOBS / 2 }],
      ['verification', 'warn', { verifying: MAX_SUBMITTED_JOBS / 2 + 1 }],
      ['disk', 'ok', { diskFreeBytes: LOW_DISK_BYTES }],
      ['disk', 'warn', { diskFreeBytes: LOW_DISK_BYTES - 1 }],
      ['disk', 'warn', { diskFreeBytes: MIN_DISK_BYTES }],
      ['disk', 'fail', { diskFreeBytes: MIN_DISK_BYTES - 1 }],
      ['clock', 'ok', { clockOffsetMs: HIGH_CLOCK_OFFSET_MS }],
      ['clock', 'warn', { clockOffsetMs: -HIGH_CLOCK_OFFSET_MS - 1 }],
      ['clock', 'warn', { clockOffsetMs: MAX_CLOCK_LEAD_MS }],
      ['clock', 'fail', { clockOffsetMs: -MAX_CLOCK_LEAD_MS - 1 }],
      ['chain-time', 'ok', { chainLeadMs: MAX_CLOCK_LEAD_MS }],
      ['chain-time', 'warn', { chainLeadMs: 100 * MAX_CLOCK_LEAD_MS }],
      ['certificate', 'ok', { certificateFailures: 0 }],
      ['certificate', 'warn', { certificateFailures: 1 }],
      ['event-loop', 'ok', { eventLoopLagMs: HIGH_LAG_MS }],
      ['event-loop', 'warn', { eventLoopLagMs: HIGH_LAG_MS + 1 }],
      ['event-loop', 'fail', { eventLoopLagMs: MAX_LAG_MS + 1 }],
    ] as const
    for (const [name, state, vitals] of cases)
      assert.equal(stateOf(name, vitals), state, `${name} ${JSON.stringify(vitals)}`)
  })

  it('say what to do for whatever is not well', () => {
    const checks = runHealthChecks(someVitals({ silent: [2, 3], progressAgeMs: 60_000, diskFreeBytes: 0 }))
    const bad = checks.filter(({ state }) => state !== 'ok')
    assert.deepEqual(
      bad.map(({ name }) => name),
      ['progress', 'validators', 'disk'],
    )
    assert.ok(bad.every(({ advice }) => advice !== undefined))
  })

  it('fail a node that catches up, or has not heard yet where the others are; not one that fetches a single block', () => {
    const isCatchingUp = true
    assert.equal(stateOf('sync', { isCatchingUp, othersHeight: 102 }), 'fail')
    assert.equal(stateOf('sync', { isCatchingUp, othersHeight: undefined }), 'fail')
    assert.equal(stateOf('sync', { isCatchingUp, othersHeight: 101 }), 'ok')
  })

  it('fail a node until it has its first block', () => {
    assert.equal(stateOf('progress', { height: 0, othersHeight: 0 }), 'fail')
    assert.equal(stateOf('progress', { height: 1, othersHeight: 1 }), 'ok')
  })

  it('take what could not be measured for no failure', () => {
    const unknown = { diskFreeBytes: undefined, eventLoopLagMs: undefined, clockOffsetMs: undefined }
    const checks = runHealthChecks(someVitals({ ...unknown, othersHeight: undefined }))
    assert.ok(isEveryCheckPassing(checks))
    assert.equal(checks.find(({ name }) => name === 'disk')?.value, undefined)
  })

  it('ask the only validator of a network for no company', () => {
    assert.equal(stateOf('peers', { peers: 0, count: 1 }), 'ok')
  })
})

describe('where the others stand', () => {
  it('is what more than the faulty ones claim, so that a liar alone makes nobody late', () => {
    const claims = (...heights: readonly number[]) => heights.map((height) => ({ height }))
    assert.equal(findHonestHeight(claims(7, 1_000_000, 6), 1), 7)
    assert.equal(findHonestHeight(claims(7), 1), 7)
    assert.equal(findHonestHeight([], 1), undefined)
    assert.equal(findHonestHeight(claims(3, 9), 0), 9)
  })
})
