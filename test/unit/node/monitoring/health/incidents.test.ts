import { strict as assert } from 'node:assert'
import { createFaultReader } from '../../../../../node/monitoring/health/incidents.ts'
import { INCIDENT_MEMORY_MS } from '../../../../../node/system/limits.ts'
import { createManualClock } from '../../../../support/basics/manual-clock.ts'

describe("a daemon's incidents", () => {
  it('include a loss for a while', async () => {
    const clock = createManualClock(0)
    const read = createFaultReader({
      clock,
      isShortOfFiles: false,
      closedPorts: () => [],
      droppedLogLines: () => 3,
      refusedVisitors: () => 0,
    })
    read()
    await clock.advance(INCIDENT_MEMORY_MS)
    assert.deepEqual(read().droppedLogLines, { count: 3, agoMs: INCIDENT_MEMORY_MS })
    await clock.advance(1)
    assert.deepEqual(read(), { closedPorts: [], isShortOfFiles: false })
  })
})
