/** A daemon on a real LevelDB. If LevelDB parsed the damaged table, it would end the process of this test. */
import { strict as assert } from 'node:assert'
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { dataPaths, genesisPath } from '../../../node/home/home.ts'
import { loadHomeNote, saveHomeNote } from '../../../node/home/notes.ts'
import { SILENT, startDaemon } from '../../../node/index.ts'
import { createHome, hideKeys, loadHomeWithKeys } from '../../../node/keys/index.ts'
import { loadHomeFacts } from '../../../node/monitoring/health/home-facts.ts'
import { listOperatorTasks } from '../../../node/monitoring/health/operator-tasks.ts'
import type { RootLogger } from '../../../node/system/index.ts'
import { BUCKET, buildBucketKey, encodeUint64 } from '../../../storage/buckets.ts'
import { openLevelDatabase } from '../../../storage/index.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { privateKeyOf } from '../../support/ledger/ledger-builders.ts'
import { until } from '../../support/processes/processes.ts'
import { aStoredHome } from '../../support/storage/stored-home.ts'

const HEIGHT = 2
const KEY = buildBucketKey(BUCKET.block, encodeUint64(HEIGHT))

/** Gives the block a table of its own, and zeroes that table's first bytes. Returns the sound block. */
async function zeroBlock(path: string): Promise<Uint8Array> {
  const database = await openLevelDatabase(path)
  await database.compact()
  const value = (await database.get(KEY))!
  await database.write([{ type: 'put', key: KEY, value }])
  await database.close()
  await (await openLevelDatabase(path)).close()

  const tables = readdirSync(path).filter((name) => name.endsWith('.ldb'))
  const newest = join(path, tables.sort().at(-1)!)
  writeFileSync(newest, readFileSync(newest).fill(0, 0, 512))
  return value
}

describe('a node whose last run has ended at a bad sector', () => {
  it('starts, fetches the block again, and tells its operator', () =>
    inTemporaryDirectory(async (directory) => {
      const [sound, damaged] = [join(directory, 'sound'), join(directory, 'damaged')]
      await aStoredHome(sound)
      await createHome(damaged, {
        genesisFile: readFileSync(genesisPath(sound)),
        settings: { name: 'observer', listen: ['/ip4/127.0.0.1/tcp/0'], peers: [], logLevel: 'info' },
        keys: { network: privateKeyOf('observer') },
      })
      const { database: path } = dataPaths(damaged)
      cpSync(dataPaths(sound).database, path, { recursive: true })
      const block = await zeroBlock(path)
      writeFileSync(join(path, 'OPEN'), '')
      // This note makes the node read the block at its start.
      await saveHomeNote(damaged, 'damage', { at: Date.now(), blocks: [HEIGHT] })

      const logger = SILENT as RootLogger
      const home = await loadHomeWithKeys(damaged)
      const peer = await startDaemon({ home: hideKeys(await loadHomeWithKeys(sound)), logger })
      try {
        const node = await startDaemon({ home: hideKeys(home), peers: peer.addresses(), logger })
        const isMended = async () =>
          (await loadHomeNote(damaged, 'damage'))?.blocks?.length === 0 || undefined
        await until('the block is mended', isMended).finally(node.stop)
      } finally {
        await peer.stop()
      }

      const database = await openLevelDatabase(path)
      assert.deepEqual(await database.get(KEY).finally(() => database.close()), block)
      const [task] = listOperatorTasks(undefined, await loadHomeFacts(home), Date.now())
      assert.match(`${task?.text} ${task?.command}`, /file \d+\.ldb of its database.*psephos repair --home/)
    }))
})
