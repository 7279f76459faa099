import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { LAG_SAMPLE_MS, RESTING_LAG_SAMPLE_MS } from '../../../../../node/monitoring/health/limits.ts'
import { startMachineMonitor } from '../../../../../node/monitoring/health/machine.ts'
import { createManualClock } from '../../../../support/basics/manual-clock.ts'
import { inTemporaryDirectory } from '../../../../support/basics/temporary-directory.ts'

describe('what a node knows of its machine', () => {
  it('is the room on the disk of its home, and that its event loop turns', () =>
    inTemporaryDirectory(async (directory) => {
      const clock = createManualClock(0)
      const machine = await startMachineMonitor(directory, clock, () => false)
      const { diskFreeBytes = 0, diskBytes = 0, eventLoopLagMs = -1 } = machine.readings()
      assert.ok(diskFreeBytes > 0 && diskFreeBytes <= diskBytes)
      assert.ok(eventLoopLagMs >= 0)
      machine.stop()
      assert.equal(clock.nextTimer(), undefined)
    }))

  it('is how late its timer fires, which it sets less often during a rest', () =>
    inTemporaryDirectory(async (directory) => {
      const clock = createManualClock(0)
      let [blockedMs, isResting] = [0, false]
      const blocked = { ...clock, monotonic: () => clock.monotonic() + blockedMs }
      const machine = await startMachineMonitor(directory, blocked, () => isResting)
      assert.equal(clock.nextTimer(), LAG_SAMPLE_MS)
      blockedMs = 700
      isResting = true
      await clock.advance(LAG_SAMPLE_MS)
      assert.equal(machine.readings().eventLoopLagMs, 700)
      assert.equal(clock.nextTimer(), LAG_SAMPLE_MS + RESTING_LAG_SAMPLE_MS)
      machine.stop()
    }))

  it('is nothing about a disk that does not tell', () =>
    inTemporaryDirectory(async (directory) => {
      const machine = await startMachineMonitor(join(directory, 'nowhere'), createManualClock(0), () => false)
      assert.equal(machine.readings().diskFreeBytes, undefined)
      machine.stop()
    }))
})
