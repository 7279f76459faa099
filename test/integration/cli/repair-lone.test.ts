import { strict as assert } from 'node:assert'
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { dataPaths } from '../../../node/home/home.ts'
import { saveLastSigned } from '../../../storage/last-signed.ts'
import { openChainDatabase } from '../../../storage/level-database.ts'
import { saveWal } from '../../../storage/wal.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { assertFails, assertShows, exits } from '../../support/doors/outcomes.ts'
import { runCommand } from '../../support/processes/command-line.ts'
import { eraseRecord } from '../../support/storage/damaged-blocks.ts'
import { aStoredHome } from '../../support/storage/stored-home.ts'

function withLoneHome(use: (home: string, height: number) => Promise<void>): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const home = join(directory, 'home')
    await use(home, (await aStoredHome(home, 1)).height)
  })
}

function repair(home: string, ...more: readonly string[]): ReturnType<typeof runCommand> {
  return runCommand(['repair', '--home', home, '--yes', ...more])
}

describe('psephos repair for the only validator', () => {
  it('keeps a chain that it cannot recover, unless the operator says that another node has it', () =>
    withLoneHome(async (home, height) => {
      const { database: path } = dataPaths(home)
      const database = await openChainDatabase(path)
      await eraseRecord(database, 3)
      await database.close()
      const before = readdirSync(dirname(path))
      const run = await repair(home)
      assert.equal(run.exitCode, 1)
      assertFails(run, 'only-copy', 'psephos restore', '--fetch')
      assert.deepEqual(readdirSync(dirname(path)), before)
      const checked = await runCommand(['db', 'check', '--home', home, '--json'])
      assert.equal(JSON.parse(checked.stdout).height, height)
      assertShows((await repair(home, '--fetch')).stdout, 'chain.set-aside')
      assert.ok(!existsSync(path))
    }))

  it('T31 does not look new after its chain was set aside and its guards were lost', () =>
    withLoneHome(async (home) => {
      const paths = dataPaths(home)
      for (const name of readdirSync(paths.database)) writeFileSync(join(paths.database, name), 'damaged')
      for (const guard of [paths.journal, paths.lastSigned]) rmSync(guard)
      assertShows((await repair(home, '--fetch')).stdout, 'chain.set-aside')
      assert.ok(existsSync(paths.restored))
      assertFails(await repair(home), 'others-too-few')
    }))

  it('recovers a database only if no final block is lost', () =>
    withLoneHome(async (home, height) => {
      const paths = dataPaths(home)
      const signAt = async (at: number): Promise<void> => {
        const slot = { height: at, round: 0, step: 2 }
        await saveLastSigned(paths.lastSigned, { slot, hash: new Uint8Array(32).fill(7) })
        await saveWal(paths.journal, at, [])
      }
      writeFileSync(join(paths.database, 'CURRENT'), 'damaged')
      await signAt(height + 2)
      assertFails(await repair(home), 'only-copy')
      await signAt(height + 1)
      await exits(repair(home), 0)
      assert.equal((await runCommand(['db', 'check', '--home', home])).exitCode, 0)
    }))
})
