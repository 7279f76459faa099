import { strict as assert } from 'node:assert'
import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { decodeBackupManifest } from '../../../node/offline/manifest.ts'
import { openDecryptionRecords } from '../../../node/safety/trustee-decryptions.ts'
import { openLevelDatabase } from '../../../storage/level-database.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { assertFails, assertShows, type Expected, exits } from '../../support/doors/outcomes.ts'
import { runCommand } from '../../support/processes/command-line.ts'
import { lastBlockOf } from '../../support/processes/last-block.ts'
import { aStoredHome, aWorkingHome } from '../../support/storage/stored-home.ts'

describe('psephos backup', () => {
  it('copies a home whose database is in use, and says of which height the copy is', () =>
    inTemporaryDirectory(async (directory) => {
      const [home, out] = [join(directory, 'home'), join(directory, 'copies', 'copy')]
      const { height, networkId } = await aStoredHome(home)
      const user = await openLevelDatabase(dataPaths(home).database)
      const run = await runCommand(['backup', '--home', home, '--out', out, '--json'])
      assert.equal(run.exitCode, 0, run.stderr)
      const report = JSON.parse(run.stdout) as Readonly<Record<string, unknown>>
      assert.deepEqual([report.ok, report.height, report.network], [true, height, toHex(networkId)])
      const manifest = unwrap(decodeBackupManifest(readFileSync(join(out, 'backup.json'))))
      const paths = manifest.files.map(({ path }) => path)
      for (const path of ['genesis.json', 'node.yaml', 'peer-id', 'keys/validator.key', 'data/chain/CURRENT'])
        assert.ok(paths.includes(path), path)
      assert.ok(!paths.some((path) => /last-signed|journal|LOG|LOCK/.test(path)))
      for (const path of paths.filter((one) => !one.startsWith('data/')))
        assert.equal(statSync(join(out, path)).mode & 0o77, 0, `${path} is its owner's alone`)
      assert.deepEqual(readdirSync(join(directory, 'copies')), ['copy'], 'nothing is left beside it')
      assert.deepEqual(readdirSync(dataPaths(home).data).sort(), ['chain', 'journal', 'last-signed'])
      await user.close()
    }))

  it('saves the keys before there is a chain, and even before there is a network', () =>
    inTemporaryDirectory(async (directory) => {
      const [city, town] = [join(directory, 'city'), join(directory, 'town')]
      await runCommand(['testnet', town, '--validators', '4'])
      const listen = ['--listen', '/ip4/127.0.0.1/tcp/7001', '--unencrypted']
      await runCommand(['init', '--home', city, '--name', 'City', ...listen])
      for (const [home, vote, next] of [
        [join(town, 'node-1'), 'waits', []],
        [city, 'joins', 'psephos genesis join'],
      ] as const) {
        const [copy, again] = [`${home}-copy`, `${home}-again`]
        await exits(runCommand(['backup', '--home', home, '--out', copy]), 0)
        assertFails(
          await runCommand(['genesis', 'join', '--home', copy, join(town, 'genesis.json')]),
          'home-missing',
        )
        assertShows((await runCommand(['restore', copy, '--home', again])).stdout, next)
        const report = await runCommand(['restore', copy, '--home', `${again}-too`, '--json'])
        assert.deepEqual([JSON.parse(report.stdout).height, JSON.parse(report.stdout).vote], [0, vote])
        const seed = join('keys', 'trustee.seed')
        assert.deepEqual(readFileSync(join(again, seed)), readFileSync(join(home, seed)))
        assert.deepEqual(
          readdirSync(dataPaths(again).data),
          ['restored'],
          'T31 the original may have voted since',
        )
      }
    }))

  it('writes over nothing, and makes no backup of a directory that is no home', () =>
    inTemporaryDirectory(async (directory) => {
      const [home, out] = [join(directory, 'town', 'node-1'), join(directory, 'copy')]
      await runCommand(['testnet', join(directory, 'town'), '--validators', '1'])
      const backup = ['backup', '--home', home, '--out', out]
      assertFails(await runCommand(['backup', '--home', out, '--out', home]), 'home-missing')
      await mkdir(out)
      writeFileSync(join(out, 'precious'), 'mine')
      assertFails(await runCommand(backup), 'file-exists')
      assert.deepEqual(readdirSync(directory).sort(), ['copy', 'town'])
      assert.deepEqual(readdirSync(out), ['precious'])
    }))

  it('removes what a backup left that was killed', () =>
    inTemporaryDirectory(async (directory) => {
      const home = join(directory, 'home')
      await aStoredHome(home)
      const { data } = dataPaths(home)
      await mkdir(join(data, 'backup-999999999'))
      const run = await runCommand(['backup', '--home', home, '--out', join(directory, 'copy')])
      assert.equal(run.exitCode, 0, run.stderr)
      assert.deepEqual(readdirSync(data).sort(), ['chain', 'journal', 'last-signed'])
    }))
})

