/** One inventory and one check behind `backup`, `restore`, `repair`, `db check` and `doctor`. */

import { strict as assert } from 'node:assert'
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { cp } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import type { CommandContext } from '../../../apps/cli/context.ts'
import { checkBackup, checkHomeFiles } from '../../../apps/cli/doctor/files.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { publicKeyOf } from '../../../core/crypto/signatures.ts'
import type { ValidatorCard } from '../../../node/home/card.ts'
import { dataPaths, readHome } from '../../../node/home/home.ts'
import { loadHomeNote } from '../../../node/home/notes.ts'
import { signCard } from '../../../node/keys/files/cards.ts'
import { addKeySet, destroyKeySets } from '../../../node/keys/files/key-sets.ts'
import { deriveTrusteeSigningKey } from '../../../node/keys/trustee-secrets.ts'
import { loadHomeFacts } from '../../../node/monitoring/health/home-facts.ts'
import { listOperatorTasks } from '../../../node/monitoring/health/operator-tasks.ts'
import { backupHome } from '../../../node/offline/backup.ts'
import { encodeBackupManifest, loadBackupManifest, syncAndHashFiles } from '../../../node/offline/manifest.ts'
import { deleteOldBackups, formatDatedBackupName } from '../../../node/offline/rotation.ts'
import { openDecryptionRecords } from '../../../node/safety/trustee-decryptions.ts'
import { openChainDatabase } from '../../../storage/level-database.ts'
import { memoize } from '../../support/basics/memoize.ts'
import { privateKeyOf } from '../../support/basics/parties.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { assertFails, assertLacks, assertShows, exits, failure } from '../../support/doors/outcomes.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'
import { lastBlockOf } from '../../support/processes/last-block.ts'
import { releasedFiles } from '../../support/releases/old-database.ts'
import { RELEASE_NAMES } from '../../support/releases/released.ts'
import { flipCertificateBit } from '../../support/storage/damaged-blocks.ts'
import { aWorkingHome } from '../../support/storage/stored-home.ts'

interface Scene {
  readonly height: number
  at(path: string): string
  /** Runs a command line, in which `./` begins the paths of the scene. */
  run(line: string): Promise<CommandRun>
  /** The same for a command that must succeed. */
  done(line: string): Promise<CommandRun>
  write(path: string, text: string): void
}

let models = ''
before(() => {
  models = mkdtempSync(join(tmpdir(), 'psephos-test-'))
})
after(() => rmSync(models, { recursive: true, force: true }))

/** Makes the home for a number of validators once. Each test gets a copy. */
const modelHome = memoize(String, async (validators: number) => {
  const path = join(models, `${validators}`)
  return { path, height: (await aWorkingHome(path, validators)).height }
})

function withScene(validators: number, use: (scene: Scene) => Promise<void>): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const at = (path: string): string => join(directory, path)
    const run: Scene['run'] = (line) =>
      runCommand(line.split(' ').map((word) => word.replace(/^\.\//, at('/'))))
    const done: Scene['done'] = async (line) => {
      const ran = await run(line)
      assert.equal(ran.exitCode, 0, `${line}: ${ran.stderr}`)
      return ran
    }
    const write: Scene['write'] = (path, text) => {
      mkdirSync(dirname(at(path)), { recursive: true })
      writeFileSync(at(path), text, { mode: 0o600 })
    }
    const { path, height } = await modelHome(validators)
    await cp(path, at('home'), { recursive: true })
    await use({ height, at, run, done, write })
  })
}

/** Flips a bit of an old block's certificate, which a node does not read at its start. */
async function rot(home: string): Promise<void> {
  const database = await openChainDatabase(dataPaths(home).database)
  await flipCertificateBit(database, 2)
  await database.close()
  for (const name of ['LOG', 'LOG.old', 'LOCK']) rmSync(join(dataPaths(home).database, name), { force: true })
}

