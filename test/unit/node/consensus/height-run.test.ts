/** The order in which a validator writes and signs. `unit/smoke/power-cut.test.ts` cuts its power. */
import { strict as assert } from 'node:assert'
import { SILENT } from '../../../../node/index.ts'
import { aDisk, aNodeNetwork, minHeight } from '../../../support/node/node-network.ts'
import { aCrashingDisk, aVolatileWal } from '../../../support/storage/crashing-disk.ts'

describe('a validator', () => {
  it('T31 syncs the WAL before each signature', async () => {
    const network = aNodeNetwork(4, SILENT)
    // Validator 1 proposes the first block, and a quorum needs its votes.
    const { disk, spokeTooEarly } = aCrashingDisk(aDisk(), aVolatileWal(), Number.POSITIVE_INFINITY)
    for (const index of [0, 2]) await network.start(index)
    await network.start(1, disk)

    await network.runUntil(() => minHeight(network) >= 2, 60_000, 'two blocks')
    await network.stopAll()

    assert.notEqual(disk.lastSigned.lastSlot(), undefined)
    assert.deepEqual(spokeTooEarly, [])
  })
})
