import { strict as assert } from 'node:assert'
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { genesisPeers } from '../../../apps/office/network/connection.ts'
import { codesFolder } from '../../../apps/office/register/codes/codes-folder.ts'
import type { WeightReport } from '../../../apps/office/register/codes/weight-report.ts'
import { unwrap } from '../../../core/base/result.ts'
import { credentialSecret, publicCredential } from '../../../core/election/voters/credentials.ts'
import { parsePublicCredentials } from '../../../core/election/voters/roll.ts'
import { networkIdOf, parseGenesis } from '../../../core/ledger/genesis.ts'
import { readHome } from '../../../node/home/home.ts'
import { loadHomeWithKeys } from '../../../node/keys/files/home-keys.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { pack, rechained, unpack } from '../../support/election/archive-files.ts'
import { runCommand } from '../../support/processes/command-line.ts'

const UUID = 'aaaaaaaaaaaaaa'
const VECTOR = 'test/vectors/belenios/small-weights-blank.bel'
const modeOf = (path: string): string => (statSync(path).mode & 0o777).toString(8)

describe('psephos testnet', () => {
  it('writes a genesis file, homes and keys that fit together, private ones for their owner alone', () =>
    inTemporaryDirectory(async (directory) => {
      const out = join(directory, 'town')
      const run = await runCommand(['testnet', out, '--validators', '3', '--registrars', '2', '--json'])
      assert.equal(run.exitCode, 0, run.stderr)
      const result = JSON.parse(run.stdout) as { network: string; nodes: { home: string; address: string }[] }
      const file = new Uint8Array(readFileSync(join(out, 'genesis.json')))
      const genesis = unwrap(parseGenesis(file))
      assert.equal(result.network, Buffer.from(networkIdOf(file)).toString('hex'))
      assert.equal(genesis.validators.length, 3)
      assert.equal(genesis.registrars.length, 2)
      for (const [i, { home, address }] of result.nodes.entries()) {
        const opened = await loadHomeWithKeys(home)
        assert.deepEqual(opened.networkId, networkIdOf(file))
        assert.deepEqual(genesis.validators[i]?.addresses, [address])
        assert.equal(modeOf(join(home, 'keys', 'validator.key')), '600')
      }
      assert.equal(new Set(result.nodes.map(({ address }) => address)).size, 3)
      for (const key of ['administrator.key', 'registrar-1.key', 'registrar-2.key'])
        assert.equal(modeOf(join(out, key)), '600')
    }))

  it('lets the nodes serve the pages, and says how to open a desk on them', () =>
    inTemporaryDirectory(async (directory) => {
      const { stdout } = await runCommand(['testnet', directory, '--validators', '1'])
      const { pages } = (await readHome(join(directory, 'node-1'))).settings
      assert.match(stdout, new RegExp(`psephos desk --open .*\n  voting page: http://${pages?.listen}/`))
    }))

  it('takes ports from a base, and refuses those beyond the last', () =>
    inTemporaryDirectory(async (directory) => {
      const args = ['testnet', join(directory, 'a'), '--validators', '2', '--base-port', '40000', '--json']
      const { nodes } = JSON.parse((await runCommand(args)).stdout) as { nodes: { address: string }[] }
      assert.deepEqual(
        nodes.map(({ address }) => address.split('/')[4]),
        ['40000', '40001'],
      )
      const beyond = await runCommand([
        'testnet',
        join(directory, 'b'),
        '--validators',
        '2',
        '--base-port',
        '65535',
      ])
      assert.equal(beyond.exitCode, 2)
    }))

  it('gives each node an address for pages where that is wanted, which the genesis file has too', () =>
    inTemporaryDirectory(async (directory) => {
      const out = join(directory, 'town')
      const args = ['testnet', out, '--validators', '2', '--base-port', '40000', '--websockets', '--json']
      const run = await runCommand(args)
      assert.equal(run.exitCode, 0, run.stderr)
      const { nodes } = JSON.parse(run.stdout) as {
        nodes: { home: string; address: string; websocket: string }[]
      }
      const genesis = unwrap(parseGenesis(new Uint8Array(readFileSync(join(out, 'genesis.json')))))
      for (const [i, { home, address, websocket }] of nodes.entries()) {
        assert.match(address, new RegExp(`^/ip4/127\\.0\\.0\\.1/tcp/4000${i}/p2p/`))
        assert.match(websocket, new RegExp(`^/ip4/127\\.0\\.0\\.1/tcp/4000${i + 2}/ws/p2p/`))
        assert.deepEqual(genesis.validators[i]?.addresses, [address, websocket])
        assert.deepEqual(
          (await readHome(home)).settings.listen,
          [address, websocket].map((one) => one.replace(/\/p2p\/.*/, '')),
        )
      }
      assert.deepEqual(
        genesisPeers(genesis),
        nodes.map(({ address }) => address),
        'programs dial TCP',
      )
    }))

  it('never overwrites a network', () =>
    inTemporaryDirectory(async (directory) => {
      assert.equal((await runCommand(['testnet', directory, '--validators', '1'])).exitCode, 0)
      const before = readFileSync(join(directory, 'genesis.json'))
      const again = await runCommand(['testnet', directory, '--validators', '1'])
      assert.equal(again.exitCode, 1)
      assert.match(again.stderr, /^error: file-exists: .* already has a network; to run it, add --start/)
      assert.deepEqual(readFileSync(join(directory, 'genesis.json')), before)
    }))
})

