/** The client's estimate of the network's time. */
import { strict as assert } from 'node:assert'
import { NetworkClock } from '../../../../client/light/network-clock.ts'
import { CLOCK_STEP_MS } from '../../../../client/limits.ts'

function aClock() {
  const device = { monotonic: 0, ahead: 86_400_000 }
  const clock = new NetworkClock(
    () => device.monotonic,
    () => device.monotonic + device.ahead,
  )
  return { device, clock, read: () => [clock.now(), clock.isConfirmedByPeers()] }
}

describe("the network's clock", () => {
  it('runs on from the newest head, and is confirmed by a second peer', () => {
    const { device, clock, read } = aClock()
    clock.recordHeadTime(4000, 'a')
    clock.recordHeadTime(5000, 'a')
    device.monotonic += 300
    assert.deepEqual(read(), [5300, false])
    clock.recordHeadTime(1000, 'b')
    assert.deepEqual(read(), [5300, true])
  })

  it("counts a step of the device's clock as sleep until the next head, and needs two peers again", () => {
    const { device, clock, read } = aClock()
    for (const peer of ['a', 'b']) clock.recordHeadTime(5000, peer)
    device.ahead += CLOCK_STEP_MS
    assert.deepEqual(read(), [5000, true])
    device.ahead += CLOCK_STEP_MS + 1
    assert.deepEqual(read(), [5001 + CLOCK_STEP_MS, false])
    clock.recordHeadTime(5000, 'a')
    assert.deepEqual(read(), [5000, false])
  })
})
