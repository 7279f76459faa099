/** The only validator of a network outlives its log, its ports, its visitors and a wrong clock. */
import { strict as assert } from 'node:assert'
import { execFileSync } from 'node:child_process'
import { appendFileSync, closeSync, constants, openSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import type { Diagnostics } from '../../node/monitoring/health/diagnostics.ts'
import type { OperatorTask } from '../../node/monitoring/health/operator-tasks.ts'
import { answersFile } from '../support/basics/answers-file.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { reservePorts } from '../support/processes/ports.ts'
import { psephos, psephosJson, requireBuild, until } from '../support/processes/processes.ts'
import { anElectionOpenAtOnce, draft, someOffices, statusOf } from '../support/processes/town.ts'
import { occupy, startTroubledNode, withVisitors } from '../support/processes/troubled-node.ts'
import { LINUX, skipWithout } from '../support/programs/needs.ts'

const HOUR_MS = 3_600_000

function untilStatus(
  home: string,
  what: string,
  holds: (report: Diagnostics) => unknown,
): Promise<Diagnostics> {
  return until(what, async () => {
    const report = await statusOf(home).catch(() => undefined)
    return report && holds(report) ? report : undefined
  })
}

describe('a validator', () => {
  before(function () {
    skipWithout(this, LINUX)
    requireBuild()
  })

  it('outlives busy ports, a full disk for its log, and 1,300 visitors with 1,024 files', () =>
    inTemporaryDirectory(async (directory) => {
      const town = await someOffices(join(directory, 'town'), 1)
      const [home, pages] = [town.homes[0]!, await reservePorts(1)]
      const metrics = Number(new URL(town.http[0]!).port)
      appendFileSync(join(home, 'node.yaml'), `\npages: { listen: '127.0.0.1:${pages}' }\n`)
      const held = [await occupy(pages), await occupy(metrics)]
      const full = openSync('/dev/full', 'w')
      const node = startTroubledNode(home, full)
      try {
        const tasks = await until('blocks, and a task for each port', async () => {
          const { stdout } = await psephos(['status', '--home', home, '--json'])
          const { height = 0, tasks = [] } = JSON.parse(stdout) as { height?: number; tasks?: OperatorTask[] }
          return height > 0 && tasks.filter(({ code }) => code === 'port').length === 2 ? tasks : undefined
        })
        assert.deepEqual(
          tasks.map(({ code, urgency }) => `${code} ${urgency}`),
          ['port now', 'port soon', 'backup soon', 'log soon'],
        )
        assert.match(tasks[0]!.text, new RegExp(`pages cannot be served on port ${pages}, which another`))
        for (const free of held) free()
        await untilStatus(home, 'both ports are open', ({ faults }) => faults?.closedPorts.length === 0)

        await withVisitors(home, pages, async () => {
          const { faults } = await untilStatus(home, 'an answer', () => true)
          assert.equal(faults?.isShortOfFiles, true)
          assert.equal((await fetch(`http://127.0.0.1:${pages}/`, { method: 'HEAD' })).status, 200)
          await draft(town)
        })
        const text = await (await fetch(`${town.http[0]}/metrics`)).text()
        assert.match(text, /^psephos_log_lines_dropped_total\{.*\} [1-9]/m)
        assert.match(text, /^psephos_pages_connections_refused_total\{.*\} [1-9]/m)
        assert.equal(await node.stop(), 0)
      } finally {
        await Promise.all([node.stop(), town.transport.stop()])
        closeSync(full)
      }
    }))

  it('follows a sleep, closes no election by a wrong clock, and stops although its log hangs', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const town = await someOffices(join(directory, 'town'), 1)
      const home = town.homes[0]!
      execFileSync('mkfifo', [join(directory, 'log')])
      const pipe = openSync(join(directory, 'log'), constants.O_RDWR | constants.O_NONBLOCK)
      writeSync(pipe, new Uint8Array(2 ** 21))
      assert.throws(() => writeSync(pipe, 'x'), { code: 'EAGAIN' })
      const node = startTroubledNode(home, pipe)
      try {
        await untilStatus(home, 'a block', ({ height }) => height > 0)
        const { uuid, letters } = await anElectionOpenAtOnce(town, 2, skipTo)
        const vote = [
          'vote',
          uuid,
          '--answers',
          answersFile('[[1,0]]'),
          '--genesis',
          town.genesis,
          '--credential',
        ]
        assert.equal((await statusOf(home)).faults?.clockJump, undefined)

        node.setClock(8 * HOUR_MS)
        await untilStatus(home, 'the jump is held', ({ faults }) => faults?.clockJump?.isHeld)
        await psephosJson([...vote, letters[0]!])
        node.setClock(0)
        await psephosJson([...vote, letters[1]!])
        const { blockTime, faults } = await statusOf(home)
        assert.ok(blockTime < Date.now() + HOUR_MS)
        assert.equal(faults?.clockJump?.isHeld, false)
        assert.equal(await node.stop(), 0)
      } finally {
        await Promise.all([node.stop(), town.transport.stop()])
        closeSync(pipe)
      }
    }))
})
