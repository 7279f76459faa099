/**
 * Starts and stops the daemons of a demo. Each is a process that runs `psephos start`. The demo always stops
 * its daemons: first gracefully, then by force if that takes too long. If the demo's process dies, each
 * daemon sees its standard input end, and stops by itself.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { close, openSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { OfficeError } from '../../office/error.ts'
import { DAEMON_START_TIMEOUT_MS, DAEMON_STOP_TIMEOUT_MS } from '../limits.ts'
import { daemonEnvironment } from '../memory.ts'

export interface Daemons {
  readonly pids: readonly number[]
  /** Stops all daemons, and resolves when all have ended. Idempotent. */
  stop(): Promise<void>
}

export interface DaemonToStart {
  readonly name: string
  readonly home: string
  /** Extra options to pass to `psephos start`. */
  readonly options?: readonly string[]
  /** The path of the daemon's log. By default, the log is in the daemon's home. */
  readonly log?: string
}

interface Running {
  readonly name: string
  readonly child: ChildProcess
  /** Resolves to the exit code, signal or error that ended the daemon. */
  readonly ended: Promise<string>
}

/** Starts a daemon for each node and waits until all are ready. If one fails, the others are stopped. */
export async function startDaemons(
  { nodes }: { readonly nodes: readonly DaemonToStart[] },
  self: readonly string[],
  onEnd: (name: string, how: string) => void,
): Promise<Daemons> {
  const running = nodes.map((node) => launch(node, self))
  let isStopping = false
  const killAll = (): void => {
    for (const { child } of running) child.kill('SIGKILL')
  }
  process.on('exit', killAll)
  const stop = async (): Promise<void> => {
    isStopping = true
    await Promise.all(running.map(stopOne))
    process.off('exit', killAll)
  }
  try {
    await Promise.all(running.map(isReady))
  } catch (error) {
    await stop()
    throw error
  }
  for (const { name, ended } of running)
    void ended.then((how) => {
      if (!isStopping) onEnd(name, how)
    })
  return { pids: running.map(({ child }) => child.pid ?? 0), stop }
}

function launch(
  { name, home, options = [], log: path = join(home, 'log.jsonl') }: DaemonToStart,
  [executable = process.execPath, ...self]: readonly string[],
): Running {
  const log = openSync(path, 'a', 0o600)
  const args = [...self, 'start', '--home', home, ...options, '--json', '--stop-with-stdin']
  const child = spawn(executable, args, { stdio: ['pipe', 'pipe', log], env: daemonEnvironment() })
  close(log, () => {})
  // The daemon's standard input is only used to stop it. An error on that pipe means that the daemon has
  // already ended.
  child.stdin?.on('error', () => {})
  const ended = new Promise<string>((resolve) => {
    child.once('error', (error) => resolve(error.message))
    child.once('exit', (code, signal) => resolve(signal === null ? `exit code ${code}` : signal))
  })
  return { name, child, ended }
}

async function isReady({ name, child, ended }: Running): Promise<void> {
  const { stdout } = child
  if (stdout === null) throw new OfficeError('daemon-failed', `${name} has no output`)
  const lines = createInterface({ input: stdout })
  let timer: NodeJS.Timeout | undefined
  try {
    await new Promise<void>((resolve, reject) => {
      const fail = (why: string): void => reject(new OfficeError('daemon-failed', `${name}: ${why}`))
      lines.once('line', (line) => {
        const failure = /"detail":"((?:[^"\\]|\\.)*)"/.exec(line)?.[1]
        if (line.includes('"ready":true')) resolve()
        else fail(failure ?? 'it did not start')
      })
      void ended.then((how) => fail(`it ended before it was ready (${how}); its log is beside its keys`))
      timer = setTimeout(() => fail('it was not ready in time'), DAEMON_START_TIMEOUT_MS)
    })
  } finally {
    clearTimeout(timer)
    lines.close()
    stdout.resume()
  }
}

async function stopOne({ child, ended }: Running): Promise<void> {
  child.kill('SIGTERM')
  const timer = setTimeout(() => child.kill('SIGKILL'), DAEMON_STOP_TIMEOUT_MS)
  await ended
  clearTimeout(timer)
}
