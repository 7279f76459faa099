import { strict as assert } from 'node:assert'
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { toHex } from '../../../core/base/bytes.ts'
import type { TrusteeCard } from '../../../node/home/card.ts'
import { loadHomeWithKeys } from '../../../node/keys/files/home-keys.ts'
import { deriveTrusteePublicKey } from '../../../node/keys/trustee-secrets.ts'
import { openDecryptionRecords } from '../../../node/safety/trustee-decryptions.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { assertFails, assertShows, exits, withFields } from '../../support/doors/outcomes.ts'
import { aPerson, type CommandRun, runCommand } from '../../support/processes/command-line.ts'

const HOME = 'the passphrase of the home'
const SAFE = 'the passphrase of the safe'
const NAME = 'Notary of Athens'

interface Stage {
  /** Path of a file or directory of this test. */
  readonly at: (name: string) => string
  readonly genesis: string
  /** `--passphrase-file` and `--backup-passphrase-file` with their files. */
  readonly home: readonly string[]
  readonly safe: readonly string[]
}

async function withStage(use: (stage: Stage) => Promise<void>): Promise<void> {
  await inTemporaryDirectory(async (directory) => {
    const at = (name: string): string => join(directory, name)
    writeFileSync(at('home.txt'), HOME, { mode: 0o600 })
    writeFileSync(at('safe.txt'), SAFE, { mode: 0o600 })
    assert.equal((await runCommand(['testnet', at('town'), '--validators', '1'])).exitCode, 0)
    await use({
      at,
      genesis: at('town/genesis.json'),
      home: ['--passphrase-file', at('home.txt')],
      safe: ['--backup-passphrase-file', at('safe.txt')],
    })
  })
}

const init = ({ at, genesis }: Stage, ...more: readonly string[]): readonly string[] => [
  'trustee',
  'init',
  '--home',
  at('notary'),
  '--name',
  NAME,
  '--genesis',
  genesis,
  ...more,
]
const done = async (args: readonly string[]): Promise<Record<string, unknown> & { card: TrusteeCard }> => {
  const run = await runCommand([...args, '--json'])
  assert.equal(run.exitCode, 0, run.stderr)
  return JSON.parse(run.stdout)
}
const refused = async (code: string, args: readonly string[], exitCode = 1): Promise<CommandRun> => {
  const run = await runCommand(args)
  assert.equal(run.exitCode, exitCode, run.stderr)
  assertFails(run, code)
  assert.equal(run.stderr.split('\n').filter((line) => line.startsWith('error: ')).length, 1)
  return run
}
/** A notary's home and its backup. */
async function aBackup(stage: Stage): Promise<{ readonly file: string; readonly card: TrusteeCard }> {
  const { card } = await done(init(stage, ...stage.home))
  const file = stage.at('notary.backup')
  const backup = [
    'trustee',
    'backup',
    '--home',
    stage.at('notary'),
    '--out',
    file,
    ...stage.home,
    ...stage.safe,
  ]
  assert.deepEqual((await done(backup)).card, card)
  return { file, card }
}