describe('psephos credentials generate', () => {
  it('makes a credential a voter, private for its owner, and a roll that fits them', () =>
    inTemporaryDirectory(async (directory) => {
      const voters = join(directory, 'voters.csv')
      const out = join(directory, 'letters')
      writeFileSync(voters, 'name,weight\n"Ada, Countess",2\nBo,3\n')
      const args = ['credentials', 'generate', '--voters', voters, '--election', UUID, '--out', out]
      const run = await runCommand([...args, '--spares', '0', '--json'])
      assert.equal(run.exitCode, 0, run.stderr)
      const result = JSON.parse(run.stdout) as { voters: number; totalWeight: number }
      assert.deepEqual([result.voters, result.totalWeight], [2, 5])
      const roll = unwrap(parsePublicCredentials(readFileSync(join(out, 'roll.json'), 'utf8')))
      assert.equal(roll.weighted, true)
      const letters = readdirSync(join(out, 'voters')).sort()
      assert.deepEqual(letters, ['1-Ada-Countess.txt', '2-Bo.txt'])
      for (const [i, letter] of letters.entries()) {
        const credential = readFileSync(join(out, 'voters', letter), 'utf8').trim()
        const point = publicCredential(credentialSecret(UUID, credential))
        const entry = roll.entries.find((one) => Buffer.compare(one.credential, point) === 0)
        assert.equal(entry?.weight, [2n, 3n][i])
        assert.equal(modeOf(join(out, 'voters', letter)), '600')
      }
      assert.equal(modeOf(join(out, 'credentials.csv')), '600')
      assert.equal(modeOf(out), '700')
      assert.doesNotMatch(run.stdout + run.stderr, /[1-9A-HJ-NP-Za-km-z]{5}-[1-9A-HJ-NP-Za-km-z]{6}-/, 'T38')
      const again = await runCommand(args)
      assert.equal(again.exitCode, 1)
      assert.match(again.stderr, /^error: file-exists: /, 'before the preview')
      assert.deepEqual(await codesFolder(UUID, out), { folder: out, hasCodes: true })
      assert.deepEqual(await codesFolder('MySecondTownVote', out), { folder: `${out}-2`, hasCodes: false })
    }))

  it("adds each voter's link to the voters' page if asked, and letters can print it", () =>
    inTemporaryDirectory(async (directory) => {
      const [voters, out, template] = ['voters.csv', 'letters', 'letter.txt'].map((name) =>
        join(directory, name),
      ) as [string, string, string]
      writeFileSync(voters, 'name,city\nAda,Athens\n')
      const generate = ['credentials', 'generate', '--voters', voters, '--election', UUID, '--out', out]
      const refused = await runCommand([...generate, '--page', 'http://vote.example.org'])
      assert.match(refused.stderr, /^error: usage: --page: .* use https$/m)
      assert.equal(existsSync(out), false)
      const run = await runCommand([...generate, '--page', 'https://vote.example.org'])
      assert.equal(run.exitCode, 0, run.stderr)
      const [heading, line = ''] = readFileSync(join(out, 'credentials.csv'), 'utf8').split('\n')
      assert.equal(heading, '\ufeffname,credential,"voting link",city')
      const [, credential, link = ''] = line.split(',')
      assert.equal(link, `https://vote.example.org/#${UUID}/${credential}`)
      const draft = {
        uuid: UUID,
        name: 'x',
        opensAt: '2027-05-02T08:00:00Z',
        closesAt: '2027-05-09T08:00:00Z',
      }
      writeFileSync(join(directory, 'draft.json'), JSON.stringify(draft))
      writeFileSync(template, '{credential} {Voting link}')
      const files = ['--draft', join(directory, 'draft.json'), '--out', join(out, 'all.html')]
      const printed = await runCommand(['credentials', 'letters', out, ...files, '--template', template])
      assert.equal(printed.exitCode, 0, printed.stderr)
      assert.ok(readFileSync(join(out, 'all.html'), 'utf8').includes(link))
    }))

  it('warns of weights that give votes away, and proposes others', () =>
    inTemporaryDirectory(async (directory) => {
      const [voters, out] = [join(directory, 'voters.csv'), join(directory, 'letters')]
      const weights = [1003, 2009, 4021, 8039, 16_057, 1000, 1000, 1000]
      writeFileSync(voters, ['name,weight', ...weights.map((weight, i) => `voter ${i},${weight}`)].join('\n'))
      const args = ['--voters', voters, '--election', UUID, '--out', out, '--json']
      const made = await runCommand(['credentials', 'generate', ...args])
      const checked = await runCommand(['roll', 'check', join(out, 'roll.json'), '--json'])
      for (const run of [made, checked]) {
        assert.equal(run.exitCode, 0, run.stderr)
        assert.match(run.stderr, /^warning: the result can show how 8 of 8 voters voted.*multiples of \d+/m)
        const { weights: report } = JSON.parse(run.stdout) as { weights: WeightReport }
        assert.ok(report.readableVotes > 3, `${report.readableVotes}`)
        assert.ok(report.coarser !== undefined && report.coarser.readableVotes < 1)
      }
    }))

  it('tells voters in their letters if the weights can show a vote', () =>
    inTemporaryDirectory(async (directory) => {
      const [voters, draft] = [join(directory, 'voters.csv'), join(directory, 'draft.json')]
      const times = { opensAt: '2027-05-02T08:00:00Z', closesAt: '2027-05-09T08:00:00Z' }
      writeFileSync(draft, JSON.stringify({ uuid: UUID, name: 'x', ...times }))

      const others = Array.from({ length: 200 }, (_, i) => `Voter ${i},1\n`)

      for (const largest of [15, 1]) {
        const [out, letters] = [join(directory, `${largest}`), join(directory, `${largest}.html`)]
        writeFileSync(voters, `name,weight\nAda,${largest}\n${others.join('')}`)
        await runCommand(['credentials', 'generate', '--voters', voters, '--election', UUID, '--out', out])
        const run = await runCommand([
          'credentials',
          'letters',
          out,
          '--draft',
          draft,
          '--out',
          letters,
          '--page',
          'https://vote.example.org',
        ])
        assert.equal(run.exitCode, 0, run.stderr)
        assert.equal(readFileSync(letters, 'utf8').includes('Every ballot is counted'), largest === 15)
      }
    }))

  it('names file and line of a voter who is there twice', () =>
    inTemporaryDirectory(async (directory) => {
      const voters = join(directory, 'voters.csv')
      writeFileSync(voters, 'Ada\nBo\nAda\n')
      const out = join(directory, 'letters')
      const run = await runCommand([
        'credentials',
        'generate',
        '--voters',
        voters,
        '--election',
        UUID,
        '--out',
        out,
      ])
      assert.equal(run.exitCode, 1)
      assert.match(
        run.stderr,
        /^error: voters-invalid: .*voters\.csv: "Ada" is on lines 1 and 3; .*--skip-rows 3/m,
      )
    }))
})

