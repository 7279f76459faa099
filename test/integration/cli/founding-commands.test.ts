import { strict as assert } from 'node:assert'
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { readDraft } from '../../../apps/office/importing/drafts/draft-file.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { publicKeyOf } from '../../../core/crypto/signatures.ts'
import { networkIdOf, parseGenesis } from '../../../core/ledger/genesis.ts'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import type { ValidatorCard } from '../../../node/home/card.ts'
import { MAX_LISTEN_ADDRESSES } from '../../../node/home/limits.ts'
import { loadHomeWithKeys } from '../../../node/keys/files/home-keys.ts'
import { loadKey } from '../../../node/keys/files/key-files.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { assertFails, assertShows } from '../../support/doors/outcomes.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

const FOUNDERS = ['city', 'university', 'bar', 'paper'] as const

interface Stage {
  readonly at: (name: string) => string
  readonly run: (command: string, ...more: readonly string[]) => Promise<CommandRun>
  /** Runs it with --json, and expects that it succeeds. */
  readonly done: (command: string, ...more: readonly string[]) => Promise<Record<string, unknown>>
  readonly refused: (code: string, command: string, ...more: readonly string[]) => Promise<string>
}

/** Commands whose words that begin with @ are paths of this test. */
async function withStage(use: (stage: Stage) => Promise<void>): Promise<void> {
  await inTemporaryDirectory(async (directory) => {
    const at = (name: string): string => `${directory}/${name}`
    const run: Stage['run'] = (command, ...more) =>
      runCommand([...command.split(' ').map((word) => word.replace(/^@/, `${directory}/`)), ...more])
    await use({
      at,
      run,
      done: async (command, ...more) => {
        const { exitCode, stdout, stderr } = await run(command, ...more, '--json')
        assert.equal(exitCode, 0, stderr)
        return JSON.parse(stdout)
      },
      refused: async (code, command, ...more) => {
        const { exitCode, stderr } = await run(command, ...more)
        assert.notEqual(exitCode, 0)
        assertFails(stderr, code)
        return stderr
      },
    })
  })
}

const INIT = 'init --unencrypted --listen /ip4/127.0.0.1/tcp/7001 --home'
const CREATE =
  'genesis create --name Athens --administrator @clerk.card.json --registrar @registry.card.json --out'
const CARDS = FOUNDERS.map((name) => `@${name}/card.json`)

/** Homes of four institutions, keys of two offices, and the genesis file out of their cards. */
async function withFounders(
  use: (stage: Stage & { readonly create: string }) => Promise<void>,
): Promise<void> {
  await withStage(async (stage) => {
    for (const [i, name] of FOUNDERS.entries())
      await stage.done(
        `init --unencrypted --listen /ip4/127.0.0.1/tcp/${7001 + i} --home @${name} --name ${name}`,
      )
    await stage.done('keys create --office administrator --name Clerk --unencrypted --out @clerk.key')
    await stage.done('keys create --office registrar --name Registry --unencrypted --out @registry.key')
    await use({ ...stage, create: `--card ${CARDS.join(' ')}` })
  })
}

describe('psephos init', () => {
  it('makes keys, settings and a card with the address that others dial', () =>
    withStage(async ({ at, done, refused }) => {
      const listen = '--listen /ip4/0.0.0.0/tcp/7000 --address /dns4/vote.athens.example/tcp/7000'
      const { card } = await done(`init --unencrypted --home @city ${listen} --name`, 'City of Athens')
      const { name, addresses, trustee } = card as ValidatorCard
      const peerId = readFileSync(at('city/peer-id'), 'utf8').trim()
      assert.deepEqual(
        [name, addresses],
        ['City of Athens', [`/dns4/vote.athens.example/tcp/7000/p2p/${peerId}`]],
      )
      assert.deepEqual(JSON.parse(readFileSync(at('city/card.json'), 'utf8')), card)
      assertShows(readFileSync(at('city/node.yaml'), 'utf8'), 'listen: - /ip4/0.0.0.0/tcp/7000')
      assert.match(trustee, /^[0-9a-f]{64}$/)
      assert.equal(statSync(at('city')).mode & 0o777, 0o700)
      const before = readFileSync(at('city/card.json'))
      await refused('home-exists', `${INIT} @city --name City`)
      assert.deepEqual(readFileSync(at('city/card.json')), before)
    }))

  it('refuses an address that nobody can dial, that is none, or that is of another node, and leaves nothing', () =>
    withStage(async ({ at, refused }) => {
      const init = 'init --unencrypted --home @city --name City --listen'
      assertShows(await refused('address-invalid', `${init} /ip4/0.0.0.0/tcp/7000`), '--address /dns4/')
      await refused('address-invalid', `${init} /ip6/::/tcp/7000`)
      await refused('address-invalid', `${init} /ip4/192.0.2.1/tcp/0`)
      await refused('malformed', `${init} 192.0.2.1:7000`)
      await refused('malformed', `${init} /ip4/192.0.2.1/tcp/7000 --address vote.athens.example`)
      const other = '/ip4/192.0.2.1/tcp/7000/p2p/12D3KooWGzBUMwHoFmPGhNDzUmZ1gTXFDVM3yBVzYmYAqHrwUZdR'
      await refused('address-invalid', `${init} ${other}`)
      const address = (host: string): string => `/dns4/${host}.example/tcp/7000`
      await refused(
        'address-invalid',
        `${init} /ip4/192.0.2.1/tcp/7000 --address ${address('a'.repeat(200))}`,
      )
      const many = Array.from({ length: MAX_LISTEN_ADDRESSES + 1 }, (_, i) => address(`host-${i}`))
      await refused('address-invalid', `${init} /ip4/192.0.2.1/tcp/7000 --address ${many.join(' ')}`)
      await refused('settings-invalid', `${INIT} @city --name`, 'two\nlines')
      await refused('usage', `init --home @city --name City --listen /ip4/192.0.2.1/tcp/7000`)
      assert.deepEqual(readdirSync(at('.')), [])
    }))

  it('T38 prints no secret', () =>
    withStage(async ({ at, run }) => {
      const runs = [
        await run(`${INIT} @city --name City`),
        await run('keys create --office registrar --name Registry --unencrypted --out @registry.key --json'),
      ]
      const secrets = [
        'city/keys/network.key',
        'city/keys/validator.key',
        'city/keys/trustee.seed',
        'registry.key',
      ]
      for (const path of secrets) {
        // A trustee's file has its seed and its month key.
        const keys = readFileSync(at(path), 'utf8').match(/[0-9a-f]{64}/g) ?? []
        assert.equal(keys.length, path.endsWith('.seed') ? 2 : 1)
        for (const { stdout, stderr } of runs)
          assert.ok(!keys.some((key) => `${stdout}${stderr}`.includes(key)), path)
      }
    }))
})

