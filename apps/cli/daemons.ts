/**
 * Starts and stops the daemons of `demo` and `testnet --start`. Each is a process that runs `psephos start`,
 * and stops when its standard input ends. So no daemon outlives this process, even if that is killed.
 */

import { type ChildProcess, spawn } from 'node:child_process'
import { close, openSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { jsonOf } from '../../core/base/bytes.ts'
import { mapAsync } from '../../core/base/lists.ts'
import type { CodedError } from '../../core/base/result.ts'
import { ignoreError } from '../../core/base/unknown.ts'
import { type ClosedPort, describeClosedPort } from '../../node/system/http/closed-port.ts'
import { OfficeError } from '../office/base/error.ts'
import { unwritable } from '../office/base/files/read-write.ts'
import { untilAborted } from './abort.ts'
import { DAEMON_START_TIMEOUT_MS, DAEMON_STOP_TIMEOUT_MS } from './limits.ts'

export interface RunningDaemons {
  readonly pids: readonly number[]
  /** Resolves when all daemons have ended, or the signal is aborted. */
  readonly done: Promise<unknown>
  /** Stops all daemons, by force if they take too long, and resolves when all have ended. Idempotent. */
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

interface DaemonsOptions {
  readonly nodes: readonly DaemonToStart[]
  /** The passphrase of encrypted keys. The daemons get it through a pipe. */
  readonly passphrase?: string | undefined
  /** Interrupts the start. */
  readonly signal?: AbortSignal
}

interface Running {
  readonly node: DaemonToStart
  readonly child: ChildProcess
  /** Resolves to the exit code, signal or error that ended the daemon. */
  readonly ended: Promise<string>
}

/** Returns the path of a daemon's log. */
export function logOf({ home, log }: DaemonToStart): string {
  return log ?? join(home, 'log.jsonl')
}

/**
 * Starts a daemon for each node and waits until all are ready. If one fails, the others are stopped. Later,
 * `onEnd` is called for each daemon that ends unasked, and the others keep running.
 */
export async function startDaemons(
  { nodes, passphrase, signal = new AbortController().signal }: DaemonsOptions,
  self: readonly string[],
  onEnd: (name: string, how: string) => void,
): Promise<RunningDaemons> {
  const running: Running[] = []
  let isStopping = false
  const aborted = untilAborted(signal)

  const killAll = (): void => {
    for (const { child } of running) child.kill('SIGKILL')
  }
  process.on('exit', killAll)
  const stop = async (): Promise<void> => {
    isStopping = true
    await mapAsync(running, async ({ child, ended }) => {
      // Send no signal. A terminal sends Ctrl+C to the daemons, too, and a second signal ends them abruptly.
      child.stdin?.end()
      using _timer = setTimeout(() => child.kill('SIGKILL'), DAEMON_STOP_TIMEOUT_MS)
      await ended
    })
    process.off('exit', killAll)
  }

  try {
    signal.throwIfAborted()
    for (const node of nodes) running.push(launchDaemon(node, self, passphrase))
    await Promise.race([mapAsync(running, awaitReady), aborted])
    signal.throwIfAborted()
  } catch (error) {
    await stop()
    throw signal.aborted ? new OfficeError('interrupted', 'stopped before the nodes were ready') : error
  }

  const ends = running.map(async ({ node, ended }) => {
    const how = await ended
    if (!isStopping && !signal.aborted) onEnd(node.name, how)
  })
  return {
    pids: running.map(({ child }) => child.pid ?? 0),
    done: Promise.race([Promise.all(ends), aborted]),
    stop,
  }
}

function launchDaemon(
  node: DaemonToStart,
  [executable = process.execPath, ...self]: readonly string[],
  passphrase: string | undefined,
): Running {
  const log = openLog(logOf(node))
  const args = [...self, 'start', '--home', node.home, ...(node.options ?? []), '--json', '--stop-with-stdin']
  if (passphrase !== undefined) args.push('--passphrase-file', '-')
  const child = spawn(executable, args, { stdio: ['pipe', 'pipe', log] })
  close(log, ignoreError)

  // An error on this pipe means that the daemon has already ended.
  child.stdin?.on('error', ignoreError)
  if (passphrase !== undefined) child.stdin?.write(`${passphrase}\n`)
  const ended = new Promise<string>((resolve) => {
    child.once('error', (error) => resolve(error.message))
    child.once('close', (code, signal) => resolve(signal === null ? `exit code ${code}` : signal))
  })
  return { node, child, ended }
}

function openLog(path: string): number {
  try {
    return openSync(path, 'a', 0o600)
  } catch (error) {
    return unwritable(path)(error)
  }
}

/** What `psephos start --json` prints. */
interface FirstLine {
  readonly ready?: true
  readonly error?: CodedError
  readonly closedPorts?: readonly ClosedPort[]
}

async function awaitReady({ node, child, ended }: Running): Promise<void> {
  const { stdout } = child
  if (stdout === null) throw new OfficeError('daemon-failed', `${node.name} has no output`)

  const lines = createInterface({ input: stdout })
  const { promise, resolve, reject } = Promise.withResolvers<void>()
  const fail = (why: string): void => reject(new OfficeError('daemon-failed', `${node.name} ${why}`))
  lines.once('line', (line) => {
    const { ready, error, closedPorts: [closed] = [] } = (jsonOf(line) ?? {}) as FirstLine
    // The printed address of the pages would lead to another program.
    if (closed) fail(refusalText(node, { code: 'address-in-use', detail: describeClosedPort(closed) }))
    else if (ready) resolve()
    else fail(refusalText(node, error))
  })
  void ended.then((how) => fail(`ended before it was ready (${how}); see ${logOf(node)}`))
  using _timer = setTimeout(() => fail(`was not ready in time; see ${logOf(node)}`), DAEMON_START_TIMEOUT_MS)
  try {
    await promise
  } finally {
    lines.close()
    stdout.resume()
  }
}

function refusalText(node: DaemonToStart, error: CodedError | undefined): string {
  if (error === undefined) return `did not start; see ${logOf(node)}`
  if (error.code === 'home-in-use') return 'is already running. To stop it, press Ctrl+C in its terminal'
  const settings =
    error.code === 'address-in-use' ? `. Its ports are set in ${join(node.home, 'node.yaml')}` : ''
  return `did not start: ${error.detail}${settings}`
}