describe('psephos audit', () => {
  it("accepts the official tool's archive, with numbered checks", async () => {
    const run = await runCommand(['audit', VECTOR, '--json'])
    assert.equal(run.exitCode, 0, run.stderr)
    const audit = JSON.parse(run.stdout) as Record<string, unknown> & {
      checks: { name: string; ok: boolean }[]
    }
    assert.deepEqual(Object.keys(audit), [
      'ok',
      'election',
      'ballots',
      'checks',
      'unproven',
      'results',
      'decision',
      'seconds',
      'ballotsPerSecond',
    ])
    assert.equal(audit.ok, true)
    assert.ok(audit.checks.length > 10 && audit.checks.every(({ ok }) => ok))
    const text = await runCommand(['audit', VECTOR])
    assert.match(text.stdout, /A01 +yes/)
    assert.match(text.stdout, /All checks passed/)
  })

  it('gives no verdict on a compressed archive, and says how to unpack it', () =>
    inTemporaryDirectory(async (directory) => {
      const file = join(directory, 'archive.bel.gz')
      writeFileSync(file, gzipSync(readFileSync(VECTOR)))
      for (const command of [['audit'], ['compare', VECTOR], ['count']]) {
        const { exitCode, stdout, stderr } = await runCommand([...command, file])
        assert.deepEqual([exitCode, stdout], [1, ''])
        assert.match(stderr, /^error: file-malformed: .* is compressed; .*gunzip \S*archive\.bel\.gz\n$/)
      }
    }))

  it('reads files of any size', () =>
    inTemporaryDirectory(async (directory) => {
      const file = join(directory, 'archive.bel')
      const archive = readFileSync(VECTOR)
      writeFileSync(file, archive)
      truncateSync(file, 2 ** 31 + 1)
      const run = await runCommand(['audit', file])
      assert.match(
        run.stderr,
        new RegExp(`^error: archive-malformed: .* at byte ${archive.length}: not a header`),
      )
    }))

  it('writes the report in another language, and refuses one that it does not have', () =>
    inTemporaryDirectory(async (directory) => {
      const report = join(directory, 'report.html')
      const audit = (language: string) =>
        runCommand(['audit', VECTOR, '--html', report, '--language', language])
      assert.equal((await audit('xx')).exitCode, 2)
      assert.equal((await audit('de')).exitCode, 0)
      assert.match(readFileSync(report, 'utf8'), /<html lang="de".*Alle 18 Prüfungen sind bestanden/s)
    }))

  it('writes a report for the files, of a good archive and of one that fails', () =>
    inTemporaryDirectory(async (directory) => {
      const [bad, report] = [join(directory, 'bad.bel'), join(directory, 'report.html')]
      const good = await runCommand(['audit', VECTOR, '--html', report])
      assert.equal(good.exitCode, 0, good.stderr)
      assert.match(
        readFileSync(report, 'utf8'),
        /All 18 checks passed\..*Votes by weight.*Weight of all voters/s,
      )
      assert.match((await runCommand(['audit', VECTOR, '--html', report])).stderr, /^error: file-exists: /)
      writeFileSync(
        bad,
        new Uint8Array(readFileSync(VECTOR)).map((byte, i) => (i === 2000 ? byte ^ 1 : byte)),
      )
      const failed = await runCommand(['audit', bad, '--html', `${report}.2`])
      assert.equal(failed.exitCode, 1)
      assert.match(readFileSync(`${report}.2`, 'utf8'), /class="verdict"><strong>\d+ of 18 checks FAILED/)
    }))

  it('refuses a damaged archive in one clear line, and a missing one', () =>
    inTemporaryDirectory(async (directory) => {
      const archive = new Uint8Array(readFileSync(VECTOR))
      const damaged: Record<string, Uint8Array> = {
        'cut.bel': archive.subarray(0, 5000),
        'empty.bel': new Uint8Array(0),
        'text.bel': Buffer.from('not an archive'),
        'flipped.bel': archive.map((byte, i) => (i === 2000 ? byte ^ 1 : byte)),
      }
      for (const [name, bytes] of Object.entries(damaged)) {
        const path = join(directory, name)
        writeFileSync(path, bytes)
        const run = await runCommand(['audit', path])
        assert.equal(run.exitCode, 1, name)
        assert.match(run.stderr, /^error: (?:archive-malformed|audit-failed): [^\n]*\n$/, name)
        const json = await runCommand(['audit', path, '--json'])
        assert.equal((JSON.parse(json.stdout) as { ok: boolean }).ok, false)
      }
      const missing = await runCommand(['audit', join(directory, 'missing.bel')])
      assert.equal(missing.exitCode, 1)
      assert.match(missing.stderr, /^error: file-not-found: /)
      mkdirSync(join(directory, 'folder'))
      assert.match((await runCommand(['audit', join(directory, 'folder')])).stderr, /is a directory/)
    }))
})

