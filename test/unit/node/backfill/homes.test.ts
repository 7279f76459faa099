/** Homes on disk whose chains have a gap or cut blocks. */
import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { unwrap } from '../../../../core/base/result.ts'
import { decodeBlock } from '../../../../core/ledger/blocks/block.ts'
import { genesisFile } from '../../../../core/ledger/genesis.ts'
import { isEncodedBallot } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { dataPaths, readHome } from '../../../../node/home/home.ts'
import { createHome } from '../../../../node/keys/files/home-keys.ts'
import { backupHome } from '../../../../node/offline/backup.ts'
import { checkHome } from '../../../../node/offline/check-home.ts'
import { loadDatabaseStats } from '../../../../node/offline/database-maintenance.ts'
import { restoreBlocksFromBackup } from '../../../../node/offline/lost-blocks.ts'
import { openChainStore } from '../../../../storage/chain-store.ts'
import { systemFiles } from '../../../../storage/files.ts'
import { openChainDatabase } from '../../../../storage/level-database.ts'
import type { ChainDatabase } from '../../../../storage/types.ts'
import { memoize } from '../../../support/basics/memoize.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { aDeclaredElection, disposeOf } from '../../../support/ledger/disposals.ts'
import { aChain, extend, privateKeyOf } from '../../../support/ledger/ledger-builders.ts'
import { anObserverHub, certifiedAt, executeUpTo, installOn } from '../../../support/node/gaps.ts'
import { aDisk } from '../../../support/node/node-network.ts'
import { flipCertificateBit } from '../../../support/storage/damaged-blocks.ts'
import { readChainContent, writeChainContent } from '../../../support/storage/memory-chain.ts'

/** A chain with a disposed election, on three disks. `early` ends before the disposal. */
const model = memoize(
  () => '',
  async () => {
    const chain = aChain()
    const uuid = aDeclaredElection(chain)
    const declaredAt = chain.blocks.length
    disposeOf(chain, uuid)
    extend(chain, [])

    const [early, whole, joiner] = [aDisk().database, aDisk().database, aDisk().database]
    await executeUpTo(early, chain, declaredAt)
    await executeUpTo(whole, chain, chain.blocks.length)
    await installOn(joiner, chain.state, certifiedAt(chain, chain.blocks.length))
    const gapped = await readChainContent(joiner)

    const { start, runUntil } = await anObserverHub(chain)
    const nodes = [await start('peer', whole), await start('joiner', joiner)]
    await runUntil(nodes[1]!.isComplete)
    for (const { node } of nodes) await node.stop()
    return { chain, gapped, early: await readChainContent(early), filled: await readChainContent(joiner) }
  },
)

async function withDatabase<T>(home: string, use: (database: ChainDatabase) => Promise<T>): Promise<T> {
  const database = await openChainDatabase(dataPaths(home).database)
  return use(database).finally(database.close)
}

/** Creates an observer's home with one of the model's disks. */
async function aHome(directory: string, disk: 'gapped' | 'early' | 'filled'): Promise<string> {
  const made = await model()
  const home = join(directory, disk)
  await createHome(home, {
    genesisFile: genesisFile(made.chain.genesis),
    settings: { name: 'Observer', listen: ['/ip4/127.0.0.1/tcp/0'], peers: [], logLevel: 'info' },
    keys: { network: privateKeyOf('network') },
  })
  await systemFiles.prepare(dataPaths(home).database)
  await withDatabase(home, (database) => writeChainContent(made[disk], database))
  return home
}

async function backUp(home: string): Promise<string> {
  const out = `${home}-backup`
  const { history } = await backupHome({ home, out, now: 0, release: 'test' })
  assert.equal(history?.isVerified, true)
  return out
}

async function countFaults(home: string): Promise<number> {
  const { chain } = await checkHome(home, {})
  await chain.close()
  assert.ok(chain.store)
  return chain.count
}

describe('a home that has joined by state sync', () => {
  for (const disk of ['gapped', 'filled'] as const)
    it(`passes the full check, and can be measured and backed up (${disk})`, () =>
      inTemporaryDirectory(async (directory) => {
        const { chain } = await model()
        const home = await aHome(directory, disk)
        assert.equal(await countFaults(home), 0)
        const figures = await loadDatabaseStats(await readHome(home))
        assert.equal(figures.height, chain.blocks.length)
        await backUp(home)
      }))

  it('gets a damaged block from an old backup, but not its disposed ballots', () =>
    inTemporaryDirectory(async (directory) => {
      const { chain } = await model()
      const home = await aHome(directory, 'filled')
      const height = 1 + chain.blocks.findIndex(({ transactions }) => transactions.some(isEncodedBallot))
      await withDatabase(home, (database) => flipCertificateBit(database, height))
      const repairFrom = async (disk: 'gapped' | 'early') =>
        restoreBlocksFromBackup({
          home,
          backup: await backUp(await aHome(directory, disk)),
          agrees: async () => true,
        })

      assert.deepEqual(await repairFrom('gapped'), [])
      assert.deepEqual(await repairFrom('early'), [height])
      assert.equal(await countFaults(home), 0)
      const stored = await withDatabase(home, async (database) =>
        (await openChainStore(database, chain.networkId)).loadBlock(height),
      )
      assert.ok(!unwrap(decodeBlock(stored!.block)).transactions.some(isEncodedBallot))
    }))
})