describe('psephos trustee init', () => {
  it('makes a home of a trustee that is no validator, and its card', () =>
    withStage(async (stage) => {
      const peer = '/dns4/vote.example.org/tcp/4001/p2p/12D3KooWGzBUMwHoFmPGhNDzUmZ1gTXFDVM3yBVzYmYAqHrwUZdR'
      const { card, encrypted } = await done(init(stage, '--peer', peer, ...stage.home))
      const home = await loadHomeWithKeys(stage.at('notary'), async () => HOME)
      assert.deepEqual(Object.keys(home.keys).sort(), ['network', 'trusteeMonths', 'trusteeSeed'])
      assert.deepEqual(home.settings, { name: NAME, listen: [], peers: [peer], logLevel: 'info' })
      const publicKey = toHex(deriveTrusteePublicKey(home.keys.trusteeSeed ?? new Uint8Array(0)))
      assert.deepEqual(card, { name: NAME, publicKey })
      assert.deepEqual(JSON.parse(readFileSync(stage.at('notary/card.json'), 'utf8')), card)
      assert.equal(encrypted, true)
    }))

  it('leaves keys unencrypted only when it is told to, with a warning', () =>
    withStage(async (stage) => {
      await refused('usage', init(stage), 2)
      await refused('usage', init(stage, '--unencrypted', ...stage.home), 2)
      assert.ok(!existsSync(stage.at('notary')))
      const run = await runCommand(init(stage, '--unencrypted'))
      assertShows(run.stderr, 'warning:', stage.at('notary'))
      await loadHomeWithKeys(stage.at('notary'))
    }))

  it('never touches a home that is there, and refuses what is no genesis file, name or peer', () =>
    withStage(async (stage) => {
      const { card } = await done(init(stage, ...stage.home))
      await refused('home-exists', init(stage, ...stage.home))
      assert.deepEqual(JSON.parse(readFileSync(stage.at('notary/card.json'), 'utf8')), card)
      const other = (...args: readonly string[]): readonly string[] => [
        'trustee',
        'init',
        '--home',
        stage.at('other'),
        '--unencrypted',
        ...args,
      ]
      await refused('genesis-invalid', other('--name', 'x', '--genesis', stage.at('home.txt')))
      await refused('settings-invalid', other('--name', 'x'.repeat(65), '--genesis', stage.genesis))
      await refused('settings-invalid', other('--name', '', '--genesis', stage.genesis))
      await refused('settings-invalid', other('--name', 'two\nlines', '--genesis', stage.genesis))
      const nameless = ['--peer', '/ip4/127.0.0.1/tcp/4001']
      await refused('address-invalid', other('--name', 'x', '--genesis', stage.genesis, ...nameless))
      assert.ok(!existsSync(stage.at('other')))
    }))
})

describe('psephos trustee backup', () => {
  it('writes an encrypted file for its owner alone, once, and warns of a second machine', () =>
    withStage(async (stage) => {
      const { file, card } = await aBackup(stage)
      assert.equal(statSync(file).mode & 0o777, 0o600)
      const { keys } = await loadHomeWithKeys(stage.at('notary'), async () => HOME)
      const text = readFileSync(file, 'utf8')
      assert.ok(text.includes(card.publicKey))
      assert.ok(!text.includes(toHex(keys.trusteeSeed ?? new Uint8Array(1))))
      const again = ['trustee', 'backup', '--home', stage.at('notary'), ...stage.home, ...stage.safe, '--out']
      await refused('file-exists', [...again, file])
      const run = await runCommand([...again, stage.at('second')])
      assertShows(run.stderr, 'warning:')
    }))

  it('is never plain, even of a plain home', () =>
    withStage(async (stage) => {
      await done(init(stage, '--unencrypted'))
      const args = ['trustee', 'backup', '--home', stage.at('notary'), '--out', stage.at('file')]
      await refused('passphrase-missing', args)
      assert.ok(!existsSync(stage.at('file')))
      const person = aPerson(SAFE, SAFE)
      assert.equal((await runCommand(args, '', person)).exitCode, 0)
      assertShows(readFileSync(stage.at('file'), 'utf8'), withFields({ version: 2, backup: 'trustee' }))
    }))

  it('needs a trustee', () =>
    withStage(async (stage) => {
      rmSync(stage.at('town/node-1/keys/trustee.seed'))
      const args = ['trustee', 'backup', '--home', stage.at('town/node-1'), '--out', stage.at('file')]
      await refused('trustee-missing', [...args, ...stage.safe])
    }))
})