describe('psephos compare', () => {
  const files = unpack(new Uint8Array(readFileSync(VECTOR)))
  const at = files.findIndex(({ text }) => text.includes('"type":"Ballot"'))

  it('T25 says that a later archive extends an earlier one', () =>
    inTemporaryDirectory(async (directory) => {
      const earlier = join(directory, 'earlier.bel')
      writeFileSync(earlier, pack(files.slice(0, at + 1)))
      const run = await runCommand(['compare', earlier, VECTOR])
      assert.equal(run.exitCode, 0, run.stderr)
      assert.match(run.stdout, /extends .*: nothing is missing, changed or moved\./)
      const json = await runCommand(['compare', earlier, VECTOR, '--json'])
      assert.deepEqual(JSON.parse(json.stdout), { ok: true, differences: [] })
    }))

  it('T25 exits with 1 and names every event when something vanished, and the ballot by its tracker', () =>
    inTemporaryDirectory(async (directory) => {
      const later = join(directory, 'later.bel')
      writeFileSync(later, pack(rechained([...files.slice(0, at - 1), ...files.slice(at + 1)])))
      const run = await runCommand(['compare', VECTOR, later])
      assert.equal(run.exitCode, 1)
      const { payload } = JSON.parse(files[at]!.text) as { payload: string }
      const tracker = Buffer.from(payload, 'hex').toString('base64').replace('=', '')
      assert.ok(run.stdout.includes(`with tracker ${tracker} is missing`), run.stdout)
      assert.match(run.stderr, /^error: board-changed: the Ballot event [^\n]*\n$/)
      const json = await runCommand(['compare', VECTOR, later, '--json'])
      const { ok, differences } = JSON.parse(json.stdout) as { ok: boolean; differences: string[] }
      assert.deepEqual([ok, differences.length], [false, 1])
    }))

  it('says in one line which of the two is no archive, or cannot be read', () =>
    inTemporaryDirectory(async (directory) => {
      const cut = join(directory, 'cut.bel')
      writeFileSync(cut, readFileSync(VECTOR).subarray(0, 5000))
      const run = await runCommand(['compare', VECTOR, cut])
      assert.equal(run.exitCode, 1)
      assert.match(run.stderr, /^error: archive-malformed: the later archive: [^\n]*cut off[^\n]*\n$/)
      mkdirSync(join(directory, 'folder'))
      for (const other of ['missing', 'folder']) {
        const unreadable = await runCommand(['compare', join(directory, other), VECTOR])
        assert.equal(unreadable.exitCode, 1)
        assert.match(unreadable.stderr, /^error: file-(?:not-found|unreadable): [^\n]*\n$/)
      }
    }))
})

describe('psephos receipt verify', () => {
  it('refuses a file that is no receipt, and a genesis file that is none', () =>
    inTemporaryDirectory(async (directory) => {
      assert.equal((await runCommand(['testnet', directory, '--validators', '1'])).exitCode, 0)
      const genesis = join(directory, 'genesis.json')
      const no = await runCommand(['receipt', 'verify', genesis, '--genesis', genesis])
      assert.equal(no.exitCode, 1)
      assert.match(no.stderr, /^error: receipt-malformed: [^\n]*\n$/)
      const wrong = await runCommand(['receipt', 'verify', genesis, '--genesis', VECTOR])
      assert.equal(wrong.exitCode, 1)
      assert.match(wrong.stderr, /^error: genesis-invalid: [^\n]*\n$/)
    }))
})
