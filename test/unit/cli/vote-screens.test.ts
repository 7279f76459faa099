/** What a voter sees at a terminal of 80 columns. */
import { strict as assert } from 'node:assert'
import { mkdirSync, readdirSync, readFileSync, rmdirSync, statSync } from 'node:fs'
import { plainText } from '../../../apps/cli/layout/layout.ts'
import { runCommandLine } from '../../../apps/cli/run.ts'
import { trustLines } from '../../../apps/cli/voting/introduction.ts'
import type { Custody } from '../../../client/api/custody.ts'
import { toBase64 } from '../../../core/base/bytes.ts'
import { answersFile } from '../../support/basics/answers-file.ts'
import { type ChainCommands, withChainCommands } from '../../support/client/chain-commands.ts'
import { closeElection, recordOf, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { aVotersElection, CREDENTIALS, VOTERS_UUID } from '../../support/ledger/voters-election.ts'

const TRACKERS = /(?<= )[A-Za-z0-9+/]{43}$/gm

interface Screen {
  readonly exitCode: number
  /** The text that stays, without the lines of progress. */
  readonly text: string
}

interface Voter extends ChainCommands {
  readonly chain: TestChain
  /** Runs a command that names its network, and types the answers. */
  readonly types: (args: readonly string[], ...answers: readonly string[]) => Promise<Screen>
  readonly votes: (options: readonly string[], ...answers: readonly string[]) => Promise<Screen>
  readonly checks: (...args: readonly string[]) => Promise<Screen>
}

async function types(args: readonly string[], ...answers: string[]): Promise<Screen> {
  let written = ''
  const sink = { write: (text: string) => (written += text), isTTY: true, columns: 80 }
  const ask = async (question: string): Promise<string> => {
    const answer = answers.shift() ?? assert.fail(`no answer to: ${question}`)
    sink.write(`${question}${answer}\n`)
    return answer
  }
  const exitCode = await runCommandLine(args, {
    stdout: sink,
    stderr: sink,
    stdin: (async function* () {})(),
    terminal: { ask },
    canEraseLines: true,
    signal: () => new AbortController().signal,
    self: ['psephos'],
    version: '1.2.3',
  })
  const lines = written.split('\n').map((line) => line.split('\r\x1b[K').at(-1))
  return { exitCode, text: lines.join('\n').trimEnd() }
}

/** Calls `use` in a directory that has a voter's code. */
function asVoter(use: (voter: Voter) => Promise<void>): Promise<void> {
  const chain = aVotersElection()
  return withChainCommands(chain, async (commands) => {
    const { path, write, peer } = commands
    const network = ['--genesis', path('genesis.json'), '--peer', peer]
    const vote = ['vote', VOTERS_UUID, '--credential', write('code', CREDENTIALS[0]!), '--keep', path('kept')]
    const before = process.cwd()
    process.chdir(path('.'))
    await use({
      ...commands,
      chain,
      types,
      votes: (options, ...answers) => types([...vote, ...options, ...network], ...answers),
      checks: (...args) => types(['receipt', 'check', ...args, ...network]),
    }).finally(() => process.chdir(before))
  })
}

function lastCommand({ text }: Screen): readonly string[] {
  return (/\n {2}psephos (.*)$/.exec(text)?.[1] ?? assert.fail(text)).split(' ')
}

const YES = ['--answers', answersFile('[[1,0]]')]

describe('psephos vote at a terminal', () => {
  it('fits one screen, shows one tracker, and ends with a check that works', () =>
    asVoter(async ({ votes, types, chain }) => {
      const screen = await votes([], '1', '', 'Y')
      const { text } = screen
      const lines = text.split('\n')
      assert.ok(lines[0]?.startsWith(`${recordOf(chain, VOTERS_UUID).draft.name}, open until `), text)
      assert.match(text, /Your vote: Yes\nCast your vote\? \(yes\/no\) \nCast your vote\? \(yes\/no\) Y\n/)
      assert.equal(text.match(TRACKERS)?.length, 1, text)
      assert.ok(lines.length <= 24 && lines.slice(0, -1).every((line) => line.length <= 80), text)
      assert.equal(statSync('receipt.json').mode & 0o777, 0o600)
      assert.match((await types(lastCommand(screen))).text, /\nThis ballot counts\. .*$/)
    }))

  it('casts and saves nothing after a no', () =>
    asVoter(async ({ votes, chain }) => {
      const { exitCode, text } = await votes([], '1', 'n')
      assert.match(text, /error: not-confirmed: nothing was encrypted or sent/)
      assert.deepEqual([exitCode, chain.ballots.size], [1, 0])
      assert.ok(!readdirSync('.').includes('receipt.json'))
    }))

  it('overwrites no receipt, and saves none for a script', () =>
    asVoter(async ({ votes, run, write, path }) => {
      write('receipt.json', 'an older one')
      assert.match((await votes(YES)).text, /saved in receipt-2\.json.*receipt check receipt-2\.json/s)
      assert.equal(readFileSync('receipt.json', 'utf8'), 'an older one')

      await votes([...YES, '--json'])
      await run('vote', VOTERS_UUID, '--credential', 'code', '--keep', path('kept'), ...YES)
      assert.equal(readdirSync('.').filter((name) => name.startsWith('receipt')).length, 2)
    }))

  it('ends with a check of the tracker if no receipt can be saved', () =>
    asVoter(async ({ votes, types, path }) => {
      mkdirSync('gone')
      process.chdir('gone')
      rmdirSync(path('gone'))
      const screen = await votes(YES)
      assert.equal(screen.exitCode, 0)
      assert.match(screen.text, /warning: the ballot is final, but receipt\.json cannot be written/)
      assert.match((await types(lastCommand(screen))).text, /A tracker shows whether.*This ballot counts/s)
    }))

  it('T39 does not ask whether to cast before it shows the commitment', () =>
    asVoter(async ({ votes }) => {
      const screen = await votes(['--challenge', 'c.json'], '1', 'y', 'challenge')
      assert.match(screen.text, /Encrypt your vote\?.*commitment is/s)
      assert.deepEqual(lastCommand(screen).slice(0, 3), ['challenge', 'check', 'c.json'])
    }))

  it('tells a late voter the closing on the local clock, and a script in UTC', () =>
    asVoter(async ({ votes, run, chain }) => {
      closeElection(chain, VOTERS_UUID)
      assert.match((await votes([])).text, /too late to vote.*closed at\s+\d{4}-\d\d-\d\d\s\d\d:\d\d\sUTC/)
      const { stderr } = await run('vote', VOTERS_UUID, '--credential', 'code', '--keep', 'kept', ...YES)
      assert.match(stderr, /closed at \S+Z$/m)
    }))

  it('says in two lines whom the voter trusts, and warns of a single party', () => {
    const holders = (...names: string[]) =>
      names.map((name) => ({ name, publicKey: name, standing: 'network' as const }))
    const usual: Custody = {
      mandatory: [],
      members: holders('a', 'b', 'c', 'd'),
      threshold: 3,
      alone: [],
      outsideSuffice: false,
      registrars: ['r', 's', 't'],
      registrarThreshold: 2,
    }
    for (const [other, text] of [
      [{}, /^3 of its 4 trustees together .*\n2 of its 3 registrars together .*$/],
      [
        { threshold: 4, registrarThreshold: 1 },
        /^Its 4 trustees .*\nOne registrar alone .*: r or 2 others\.$/,
      ],
      [{ mandatory: holders('m') }, /^4 of its 5 trustees/],
      [{ outsideSuffice: true }, /^warning: outside trustees/],
      [{ maker: 'r' }, /who may vote\.\n.*\br\b/],
      [
        { alone: holders('a'), loneValidator: 'v' },
        /^warning: one trustee .*: a\.\nwarning: one inst.*: v\.\n2 of its 3 registrars/,
      ],
    ] as const)
      assert.match(plainText(trustLines({ ...usual, ...other })), text)
  })
})

describe('psephos receipt check with a tracker', () => {
  it('finds the ballot with and without its election, and reports a later one', () =>
    asVoter(async ({ votes, checks, run }) => {
      const tracker = (await votes(YES)).text.match(TRACKERS)?.[0] ?? ''
      assert.equal((await checks(tracker, '--election', VOTERS_UUID)).exitCode, 0)
      const fields = JSON.parse((await run('receipt', 'check', tracker, '--json')).stdout)
      assert.deepEqual([fields.election, fields.counts], [VOTERS_UUID, true])

      await votes(YES)
      assert.match((await checks(tracker)).text, /This ballot does not count.*error: ballot-replaced/s)
    }))

  it('says whether it is certified that a ballot is missing, and names a slip', () =>
    asVoter(async ({ checks }) => {
      const unknown = toBase64(new Uint8Array(32))
      for (const [args, exitCode, text] of [
        [[unknown], 1, /ballot-missing: the peers show no ballot.*--election/s],
        [[unknown, '--election', VOTERS_UUID], 1, /ballot-missing: the ballot is not on the certified board/],
        [[unknown.slice(1)], 1, /file-not-found.*43\s+characters/s],
        [['receipt.json', '--election', VOTERS_UUID], 2, /--election needs a tracker/],
      ] as const) {
        const screen = await checks(...args)
        assert.match(screen.text, text)
        assert.equal(screen.exitCode, exitCode)
      }
    }))
})
