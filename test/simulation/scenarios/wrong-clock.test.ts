/**
 * Machines with the wrong time: a node learns so from the others, who do not doubt their own clocks, and a
 * network goes on when all of them jump.
 */
import { strict as assert } from 'node:assert'
import type { Clock } from '../../../node/system/time/clock.ts'
import { aNodeNetwork, minHeight } from '../../support/node/node-network.ts'

/** A clock on the wall that is wrong by `offsetMs()`, in a machine whose timers are right. */
function wrongBy(clock: Clock, offsetMs: () => number): Clock {
  return {
    now: () => clock.now() + offsetMs(),
    monotonic: () => clock.monotonic(),
    setTimer: (afterMs, callback) => clock.setTimer(afterMs, callback),
    pause: () => clock.pause(),
  }
}

describe('a wrong clock', () => {
  for (const wrongMs of [-5000, 1500])
    it(`that is off by ${wrongMs} ms is noticed where it is, and nowhere else`, async () => {
      const network = aNodeNetwork(4)
      const wrong = wrongBy(network.clock, () => wrongMs)
      for (let index = 0; index < 4; index++) await network.start(index, index === 3 ? { clock: wrong } : {})
      await network.run(6000)
      const offsets = [0, 1, 2, 3].map((index) => network.running.get(index)!.node.vitals().clockOffsetMs)
      assert.deepEqual(offsets, [0, 0, 0, wrongMs])
      const check = network.running
        .get(3)!
        .node.diagnostics()
        .checks.find(({ name }) => name === 'clock')
      assert.equal(check?.state, Math.abs(wrongMs) > 2000 ? 'fail' : 'warn')
      await network.stopAll()
    })

  for (const minutes of [-60, -10, 10])
    it(`of all validators that jumps by ${minutes} minutes stops no block, and is said in status`, async () => {
      const network = aNodeNetwork(4)
      let jumpedMs = 0
      const clock = wrongBy(network.clock, () => jumpedMs)
      for (let index = 0; index < 4; index++) await network.start(index, { clock })
      await network.runUntil(() => minHeight(network) >= 2, 10_000, 'the first blocks')
      jumpedMs = minutes * 60_000
      const before = minHeight(network)
      await network.runUntil(() => minHeight(network) >= before + 3, 8000, 'three blocks after the jump')
      const report = network.running.get(0)!.node.diagnostics()
      const isSaid = report.situations.some(({ text }) => text.startsWith('The time of the chain is '))
      assert.equal(isSaid, minutes < 0)
      assert.ok(report.validators.every(({ silentMs, isSilent }) => silentMs >= 0 && !isSilent))
      await network.stopAll()
    })
})