describe('psephos restore', () => {
  it('T22 brings back what the trustee had decrypted, and has it ask about elections that closed since', () =>
    inTemporaryDirectory(async (directory) => {
      const [town, copy, restored] = [
        join(directory, 'town'),
        join(directory, 'copy'),
        join(directory, 'new'),
      ]
      const home = join(town, 'node-1')
      await aWorkingHome(home, 1)
      const one = { network: 'aa', election: 'xVDErXArD7asnG', trustee: 'bb', kind: 'tally' } as const
      await openDecryptionRecords(home).recordDecryption({
        ...one,
        hash: 'cc',
        voters: 7,
        at: '2026-01-01T00:00:00.000Z',
      })
      // This one does not fit the shared file.
      const later = { ...one, election: 'WnyhTPYF4WmyKH', hash: 'c'.repeat(4 << 20), voters: 7, at: '' }
      await openDecryptionRecords(home).recordDecryption(later)
      const answers = {
        network: 'aa',
        election: one.election,
        trustee: 'bb',
        draft: 'dd',
        attempt: 1,
        steps: { share: 'ee' },
      }
      await openDecryptionRecords(home).saveCeremonyRecord(255, answers)
      assert.equal((await runCommand(['backup', '--home', home, '--out', copy])).exitCode, 0)
      const before = Date.now()
      const run = await runCommand(['restore', copy, '--home', restored])
      assert.equal(run.exitCode, 0, run.stderr)
      const decryptions = openDecryptionRecords(restored)
      assert.equal((await decryptions.loadDecryption(one))?.hash, 'cc')
      assert.equal((await decryptions.loadDecryption(later))?.voters, 7)
      assert.deepEqual(await decryptions.loadCeremonyRecord(255, one), answers)
      assert.ok(((await decryptions.loadRestoredAt()) ?? 0) >= before)
      assert.equal(await openDecryptionRecords(home).loadRestoredAt(), undefined)
    }))

  it('T31 makes a home of a backup, with the chain as it was and a validator that has no vote yet', () =>
    inTemporaryDirectory(async (directory) => {
      const [home, copy, restored] = ['home', 'copy', 'restored'].map((name) => join(directory, name)) as [
        string,
        string,
        string,
      ]
      const { height } = await aStoredHome(home)
      assert.equal((await runCommand(['backup', '--home', home, '--out', copy])).exitCode, 0)
      const run = await runCommand(['restore', copy, '--home', restored, '--json'])
      assert.equal(run.exitCode, 0, run.stderr)
      const report = JSON.parse(run.stdout) as Readonly<Record<string, unknown>>
      assert.deepEqual([report.height, report.vote], [height, 'waits'])
      for (const name of ['genesis.json', 'node.yaml', 'keys/validator.key'])
        assert.deepEqual(readFileSync(join(restored, name)), readFileSync(join(home, name)))
      assert.deepEqual(readdirSync(dataPaths(restored).data).sort(), ['chain', 'restored'])
      assert.deepEqual(readdirSync(directory).sort(), ['copy', 'home', 'restored'])
      await exits(runCommand(['repair', '--home', restored]), 0)
      const taken = await runCommand(['restore', copy, '--home', home])
      assertFails(taken, 'file-exists')
    }))

  it('refuses a backup that is none, or that lost or changed a single byte, and leaves nothing', () =>
    inTemporaryDirectory(async (directory) => {
      const [home, copy, restored] = ['home', 'copy', 'restored'].map((name) => join(directory, name)) as [
        string,
        string,
        string,
      ]
      await aStoredHome(home)
      await runCommand(['backup', '--home', home, '--out', copy])
      const refused = async (why: Expected): Promise<void> => {
        const run = await runCommand(['restore', copy, '--home', restored])
        assert.equal(run.exitCode, 1)
        assertFails(run, 'backup-invalid')
        assertShows(run.stderr, why)
        assert.deepEqual(readdirSync(directory).sort(), ['copy', 'home'])
      }
      const tables = readdirSync(join(copy, 'data', 'chain')).filter((name) => name.endsWith('.ldb'))
      for (const path of ['genesis.json', 'keys/validator.key', `data/chain/${tables[0]}`]) {
        const bytes = readFileSync(join(copy, path))
        writeFileSync(
          join(copy, path),
          bytes.map((byte, at) => (at === bytes.length >> 1 ? byte ^ 1 : byte)),
        )
        await refused(path)
        rmSync(join(copy, path))
        await refused(path)
        writeFileSync(join(copy, path), bytes)
      }
      const manifest = readFileSync(join(copy, 'backup.json'), 'utf8')
      writeFileSync(join(copy, 'backup.json'), manifest.replace(/"height": \d+/, '"height": 3'))
      await refused('backup.json')
      writeFileSync(join(copy, 'backup.json'), manifest.replace('"genesis.json"', '"../genesis.json"'))
      await refused('backup.json')
      rmSync(join(copy, 'backup.json'))
      await refused('backup.json')
    }))

  it('says what a lone validator loses, and repair consents to that', () =>
    inTemporaryDirectory(async (directory) => {
      const [home, copy, restored] = ['home', 'copy', 'restored'].map((name) => join(directory, name)) as [
        string,
        string,
        string,
      ]
      const { height } = await aStoredHome(home, 1)
      await runCommand(['backup', '--home', home, '--out', copy])
      assertShows(
        (await runCommand(['restore', copy, '--home', restored])).stdout,
        '--peer ADDRESS',
        `--confirm-block ${height}-`,
      )
      const repair = await runCommand([
        'repair',
        '--home',
        restored,
        '--confirm-block',
        await lastBlockOf(restored),
        '--yes',
      ])
      assert.equal(repair.exitCode, 0, repair.stderr)
      assertShows(repair.stdout, `height ${height}`)
      assert.deepEqual(readdirSync(dataPaths(restored).data).sort(), ['chain', 'journal', 'last-signed'])
    }))
})
