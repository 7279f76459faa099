/** The order in which a validator writes and signs. `unit/smoke/power-cut.test.ts` cuts its power. */
import { strict as assert } from 'node:assert'
import { SILENT } from '../../../../node/index.ts'
import { createMemoryFiles, type DurableFiles, openLastSigned, openWal } from '../../../../storage/index.ts'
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

  for (const validators of [1, 4])
    it(`syncs its WAL twice for a block and its record once, also as the proposer, among ${validators}`, async () => {
      const network = aNodeNetwork(validators, SILENT)
      let syncs: string[] = []
      const files = createTracedFiles((sync) => syncs.push(sync))
      const guards = { wal: await openWal('WAL', files), lastSigned: await openLastSigned('record', files) }
      // With one validator down, each block needs all votes of this one.
      for (let index = 1; index < validators - 1; index++) await network.start(index)
      const { node } = await network.start(0, guards)

      const blocks: string[] = []
      node.chain.onCommit(({ round }) => {
        if (round === 0) blocks.push(syncs.join())
        syncs = []
      })
      await network.runUntil(() => blocks.length > 4, 60_000, 'five blocks')
      await network.stopAll()
      assert.deepEqual(new Set(blocks.slice(1)), new Set(['WAL,record,WAL']))
    })
})

function createTracedFiles(onSync: (path: string) => void): DurableFiles {
  const files = createMemoryFiles()
  return {
    ...files,
    replace: (path, bytes) => files.replace(path, bytes).then(() => onSync(`new ${path}`)),
    open: async (path) => ({ ...(await files.open(path)), sync: async () => onSync(path) }),
  }
}
