/** The process that `psephos start` leaves behind, as Linux shows it. */

import { strict as assert } from 'node:assert'
import {
  type ChildProcess,
  type ChildProcessWithoutNullStreams,
  type StdioOptions,
  spawn,
  spawnSync,
} from 'node:child_process'
import { once } from 'node:events'
import {
  closeSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  realpathSync,
  writeFileSync,
} from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { text as readText } from 'node:stream/consumers'
import { toHex } from '../../../core/base/bytes.ts'
import { loadHomeWithKeys } from '../../../node/keys/files/home-keys.ts'
import { GLIBC_TUNABLES } from '../../../node/launch/memory.ts'
import { PIPE_VARIABLE } from '../../../node/launch/request.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { assertFails, assertLacks, assertShows } from '../../support/doors/outcomes.ts'
import { MAIN, psephosJson, requireBuild, until } from '../../support/processes/processes.ts'
import { testnet } from '../../support/processes/town.ts'
import { ROOT } from '../../support/source/source-files.ts'

const PASSPHRASE = 'the passphrase of the town'
const WITH_CHANNEL: StdioOptions = ['pipe', 'pipe', 'pipe', 'ipc']
const VALIDATOR = join(ROOT, 'dist/node/main.js')

/** Prints the modules that the process has loaded when it ends. */
const PROBE = `
import { registerHooks } from 'node:module'
const loaded = []
registerHooks({ load: (url, context, next) => (loaded.push(url), next(url, context)) })
process.on('exit', () => console.error('loaded ' + loaded.join(' ')))`

interface Started {
  readonly child: ChildProcess
  readonly pid: number
  stderr(): string
  /** Resolves to the exit code when no process has the standard streams open. */
  readonly ended: Promise<number | null>
}

function readProcess(pid: number, name: string): string {
  return readFileSync(`/proc/${pid}/${name}`, 'utf8')
}

/** Says for each pattern whether it is in the writable memory of a process. */
function searchMemory(pid: number, patterns: readonly Uint8Array[]): readonly boolean[] {
  const memory = openSync(`/proc/${pid}/mem`, 'r')
  const found = patterns.map(() => false)
  const part = Buffer.alloc(1 << 22)
  for (const [, from, to] of readProcess(pid, 'maps').matchAll(/^(\w+)-(\w+) rw/gm))
    for (let at = Number(`0x${from}`); at < Number(`0x${to}`); at += part.length) {
      try {
        const read = part.subarray(
          0,
          readSync(memory, part, 0, Math.min(part.length, Number(`0x${to}`) - at), at),
        )
        for (const [i, pattern] of patterns.entries()) found[i] ||= read.includes(pattern)
      } catch {
        // The process has freed this part meanwhile.
      }
    }
  closeSync(memory)
  return found
}

