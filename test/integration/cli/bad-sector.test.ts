/** A daemon on a real LevelDB. If LevelDB parsed the damaged table, it would end the process of this test. */
import { strict as assert } from 'node:assert'
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { dataPaths, genesisPath } from '../../../node/home/home.ts'
import { loadHomeNote, saveHomeNote } from '../../../node/home/notes.ts'
import { SILENT, startDaemon } from '../../../node/index.ts'
import { createHome, hideKeys, loadHomeWithKeys } from '../../../node/keys/index.ts'
import { loadHomeFacts } from '../../../node/monitoring/health/home-facts.ts'
import { listOperatorTasks } from '../../../node/monitoring/health/operator-tasks.ts'
import type { RootLogger } from '../../../node/system/index.ts'
import { openChainDatabase, openChainStore } from '../../../storage/index.ts'
import { formatSegmentName } from '../../../storage/segment-files.ts'
import { buildLocationKey } from '../../../storage/segments.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { privateKeyOf } from '../../support/ledger/ledger-builders.ts'
import { until } from '../../support/processes/processes.ts'
import { aStoredHome } from '../../support/storage/stored-home.ts'

const HEIGHT = 2
const KEY = buildLocationKey(HEIGHT)

/** Gives the block's location a table of its own, and zeroes that table's first bytes. */
async function zeroLocation(path: string): Promise<void> {
  const database = await openChainDatabase(path)
  await database.compact()
  const value = (await database.get(KEY))!
  await database.write([{ type: 'put', key: KEY, value }])
  await database.close()
  await (await openChainDatabase(path)).close()

  const tables = readdirSync(path).filter((name) => name.endsWith('.ldb'))
  const newest = join(path, tables.sort().at(-1)!)
  writeFileSync(newest, readFileSync(newest).fill(0, 0, 40))
}

/** Starts an observer on a damaged copy of a chain, and waits until it has fetched all damaged blocks again. */
async function mendCopy(directory: string, damage: (home: string, path: string) => Promise<void>) {
  const [sound, damaged] = [join(directory, 'sound'), join(directory, 'damaged')]
  const { networkId } = await aStoredHome(sound)
  await createHome(damaged, {
    genesisFile: readFileSync(genesisPath(sound)),
    settings: { name: 'observer', listen: ['/ip4/127.0.0.1/tcp/0'], peers: [], logLevel: 'info' },
    keys: { network: privateKeyOf('observer') },
  })
  cpSync(dataPaths(sound).database, dataPaths(damaged).database, { recursive: true })
  await damage(damaged, dataPaths(damaged).database)

  const logger = SILENT as RootLogger
  const home = await loadHomeWithKeys(damaged)
  const peer = await startDaemon({ home: hideKeys(await loadHomeWithKeys(sound)), logger })
  try {
    const node = await startDaemon({ home: hideKeys(home), peers: peer.addresses(), logger })
    const isMended = async () => (await loadHomeNote(damaged, 'damage'))?.blocks?.length === 0 || undefined
    await until('the blocks are mended', isMended).finally(node.stop)
  } finally {
    await peer.stop()
  }

  const loadBlocks = async (of: string) => {
    const store = await openChainStore(await openChainDatabase(dataPaths(of).database), networkId)
    return Promise.all([1, HEIGHT].map((height) => store.loadBlock(height))).finally(() => store.close())
  }
  assert.deepEqual(await loadBlocks(damaged), await loadBlocks(sound))
  return home
}

describe('a node whose last run has ended at a bad sector', () => {
  it('starts, fetches the block again, and tells its operator', () =>
    inTemporaryDirectory(async (directory) => {
      const home = await mendCopy(directory, async (damaged, path) => {
        await zeroLocation(path)
        writeFileSync(join(path, 'OPEN'), '')
        // This note makes the node read the block at its start.
        await saveHomeNote(damaged, 'damage', { at: Date.now(), blocks: [HEIGHT] })
      })
      const [task] = listOperatorTasks(undefined, await loadHomeFacts(home), Date.now())
      assert.match(`${task?.text} ${task?.command}`, /file \d+\.ldb of its database.*psephos repair --home/)
    }))
})

describe('a node that has lost a segment', () => {
  it('finds that by itself, and fetches the blocks again', () =>
    inTemporaryDirectory(async (directory) => {
      await mendCopy(directory, async (_, path) => rmSync(join(path, formatSegmentName(1))))
    }))
})
