import { strict as assert } from 'node:assert'
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { dataPaths } from '../../../node/home/home.ts'
import { isHomeMarkedRestored, markHomeRestored } from '../../../node/home/marks.ts'
import { saveLastSigned } from '../../../storage/last-signed.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { assertFails, assertShows, exits } from '../../support/doors/outcomes.ts'
import { aPerson, runCommand } from '../../support/processes/command-line.ts'
import { lastBlockOf } from '../../support/processes/last-block.ts'
import { testnet } from '../../support/processes/town.ts'
import { openDoubleSignGuards } from '../../support/storage/guards.ts'

const HEIGHT = 5
const SIGNED = { slot: { height: HEIGHT, round: 1, step: 2 }, hash: new Uint8Array(32).fill(7) }

interface Report {
  readonly ok: boolean
  readonly found: Readonly<Record<string, string>>
  readonly steps: readonly string[]
  readonly done: boolean
  readonly setAside: readonly string[]
}

/** The home of a validator whose WAL is lost and whose database was moved away. */
function withHome(validators: number, use: (home: string) => Promise<void>): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const town = join(directory, 'town')
    const made = await runCommand(await testnet(town, validators))
    assert.equal(made.exitCode, 0, made.stderr)
    const home = join(town, 'node-1')
    await saveLastSigned(dataPaths(home).lastSigned, SIGNED)
    await use(home)
  })
}

async function report(...args: readonly string[]): Promise<Report> {
  const run = await runCommand(['repair', ...args, '--json'])
  assert.equal(run.exitCode, 0, run.stderr)
  return JSON.parse(run.stdout) as Report
}

describe('psephos repair', () => {
  it('names the last signed statement, and without a terminal does nothing', () =>
    withHome(4, async (home) => {
      const run = await runCommand(['repair', '--home', home])
      assert.equal(run.exitCode, 0, run.stderr)
      assertShows(run.stdout, 'height 5, round 1')
      assert.deepEqual(readdirSync(dataPaths(home).data), ['last-signed'])
    }))

  it('asks at a terminal, and repairs only after a yes', () =>
    withHome(4, async (home) => {
      const paths = dataPaths(home)
      const doubtful = aPerson('no')
      await exits(runCommand(['repair', '--home', home], '', doubtful), 0)
      assert.deepEqual(doubtful.questions.length, 1)
      assert.equal(existsSync(paths.journal), false)
      await exits(runCommand(['repair', '--home', home], '', aPerson('yes')), 0)
      assert.equal(existsSync(paths.journal), true)
    }))

  it('T31 leaves guards that sign nothing at the heights in question, and keeps what it replaced', () =>
    withHome(4, async (home) => {
      const paths = dataPaths(home)
      const before = readFileSync(paths.lastSigned)
      const { done, setAside, found } = await report('--home', home, '--yes')
      assert.deepEqual(found, { database: 'sound', journal: 'missing', lastSigned: 'sound' })
      assert.equal(done, true)
      assert.equal(setAside.length, 1)
      assertShows(setAside[0] ?? '', 'last-signed.set-aside-')
      assert.deepEqual(readFileSync(setAside[0] ?? ''), before)
      const { wal, lastSigned } = await openDoubleSignGuards(paths, 0)
      assert.equal(wal.height(), HEIGHT)
      const last = { height: HEIGHT, round: 2 ** 32 - 1, step: 3 }
      for (const slot of [SIGNED.slot, { height: HEIGHT, round: 9, step: 3 }, last]) {
        const refused = await lastSigned.sign(slot, Uint8Array.of(1), (bytes) => bytes)
        assert.equal(refused.ok, false)
      }
      const next = await lastSigned.sign(
        { height: HEIGHT + 1, round: 0, step: 2 },
        Uint8Array.of(1),
        (b) => b,
      )
      assert.equal(next.ok, true)
      await wal.close()
      await lastSigned.close()
    }))

  it('has nothing to do in a new home, nor where a repair is done', () =>
    withHome(4, async (home) => {
      await report('--home', home, '--yes')
      assert.deepEqual((await report('--home', home)).steps, [])
      rmSync(dataPaths(home).data, { recursive: true })
      assert.deepEqual((await report('--home', home)).steps, [])
      assert.equal(existsSync(dataPaths(home).data), false, 'a look makes nothing')
    }))

  it('does not stop a network for ever: one that needs this validator asks the other', () =>
    withHome(2, async (home) => {
      await report('--home', home, '--yes')
      assert.equal(await isHomeMarkedRestored(dataPaths(home)), true)
    }))

  it('sets a database aside that is none, and has only that to look at without a validator key', () =>
    withHome(4, async (home) => {
      const paths = dataPaths(home)
      rmSync(join(home, 'keys', 'validator.key'))
      assertFails(await runCommand(['repair', '--home', home]), 'file-damaged')
      rmSync(join(home, 'card.json'))
      rmSync(join(home, 'peer-id'))
      assert.deepEqual((await report('--home', home)).found, { database: 'sound' })
      mkdirSync(paths.database)
      writeFileSync(join(paths.database, 'CURRENT'), 'MANIFEST-000001\n')
      writeFileSync(join(paths.database, '000003.ldb'), 'no table')
      const { found, setAside } = await report('--home', home, '--yes')
      assert.deepEqual(found, { database: 'damaged' })
      assert.equal(setAside.length, 1)
      assert.equal(existsSync(paths.database), false)
    }))

  it('T31 gives a restored validator its vote back with a consent, whatever guards it finds', () =>
    withHome(1, async (home) => {
      const paths = dataPaths(home)
      await rm(paths.lastSigned)
      // As good as new; then as a repair leaves it that is killed before the mark of the home goes.
      for (let i = 0; i < 2; i++) {
        await markHomeRestored(paths, 'Restored.')
        const { done } = await report('--home', home, '--confirm-block', await lastBlockOf(home), '--yes')
        assert.deepEqual([done, await isHomeMarkedRestored(paths)], [true, false])
        const { wal, lastSigned } = await openDoubleSignGuards(paths, 0)
        await wal.close()
        await lastSigned.close()
      }
    }))

  it('T31 confirms only the last block of a stopped home', () =>
    withHome(1, async (home) => {
      await markHomeRestored(dataPaths(home), 'Restored.')
      const confirm = (block: string) =>
        runCommand(['repair', '--home', home, '--confirm-block', block, '--yes'])
      assertFails(await confirm('0'), 'usage', '--confirm-block')
      assertFails(await confirm('0-00000000'), 'other-block')
      assert.ok(await isHomeMarkedRestored(dataPaths(home)))
      const block = await lastBlockOf(home)
      assert.equal((await confirm(block.toUpperCase())).exitCode, 0)
      assert.ok(!(await isHomeMarkedRestored(dataPaths(home))))
    }))
})