describe('psephos trustee allow', () => {
  const of = { network: 'aa', election: 'xVDErXArD7asnG', trustee: 'bb', kind: 'tally', hash: 'cc' } as const
  const waiting = {
    ...of,
    voters: 2,
    name: 'The bridge',
    closedAt: '2026-01-01T00:00:00.000Z',
    reason: 'few-voters',
  } as const

  it('lists what waits, shows it, and allows it only once somebody has agreed', () =>
    withStage(async (stage) => {
      await done(init(stage, ...stage.home))
      const home = ['--home', stage.at('notary')]
      const decryptions = openDecryptionRecords(stage.at('notary'))
      await exits(runCommand(['trustee', 'allow', ...home]), 0)
      await decryptions.saveAwaitingPermission([waiting])
      const shown = ['The bridge (xVDErXArD7asnG)', ': 2']
      assertShows((await runCommand(['trustee', 'allow', ...home])).stdout, shown)
      const allow = ['trustee', 'allow', of.election, ...home]
      const preview = await runCommand(allow)
      assertShows(preview.stdout, shown)
      assert.equal(await decryptions.isAllowed(of, 'cc'), false)
      await exits(runCommand([...allow, '--yes']), 0)
      assert.equal(await decryptions.isAllowed(of, 'cc'), true)
    }))

  it('asks whether a count may have begun, and names the true cause, also before the count', () =>
    withStage(async (stage) => {
      await done(init(stage, ...stage.home))
      const marked = { ...waiting, reason: 'restored', cause: 'copy-behind' } as const
      for (const one of [marked, { ...marked, isEarly: true }, { ...waiting, reason: 'no-copy' }] as const) {
        await openDecryptionRecords(stage.at('notary')).saveAwaitingPermission([one])
        const { stdout } = await runCommand(['trustee', 'allow', '--home', stage.at('notary')])
        assert.match(
          stdout,
          /live copy .*lack.* may have begun in blocks that are lost, even without a result/,
        )
        assert.equal(stdout.includes('in the sum'), !('isEarly' in one))
      }
    }))

  it('shows the successors who may have signed for tickets, also in a restored home', () =>
    withStage(async (stage) => {
      await done(init(stage, ...stage.home))
      const successors = [{ name: 'Court', publicKey: 'dd' }]
      for (const reason of ['successors', 'restored'] as const) {
        await openDecryptionRecords(stage.at('notary')).saveAwaitingPermission([
          { ...waiting, kind: 'tickets', reason, successors },
        ])
        const { stdout } = await runCommand(['trustee', 'allow', '--home', stage.at('notary')])
        assertShows(stdout, 'Court: dd')
        assert.equal(/may have forgotten/.test(stdout), reason === 'restored')
      }
    }))

  it('refuses an election that does not wait', () =>
    withStage(async (stage) => {
      await done(init(stage, ...stage.home))
      const args = ['trustee', 'allow', 'other', '--home', stage.at('notary'), '--yes']
      assertShows((await refused('not-waiting', args)).stderr, 'psephos trustee allow --home')
    }))
})

