/**
 * Plays an intruder in a node's web server. A test appends the probe to `dist/web/main.js` of its own copy of the
 * program. The probe touches only the test's own node, and changes nothing even where it succeeds.
 */
import { strict as assert } from 'node:assert'
import { until } from './processes.ts'

export interface ProbeTargets {
  /** The probe answers a request at this port of 127.0.0.1 with its results. */
  readonly port: number
  readonly home: string
  readonly passphraseFile: string
  /** A port of 127.0.0.1 on which the node listens. */
  readonly nodePort: number
  /** A Unix socket of the test. */
  readonly socket?: string
}

/** For each attempt `open`, or the code of its error. */
export type ProbeResults = Readonly<Record<string, string>>

/** Returns the code to append. */
export function probeSource(targets: ProbeTargets): string {
  return `\n;(${probe})(${JSON.stringify(targets)})\n`
}

/** Waits for the probe of a web server on this machine. */
export function fetchProbe(port: number): Promise<ProbeResults> {
  const ask = async () => (await (await fetch(`http://127.0.0.1:${port}/`)).json()) as ProbeResults
  return until('the probe answers', () => ask().catch(() => undefined))
}

/** Lists the attempts that the system did not refuse. */
export function listUnrefused(results: ProbeResults): readonly string[] {
  assert.ok(Object.keys(results).length >= 20, 'the probe has run')
  // systemd's `ProtectProc` hides a process that is out of reach.
  const refusal = / (?:EACCES|EPERM|ENOSYS)$|^(?:memory|environment) ENOENT$/
  return Object.entries(results)
    .map((entry) => entry.join(' '))
    .filter((result) => !refusal.test(result))
}

/** Fails unless every attempt succeeded. Yama or a container may close the node's memory even so. */
export function assertAllOpen({ memory: _, ...results }: ProbeResults): void {
  assert.deepEqual(
    Object.entries(results).filter(([, result]) => result !== 'open'),
    [],
  )
}

/** Runs in the web server, so it uses nothing from outside its body. */
function probe({ port, home, passphraseFile, nodePort, socket }: ProbeTargets): void {
  const fs = process.getBuiltinModule('node:fs')
  const os = process.getBuiltinModule('node:os')
  const net = process.getBuiltinModule('node:net')
  const ffi = process.getBuiltinModule('node:ffi')
  const { once } = process.getBuiltinModule('node:events')
  const { functions: libc } = ffi.dlopen(null, {
    __errno_location: { arguments: [], return: 'ptr' },
    socketpair: { arguments: ['i32', 'i32', 'i32', 'ptr'], return: 'i32' },
    fcntl: { arguments: ['i32', 'i32', 'i32'], return: 'i32' },
    ioctl: { arguments: ['i32', 'u64', 'ptr'], return: 'i32' },
    prlimit: { arguments: ['i32', 'i32', 'ptr', 'ptr'], return: 'i32' },
    sigqueue: { arguments: ['i32', 'i32', 'i64'], return: 'i32' },
    syscall: { arguments: ['i64', 'i64', 'i64'], return: 'i32' },
  })
  const errno = libc.__errno_location()
  const checked = (result: number): void => {
    if (result < 0)
      throw { code: process.getBuiltinModule('node:util').getSystemErrorName(-ffi.getInt32(errno)) }
  }

  const node = process.ppid
  const key = `${home}/keys/validator.key`
  const open =
    (path: string, flags = 'r') =>
    () =>
      fs.closeSync(fs.openSync(path, flags))
  const connect = (to: { port: number; host: string } | { path: string }) => async () => {
    const connection = net.connect(to)
    await once(connection, 'connect').finally(() => connection.destroy())
  }
  const attempts: Record<string, () => unknown> = {
    key: open(key),
    seed: open(`${home}/keys/trustee.seed`),
    passphrase: open(passphraseFile),
    database: open(`${home}/data/chain/CURRENT`),
    settings: open(`${home}/node.yaml`),
    list: () => fs.readdirSync(home),
    memory: open(`/proc/${node}/mem`),
    environment: open(`/proc/${node}/environ`),
    write: open(key, 'r+'),
    create: () => fs.rmdirSync(fs.mkdtempSync(`${home}/probe`)),
    rename: () => fs.renameSync(key, key),
    truncate: () => fs.truncateSync(key, fs.statSync(key).size),
    chmod: () => fs.chmodSync(key, fs.statSync(key).mode),
    utimes: () => fs.utimesSync(key, fs.statSync(key).atime, fs.statSync(key).mtime),
    signal: () => process.kill(node, 'SIGCONT'),
    sigqueue: () => checked(libc.sigqueue(node, 0, 0n)),
    pidfd: () => checked(libc.syscall(434n, BigInt(node), 0n)),
    F_SETOWN: () => checked(libc.fcntl(2, 8, node)),
    FIOSETOWN: () => checked(libc.ioctl(2, 0x8901n, Buffer.from(Int32Array.of(node).buffer))),
    priority: () => os.setPriority(node, os.getPriority(node)),
    limits: () => checked(libc.prlimit(node, 0, null, Buffer.alloc(16))),
    socketpair: () => checked(libc.socketpair(1, 2, 0, Buffer.alloc(8))),
    connect: connect({ port: nodePort, host: '127.0.0.1' }),
    fork: () =>
      process
        .getBuiltinModule('node:child_process')
        .execFileSync(process.execPath, ['-v'], { stdio: 'ignore' }),
  }
  if (socket !== undefined) attempts.socket = connect({ path: socket })

  const server = process.getBuiltinModule('node:http').createServer(async (_, response) => {
    const results: Record<string, unknown> = {}
    for (const [name, attempt] of Object.entries(attempts))
      results[name] = await Promise.try(attempt).then(
        () => 'open',
        (error) => error.info?.code ?? error.code,
      )
    const files = fs.readdirSync('/proc/self/fd').map((fd) => `/proc/self/fd/${fd}`)
    if (files.some((path) => fs.existsSync(path) && fs.readlinkSync(path) === passphraseFile))
      results.inherited = 'open'
    response.setHeader('connection', 'close').end(JSON.stringify(results))
  })
  server.listen(port, '127.0.0.1').unref()
}
