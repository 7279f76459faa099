/** The order in which a validator writes and signs. `unit/smoke/power-cut.test.ts` cuts its power. */
import { strict as assert } from 'node:assert'
import { unwrap } from '../../../../core/base/result.ts'
import { decodeWalRecord } from '../../../../node/chain/validators/wal-record.ts'
import { SILENT } from '../../../../node/system/log/logger.ts'
import { openLastSigned } from '../../../../storage/last-signed.ts'
import { STORE_SIZES } from '../../../../storage/limits.ts'
import { createMemoryFiles } from '../../../../storage/memory-files.ts'
import type { ChainDatabase, DurableFiles } from '../../../../storage/types.ts'
import { openWal } from '../../../../storage/wal.ts'
import {
  aDisk,
  aNodeNetwork,
  anOpenElection,
  castThrough,
  minHeight,
} from '../../../support/node/node-network.ts'
import { aCrashingDisk, aVolatileWal } from '../../../support/storage/crashing-disk.ts'
import { aChainDatabase, copyChainDatabase } from '../../../support/storage/memory-chain.ts'
import { readEnvelope } from '../../../tools/simulate/checkers/wire.ts'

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
    it(`syncs four times for a small block, also as the proposer, among ${validators}`, async () => {
      const network = aNodeNetwork(validators, SILENT)
      let syncs: string[] = []
      const files = createTracedFiles((sync) => syncs.push(sync))
      const guards = { wal: await openWal('WAL', files), lastSigned: await openLastSigned('record', files) }
      const below = aChainDatabase(STORE_SIZES)
      const database: ChainDatabase = {
        ...below,
        write: (batch) => below.write(batch).then(() => void syncs.push('batch')),
        segments: { ...below.segments, append: async () => void syncs.push('segment') },
      }
      // With one validator down, each block needs all votes of this one.
      for (let index = 1; index < validators - 1; index++) await network.start(index)
      const { node } = await network.start(0, { ...guards, database })

      const blocks: string[] = []
      node.chain.onCommit(({ round }) => {
        if (round === 0) blocks.push(syncs.join())
        syncs = []
      })
      await network.runUntil(() => blocks.length > 4, 60_000, 'five blocks')
      await network.stopAll()
      assert.deepEqual(new Set(blocks.slice(1)), new Set(['WAL,record,WAL,batch']))
    })
})

describe('a large block that all validators have prepared', () => {
  /** Stops all validators before they hear a commit. Returns the databases from before the block too. */
  async function stopWhenPrepared(n: number, spreadsBallots = true) {
    let losesCommits = false
    const commits = new Set<string>()
    const network = aNodeNetwork(n, SILENT, ({ from, topic, payload }) => {
      if (losesCommits && topic !== 'consensus' && !spreadsBallots) return undefined
      if (!losesCommits || topic !== 'consensus' || readEnvelope(payload).vote.said.kind !== 'commit')
        return 0
      commits.add(from)
      return undefined
    })
    const indexes = network.disks.map((_, index) => index)
    for (const index of indexes) await network.start(index)
    const { uuid } = await anOpenElection(network, 4, n, 600_000)

    await network.runUntil(() => (minHeight(network) + 1) % n === 0, 60_000, 'the turn of validator 0')
    const height = network.height(0) + 1
    const older = await Promise.all(network.disks.map(({ database }) => copyChainDatabase(database)))
    losesCommits = true
    for (const voter of [0, 1, 2, 3]) await castThrough(network, 0, uuid, voter, [[1, 0]])
    await network.runUntil(() => commits.size === n, 10_000, 'all commits')
    // They have left the round when they return, so they must send the block with a round change.
    await network.run(network.genesis.parameters.roundTimeoutMs)
    await network.stopAll()
    losesCommits = false

    const blockSizes = network.disks.map(({ wal }) =>
      wal.records().flatMap((record) => unwrap(decodeWalRecord(record)).block?.length ?? []),
    )
    const expectFinal = async (): Promise<void> => {
      await network.runUntil(() => minHeight(network) > height, 120_000, 'the prepared block')
      for (const [index, { failures }] of network.running)
        assert.deepEqual([network.record(index, uuid)?.voted, failures], [4, []])
      await network.stopAll()
    }
    return { network, older, blockSizes, expectFinal }
  }

  it('is in no WAL, and becomes final after all have lost their memory', async () => {
    const { network, blockSizes, expectFinal } = await stopWhenPrepared(4)
    assert.deepEqual(blockSizes, [[0], [0], [0], [0]])
    for (const index of [0, 1, 2]) await network.start(index)
    await expectFinal()
  })

  it('takes no space in the store of a validator whose mempool lacks its ballots', async () => {
    const { network, blockSizes, expectFinal } = await stopWhenPrepared(4, false)
    assert.deepEqual(
      blockSizes.map(([size]) => size === 0),
      [true, false, false, false],
    )
    for (const index of [1, 2, 3]) await network.start(index)
    await expectFinal()
  })

  it('becomes final if one database has lost it', async () => {
    const { network, older, expectFinal } = await stopWhenPrepared(4)
    await network.start(0, { database: older[0]! })
    for (const index of [1, 2]) await network.start(index)
    await expectFinal()
  })

  it('becomes final among two, who need each other, if both databases have lost it', async () => {
    const { network, older, expectFinal } = await stopWhenPrepared(2)
    for (const [index, database] of older.entries()) await network.start(index, { database })
    await expectFinal()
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