const DOCTOR = {
  signal: () => new AbortController().signal,
  progress: () => undefined,
} as unknown as CommandContext
const ANY_OWNER = { network: undefined, peerId: undefined }
const DAY_MS = 86_400_000

describe('the check of a home', () => {
  it('finds one flipped bit of an old block in all five commands, and a restore still saves the keys', () =>
    withScene(1, async ({ at, run, done, height }) => {
      await done('backup --home ./home --out ./good')
      assert.match((await checkBackup(at('good'), ANY_OWNER, DOCTOR)).text, /read back whole/)
      // An earlier release made this backup of the damaged home.
      cpSync(at('good'), at('bad'), { recursive: true })
      rmSync(at('bad/backup.json'))
      for (const home of ['home', 'bad']) await rot(at(home))
      const manifest = { ...(await loadBackupManifest(at('good'))), files: await syncAndHashFiles(at('bad')) }
      writeFileSync(at('bad/backup.json'), encodeBackupManifest(manifest))

      const why = /no quorum signed block 2/
      for (const line of [
        'db check --home ./home',
        'backup --home ./home --out ./next',
        'restore ./bad --home ./new',
      ]) {
        const { exitCode, stderr } = await run(line)
        assert.deepEqual([exitCode, why.test(stderr)], [1, true], stderr)
      }
      assertShows((await checkBackup(at('bad'), ANY_OWNER, DOCTOR)).text, why)
      const repair = await run('repair --home ./home --yes')
      assertShows(repair.stdout, 'block 2', 'psephos restore')
      assertFails(repair, 'only-copy')
      assert.deepEqual(readdirSync(at('.')).sort(), ['bad', 'good', 'home'])
      const note = await loadHomeNote(at('home'), 'backup')
      assert.deepEqual(
        [note?.good?.place, note?.good?.height, note?.failed?.isDamage],
        [at('good'), height, true],
      )

      assertShows((await run('restore ./bad --home ./new')).stderr, '--without-chain')
      assertShows((await done('restore ./bad --home ./new --without-chain')).stdout, '--confirm-block 0-')
      assert.deepEqual(readFileSync(at('new/keys/trustee.seed')), readFileSync(at('home/keys/trustee.seed')))
    }))

  it("takes the only validator's damaged block from a backup, if the operator agrees", () =>
    withScene(1, async ({ at, run, done }) => {
      await done('backup --home ./home --out ./good')
      await rot(at('home'))
      await exits(run('repair --home ./home --backup ./good'), 0)
      assert.equal((await run('db check --home ./home')).exitCode, 1)

      await done('repair --home ./home --backup ./good --yes')
      await done('db check --home ./home')
      assert.deepEqual(
        readdirSync(at('home/data')).filter((name) => /unpacked|aside/.test(name)),
        [],
      )
    }))

  it('makes a task of a backup that is deleted, but not of one whose disk is replaced or hidden', () =>
    withScene(1, async ({ at, done }) => {
      const texts = async (): Promise<string> =>
        listOperatorTasks(undefined, await loadHomeFacts(await readHome(at('home'))), Date.now())
          .map(({ text }) => text)
          .join()
      mkdirSync(at('disk/backups'), { recursive: true })
      await done('backup --home ./home --out ./disk/backups/one')
      const isLocal = (await loadHomeNote(at('home'), 'backup'))!.good!.directoryIds!.length > 0
      const gone = isLocal ? /no longer in .*one/ : /^(?!.*no longer)/
      assert.doesNotMatch(await texts(), /no longer/)

      // An empty mount point or a private folder of a sandbox has the same path, and is another directory.
      renameSync(at('disk'), at('unplugged'))
      mkdirSync(at('disk'))
      assert.doesNotMatch(await texts(), /no longer/)
      rmSync(at('disk'), { recursive: true })
      renameSync(at('unplugged'), at('disk'))

      for (const path of ['disk/backups/one/backup.json', 'disk/backups/one', 'disk/backups']) {
        rmSync(at(path), { recursive: true })
        assertShows(await texts(), gone)
      }
    }))

  for (const [what, damage] of [
    ['cut short', (table: string) => truncateSync(table, 3000)],
    ['overwritten', (table: string) => writeFileSync(table, readFileSync(table).fill(0))],
  ] as const)
    it(`stops a node for good whose table is ${what}, and repair mends it`, () =>
      withScene(4, async ({ at, run, done }) => {
        const table = readdirSync(at('home/data/chain')).find((name) => name.endsWith('.ldb'))
        damage(at(`home/data/chain/${table}`))
        const start = await run('start --home ./home --log-level silent')
        assert.equal(start.exitCode, 1)
        assertFails(start, 'storage-damaged', 'psephos repair --home')
        assertFails(await run('backup --home ./home --out ./copy'), 'storage-damaged')
        assertShows((await done('repair --home ./home --yes')).stdout, 'chain.set-aside', 'psephos start')
        assert.equal((await loadHomeNote(at('home'), 'backup'))?.failed, undefined)
      }))

  it('sees that a lone validator has lost its last blocks, and names a backup that has them', () =>
    withScene(1, async ({ at, run, done, height }) => {
      await done('backup --home ./home --out ./copy')
      const log = readdirSync(at('home/data/chain')).find((name) => name.endsWith('.log'))
      truncateSync(at(`home/data/chain/${log}`), 0)
      assertFails(await run('db check --home ./home'), 'storage-damaged', `${height - 1} to ${height}`)
      const { loss, next } = JSON.parse((await run('repair --home ./home --yes --json')).stdout)
      assert.deepEqual([loss.after, loss.upTo], [height - 2, height])
      assert.equal(next[0], `psephos restore ${at('copy')} --home NEW`)
      rmSync(at('home/data'), { recursive: true })
      assertFails(await run('backup --home ./home --out ./next-night'), 'storage-missing')
      await exits(run('repair --home ./home'), 1, failure('others-too-few', `psephos restore ${at('copy')}`))
    }))

  it('T31 does not take one of four validators for a new one after it has lost data/', () =>
    withScene(4, async ({ at, done }) => {
      await done('backup --home ./home --out ./copy')
      rmSync(at('home/data'), { recursive: true })
      await done('repair --home ./home --yes')
      assert.ok(existsSync(dataPaths(at('home')).restored))
    }))

  it('opens encrypted keys only with the passphrase, and takes a damaged one from a backup', () =>
    withScene(4, async ({ at, run, done, write }) => {
      write('home/secret', 'a passphrase for tests\n')
      write('wrong', 'another long passphrase\n')
      await done('keys protect --home ./home --new-passphrase-file ./home/secret')
      const opened = '--passphrase-file ./home/secret'
      assertFails(await run('backup --home ./home --into ./all --keep 1'), 'passphrase-missing')
      assertFails(await run('backup --home ./home --out ./no --passphrase-file ./wrong'), 'passphrase-wrong')
      await done(`backup --home ./home --out ./copy ${opened}`)
      assert.ok(!existsSync(at('copy/secret')))
      const key = readFileSync(at('home/keys/trustee.seed'), 'utf8')
      write(
        'home/keys/trustee.seed',
        key.replace(/(?<="secret":")./, (digit) => (digit === '0' ? '1' : '0')),
      )
      await exits(done('repair --home ./home'), 0)
      assertShows((await run(`backup --home ./home --out ./next ${opened}`)).stderr, 'trustee.seed')
      assertFails(await run(`repair --home ./home ${opened}`), 'file-damaged', at('copy'), '--backup')

      write('home/trustee/forgotten/2031-03.json', '{}')
      const take = `repair --home ./home --backup ./copy --yes ${opened}`
      assertFails(await run(take), 'backup-invalid')
      rmSync(at('home/trustee/forgotten'), { recursive: true })
      await exits(done(take), 0)
      assert.equal(readFileSync(at('home/keys/trustee.seed'), 'utf8'), key)
    }))

  it('takes a lost key from any set of a backup, and never one that keys retire has destroyed', () =>
    withScene(4, async ({ at, run, done, write }) => {
      await done('backup --home ./home --out ./early')
      const [validator, trusteeSeed] = [privateKeyOf('new key'), privateKeyOf('new seed')]
      const signers = [validator, deriveTrusteeSigningKey(trusteeSeed)]
      const [publicKey, trustee] = signers.map((key) => toHex(publicKeyOf(key)))
      const { office, name, addresses, made } = JSON.parse(readFileSync(at('home/card.json'), 'utf8'))
      const card = signCard(
        { office, name, addresses, made, publicKey: publicKey!, trustee: trustee! },
        signers,
      )
      await addKeySet(at('home'), { validator, trusteeSeed }, card as ValidatorCard, undefined)
      await done('backup --home ./home --out ./both')
      await destroyKeySets(at('home'), [0])

      const files = ['card.json', 'keys/validator.key', 'keys/trustee.seed']
      const read = () => files.map((file) => readFileSync(at(`home/${file}`), 'utf8'))
      const kept = read()
      for (const damaged of [
        ['keys/trustee.seed'],
        ['keys/trustee.seed', 'node.yaml'],
        ['keys/trustee.seed', 'card.json'],
        ['keys/trustee.seed', 'keys/validator.key'],
        ['card.json'],
      ]) {
        for (const file of damaged) write(`home/${file}`, '{')
        const { stderr } = await run('repair --home ./home --backup ./early --yes')
        assertFails(stderr, 'backup-invalid')
        await done('repair --home ./home --backup ./both --yes')
        assert.deepEqual(read(), kept, damaged.join())
      }

      rmSync(at('home/card.json'))
      write('home/keys/trustee.seed', '{')
      await done('repair --home ./home --backup ./both --yes')
      assert.deepEqual(read(), kept, 'a missing card comes with its key')

      rmSync(at('home/keys/trustee.seed'))
      appendFileSync(at('both/keys/1/trustee.seed'), 'x')
      assertFails(
        await run('repair --home ./home --backup ./both --yes'),
        'backup-invalid',
        'keys/1/trustee.seed',
      )
    }))

  it('takes the card and both keys of a home that has only ever had these', () =>
    withScene(4, async ({ at, done, write }) => {
      await done('backup --home ./home --out ./copy')
      const files = ['card.json', 'keys/validator.key', 'keys/trustee.seed']
      for (const file of files) write(`home/${file}`, '{')
      await done('repair --home ./home --backup ./copy --yes')
      for (const file of files)
        assert.deepEqual(readFileSync(at(`home/${file}`)), readFileSync(at(`copy/${file}`)))
    }))

  it('T22 finds a deleted record of the trustee by the last backup, after which the trustee asks', () =>
    withScene(4, async ({ at, run, done }) => {
      await done('backup --home ./home --out ./copy')
      assert.deepEqual(await checkHomeFiles(await readHome(at('home'))), [])
      rmSync(at('home/trustee/decrypted.json'))
      const [finding] = await checkHomeFiles(await readHome(at('home')))
      assert.deepEqual([finding?.check, finding?.state], ['health', 'fail'])
      assertShows((await run('backup --home ./home --out ./next')).stderr, 'trustee/decrypted.json')
      await done('repair --home ./home --yes')
      assert.notEqual(await openDecryptionRecords(at('home')).loadRestoredAt(), undefined)
      await done('backup --home ./home --out ./next')
    }))

  for (const release of RELEASE_NAMES)
    it(`passes a home of release ${release}, and its backup`, () =>
      inTemporaryDirectory(async (directory) => {
        const [home, copy] = [
          join(releasedFiles(directory, release), 'town', 'node-1'),
          join(directory, 'copy'),
        ]
        for (const args of [
          ['db', 'check', '--home', home],
          ['backup', '--home', home, '--out', copy],
        ])
          assert.deepEqual(await runCommand(args).then(({ stderr, exitCode }) => exitCode && stderr), 0)
        assert.match((await checkBackup(copy, ANY_OWNER, DOCTOR)).text, /read back whole/)
      }))
})

describe('a backup', () => {
  it('has all that a start needs, and names what it leaves out', () =>
    withScene(4, async ({ at, done, write }) => {
      const kept = ['tls/fullchain.pem', 'translations/a.json', 'setup.json']
      const left = ['node.log', 'city.passphrase', 'trustee/allowed.json', 'keys/network.key.set-aside-1']
      for (const path of [...kept, ...left]) write(`home/${path}`, '{}')
      for (const path of ['private', 'privkey.pem', 'token']) write(path, 'sixteen letters or more')
      symlinkSync(at('private'), at('home/link'))
      symlinkSync(at('privkey.pem'), at('home/privkey.pem'))
      const pages =
        "{ listen: '127.0.0.1:8443', address: 'https://localhost:8443/', certificate: tls/fullchain.pem, key: privkey.pem }"
      appendFileSync(
        at('home/node.yaml'),
        `pages: ${pages}\nhttpListen: 127.0.0.1:9000\nhttpTokenFile: ../token\n`,
      )
      const { skipped, out } = JSON.parse(
        (await done('backup --home ./home --into ./home/copies --json')).stdout,
      )
      assert.deepEqual(skipped, [at('home/link'), at('token')])
      await done('backup --home ./home --out ./second')
      assert.ok(!existsSync(at('second/copies')))
      const { stderr, stdout } = await done(`restore ${out} --home ./elsewhere/home`)
      assertShows(stderr, 'elsewhere/token')
      assertShows(stdout, `psephos setup --home ${at('elsewhere/home')}`)
      for (const path of [...kept, 'privkey.pem']) assert.ok(existsSync(at(`elsewhere/home/${path}`)), path)
      for (const path of [...left, 'link']) assert.ok(!existsSync(at(`elsewhere/home/${path}`)), path)
    }))

  it('stays the good one after a copy without a key, and the operator is told to take the key from it', () =>
    withScene(4, async ({ at, run, done }) => {
      const commands = async (): Promise<string> =>
        listOperatorTasks(undefined, await loadHomeFacts(await readHome(at('home'))), Date.now())
          .map(({ command }) => command)
          .join()
      await done('backup --home ./home --out ./good')
      rmSync(at('home/keys/trustee.seed'))
      await exits(done('backup --home ./home --out ./keyless'), 0)
      assertShows(await commands(), `--backup ${at('good')}`)
      assertShows((await run('repair --home ./home')).stderr, `--backup ${at('good')}`)
      await done('repair --home ./home --backup ./good --yes')
      await done('backup --home ./home --out ./next')
      assertLacks(await commands(), 'repair')
    }))

  it('is made and used with the stored passphrase, which a restored home must be given', () =>
    withScene(1, async ({ at, run, done, write }) => {
      write('home.passphrase', 'a passphrase for tests\n')
      write(
        'home/setup.json',
        JSON.stringify({ service: 'background', way: 'alone', network: 'Votes', backup: at('all') }),
      )
      await done('keys protect --home ./home --new-passphrase-file ./home.passphrase')
      const { out } = JSON.parse((await done('backup --home ./home --into ./all --keep 1 --json')).stdout)
      rmSync(at('home/keys/trustee.seed'))
      await done(`repair --home ./home --backup ${out} --yes`)
      assert.ok(existsSync(at('home/keys/trustee.seed')))

      assert.ok((await run('restore ./all --home ./new')).stderr.includes(`The newest is ${out}`))
      assertShows((await done(`restore ${out} --home ./new`)).stderr, 'passphrase')
      const { stdout } = await done(
        `repair --home ./new --confirm-block ${await lastBlockOf(at('new'))} --yes --json`,
      )
      assert.deepEqual(JSON.parse(stdout).next, [
        `psephos setup --home ${at('new')} --passphrase-file FILE`,
        `psephos backup --home ${at('new')} --into ${at('all')}`,
      ])
    }))

  it('shares unchanged files with the backup before it, but no damaged one, and each restores alone', () =>
    withScene(1, async ({ at, done }) => {
      const place = (day: number): string => at(`all/${formatDatedBackupName(day * DAY_MS)}`)
      const backUp = (day: number) =>
        backupHome({ home: at('home'), out: place(day), now: day * DAY_MS, release: '1' })
      const first = await backUp(1)
      const segment = first.manifest.files.find(({ path }) => path.endsWith('.seg'))!.path
      const countLinks = (day: number, path = segment): number => statSync(join(place(day), path)).nlink
      const second = await backUp(2)
      assert.deepEqual([countLinks(2), countLinks(2, 'node.yaml')], [2, 1])
      assert.deepEqual([first.sharedBytes, second.sharedBytes > 0], [0, true])

      rmSync(place(1), { recursive: true })
      await done(`restore ${place(2)} --home ./new`)
      assert.equal(countLinks(2), 1, 'a home shares no file')

      writeFileSync(join(place(2), segment), readFileSync(join(place(2), segment)).reverse())
      await backUp(3)
      assert.equal(countLinks(3), 1)
    }))

  it('knows its older backups, also after a restore, and keeps the last one with a whole history', () =>
    withScene(1, async ({ at, done }) => {
      const place = (day: number): string => at(`all/${formatDatedBackupName(day * DAY_MS)}`)
      const backUp = (home: string, day: number) =>
        backupHome({ home: at(home), out: place(day), keep: 2, now: day * DAY_MS, release: '1' })
      const listKept = async (home: string): Promise<readonly string[] | undefined> =>
        (await loadHomeFacts(await readHome(at(home)))).keptBackups?.map(({ place }) => place).sort()

      await done('backup --home ./home --out ./elsewhere')
      for (const day of [1, 2, 3]) await backUp('home', day)
      assert.deepEqual(await listKept('home'), [place(2), place(3), at('elsewhere')])
      await done(`restore ${place(3)} --home ./new`)
      const { manifest } = await backUp('new', 4)
      assert.deepEqual(await listKept('new'), [place(3), place(4)])

      const partial = { ...manifest, lacksHistory: true as const, madeAt: new Date(5 * DAY_MS).toISOString() }
      assert.deepEqual(await deleteOldBackups(at('all'), partial, 1), [place(3)])
    }))

  it('deletes only older backups of its own home that it replaces', () =>
    withScene(1, async ({ at, done, write }) => {
      const day = (number: number): string => formatDatedBackupName(number * DAY_MS)
      const backUp = async (number: number, keep = 2): Promise<readonly string[]> => {
        const options = {
          home: at('home'),
          out: at(`all/${day(number)}`),
          keep,
          now: number * DAY_MS,
          release: '1',
        }
        return (await backupHome(options)).deleted.map((path) => basename(path))
      }
      for (const path of [`${day(0)}/notes`, `${day(0)}.new-abcdef/half`, 'mine/notes'])
        write(`all/${path}`, '')
      assert.deepEqual([await backUp(1), await backUp(2), await backUp(3)], [[], [], [day(1)]])
      assert.deepEqual(readdirSync(at('all')).sort(), [day(0), day(2), day(3), 'mine'])

      for (const path of ['data', 'last-backup.json']) rmSync(at(`home/${path}`), { recursive: true })
      assert.deepEqual(await backUp(4, 1), [], 'the older ones have more blocks')
      const { next } = JSON.parse((await done(`restore ./all/${day(4)} --home ./new --json`)).stdout)
      assert.equal(next[0], `psephos restore ${at(`all/${day(3)}`)} --home NEW`)
      rmSync(at('home/keys/trustee.seed'))
      assert.deepEqual(await backUp(5, 1), [], 'the older ones have the seed')
      assertShows((await done(`restore ./all/${day(5)} --home ./keyless`)).stderr, 'trustee.seed')
    }))
})