describe('psephos trustee restore', () => {
  it('makes the same trustee in a new home', () =>
    withStage(async (stage) => {
      const { file, card } = await aBackup(stage)
      const args = ['trustee', 'restore', file, '--home', stage.at('new'), '--genesis', stage.genesis]
      const start = Date.now()
      const restored = await done([...args, '--old-is-stopped', ...stage.home, ...stage.safe])
      assert.deepEqual(restored.card, card)
      const restoredAt = await openDecryptionRecords(stage.at('new')).loadRestoredAt()
      assert.ok((restoredAt ?? 0) >= start, 'it asks about elections that have closed already')
      const [before, after] = await Promise.all(
        ['notary', 'new'].map((name) => loadHomeWithKeys(stage.at(name), async () => HOME)),
      )
      assert.deepEqual(after?.keys.trusteeSeed, before?.keys.trusteeSeed)
      assert.notDeepEqual(after?.keys.network, before?.keys.network)
      assert.equal(after?.settings.name, NAME)
      assert.equal(after?.keys.validator, undefined)
    }))

  it('goes on only when the old machine is said to have stopped', () =>
    withStage(async (stage) => {
      const { file } = await aBackup(stage)
      const args = ['trustee', 'restore', file, '--home', stage.at('new'), '--genesis', stage.genesis]
      const all = [...args, ...stage.home, ...stage.safe]
      const run = await refused('old-not-stopped', all)
      assertShows(run.stderr, 'warning:')
      const no = await runCommand(all, '', aPerson('no'))
      assert.equal(no.exitCode, 1)
      assert.ok(!existsSync(stage.at('new')))
      const person = aPerson('yes')
      assert.equal((await runCommand(all, '', person)).exitCode, 0)
    }))

  it('refuses another network, a wrong passphrase and a damaged file, and writes nothing', () =>
    withStage(async (stage) => {
      const { file } = await aBackup(stage)
      assert.equal((await runCommand(['testnet', stage.at('rival'), '--validators', '1'])).exitCode, 0)
      const restore = (from: string, genesis: string, safe = stage.safe): readonly string[] => [
        'trustee',
        'restore',
        from,
        '--home',
        stage.at('new'),
        '--genesis',
        genesis,
        '--old-is-stopped',
        ...stage.home,
        ...safe,
      ]
      await refused('wrong-network', restore(file, stage.at('rival/genesis.json')))
      const wrong = ['--backup-passphrase-file', stage.at('home.txt')]
      await refused('passphrase-wrong', restore(file, stage.genesis, wrong))
      writeFileSync(stage.at('damaged'), readFileSync(file).subarray(0, 300))
      await refused('backup-invalid', restore(stage.at('damaged'), stage.genesis))
      await refused('file-not-found', restore(stage.at('nowhere'), stage.genesis))
      await refused('genesis-invalid', restore(file, file))
      const homeless = ['trustee', 'restore', file, '--home', stage.at('new'), '--old-is-stopped']
      await refused('home-missing', [...homeless, ...stage.home, ...stage.safe])
      const rival = ['trustee', 'restore', file, '--home', stage.at('rival/node-1'), '--old-is-stopped']
      await refused('wrong-network', [...rival, ...stage.home, ...stage.safe])
      assert.ok(!existsSync(stage.at('new')))
    }))

  it('never overwrites a seed', () =>
    withStage(async (stage) => {
      const { file } = await aBackup(stage)
      const node = stage.at('town/node-1')
      const before = readFileSync(join(node, 'keys/trustee.seed'), 'utf8')
      const args = ['trustee', 'restore', file, '--home', node, '--old-is-stopped', '--unencrypted']
      await refused('trustee-exists', [...args, ...stage.safe])
      assert.equal(readFileSync(join(node, 'keys/trustee.seed'), 'utf8'), before)
    }))

  it("puts the seed into a validator's home that has none, under its own name and the home's passphrase", () =>
    withStage(async (stage) => {
      const { file, card } = await aBackup(stage)
      const node = stage.at('town/node-1')
      rmSync(join(node, 'keys/trustee.seed'))
      const protect = ['keys', 'protect', '--home', node, '--new-passphrase-file', stage.at('home.txt')]
      assert.equal((await runCommand(protect)).exitCode, 0)
      const args = ['trustee', 'restore', file, '--home', node, '--old-is-stopped', ...stage.safe]
      await refused('usage', [...args, '--unencrypted'], 2)
      await refused('passphrase-wrong', [...args, '--passphrase-file', stage.at('safe.txt')])
      assert.ok(!existsSync(join(node, 'keys/trustee.seed')))
      assert.deepEqual((await done([...args, ...stage.home])).card, card)
      const home = await loadHomeWithKeys(node, async () => HOME)
      assert.equal(toHex(deriveTrusteePublicKey(home.keys.trusteeSeed ?? new Uint8Array(0))), card.publicKey)
      assert.ok(home.keys.validator !== undefined)
      const backup = [
        'trustee',
        'backup',
        '--home',
        node,
        '--out',
        stage.at('b2'),
        ...stage.home,
        ...stage.safe,
      ]
      assert.deepEqual((await done(backup)).card, card)
    }))
})

describe('T38 the commands about keys', () => {
  it('print no secret: neither keys nor passphrases, in text or JSON, done or refused', () =>
    withStage(async (stage) => {
      let printed = ''
      const say = async (...args: readonly string[]): Promise<void> => {
        for (const more of [[], ['--json', '--debug']]) {
          const run = await runCommand([...args, ...more])
          printed += run.stdout + run.stderr
        }
      }
      await say(...init(stage, ...stage.home))
      const keys = async (home: string): Promise<readonly Uint8Array[]> =>
        Object.values((await loadHomeWithKeys(home, async () => HOME)).keys)
      const secrets = [...(await keys(stage.at('notary'))), ...(await keys(stage.at('town/node-1')))]
      await say(
        'trustee',
        'backup',
        '--home',
        stage.at('notary'),
        '--out',
        stage.at('b'),
        ...stage.home,
        ...stage.safe,
      )
      const restore = [
        'trustee',
        'restore',
        stage.at('b'),
        '--home',
        stage.at('new'),
        ...stage.safe,
        ...stage.home,
      ]
      await say(...restore)
      await say(...restore, '--genesis', stage.genesis, '--old-is-stopped')
      const node = ['--home', stage.at('town/node-1')]
      await say('keys', 'protect', ...node, '--new-passphrase-file', stage.at('home.txt'))
      await say('start', ...node, '--passphrase-file', stage.at('safe.txt'))
      await say('keys', 'unprotect', ...node, '--passphrase-file', stage.at('safe.txt'))
      await say('keys', 'unprotect', ...node, ...stage.home)
      assert.ok(printed.length > 3000, 'there was something to search')
      for (const secret of [...secrets.map(toHex), HOME, SAFE]) assert.ok(!printed.includes(secret))
    }))
})
