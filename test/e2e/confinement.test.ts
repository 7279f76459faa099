/** Runs an intruder's code in the web server of a node that `psephos start` has started. */
import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { appendFileSync, cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import type { OperatorTask } from '../../node/monitoring/health/operator-tasks.ts'
import type { Confinement } from '../../node/system/sandbox/confinement.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { reservePorts } from '../support/processes/ports.ts'
import {
  type NodeProcess,
  psephos,
  psephosJson,
  startProcess,
  until,
} from '../support/processes/processes.ts'
import { aroundSuite } from '../support/processes/suite.ts'
import { assertAllOpen, fetchProbe, listUnrefused, probeSource } from '../support/processes/web-probe.ts'
import { LINUX, skipWithout } from '../support/programs/needs.ts'
import { ROOT } from '../support/source/source-files.ts'

interface Status {
  readonly webServer?: Confinement
  readonly tasks: readonly OperatorTask[]
}

describe('an intruder in the web server', () => {
  let [home, passphraseFile, copy, confine, port] = ['', '', '', '', 0]
  before(function () {
    skipWithout(this, LINUX)
  })
  aroundSuite((runTests) =>
    inTemporaryDirectory(async (directory) => {
      home = join(directory, 'town/node-1')
      passphraseFile = join(directory, 'passphrase')
      copy = join(directory, 'psephos')
      port = await reservePorts(5)
      writeFileSync(passphraseFile, 'correct horse battery staple\n', { mode: 0o600 })
      const options = ['--validators', '1', '--base-port', `${port + 2}`, '--passphrase-file', passphraseFile]
      await psephosJson(['testnet', join(directory, 'town'), ...options])
      appendFileSync(join(home, 'node.yaml'), `\npages: { listen: '127.0.0.1:${port + 1}' }\n`)

      for (const path of ['package.json', 'dist/program', 'dist/node', 'dist/web', 'dist/pages'])
        cpSync(join(ROOT, path), join(copy, path), { recursive: true })
      symlinkSync(join(ROOT, 'node_modules'), join(copy, 'node_modules'))
      confine = readFileSync(join(copy, 'dist/node/confine.js'), 'utf8')
      const socket = join(directory, 'socket')
      const targets = { port, home, passphraseFile, nodePort: port + 2, socket }
      appendFileSync(join(copy, 'dist/web/main.js'), probeSource(targets))

      await using server = createServer((connection) => connection.destroy()).listen(socket)
      await once(server, 'listening')
      await runTests()
    }),
  )

  /** Changes the copy of the sandbox, so that it meets another kernel. */
  const changeSandbox = (pattern: RegExp, replacement: string): void => {
    assert.match(confine, pattern)
    writeFileSync(join(copy, 'dist/node/confine.js'), confine.replace(pattern, replacement))
  }
  const removeLandlock = (): void => changeSandbox(/\[444, 444\]/, '[9999, 9999]')

  /** The node inherits the open passphrase file, as it would from a shell's `40<FILE`. */
  const withNode = async (use: (node: NodeProcess) => Promise<void>): Promise<void> => {
    const args = ['start', '--home', home, '--passphrase-file', passphraseFile]
    const shell = ['bash', '-c', 'exec "$@" 40<"$0"', passphraseFile]
    const node = await startProcess(home, args, join(copy, 'dist/program/main.js'), shell)
    await use(node).finally(node.stop)
  }
  const killWebServer = async ({ pid }: NodeProcess): Promise<void> => {
    const children = `/proc/${pid}/task/${pid}/children`
    const child = readFileSync(children, 'utf8')
    process.kill(Number(child), 'SIGKILL')
    await until('the web server has ended', async () => readFileSync(children, 'utf8') !== child || undefined)
  }
  const fetchStatus = (): Promise<Status> => psephosJson(['status', '--home', home])
  const fetchMetric = async (): Promise<string | undefined> => {
    const listen = /^httpListen: *"?([\d.:]+)/m.exec(readFileSync(join(home, 'node.yaml'), 'utf8'))![1]
    return /^psephos_pages_confined\S* (\d)/m.exec(
      await (await fetch(`http://${listen}/metrics`)).text(),
    )?.[1]
  }

  it('reaches neither keys, passphrase, database nor the node, also with the Landlock of older kernels', () =>
    withNode(async (node) => {
      assert.deepEqual(listUnrefused(await fetchProbe(port)), [])
      assert.deepEqual((await fetchStatus()).webServer, { isConfined: true })
      assert.equal(await fetchMetric(), '1')
      assert.match((await psephos(['status', '--home', home])).stdout, /^web server +confined/m)
      assert.match((await psephos(['doctor', '--home', home])).stdout, /^ok .* web server is confined/m)

      // Debian 12 has ABI 2, and Ubuntu 24.04 has 4. The sandbox uses nothing after Debian 13's 6.
      for (const abi of [2, 4]) {
        changeSandbox(/(?<=const abi = ).*(?=;)/, `Math.min($&, ${abi})`)
        await killWebServer(node)
        assert.deepEqual(listUnrefused(await fetchProbe(port)), [], `ABI ${abi}`)
      }

      // An intruder that could make the sandbox fail must not get a server without one.
      removeLandlock()
      await killWebServer(node)
      await until('the start is refused', async () => /not be confined again/.test(node.log()) || undefined)
      await assert.rejects(fetch(`http://127.0.0.1:${port}/`))
    }))

  it('reaches them all on a kernel without Landlock, and only the operator is told', async () => {
    removeLandlock()
    await withNode(async () => {
      assertAllOpen(await fetchProbe(port))
      assert.equal((await fetch(`http://127.0.0.1:${port + 1}/`)).status, 200)
      const { webServer, tasks } = await fetchStatus()
      const detail = 'landlock_create_ruleset: ENOSYS'
      assert.deepEqual(webServer, { isConfined: false, reason: 'no-landlock', detail })
      assert.ok(tasks.some(({ code }) => code === 'confinement'))
      assert.equal(await fetchMetric(), '0')
      assert.match((await psephos(['doctor', '--home', home])).stdout, /^WARNING .* is not confined/m)

      const ofPeer = await psephosJson(['status', '--genesis', join(home, 'genesis.json')])
      assert.doesNotMatch(JSON.stringify(ofPeer), /confine|landlock/i)
    })
  })
})