describe('psephos keys create', () => {
  it("makes an office's key for its owner alone and a card beside it, and overwrites neither", () =>
    withStage(async ({ at, done, refused }) => {
      const create = 'keys create --office registrar --name Registry --unencrypted --out'
      const { cardFile } = await done(`${create} @registry.key`)
      assert.equal(cardFile, at('registry.card.json'))
      assert.equal(statSync(at('registry.key')).mode & 0o777, 0o600)
      const { publicKey } = JSON.parse(readFileSync(at('registry.card.json'), 'utf8')) as {
        publicKey: string
      }
      assert.equal(toHex(publicKeyOf(await loadKey(at('registry.key'), 'registrar'))), publicKey)
      const { changed, card } = await done(`${create} @registry.key`)
      assert.deepEqual([changed, card], [false, JSON.parse(readFileSync(at('registry.card.json'), 'utf8'))])
      await refused('file-exists', `${create} @registry.key --name Court`)
      await refused('file-exists', `${create.replace(' --unencrypted', '')} @registry.key`)
      await refused('file-exists', `${create} @registry`)
      assert.ok(!existsSync(at('registry')))
      await refused('usage', 'keys create --office mayor --name x --out @x')
    }))
})

describe('a home without a genesis file', () => {
  it('is explained by every command that needs its network', () =>
    withStage(async ({ done, refused }) => {
      await done(`${INIT} @city --name City`)
      for (const command of [
        'start --home @city',
        'start --observe --home @city',
        'status --home @city',
        'election list --home @city',
        'trustee run --home @city',
        'trustee backup --out @backup --home @city',
        'repair --home @city',
      ])
        assertShows(await refused('genesis-missing', command), 'psephos genesis join --home')
    }))
})

describe('the keys of a home without a genesis file', () => {
  it('are encrypted, and decrypted again', () =>
    withStage(async ({ at, done }) => {
      await done(`${INIT} @city --name City`)
      const plain = readFileSync(at('city/keys/validator.key'))
      writeFileSync(at('passphrase'), 'four words are enough\n', { mode: 0o600 })
      const { changed } = await done('keys protect --home @city --new-passphrase-file @passphrase')
      assert.equal((changed as readonly string[]).length, 3)
      assert.notDeepEqual(readFileSync(at('city/keys/validator.key')), plain)
      await done('keys unprotect --home @city --passphrase-file @passphrase')
      assert.deepEqual(readFileSync(at('city/keys/validator.key')), plain)
    }))
})

