import { strict as assert } from 'node:assert'
import { watchIncidents } from '../../../../node/health/incidents.ts'
import { INCIDENT_MEMORY_MS, MIN_JUMP_DURATION_MS } from '../../../../node/health/limits.ts'
import { CLOCK_HOLD_MS, MAX_CLOCK_STEP_MS } from '../../../../node/limits.ts'
import { guardClock } from '../../../../node/system/time/guarded-clock.ts'
import { createManualClock } from '../../../support/basics/manual-clock.ts'

const HOUR_MS = 3_600_000

/** `jump`, `sleep` and `pass` each return how far the guarded clock is then behind the machine's. */
function aMachine() {
  const system = createManualClock(1000 * HOUR_MS)
  let sleptMs = 0
  const clock = guardClock(system, () => 77_000 + system.monotonic() + sleptMs)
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
    const { system, clock, jump } = aMachine()
    clock.confirm(system.now() + HOUR_MS)
    assert.equal(jump(2 * HOUR_MS), 2 * HOUR_MS)
    for (const hours of [-2, -1, 1]) clock.confirm(system.now() + hours * HOUR_MS)
    assert.equal(jump(0), 2 * HOUR_MS)
    clock.confirm(system.now() - 1000)
    assert.equal(jump(0), 0)
  })

  it('logs a jump once, which is remembered for a while like a loss', async () => {
    const { clock, jump, pass } = aMachine()
    let [errors, lines] = [0, 0]
    const read = watchIncidents({
      clock,
      logger: { error: () => void errors++ },
      isShortOfFiles: false,
      closedPorts: () => [],
      droppedLogLines: () => lines,
      refusedVisitors: () => 0,
    })
    const none = { closedPorts: [], isShortOfFiles: false }
    jump(HOUR_MS)
    assert.deepEqual(read(), none)
    await pass(MIN_JUMP_DURATION_MS)
    lines = 3
    assert.deepEqual([read().clockJump?.isHeld, read().clockJump?.isHeld, errors], [true, true, 1])
    jump(-HOUR_MS)
    await pass(INCIDENT_MEMORY_MS)
    const droppedLogLines = { count: 3, agoMs: INCIDENT_MEMORY_MS }
    assert.deepEqual(read(), { ...none, droppedLogLines, clockJump: { byMs: HOUR_MS, isHeld: false } })
    await pass(1)
    assert.deepEqual(read(), none)
  })
})
