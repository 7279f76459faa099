/**
 * `psephos demo --open`: a visitor votes through the web page's address, and Ctrl+C leaves nothing behind.
 */
import { strict as assert } from 'node:assert'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { parseLetterLink } from '../../client/index.ts'
import { Voter } from '../../client/programs.ts'
import { unwrap } from '../../core/base/index.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { isAlive, MAIN, requireBuild, until } from '../support/processes/processes.ts'

interface OpenDemo {
  readonly ok: boolean
  readonly result: readonly unknown[]
  readonly open: {
    readonly election: string
    readonly closesAt: string
    readonly voting: readonly string[]
    readonly results: string
  }
}

describe('psephos demo --open', () => {
  before(requireBuild)

  it('lets people vote by a link and see the count, and removes everything after Ctrl+C', () =>
    inTemporaryDirectory(async (directory) => {
      const words = ['demo', '--open', '--validators', '1', '--voters', '2', '--minutes', '5', '--json']
      // A process group of its own, because Ctrl+C reaches all processes of a terminal.
      const demo = spawn(process.execPath, [MAIN, ...words], {
        cwd: directory,
        env: { ...process.env, TMPDIR: directory },
        stdio: ['ignore', 'pipe', 'pipe'],
        detached: true,
      })
      let stderr = ''
      demo.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text))
      const ended = once(demo, 'exit')
      try {
        const [line] = await Promise.race([
          once(createInterface({ input: demo.stdout }), 'line'),
          ended.then(() => assert.fail(stderr)),
        ])
        const { ok, result, open } = JSON.parse(String(line)) as OpenDemo
        assert.ok(ok && result.length === 1, 'its own election is done')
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
          const voted = async (): Promise<true | undefined> =>
            (await voter.election(election)).voted > 1 || undefined
          await until('a neighbour votes, too', voted)
        } finally {
          await voter.close()
        }
      } finally {
        process.kill(-demo.pid!, 'SIGINT')
      }
      assert.deepEqual(await ended, [0, null], stderr)
      // On a slow machine, the demo warns and repeats its election with more time.
      assert.doesNotMatch(stderr, /^(?:warning: (?!the time ran out)|error: )/m)
      const pids = (/processes ([\d, ]+) started/.exec(stderr)?.[1] ?? '').split(', ').map(Number)
      assert.ok(pids.length === 1 && !pids.some(isAlive))
      assert.deepEqual(readdirSync(directory), [])
    }))
})
