/**
 * `psephos demo` for scripts: processes, JSON, archive, and what the official tool says of it. `.ci/run` runs
 * the README's demo, and `journeys/demo.test.ts` uses a terminal.
 */
import { strict as assert } from 'node:assert'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { Voter } from '../../client/programs.ts'
import { parseLetterLink } from '../../client/voting/letter-link.ts'
import { unwrap } from '../../core/base/result.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { officialDiffAccepts, officialRejections } from '../support/processes/official-tool.ts'
import { isAlive, MAIN, psephos, psephosJson, requireBuild, until } from '../support/processes/processes.ts'
import { requireBeleniosTool } from '../support/programs/belenios-tool.ts'

interface DemoResult {
  readonly ok: boolean
  readonly election: string
  readonly validators: number
  readonly voters: number
  readonly ballots: number
  readonly result: readonly (readonly number[])[]
  readonly expected: readonly (readonly number[])[]
  readonly archive: string
  readonly audit: {
    readonly ok: boolean
    readonly ballots: number
    readonly checks: readonly { readonly ok: boolean }[]
  }
  readonly open: {
    readonly election: string
    readonly voting: readonly string[]
    readonly results: string
  }
}

const FIELDS = 'ok network election validators voters ballots result expected height archive audit open'

const COUNCIL = {
  name: 'Council',
  questions: [
    { question: 'Who?', answers: ['Ada', 'Bo', 'Cy'], blank: true, min: 1, max: 2 },
    { question: 'Shall it be?', answers: ['Yes', 'No'], blank: false, min: 0, max: 1 },
  ],
  weights: [5, 1, 20],
}

describe('psephos demo', () => {
  before(requireBuild)

  it('counts weighted ballots although the machine sleeps over the closing, and then lets people vote by a link', function () {
    requireBeleniosTool(this)
    return withDirectoryAndClock(async (directory, skipTo) => {
      const [file, out] = [join(directory, 'election.json'), join(directory, 'out')]
      writeFileSync(file, JSON.stringify(COUNCIL))
      const words = 'demo --open --validators 2 --voters 8 --minutes 3 --json'.split(' ')
      const demo = spawn(process.execPath, [MAIN, ...words, '--election', file, '--out', out])
      const ended = once(demo, 'close')
      let stderr = ''
      demo.stderr.setEncoding('utf8').on('data', (text: string) => {
        const hasSlept = stderr.includes('closing in')
        stderr += text
        if (!hasSlept && stderr.includes('closing in')) skipTo(Date.now() + 120_000)
      })

      try {
        const [line] = await Promise.race([
          once(createInterface({ input: demo.stdout }), 'line'),
          ended.then(() => assert.fail(stderr)),
        ])
        const result = JSON.parse(String(line)) as DemoResult
        checkResult(result)
        await checkFiles(out, result)
        await voteByLink(result.open)
      } finally {
        demo.kill('SIGINT')
        await ended
      }

      assert.deepEqual(await ended, [0, null], stderr)
      assert.match(stderr, /closing in/)
      for (const part of ['certificates', 'commitments', 'dealings', 'key shares'])
        assert.match(stderr, new RegExp(`^ceremony: attempt \\d, (\\d) of \\1 ${part}$`, 'm'))
      assert.match(stderr, /^ceremony: the key is made; any \d of \d trustees can decrypt$/m)
      assert.equal(new Set(daemonsIn(stderr)).size, 2, 'each daemon is a process of its own')
      assert.ok(!daemonsIn(stderr).some(isAlive), 'all daemons are stopped')
      checkLogs(join(out, 'network'))
    })
  })

  it('stops its daemons when it is interrupted', () =>
    inTemporaryDirectory(async (directory) => {
      const { exitCode, stderr } = await psephos(['demo', '--validators', '1', '--out', directory], {
        onStderr: (text, child) => {
          if (daemonsIn(text).length > 0 && !child.killed) child.kill('SIGINT')
        },
      })
      assert.equal(exitCode, 1, stderr)
      assert.match(stderr, /^error: interrupted: /m)
      assert.deepEqual(daemonsIn(stderr).map(isAlive), [false])
    }))
})

/** Returns the process ids that the demo has printed. */
function daemonsIn(stderr: string): readonly number[] {
  return /processes ([\d, ]+) started/.exec(stderr)?.[1]?.split(', ').map(Number) ?? []
}

function checkResult(printed: DemoResult): void {
  assert.deepEqual(Object.keys(printed), FIELDS.split(' '))
  const { ok, validators, voters, ballots, result, expected, audit } = printed
  assert.deepEqual([ok, validators, voters, ballots], [true, 2, 8, 10])
  assert.deepEqual(result, expected)
  assert.deepEqual(
    result.map((row) => row.length),
    [4, 2],
  )
  assert.deepEqual([audit.ok, audit.ballots], [true, ballots])
  assert.ok(audit.checks.length > 10 && audit.checks.every((check) => check.ok))
}

/** The official tool accepts both archives in their order, and the receipt is genuine. */
async function checkFiles(out: string, result: DemoResult): Promise<void> {
  const [archive, halfWay] = [readFileSync(result.archive), readFileSync(join(out, 'half-way.bel'))]
  assert.deepEqual(officialRejections(archive, result.election), [])
  assert.ok(officialDiffAccepts(halfWay, archive, result.election))
  assert.ok(!officialDiffAccepts(archive, halfWay, result.election), 'the tool does tell')
  const verify = [
    'receipt',
    'verify',
    join(out, 'receipt.json'),
    '--genesis',
    join(out, 'network/genesis.json'),
  ]
  assert.equal((await psephosJson<{ counts: boolean }>(verify)).counts, true)
}

async function voteByLink(open: DemoResult['open']): Promise<void> {
  assert.equal(new Set(open.voting).size, 5)
  for (const link of [open.voting[0]!, open.results])
    assert.match(await (await fetch(link)).text(), /<script type="module"/)

  const page = new URL('./', open.results).href
  const genesis = new Uint8Array(await (await fetch(`${page}genesis.json`)).arrayBuffer())
  const voter = await Voter.open({ genesis, peers: [page] })
  try {
    const { election, code: credential } = unwrap(parseLetterLink(open.voting[0]!))
    assert.equal(election, open.election)
    const { questions } = await voter.election(election)
    const answers = questions.map(({ answers, blank }) => [
      ...(blank ? [0] : []),
      ...answers.map((_, i) => (i === 0 ? 1 : 0)),
    ])
    await voter.cast({ election, credential, answers })
    await until('a neighbour votes, too', async () => (await voter.election(election)).voted > 1 || undefined)
  } finally {
    await voter.close()
  }
}

/** T38 No daemon's log of the whole run holds a secret of any home. */
function checkLogs(network: string): void {
  const homes = readdirSync(network).filter((name) => name.startsWith('node-'))
  const secrets = homes.flatMap((home) => {
    const keys = join(network, home, 'keys')
    return readdirSync(keys).flatMap(
      (name) => readFileSync(join(keys, name), 'utf8').match(/[0-9a-f]{64}/g) ?? [],
    )
  })
  assert.equal(secrets.length, 4 * homes.length, 'with the month key')
  for (const home of homes) {
    const log = readFileSync(join(network, home, 'log.jsonl'), 'utf8')
    assert.match(log, /"finalised"/)
    assert.ok(!secrets.some((secret) => log.includes(secret)))
    assert.doesNotMatch(log, /[1-9A-HJ-NP-Za-km-z]{5}-[1-9A-HJ-NP-Za-km-z]{6}-/, 'no credential')
  }
}
