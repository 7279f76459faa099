/** A daemon on a real LevelDB. If LevelDB parsed the damaged table, it would end the process of this test. */

import { strict as assert } from 'node:assert'
import { randomBytes } from 'node:crypto'
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { startDaemon } from '../../../node/daemon.ts'
import { dataPaths, genesisPath } from '../../../node/home/home.ts'
import { saveHomeNote } from '../../../node/home/notes.ts'
import { createHome, loadHomeWithKeys } from '../../../node/keys/files/home-keys.ts'
import { hideKeys } from '../../../node/keys/unlocked-keys.ts'
import { loadHomeFacts } from '../../../node/monitoring/health/home-facts.ts'
import { listOperatorTasks } from '../../../node/monitoring/health/operator-tasks.ts'
import { type RootLogger, SILENT } from '../../../node/system/log/logger.ts'
import { openChainStore } from '../../../storage/chain-store.ts'
import { openChainDatabase } from '../../../storage/level-database.ts'
import { formatSegmentName } from '../../../storage/segment-files.ts'
import { buildLocationKey, buildWaitingKey } from '../../../storage/segments.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { assertShows } from '../../support/doors/outcomes.ts'
import { privateKeyOf } from '../../support/ledger/ledger-builders.ts'
import { aCollectedLog } from '../../support/node/collected-log.ts'
import { until } from '../../support/processes/processes.ts'
import { aStoredHome } from '../../support/storage/stored-home.ts'

const HEIGHT = 2
const KEY = buildLocationKey(HEIGHT)

/** Fills a table's first data block, at which the reads of a start end. The store ignores this key. */
const FILLER = {
  type: 'put',
  key: buildWaitingKey(2 ** 32 - 1),
  value: new Uint8Array(randomBytes(5000)),
} as const

/** Gives the block's location the second data block of a new table, and zeroes its first bytes. */
async function zeroLocation(path: string): Promise<void> {
  const database = await openChainDatabase(path)
  await database.compact()
  const value = (await database.get(KEY))!
  await database.write([FILLER, { type: 'put', key: KEY, value }])
  await database.close()
  await (await openChainDatabase(path)).close()

  const tables = readdirSync(path).filter((name) => name.endsWith('.ldb'))
  const newest = join(path, tables.sort().at(-1)!)
  const table = readFileSync(newest)
  // After a data block's last value come 8 bytes of restart points, and a trailer of 5.
  const start = table.indexOf(FILLER.value) + FILLER.value.length + 13
  writeFileSync(newest, table.fill(0, start, start + 40))
}

/** Starts an observer on a damaged copy of a chain, and waits until it has fetched the lost blocks again. */
async function mendCopy(
  directory: string,
  lost: readonly number[],
  damage: (home: string, path: string) => Promise<void>,
) {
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
    const log = aCollectedLog()
    const node = await startDaemon({
      home: hideKeys(home),
      peers: peer.addresses(),
      logger: log.logger as RootLogger,
    })
    const mendedHeights = () =>
      log.lines.filter((line) => line.includes('fetched again')).map((line) => JSON.parse(line).height)
    await until('the blocks are mended', async () => mendedHeights().includes(lost[0]) || undefined).finally(
      node.stop,
    )
    assert.equal(log.lines.filter((line) => line.includes('is damaged on disk')).length, 1)
  } finally {
    await peer.stop()
  }

  const loadBlocks = async (of: string) => {
    const store = await openChainStore(await openChainDatabase(dataPaths(of).database), networkId)
    return Promise.all(lost.map((height) => store.loadBlock(height))).finally(() => store.close())
  }
  assert.deepEqual(await loadBlocks(damaged), await loadBlocks(sound))
  return home
}

describe('a node whose last run has ended at a bad sector', () => {
  it('starts, fetches the block again, and tells its operator', () =>
    inTemporaryDirectory(async (directory) => {
      const home = await mendCopy(directory, [HEIGHT], async (damaged, path) => {
        await zeroLocation(path)
        writeFileSync(join(path, 'OPEN'), '')
        // This note makes the node read the block at its start.
        await saveHomeNote(damaged, 'damage', { at: Date.now(), blocks: [HEIGHT] })
      })
      const [task] = listOperatorTasks(undefined, await loadHomeFacts(home), Date.now())
      assertShows(`${task?.text} ${task?.command}`, '.ldb', 'psephos repair --home')
    }))
})

describe('a node that has lost a segment', () => {
  it('finds that by itself, and fetches the blocks again', () =>
    inTemporaryDirectory(async (directory) => {
      await mendCopy(directory, [1, 2], async (_, path) => rmSync(join(path, formatSegmentName(1))))
    }))
})
