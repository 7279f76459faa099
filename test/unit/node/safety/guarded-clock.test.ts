import { strict as assert } from 'node:assert'
import { checkNtp } from '../../../../apps/cli/doctor/peer.ts'
import { findClockDoubt, isJumpConfirmed } from '../../../../node/safety/clock-rule.ts'
import { createJumpGuardedClock } from '../../../../node/safety/guarded-clock.ts'
import {
  CLOCK_HOLD_MS,
  MAX_CLOCK_STEP_MS,
  MAX_WITNESS_DIFFERENCE_MS,
} from '../../../../node/system/limits.ts'
import { parseNtpState } from '../../../../node/system/time/machine-time.ts'
import { createManualClock } from '../../../support/basics/manual-clock.ts'

const HOUR_MS = 3_600_000

/** `jump`, `sleep` and `pass` each return how far the guarded clock is then behind the machine's. */
function aMachine() {
  const system = createManualClock(1000 * HOUR_MS)
  let sleptMs = 0
  const clock = createJumpGuardedClock(system, () => 77_000 + system.monotonic() + sleptMs)
  clock.believe()
  const jump = (ms: number): number => {
    system.jump(ms)
    return system.now() - clock.now()
  }
  const sleep = (ms: number): number => {
    sleptMs += ms
    return jump(ms)
  }
  return { system, clock, jump, sleep, pass: (ms: number) => system.advance(ms).then(() => jump(0)) }
}

describe("a daemon's clock", () => {
  it('follows a step at the limit, and holds a larger one until it has lasted', async () => {
    assert.equal(aMachine().jump(MAX_CLOCK_STEP_MS), 0)
    const { jump, pass } = aMachine()
    assert.equal(jump(MAX_CLOCK_STEP_MS + 1), MAX_CLOCK_STEP_MS + 1)
    assert.equal(await pass(CLOCK_HOLD_MS - 1), MAX_CLOCK_STEP_MS + 1)
    assert.equal(await pass(1), 0)
  })

  it('begins the hold again for each further jump', async () => {
    const { jump, pass } = aMachine()
    jump(HOUR_MS)
    await pass(CLOCK_HOLD_MS - 1)
    assert.deepEqual([jump(-HOUR_MS), jump(HOUR_MS), await pass(CLOCK_HOLD_MS - 1)], [0, HOUR_MS, HOUR_MS])
    assert.deepEqual([jump(HOUR_MS), await pass(1)], [2 * HOUR_MS, 2 * HOUR_MS])
  })

  it('follows a jump back at once, and its return unless the jump has lasted', async () => {
    const { jump, pass } = aMachine()
    assert.deepEqual([jump(-HOUR_MS), await pass(30_000), jump(HOUR_MS)], [0, 0, 0])
    assert.deepEqual([jump(-HOUR_MS), await pass(CLOCK_HOLD_MS), jump(HOUR_MS)], [0, 0, HOUR_MS])
  })

  it('follows a sleep at once, but not a jump that comes with it', () => {
    const { jump, sleep, clock } = aMachine()
    assert.deepEqual([sleep(8 * HOUR_MS), clock.jumpMs()], [0, 0])
    assert.deepEqual([jump(HOUR_MS), sleep(8 * HOUR_MS)], [HOUR_MS, HOUR_MS])
  })

  it('follows a slewed clock, but adds quick steps up', async () => {
    const { system, jump } = aMachine()
    for (let i = 0; i < 10; i++) {
      await system.advance(60_000)
      assert.equal(jump(5000), 0)
    }
    assert.deepEqual([jump(5000), jump(5000), jump(5000)], [0, 0, 15_000])
  })

  it('lets a block confirm the time of the machine, but never set another', () => {
    const wall = 1000 * HOUR_MS
    const isCertified = (blockMs: number): boolean =>
      isJumpConfirmed(wall, wall - 2 * HOUR_MS, wall + blockMs)
    assert.deepEqual([-2 * HOUR_MS, -HOUR_MS, HOUR_MS, -1000].map(isCertified), [false, false, false, true])
  })
})

describe('the doubt about a clock', () => {
  const wall = 1000 * HOUR_MS
  const [near, far] = [MAX_WITNESS_DIFFERENCE_MS, MAX_WITNESS_DIFFERENCE_MS + 1]
  // The last block and the witnesses are so many milliseconds ahead of the clock.
  for (const [what, blockMs, witnesses, reason] of [
    ['a long outage without witnesses', -500 * HOUR_MS, [], undefined],
    ['differences at the limit', MAX_CLOCK_STEP_MS, [-near], undefined],
    ['a later block, although the witnesses agree', MAX_CLOCK_STEP_MS + 1, [0, 0], 'last-block'],
    ['a copy that differs', 0, [-far], 'peers'],
    ['one of three clocks that differs', 0, [0, far], undefined],
    ['two of four clocks that differ', 0, [0, far, -far], 'peers'],
  ] as const)
    it(`is ${reason ?? 'none'} for ${what}`, () => {
      const witnessTimes = witnesses.map((ms) => wall + ms)
      const evidence = { wall, lastBlockTime: wall + blockMs, witnessTimes, awaitsNtp: false }
      assert.equal(findClockDoubt(evidence)?.reason, reason)
    })

  it('expects NTP only if a service runs that has not set the clock', () => {
    const shown = (ntp: string, set: string): string => `CanNTP=yes\nNTP=${ntp}\nNTPSynchronized=${set}\n`
    const states = [shown('yes', 'no'), shown('no', 'no'), '', shown('no', 'yes')].map(parseNtpState)
    assert.deepEqual(states, ['pending', 'unknown', 'unknown', 'synchronised'])
    const results = states.map((state) => checkNtp(state).state)
    assert.deepEqual(results, ['warn', 'not-checked', 'not-checked', 'ok'])
  })
})