describe('psephos genesis', () => {
  it('brings four institutions to the same bytes, and each home into the network', () =>
    withFounders(async ({ at, done, run, create }) => {
      const { network } = await done(`${CREATE} @genesis.json ${create}`)
      await done(`${CREATE} @again.json --card ${[...CARDS].reverse().join(' ')}`)
      assert.deepEqual(readFileSync(at('again.json')), readFileSync(at('genesis.json')))
      const shown = (await run('genesis show @genesis.json')).stdout
      assertShows(shown, 'validators 4, of which 3')
      assertShows(shown, 'trustees 3 of 4 (bar, city, paper, university)')
      assertShows(shown, 'registrars 1 of 1 (Registry)')
      assertShows(shown, '0.1 s', '600 s')
      assertShows(shown, '3 s', '2 s', '30 s')
      assertShows(shown, '3600 blocks')
      assert.deepEqual((await done('genesis show @genesis.json')).parameters, {
        blockIntervalMs: 100,
        heartbeatMs: 1000,
        roundTimeoutMs: 3000,
        roundTimeoutStepMs: 2000,
        roundTimeoutCapMs: 30_000,
        noticeBlocks: 3600,
      })
      const id = String(network)
      assert.ok(shown.replace(/\s/g, '').endsWith(id), 'the id to compare stands at the end')
      for (const name of FOUNDERS) {
        assert.equal((await done(`genesis join --home @${name} @genesis.json`)).network, id)
        assert.equal(toHex((await loadHomeWithKeys(at(name))).networkId), id)
      }
      await done('genesis join --home @city @again.json')
    }))

  it('begins with the newest protocol version, or with version 7, and with no older one', () =>
    withFounders(async ({ create, done, run }) => {
      assert.equal((await done(`${CREATE} @newest.json ${create}`)).protocolVersion, NEWEST_VERSION)
      assert.equal((await done(`${CREATE} @seventh.json ${create} --protocol 7`)).protocolVersion, 7)
      assertFails(await run(`${CREATE} @sixth.json ${create} --protocol 6`), 'usage', '--protocol')
    }))

  it('refuses cards that were altered, are of another office, or are none', () =>
    withFounders(async ({ at, refused, create }) => {
      const card = readFileSync(at('city/card.json'), 'utf8')
      writeFileSync(at('forged.json'), card.replace('tcp/7001', 'tcp/7009'))
      const path = at('forged.json')
      assert.ok((await refused('card-forged', `${CREATE} @g ${create} @forged.json`)).includes(path))
      await refused('card-misplaced', `${CREATE} @g ${create} @clerk.card.json`)
      await refused('card-invalid', `${CREATE} @g ${create} @clerk.key`)
      await refused('card-repeated', `${CREATE} @g ${create} @city/card.json`)
      await refused('file-not-found', `${CREATE} @g ${create} @nowhere.json`)
      assert.ok(!existsSync(at('g')))
    }))

  it('lets nobody join with a file that has another card than the own, or into a second network', () =>
    withFounders(async ({ at, done, refused, create }) => {
      await done(`${CREATE} @genesis.json ${create}`)
      const file = readFileSync(at('genesis.json'), 'utf8')
      writeFileSync(at('moved.json'), file.replace('tcp/7001', 'tcp/7009'))
      const moved = await refused('genesis-foreign', 'genesis join --home @city @moved.json')
      assertShows(moved, '"city"')
      await done(`${CREATE} @without.json --card ${CARDS.slice(1).join(' ')}`)
      assertShows(await refused('genesis-foreign', 'genesis join --home @city @without.json'), '"city"')
      assert.ok(!existsSync(at('city/genesis.json')))
      await done('genesis join --home @bar @genesis.json')
      await refused('wrong-network', 'genesis join --home @bar @without.json')
      await refused('home-missing', 'genesis join --home @nowhere @genesis.json')
      await refused('genesis-invalid', 'genesis join --home @city @city/card.json')
    }))

  it('lets a newcomer follow a network that runs, without being in its genesis file', () =>
    withFounders(async ({ at, run, done, refused, create }) => {
      await done(`${CREATE} @genesis.json ${create}`)
      await done(`${INIT} @theatre --name Theatre`)
      assertShows(
        await refused('genesis-foreign', 'genesis join --home @theatre @genesis.json'),
        '--newcomer',
      )
      const { exitCode, stdout } = await run('genesis join --newcomer --home @theatre @genesis.json')
      assert.equal(exitCode, 0)
      assertShows(stdout, 'psephos governance propose join card.json')
      assert.deepEqual(readFileSync(at('theatre/genesis.json')), readFileSync(at('genesis.json')))
    }))

  it('gives cards that a draft takes for its trustees, too, unless they were altered', () =>
    withFounders(async ({ at, done, create }) => {
      await done(`${CREATE} @genesis.json ${create}`)
      const file = new Uint8Array(readFileSync(at('genesis.json')))
      const genesis = unwrap(parseGenesis(file))
      assert.equal(networkIdOf(file).length, 32)
      const card = JSON.parse(readFileSync(at('city/card.json'), 'utf8')) as ValidatorCard
      const draft = (trustee: object): ReturnType<typeof readDraft> =>
        readDraft(
          {
            name: 'The bridge',
            questions: [{ question: 'Built?', answers: ['Yes', 'No'], min: 1, max: 1 }],
            opensAt: '+1m',
            closesAt: '+2m',
            trustees: [trustee],
          },
          { genesis, now: 0, newUuid: () => 'TheBridgeVote27' },
        )
      const [trustee] = unwrap(draft(card)).trustees
      assert.deepEqual(
        [trustee?.name, toHex(trustee?.publicKey ?? new Uint8Array(0))],
        ['city', card.trustee],
      )
      const forged = draft({ ...card, trustee: card.publicKey })
      assert.ok(!forged.ok && /changed after its institution signed it/.test(forged.error.detail))
    }))
})
