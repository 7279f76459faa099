import assert from 'node:assert/strict'
import { chmod, mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { CommandContext } from '../../../apps/cli/context.ts'
import { BACKUP_FOLDER_BYTES_MAX } from '../../../apps/cli/limits.ts'
import { wildcardAddresses } from '../../../apps/cli/ports.ts'
import { arrangeBackup } from '../../../apps/cli/setup/daily-backup.ts'
import { buildInvitation } from '../../../apps/cli/setup/invite.ts'
import { portOf } from '../../../apps/cli/setup/settings.ts'
import { requireVersion, startBackups, stopBackups, writeUnit } from '../../../apps/cli/setup/systemd.ts'
import { createOfficeKey } from '../../../apps/office/founding/officer-keys.ts'
import { encodeReply, fingerprintOfCards } from '../../../apps/office/founding/reply.ts'
import { isVacancy } from '../../../client/governance/vacancy.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { interleaveValidatorAddresses, listValidatorPageUrls } from '../../../network/page-addresses.ts'
import { derivePeerName } from '../../../network/peers/peer-id.ts'
import { isHomeWithoutGenesis, readHome, readSettings } from '../../../node/home/home.ts'
import { loadKey } from '../../../node/keys/files/key-files.ts'
import { readHttpToken } from '../../../node/keys/private-file.ts'
import { decodeTrusteeRoots } from '../../../node/keys/trustee-months.ts'
import { chooseOtherHosts } from '../../../node/web-host/hosts.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import {
  assertFails,
  assertShows,
  type Expected,
  exits,
  failure,
  naming,
} from '../../support/doors/outcomes.ts'
import { aPerson, runCommand } from '../../support/processes/command-line.ts'
import { reservePorts } from '../../support/processes/ports.ts'
import { HERE, startNode } from '../../support/processes/processes.ts'

const setup = (home: string, words: string): ReturnType<typeof runCommand> =>
  runCommand(['setup', ...words.split(' '), '--home', home, '--service', 'none', '--json'])

const answers = async (name: string): Promise<string> =>
  `--name ${name} --domain ${name}.example --port ${await reservePorts(1)} --tls proxy --backup none --yes`

async function refuses(home: string, words: string, message: Expected): Promise<void> {
  const { exitCode, stderr } = await setup(home, words)
  assert.notEqual(exitCode, 0, words)
  assertShows(stderr, message)
}