;(process.platform === 'linux' ? describe : describe.skip)("the validator's own program", () => {
  let directory: string
  let home: string
  let passphrase: string
  const children: ChildProcess[] = []

  /** Starts the node with the passphrase on two descriptors that Node.js would let an exec inherit. */
  async function start(nodeOptions: readonly string[], stdio: StdioOptions = 'pipe'): Promise<Started> {
    const words = [...nodeOptions, MAIN, 'start', '--home', home, '--json', '--passphrase-file', '/dev/fd/40']
    const script = ['-c', 'exec "$@" 40<"$0" <"$0"', passphrase, process.execPath, ...words]
    const child = spawn('bash', script, { stdio }) as ChildProcessWithoutNullStreams
    children.push(child)
    let stderr = ''
    child.stderr.on('data', (text) => (stderr += text))
    const ended = once(child, 'close').then(([code]) => code)
    const [line] = await Promise.race([once(createInterface(child.stdout), 'line'), ended.then(() => ['{}'])])
    assert.equal(JSON.parse(line).pid, child.pid, stderr)
    return { child, pid: child.pid!, stderr: () => stderr, ended }
  }

  async function assertReloads({ child, stderr }: Started): Promise<void> {
    for (const signal of ['SIGUSR1', 'SIGUSR2', 'SIGHUP'] as const) child.kill(signal)
    await until('the reload', async () => stderr().includes('the settings have not changed') || undefined)
    assertLacks(stderr(), 'Debugger', 'Warning')
  }

  before(async () => {
    requireBuild()
    directory = await mkdtemp(join(tmpdir(), 'psephos-test-'))
    home = join(directory, 'town', 'node-1')
    passphrase = join(directory, 'passphrase')
    writeFileSync(passphrase, `${PASSPHRASE}\n`, { mode: 0o600 })
    await psephosJson([...(await testnet(join(directory, 'town'), 1)), '--passphrase-file', passphrase])
  })
  afterEach(async () => {
    for (const child of children) if (child.kill('SIGKILL')) await once(child, 'close')
  })
  after(() => rm(directory, { recursive: true, force: true }))

  it('takes the place of the command, with neither its code nor the passphrase, and shows no key', async () => {
    const node = await start([`--import=data:text/javascript,${encodeURIComponent(PROBE)}`])
    const { pid } = node
    const { keys } = await loadHomeWithKeys(home, async () => PASSPHRASE)
    const secrets = [keys.network, keys.validator!, keys.trusteeSeed!, Buffer.from(PASSPHRASE)]

    const [words, variables] = [
      readProcess(pid, 'cmdline').split('\0'),
      readProcess(pid, 'environ').split('\0'),
    ]
    assert.deepEqual(words.slice(1, 3), ['--disable-sigusr1', '--max-semi-space-size=8'])
    assert.deepEqual(words.slice(4), [VALIDATOR, 'psephos', 'start', '--home', home, ''])
    // Some versions of the C library split this value in place.
    assert.ok(variables.join(':').includes(`GLIBC_TUNABLES=${GLIBC_TUNABLES}`))
    const shown = [...words, ...variables].join()
    for (const secret of secrets)
      for (const text of [
        toHex(secret),
        Buffer.from(secret).toString('base64'),
        Buffer.from(secret).toString(),
      ])
        assert.ok(!shown.includes(text))

    assert.deepEqual(searchMemory(pid, secrets), [true, true, true, false])
    assert.ok(!listOpenFiles(pid).includes(realpathSync(passphrase)))

    await assertReloads(node)
    node.child.kill('SIGTERM')
    assert.equal(await node.ended, 0)
    const loaded =
      node
        .stderr()
        .match(/^loaded .*/gm)
        ?.join() ?? ''
    assertShows(loaded, '/dist/node/main.js')
    assertLacks(loaded, '/dist/program/')
  })

  it('is a child if the command has a channel to its parent, and does not outlive the command', async () => {
    const node = await start([], WITH_CHANNEL)
    const [child] = readProcess(node.pid, `task/${node.pid}/children`).split(' ').map(Number)
    assert.ok(readProcess(child!, 'cmdline').includes(VALIDATOR))
    await assertReloads(node)

    const words = [MAIN, 'start', '--home', home, '--passphrase-file', passphrase, '--json']
    const [replaced, forked] = await Array.fromAsync(['pipe' as const, WITH_CHANNEL], async (stdio) => {
      const second = spawn(process.execPath, words, { stdio })
      const outputs = [second.stdout!, second.stderr!].map(readText)
      const [[status], stdout = '', stderr] = await Promise.all([once(second, 'close'), ...outputs])
      return { status, stdout, stderr }
    })
    assert.deepEqual([replaced!.status, JSON.parse(replaced!.stdout).error.code], [1, 'home-in-use'])
    assert.deepEqual(forked, replaced)

    node.child.kill('SIGKILL')
    await node.ended
  })

  it('does not start without node:ffi, and names it', () => {
    const words = ['--no-experimental-ffi', MAIN, 'start', '--home', home, '--passphrase-file', passphrase]
    const { status, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8', timeout: MAX_WAIT_MS })
    assert.equal(status, 1)
    assertFails(stderr, 'unsupported-platform', 'node:ffi')
  })

  it('reads nothing if it is started by hand, even with the variables of a running node', () => {
    const env = { [PIPE_VARIABLE]: `${process.pid}:0` }
    const words = [VALIDATOR, 'psephos', 'start', '--home', home]
    const { status, stderr } = spawnSync(process.execPath, words, {
      env,
      input: 'a request',
      encoding: 'utf8',
    })
    assert.equal(status, 2)
    assertFails(stderr, 'usage', 'psephos start --home DIR')
  })
})

function listOpenFiles(pid: number): readonly string[] {
  return readdirSync(`/proc/${pid}/fd`).flatMap((fd) => {
    try {
      return realpathSync(`/proc/${pid}/fd/${fd}`)
    } catch {
      return []
    }
  })
}
