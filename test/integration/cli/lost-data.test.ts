/** A home that has lost its `data/` never passes for a new one. */

import { strict as assert } from 'node:assert'
import { existsSync, mkdirSync, renameSync, rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { startDaemon } from '../../../node/daemon.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { loadHomeWithKeys } from '../../../node/keys/files/home-keys.ts'
import { hideKeys } from '../../../node/keys/unlocked-keys.ts'
import { type RootLogger, SILENT } from '../../../node/system/log/logger.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { assertFails, assertShows, withCode } from '../../support/doors/outcomes.ts'
import { runCommand } from '../../support/processes/command-line.ts'
import { aWorkingHome } from '../../support/storage/stored-home.ts'

async function startAndStop(home: string): Promise<void> {
  await (
    await startDaemon({ home: hideKeys(await loadHomeWithKeys(home)), logger: SILENT as RootLogger })
  ).stop()
}

/** Gives a home that has run once, and has no backup. */
function withUsedHome(
  validators: number,
  use: (home: string, other: string) => Promise<void>,
): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const home = join(directory, 'home')
    await aWorkingHome(home, validators)
    await startAndStop(home)
    await use(home, join(directory, 'other'))
  })
}

describe('a home that has lost its data', () => {
  it('T31 neither starts its only validator nor gets a backup, until the data is back', () =>
    withUsedHome(1, async (home, other) => {
      const { data, restored } = dataPaths(home)
      const backUp = () => runCommand(['backup', '--home', home, '--out', `${other}.backup`])
      renameSync(data, other)
      // The second attempt finds the empty database of the first.
      for (let attempt = 0; attempt < 2; attempt++) {
        await assert.rejects(startAndStop(home), withCode('storage-missing', 'psephos repair'))
        assertFails(await backUp(), 'storage-missing', 'psephos repair')
      }
      assertFails(await runCommand(['repair', '--home', home, '--yes']), 'others-too-few')
      assert.ok(!existsSync(restored))

      rmSync(data, { recursive: true })
      renameSync(other, data)
      await startAndStop(home)
      assert.equal((await backUp()).exitCode, 0)
    }))

  it('names a link that leads nowhere, and takes an empty disk behind it for a loss', () =>
    withUsedHome(1, async (home, other) => {
      rmSync(dataPaths(home).data, { recursive: true })
      symlinkSync(other, dataPaths(home).data)
      const message = other
      await assert.rejects(startAndStop(home), withCode('storage-missing', message))
      for (const words of [['backup', '--out', `${other}.backup`], ['repair']])
        assertShows((await runCommand([...words, '--home', home])).stderr, message)

      mkdirSync(other)
      await assert.rejects(startAndStop(home), withCode('storage-missing'))
    }))

  it('T31 starts one of four validators as a restored one, which asks the others before it signs', () =>
    withUsedHome(4, async (home) => {
      rmSync(dataPaths(home).data, { recursive: true })
      await startAndStop(home)
      assert.ok(existsSync(dataPaths(home).restored))
    }))

  it('is known after a restore, also before the first start', () =>
    withUsedHome(1, async (home, other) => {
      await runCommand(['backup', '--home', home, '--out', `${other}.backup`])
      await runCommand(['restore', `${other}.backup`, '--home', other])
      rmSync(dataPaths(other).data, { recursive: true })
      await assert.rejects(startAndStop(other), { code: 'storage-missing' })
    }))
})
