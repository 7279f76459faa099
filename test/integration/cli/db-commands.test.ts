import { strict as assert } from 'node:assert'
import { existsSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { subjectOf } from '../../../core/ledger/blocks/election-index.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { BUCKET, buildBucketKey, encodeUint64 } from '../../../storage/buckets.ts'
import { openLevelDatabase } from '../../../storage/level-database.ts'
import { buildLocationKey } from '../../../storage/segments.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { assertFails, assertShows, exits } from '../../support/doors/outcomes.ts'
import { runCommand } from '../../support/processes/command-line.ts'
import { aStoredHome } from '../../support/storage/stored-home.ts'

type Report = Readonly<Record<string, unknown>>

/** A home with an election in its database. */
function withHome(
  use: (home: string, made: Awaited<ReturnType<typeof aStoredHome>>) => Promise<void>,
): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const home = join(directory, 'home')
    await use(home, await aStoredHome(home))
  })
}

async function db(command: string, home: string): Promise<Report> {
  const run = await runCommand(['db', command, '--home', home, '--json'])
  assert.equal(run.exitCode, 0, run.stderr)
  return JSON.parse(run.stdout) as Report
}

describe('psephos db', () => {
  it('reads everything of a sound database, and says how much there is of what', () =>
    withHome(async (home, { height }) => {
      assert.deepEqual(await db('check', home), { ok: true, height })
      const { ballots, elections, bytes, kinds, growth } = await db('stat', home)
      assert.deepEqual([ballots, elections], [4, 1])
      const { blocks, state } = kinds as Readonly<Record<string, number>>
      assert.ok(
        Number(blocks) > 1000 && Number(state) > 1000 && Number(bytes) > Number(blocks) + Number(state),
      )
      assert.ok((growth as { bytesPerDay: number }).bytesPerDay > 0)
      assertShows((await runCommand(['db', 'stat', '--home', home])).stdout, 'ballots 4')
    }))

  for (const command of ['stat', 'compact'])
    it(`${command} succeeds if a file is deleted while the database is measured`, () =>
      withHome(async (home) => {
        // Like a file that LevelDB has just deleted, a dead link is listed but has no size.
        symlinkSync('gone', join(dataPaths(home).database, 'merged'))
        const { bytes, after } = await db(command, home)
        assert.ok(Number(bytes ?? after) > 1000)
      }))

  for (const command of ['stat', 'compact'])
    it(`${command} reports a storage failure if the database's directory cannot be listed`, () =>
      withHome(async (home) => {
        const { database } = dataPaths(home)
        rmSync(database, { recursive: true })
        writeFileSync(database, '')
        const { stdout, stderr } = await runCommand(['db', command, '--home', home, '--json'])
        assertFails(stdout + stderr, 'storage-failed')
      }))

  it('frees the room of what was removed', () =>
    withHome(async (home) => {
      const database = await openLevelDatabase(dataPaths(home).database)
      const key = Uint8Array.of(200)
      for (let at = 0; at < 8; at++) {
        const value = Uint8Array.from({ length: 1 << 20 }, (_, index) => (index * index * (at + 1)) >> 3)
        await database.write([{ type: 'put', key: Uint8Array.of(200, at), value }])
      }
      await database.write(
        Array.from({ length: 8 }, (_, at) => ({ type: 'remove', key: Uint8Array.of(...key, at) })),
      )
      await database.close()
      const { before, after, freed } = await db('compact', home)
      assert.equal(Number(before) - Number(after), freed)
      assert.ok(Number(freed) > 100_000, `${freed} bytes`)
      await db('check', home)
    }))

  for (const [what, keyOf, why] of [
    ['a block in the middle', () => buildLocationKey(3), 'height 3'],
    [
      'an entry of the index of elections',
      (uuid: string) => buildBucketKey(BUCKET.subject, subjectOf(uuid), encodeUint64(1)),
      'block 1',
    ],
  ] as const)
    it(`finds ${what} that is gone, and names the command that mends it`, () =>
      withHome(async (home, { uuid }) => {
        const { database: path } = dataPaths(home)
        const database = await openLevelDatabase(path)
        await database.write([{ type: 'remove', key: keyOf(uuid) }])
        await database.close()
        const run = await runCommand(['db', 'check', '--home', home])
        assert.equal(run.exitCode, 1)
        assertFails(run, 'storage-damaged', 'psephos repair --home')
        assertShows(run.stderr, why)
        const repair = await runCommand(['repair', '--home', home, '--yes'])
        assert.equal(repair.exitCode, 0, repair.stderr)
        assert.ok(!existsSync(path))
      }))

  it('and a second backup report a table whose damage would make LevelDB end the process', () =>
    withHome(async (home) => {
      const backUp = (name: string) => runCommand(['backup', '--home', home, '--out', join(home, '..', name)])
      assert.equal((await backUp('first')).exitCode, 0)
      assert.equal((await backUp('second')).exitCode, 0)
      assert.equal((await runCommand(['restore', `${home}/../second`, '--home', `${home}-new`])).exitCode, 0)
      const { database } = dataPaths(home)
      const table = join(database, readdirSync(database).find((name) => name.endsWith('.ldb'))!)
      const bytes = readFileSync(table)
      // The first key is the schema's bucket with a tag of eight bytes. Its length becomes 1.
      bytes[bytes.indexOf(Uint8Array.of(0, 9, 4, BUCKET.schemaVersion)) + 1]! ^= 8
      writeFileSync(table, bytes)
      for (const { stderr } of [await backUp('third'), await runCommand(['db', 'check', '--home', home])])
        assertFails(stderr, 'storage-damaged', '.ldb', 'psephos repair --home')
      await exits(runCommand(['repair', '--home', home, '--yes']), 0)
    }))

  it('tells all that is damaged, each fault once', () =>
    withHome(async (home, { uuid, height }) => {
      const remove = async (...keys: readonly Uint8Array[]): Promise<void> => {
        const database = await openLevelDatabase(dataPaths(home).database)
        await database.write(keys.map((key) => ({ type: 'remove', key })))
        await database.close()
      }
      await remove(
        buildLocationKey(3),
        buildLocationKey(5),
        buildBucketKey(BUCKET.subject, subjectOf(uuid), encodeUint64(1)),
      )
      const run = await runCommand(['db', 'check', '--home', home])
      assert.equal(run.exitCode, 1)
      assert.deepEqual(run.stdout.trim().split('\n'), [
        'the index of elections does not have block 1',
        'the block of height 3 is missing',
        'the block of height 5 is missing',
      ])
      assertFails(run, 'storage-damaged', 'psephos repair --home')
      const report = JSON.parse(
        (await runCommand(['db', 'check', '--home', home, '--json'])).stdout,
      ) as Report
      assert.deepEqual([report.ok, report.height, report.count], [false, height, 3])
    }))

  it('lets a running home alone, and a backup, and a home without a database', () =>
    withHome(async (home) => {
      const user = await openLevelDatabase(dataPaths(home).database)
      const copy = join(home, '..', 'copy')
      await runCommand(['backup', '--home', home, '--out', copy])
      for (const command of ['check', 'stat', 'compact']) {
        const run = await runCommand(['db', command, '--home', home])
        assertFails(run, 'home-in-use')
        assertFails(await runCommand(['db', command, '--home', copy]), 'home-missing')
      }
      await user.close()
      assert.equal((await runCommand(['restore', copy, '--home', join(home, '..', 'restored')])).exitCode, 0)
    }))
})