describe('psephos setup', () => {
  it('asks, repeats a question after a bad answer, and leaves the offices vacant', () =>
    inTemporaryDirectory(async (directory) => {
      const [home, nights] = [join(directory, 'node'), join(directory, '100% nights')]
      const person = aPerson(
        ...'alone Votes Athens https://a.example/ a.example proxy no'.split(' '),
        nights,
        'yes',
      )
      const words = ['setup', '--home', home, '--service', 'none', '--port', `${await reservePorts(1)}`]
      const { stdout } = await runCommand(words, '', person)
      const daily = `backup --home ${home} --into "${nights}" --keep 7 --passphrase-file ${home}.passphrase`
      assert.ok(stdout.includes(`  0 3 * * * psephos ${daily.replace('%', '\\%')}\n`))
      assert.ok(stdout.includes(`${home}.passphrase, in plain text`))
      const [first, ...more] = await readdir(nights)
      for (const file of ['keys/trustee.seed', 'setup.json'])
        assert.deepEqual(await readFile(join(nights, first!, file)), await readFile(join(home, file)))
      assert.deepEqual(more, [])
      const again = await runCommand(['setup', '--home', home], '', aPerson())
      assert.deepEqual([again.exitCode, again.stdout.includes('backup')], [0, false])
      const { genesis, settings } = await readHome(home)
      assert.deepEqual(settings.listen, wildcardAddresses(portOf(settings)).peers)
      assertShows(genesis.validators[0]!.addresses[0]!, '/dns/a.example/tcp/')
      assert.ok([...genesis.administrators, ...genesis.registrars].every(isVacancy))
      assert.equal((await stat(`${home}.passphrase`)).mode & 0o777, 0o600)
    }))

  it('writes nothing for a preview or a bad answer', () =>
    inTemporaryDirectory(async (directory) => {
      const good = `alone --network Votes ${await answers('a')}`
      const bad: readonly (readonly [string, Expected])[] = [
        [good.replace(' --yes', ''), failure('not-confirmed')],
        ['alone --yes', failure('usage', '--network')],
        [`${good} --tls acme`, failure('usage', '--agree-terms')],
        [`${good} --tls none`, failure('usage', 'TLS')],
        [`${good} --email a@a.example`, failure('usage', '--email', '--tls')],
        [
          `${good} --tls own --certificate missing --certificate-key missing`,
          failure('certificate', 'missing'),
        ],
        [`${good} --port 8080`, failure('usage', 8080)],
        [`${good} --domain 0.0.0.0`, /that others can reach/],
        [`${good} --tls acme --agree-terms --acme-trust missing`, failure('usage', 'missing')],
        [`${good} --passphrase-store tpm`, failure('usage', '--service systemd')],
        [`${good} --card x`, failure('usage', '--card')],
        [`${good} --notice 2000000`, failure('usage', '--notice')],
        [`${good} --backup ${directory}/node/nights`, failure('usage', 'nights')],
        [`${good} --backup ${directory}`, failure('usage', 'node.passphrase')],
        [`${good} --backup ${directory}/a"b`, /without control characters/],
        [
          `${good} --backup ${`${directory}/`.padEnd(BACKUP_FOLDER_BYTES_MAX + 1, 'a/')}`,
          failure('usage', 1024),
        ],
        [`${good} --live-copy /dns/copy.example/tcp/7000`, failure('usage', '/p2p/')],
      ]
      for (const [words, message] of bad) await refuses(join(directory, 'node'), words, message)
      assert.deepEqual(await readdir(directory), [])
    }))

  it('keeps keys, card and network when it runs again, and stores only the right passphrase', () =>
    inTemporaryDirectory(async (directory) => {
      const [home, given] = [join(directory, 'node'), join(directory, 'given')]
      const words = `alone --network Votes ${await answers('a')}`
      await setup(home, words)
      const key = await readFile(join(home, 'keys/validator.key'))
      assert.equal((await setup(home, `${words} --pages-listen 127.0.0.1:8081`)).exitCode, 0)
      assert.equal((await readSettings(home)).pages?.listen, '127.0.0.1:8081')
      await refuses(home, '--domain b.example', /would change its card/)
      await refuses(home, '--network Other', /already belongs/)
      await refuses(home, 'join', /already belongs/)
      const passphrase = await readFile(`${home}.passphrase`)
      await writeFile(given, 'not the passphrase')
      await refuses(home, `--passphrase-file ${given}`, /rename that file/)
      await rm(`${home}.passphrase`)
      await refuses(home, `--passphrase-file ${given}`, failure('passphrase-wrong'))
      await writeFile(given, passphrase)
      assert.equal((await setup(home, `--passphrase-file ${given}`)).exitCode, 0)
      assert.deepEqual(await readFile(join(home, 'keys/validator.key')), key)
    }))

  it('says in a dry run what it would change, and changes that once', () =>
    inTemporaryDirectory(async (directory) => {
      const [home, token] = [join(directory, 'node'), join(directory, 'token')]
      const changesOf = async (words: string): Promise<readonly string[]> => {
        const { changed, changes } = JSON.parse((await setup(home, words)).stdout)
        assert.equal(changed, changes.length > 0)
        return changes
      }
      const converges = async (words: string, changes: readonly string[]): Promise<void> => {
        for (const run of [`${words} --dry-run`, words]) assert.deepEqual(await changesOf(run), changes)
        for (const run of [`${words} --dry-run`, words]) assert.deepEqual(await changesOf(run), [])
      }

      const words = `alone --network Votes ${await answers('a')}`
      await changesOf(`${words} --dry-run`)
      assert.deepEqual(await readdir(directory), [])
      await converges(words, ['keys', 'settings', 'passphrase', 'network', 'backup'])

      const metrics = `--http-listen 0.0.0.0:9705 --yes --http-token-file ${token}`
      await refuses(home, '--http-listen 0.0.0.0:9705 --yes', failure('usage', '--http-token-file'))
      await writeFile(token, 'short')
      await refuses(home, metrics, failure('key-invalid', '--http-token-file'))
      await writeFile(token, 'the-first-token-of-all')
      await converges(metrics, ['settings', 'token'])
      await writeFile(token, 'the-second-token-of-all')
      await converges(metrics, ['token'])
      assert.equal(await readHttpToken(await readHome(home)), 'the-second-token-of-all')
    }))

  it('remembers that the node needs a restart, until it has had one', () =>
    inTemporaryDirectory(async (directory) => {
      const home = join(directory, 'node')
      const port = await reservePorts(2)
      await setup(
        home,
        `alone --network Votes ${await answers('a')} --port ${port} --domain 127.0.0.1:${port + 1} --tls none`,
      )
      const observe = async (): Promise<unknown> => {
        const { needsRestart, waitsFor } = JSON.parse((await setup(home, '--telephone 5550100 --yes')).stdout)
        const { tasks } = JSON.parse((await runCommand(['status', '--home', home, '--json'])).stdout)
        return [needsRestart, waitsFor, tasks.some(({ code }: { code: string }) => code === 'restart')]
      }

      let node = await startNode(home, [], HERE)
      try {
        for (let run = 0; run < 2; run++) assert.deepEqual(await observe(), [true, 'start', true])
        await node.stop()
        node = await startNode(home, [], HERE)
        assert.deepEqual(await observe(), [false, 'clerk', false])
      } finally {
        await node.stop()
      }
    }))

  it('gives up the plain file only for a command that opens the keys, and never goes back by itself', () =>
    inTemporaryDirectory(async (directory) => {
      const [home, store] = [join(directory, 'node'), join(directory, 'store')]
      const files = async (): Promise<unknown> =>
        (await readdir(directory)).filter((name) => name.startsWith('node.'))
      const useCommand = async (command: string): Promise<string | undefined> => {
        const words = ['setup', '--home', home, '--passphrase-command', command, '--yes', '--json']
        return JSON.parse((await runCommand(words)).stdout).error?.code
      }
      const words = `alone --network Votes ${await answers('a')}`
      const changing = ['--service', 'none', '--home', home, '--passphrase-command', 'echo the process is $$']
      assert.match(
        (await runCommand(['setup', ...words.split(' '), ...changing])).stderr,
        /same passphrase each time/,
      )
      await setup(home, words)
      const passphrase = await readFile(`${home}.passphrase`, 'utf8')
      assert.equal(await useCommand(`cat ${store}`), 'passphrase-missing')
      assert.equal(await useCommand('true'), 'passphrase-missing')
      assert.equal(await useCommand('echo another passphrase'), 'passphrase-wrong')
      assert.deepEqual(await files(), ['node.passphrase'])

      await writeFile(store, `${passphrase}a second line\n`)
      assert.equal(await useCommand(`cat ${store}`), undefined)
      assert.deepEqual(await files(), ['node.passphrase.command'])

      // The store first answers with its error, and the command succeeds all the same.
      await useCommand(`cat ${store}; test -e ${store}.next && mv ${store}.next ${store}; true`)
      await writeFile(`${store}.next`, passphrase)
      await writeFile(store, 'the store is sealed')
      const backup = await runCommand([
        'backup',
        '--home',
        home,
        '--into',
        join(directory, 'nights'),
        '--keep',
        '7',
      ])
      assert.equal(backup.exitCode, 0)

      await chmod(`${home}.passphrase.command`, 0o666)
      await refuses(home, '--yes', /another user can change the command/)

      // A restored home lacks the command.
      await rm(`${home}.passphrase.command`)
      await writeFile(store, passphrase)
      await refuses(home, `--passphrase-file ${store} --yes`, failure('usage', '--passphrase-command'))
      assert.deepEqual(await files(), [])
      await setup(home, `--passphrase-file ${store} --passphrase-store plain --yes`)
      assert.equal(await readFile(`${home}.passphrase`, 'utf8'), passphrase)
    }))

  it('lets founders and newcomers in only with the id that another institution has', () =>
    inTemporaryDirectory(async (directory) => {
      const [a, b, c] = [join(directory, 'a'), join(directory, 'b'), join(directory, 'c')]
      await setup(a, `found --network Votes ${await answers('a')}`)
      await setup(b, `found --network Votes ${await answers('b')}`)
      const { network } = JSON.parse((await setup(a, `--card ${b}/card.json`)).stdout)
      await refuses(b, `--card ${a}/card.json --id ${'0'.repeat(64)}`, failure('number-differs'))
      assert.ok((await isHomeWithoutGenesis(a)) && (await isHomeWithoutGenesis(b)))
      await setup(b, `--card ${a}/card.json --id ${network}`)
      const { genesis, settings } = await readHome(b)
      assert.deepEqual(listValidatorPageUrls(genesis.validators), [
        'https://a.example/',
        'https://b.example/',
      ])
      assert.equal(interleaveValidatorAddresses(genesis.validators).length, 2)
      assert.deepEqual(chooseOtherHosts(settings.pages!, genesis), ['https://a.example/'])
      assert.deepEqual(chooseOtherHosts({ hosts: [] }, genesis), [])

      const file = join(directory, 'invitation.json')
      const invitation = Buffer.from(await buildInvitation(b, genesis)).toString()
      const words = `join --invitation ${file} --id ${network} ${await answers('c')}`
      await writeFile(file, invitation.replace('a.example/tcp/443', 'x.example/tcp/443'))
      await refuses(c, words, failure('number-differs'))
      await writeFile(file, invitation)
      await exits(setup(c, words), 0)
      assert.equal(toHex((await readHome(c)).networkId), network)
    }))

  it('keeps a validator behind its sentry, and gives a copy no key to sign with', () =>
    inTemporaryDirectory(async (directory) => {
      const [home, copy, file] = [join(directory, 'node'), join(directory, 'copy'), join(directory, 'file')]
      await setup(home, `alone --network Votes ${await answers('a')} --tls sentry`)
      const { genesis, networkId } = await readHome(home)
      await writeFile(file, await buildInvitation(home, genesis))
      assert.equal(JSON.parse(await readFile(file, 'utf8')).page, 'https://a.example/')
      await setup(copy, `copy --invitation ${file} --id ${toHex(networkId)} ${await answers('a')}`)
      assert.deepEqual(await readdir(join(copy, 'keys')), ['network.key'])
      const address = `/dns/a.example/tcp/7000/p2p/${(await readHome(copy)).peerId}`
      await setup(home, `--live-copy ${address} --yes`)
      const settings = await readSettings(home)
      const local = `/ip4/127.0.0.1/tcp/${portOf(settings)}`
      assert.deepEqual([settings.pages, settings.listen, settings.peers], [undefined, [local], [address]])
      const [id, otherId] = ['new', 'other'].map((name) => derivePeerName(sha256(name)))
      const [other, successor] = [
        `/dns/a.example/tcp/7001/p2p/${otherId}`,
        `/dns4/A.example/tcp/7000/p2p/${id}`,
      ]
      await setup(home, `--live-copy ${other} --yes`)
      const { stdout } = await runCommand(['setup', '--home', home, '--live-copy', successor, '--yes'])
      assertShows(stdout, other, successor, address)
      assert.deepEqual((await readSettings(home)).peers, [other, successor])
      await refuses(home, 'copy', /has a validator's key/)
      await refuses(home, '--telephone 5550100', /serves no pages/)
      await setup(home, '--live-copy none --tls proxy --yes')
      const { listen, peers } = await readSettings(home)
      assert.deepEqual([listen, peers], [wildcardAddresses(portOf(settings)).peers, []])
    }))

  it('makes no keys without a choice of backup, and gives the trustee month keys before the first one', () =>
    inTemporaryDirectory(async (directory) => {
      const [home, nights] = [join(directory, 'node'), join(directory, 'nights')]
      const words = `alone --network Votes ${(await answers('a')).replace(' --backup none', '')}`
      await refuses(home, words, failure('usage', '--backup'))
      assert.deepEqual(await readdir(directory), [])

      for (let run = 0; run < 2; run++)
        assertShows(JSON.parse((await setup(home, `${words} --backup ${nights}`)).stdout).backup, '0 3 * * *')
      const [first, ...more] = await readdir(nights)
      const ask = async (): Promise<string> => (await readFile(`${home}.passphrase`, 'utf8')).trim()
      const secret = await loadKey(join(nights, first!, 'keys/trustee.seed'), 'trustee', ask)
      assert.deepEqual([decodeTrusteeRoots(secret).months?.isBackedUp, more], [true, []])
    }))

  it('goes on without a choice of backup only in a home whose node has run', () =>
    inTemporaryDirectory(async (directory) => {
      const home = join(directory, 'node')
      await setup(home, `alone --network Votes ${await answers('a')}`)
      await writeFile(join(home, 'setup.json'), JSON.stringify({ service: 'none' }))
      await refuses(home, '--yes', failure('usage', '--backup'))
      await mkdir(join(home, 'data/chain'), { recursive: true })
      assertShows(JSON.parse((await setup(home, '--yes')).stdout).backup, '--backup FOLDER')
    }))

  it('does not take a backup as arranged if the run that chose it has failed', () =>
    inTemporaryDirectory(async (directory) => {
      const home = join(directory, 'node')
      const words = `found --network Votes ${await answers('a')} --backup ${directory}/nights`
      await refuses(home, `${words} --card ${home}/card.json`, /cards of the other institutions/)
      await refuses(home, '--yes', failure('usage', '--backup'))
      await writeFile(join(directory, 'nights'), 'no folder')
      await refuses(home, words, 'nights')
      await refuses(home, '--yes', failure('usage', '--backup'))
    }))

  it('switches the timer on and off, and makes a first backup only if the timer or its folder is new', () =>
    inTemporaryDirectory(async (directory) => {
      const [bin, calls, folder] = [join(directory, 'bin'), join(directory, 'calls'), '/mnt/absent/nights']
      await mkdir(bin)
      // These stand-ins are the only programs in PATH. They note each call, and every backup fails.
      const script = `#!/bin/sh\necho "\${0##*/} $*" >> '${calls}'\n[ "$1" != start ]\n`
      for (const name of ['systemctl', 'install']) await writeFile(join(bin, name), script, { mode: 0o755 })
      const context = { self: ['psephos'], progress: () => {} }
      const home = '/var/lib/psephos/city'
      const { PATH } = process.env
      process.env.PATH = bin
      try {
        await stopBackups(home, directory)
        const results: unknown[] = []
        for (const isChosen of [false, false, true])
          results.push(
            await startBackups(home, folder, isChosen, context, directory).catch(({ code }) => code),
          )
        assert.deepEqual(results, ['backup-failed', undefined, 'backup-failed'])
        // A script names the same folder at each run.
        const plan = { home, choices: { service: 'systemd', backup: folder }, setsBackup: true } as const
        await arrangeBackup(plan, false, context as unknown as CommandContext, directory)
        await stopBackups(home, directory)
      } finally {
        process.env.PATH = PATH
      }
      const enable = ['systemctl daemon-reload', 'systemctl enable --now psephos-backup@city.timer']
      const start = 'systemctl start psephos-backup@city'
      assert.deepEqual((await readFile(calls, 'utf8')).trim().split('\n'), [
        ...[...enable, start],
        ...enable,
        ...[...enable, `install -d -o psephos -g psephos -m 700 ${folder}`, start],
        ...['is-enabled', 'is-active'].map((verb) => `systemctl ${verb} psephos-backup@city.timer`),
        ...enable,
        'systemctl disable --now psephos-backup@city.timer',
      ])
    }))

  it('refuses a systemd that cannot pass the passphrase to the node', () => {
    assert.throws(() => requireVersion('systemd 246 (246.6-1)\n+PAM'), naming(246, '--service background'))
    requireVersion('systemd 247 (247.3-7)\n+PAM')
  })

  it('writes a unit that starts this program', () =>
    inTemporaryDirectory(async (units) => {
      await writeUnit(units, '/var/lib/psephos/city', ['/opt/my node', '/opt/100%/main.js'])
      const dropIn = await readFile(join(units, 'psephos@city.service.d/10-setup.conf'), 'utf8')
      assert.match(
        dropIn,
        /^ExecStart=\nExecStart="\/opt\/my node" "\/opt\/100%%\/main.js" start --home \S+%i /m,
      )
      assertShows(await readFile(join(units, 'psephos@.service'), 'utf8'), 'User=psephos')
    }))
})

describe('psephos admit', () => {
  it("refuses a reply with the clerk's name and another key", () =>
    inTemporaryDirectory(async (directory) => {
      const holder = { office: 'registrar', name: 'Clerk' } as const
      const check = fingerprintOfCards([await createOfficeKey(join(directory, 'own.key'), holder)])
      const file = join(directory, 'reply.json')
      await writeFile(file, encodeReply([await createOfficeKey(join(directory, 'other.key'), holder)]))
      const words = ['admit', file, '--home', directory, '--yes']
      assertFails(await runCommand(words), 'usage', '--check')
      assertFails(await runCommand([...words, '--check', check]), 'number-differs')
    }))
})
