import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { watchMachine } from '../../../../node/health/machine.ts'
import { createManualClock } from '../../../support/basics/manual-clock.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'

describe('what a node knows of its machine', () => {
  it('is the room on the disk of its home, and that its event loop turns', () =>
    inTemporaryDirectory(async (directory) => {
      const clock = createManualClock(0)
      const machine = await watchMachine(directory, clock)
      const { diskFreeBytes = 0, diskBytes = 0, eventLoopLagMs = -1 } = machine.readings()
      assert.ok(diskFreeBytes > 0 && diskFreeBytes <= diskBytes)
      assert.ok(eventLoopLagMs >= 0)
      machine.stop()
      assert.equal(clock.nextTimer(), undefined)
    }))

  it('is nothing about a disk that does not tell', () =>
    inTemporaryDirectory(async (directory) => {
      const machine = await watchMachine(join(directory, 'nowhere'), createManualClock(0))
      assert.equal(machine.readings().diskFreeBytes, undefined)
      machine.stop()
    }))
})
