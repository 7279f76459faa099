/** A node whose pages have a faulty certificate, and one whose web server fails. */
import { strict as assert } from 'node:assert'
import { appendFileSync, cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { createReader } from '../../client/connection/connect.ts'
import { prepareBallot } from '../../client/voting/prepare.ts'
import { createHttpTransport } from '../../network/http/transport.ts'
import { loadHomeNote } from '../../node/home/notes.ts'
import { systemRandom } from '../../node/system/random.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { startWithPages } from '../support/browser/town.ts'
import { aFaultyWebServer } from '../support/node/faulty-web-server.ts'
import { HERE, psephos, requireBuild, startNode, until } from '../support/processes/processes.ts'
import { anElectionOpenAtOnce, DRAFT, someOffices, statusOf } from '../support/processes/town.ts'
import { findWebProcess } from '../support/processes/web-process.ts'
import { LINUX, skipWithout } from '../support/programs/needs.ts'
import { ROOT } from '../support/source/source-files.ts'

const VOTERS = 40

/** Copies the built package, so that a test can replace its web server. Returns the path of the command. */
function copyInstallation(directory: string): string {
  for (const path of ['package.json', 'dist/program', 'dist/node', 'dist/web', 'dist/pages'])
    cpSync(join(ROOT, path), join(directory, path), { recursive: true })
  symlinkSync(join(ROOT, 'node_modules'), join(directory, 'node_modules'))
  return join(directory, 'dist/program/main.js')
}

function hasEnded(pid: number): boolean {
  try {
    return /^State:\s+Z/m.test(readFileSync(`/proc/${pid}/status`, 'utf8'))
  } catch {
    return true
  }
}

describe('the web pages of a node', () => {
  before(requireBuild)

  it('stay closed with a certificate that browsers would refuse, while the node runs', () =>
    inTemporaryDirectory(async (directory) => {
      const { homes, transport } = await someOffices(directory, 1)
      await transport.stop()
      const [home = ''] = homes
      const certificates = join(ROOT, 'test/fixtures/certificates')
      const pages = {
        listen: '127.0.0.1:0',
        address: 'https://localhost/',
        certificate: join(certificates, 'local.pem'),
        key: join(certificates, 'renewed.key'),
      }
      appendFileSync(join(home, 'node.yaml'), `\npages: ${JSON.stringify(pages)}\n`)
      const fault = /does not belong to the certificate/
      const checked = await psephos(['config', 'check', '--home', home, '--json'])
      assert.equal(checked.exitCode, 1)
      assert.match(checked.stdout, fault)
      const node = await startNode(home, [], HERE)
      try {
        const { served, problem } = (await loadHomeNote(home, 'certificate')) ?? {}
        assert.equal(served, undefined)
        assert.match(problem?.reason ?? '', fault)
      } finally {
        assert.equal(await node.stop(), 0)
      }
    }))

  it('return after their server is killed or misbehaves, lose no ballot, and end with a killed node', function () {
    skipWithout(this, LINUX)
    return withDirectoryAndClock(async (directory, skipTo) => {
      const parameters = { heartbeatMs: 300 }
      const offices = await someOffices(join(directory, 'town'), 1, [], { parameters })
      const town = await startWithPages(offices, undefined, undefined, copyInstallation(directory))
      const [node, home, url] = [town.nodes.get(0)!, town.homes[0]!, town.pages[0]!]
      const untilServer = (old?: number): Promise<number> =>
        until(
          'a new server',
          async () => [findWebProcess(node.pid)].find((pid) => pid !== old),
          undefined,
          20,
        )
      const untilPages = (): Promise<Response> =>
        until('the pages', () => fetch(`${url}site.json`).catch(() => undefined), undefined, 20)
      const untilBlocks = async (): Promise<void> => {
        const { height } = await statusOf(home)
        await until('blocks', async () => (await statusOf(home)).height > height + 1 || undefined)
      }

      try {
        const { uuid, credentials } = await anElectionOpenAtOnce(town, VOTERS, skipTo, {
          ...DRAFT,
          closesAt: '+9h',
        })
        const transport = createHttpTransport(town.trust.networkId)
        const reader = createReader(
          { trust: town.trust, peers: [url] },
          { transport, random: systemRandom, now: Date.now, sleep: wait },
        )
        const ballots = []
        for (const code of credentials) ballots.push(await prepareBallot(reader, uuid, code, [[1, 0]]))

        // Voters keep coming, and the server is killed at the first receipt.
        const first = await untilServer()
        const casts = ballots.map((ballot, i) => wait(50 * i).then(() => ballot.cast(MAX_WAIT_MS)))
        await Promise.race(casts)
        process.kill(first, 'SIGKILL')
        await untilServer(first)
        await untilPages()
        await Promise.all(casts)
        await transport.stop()
        assert.equal((await town.client.election(uuid)).record.ballots, VOTERS)

        const program = join(directory, 'dist/web/main.js')
        const sound = readFileSync(program)
        for (const [act, reason] of [
          [`forever(() => process.stdout.write('garbage'))`, /frame is too long/],
          [
            `process.stdin.resume(); forever(() => ask('validators', undefined, 'web-' + id))`,
            /floods the node/,
          ],
        ] as const) {
          writeFileSync(program, aFaultyWebServer(act))
          const running = findWebProcess(node.pid)
          if (running !== undefined && !/too long/.test(node.log())) process.kill(running, 'SIGKILL')
          await until(`the log says ${reason}`, async () => reason.test(node.log()) || undefined)
          await untilBlocks()
        }
        writeFileSync(program, sound)
        await untilPages()

        // A server that hangs holds up no block, and does not outlive the node.
        const last = await untilServer()
        process.kill(last, 'SIGSTOP')
        await untilBlocks()
        await town.kill(0)
        await until('the server ends', async () => hasEnded(last) || undefined)
      } finally {
        await town.close()
      }
    })
  })
})
