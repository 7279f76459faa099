/**
 * Real processes for end-to-end tests: the built `psephos` and its nodes, with a limit on every wait. Most
 * commands run in the process of the tests, because each process takes a second of processor time to start.
 * The tests of `e2e/journeys` and `release` run the build's.
 */
import { strict as assert } from 'node:assert'
import { type ChildProcess, spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { Readable } from 'node:stream'
import { setTimeout as wait } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { runCommandLine } from '../../../apps/cli/run.ts'
import { MIN_SCRYPT_N } from '../../../node/keys/limits.ts'
import { MAX_WAIT_MS } from '../basics/max-wait.ts'
import { memoizeSignatures } from '../consensus/memoized-signatures.ts'
import { assertFields } from '../promises/json-fields.ts'
import { runCommand, runDaemonsHere } from './command-line.ts'

/** The executable of the build. */
export const MAIN: string = fileURLToPath(new URL('../../../dist/program/main.js', import.meta.url))

/**
 * In place of an executable: runs a daemon in the process of the tests, whose code is loaded and optimised
 * already. Its sockets, files and threads are real. It takes no signals, and `kill` stops it in order.
 */
export const HERE = 'this process'

/** What a command printed and how it ended. */
export interface ProcessRun {
  readonly exitCode: number | null
  readonly stdout: string
  readonly stderr: string
}

/** For `before` hooks: the executable that the tests run has to be there. */
export function requireBuild(): void {
  assert.ok(
    existsSync(MAIN),
    `${MAIN} is missing: end-to-end tests run the build, so run \`npm run build\` first`,
  )
}

/** How a command is run. All but `stdin` need a process of its own. */
export interface ProcessRunOptions {
  readonly stdin?: string
  /** After this time the process is killed. */
  readonly limitMs?: number
  readonly cwd?: string
  /** The executable: {@link MAIN} or another release's. {@link HERE} suits a daemon that refuses to start. */
  readonly program?: string
  /** Called with all of stderr so far, whenever there is more. */
  readonly onStderr?: (text: string, child: ChildProcess) => void
  readonly onStdout?: ProcessRunOptions['onStderr']
}

/** Commands that start other processes, or run until a signal ends them. */
const ALWAYS_ALONE = /^(?:demo|start|trustee run)\b/

/** Runs `psephos` to its end, in a process of its own if the command or an option needs one. */
export function psephos(args: readonly string[], options: ProcessRunOptions = {}): Promise<ProcessRun> {
  const { stdin, ...others } = options
  const isAlone = ALWAYS_ALONE.test(args.join(' ')) || Object.keys(others).length > 0
  return isAlone && options.program !== HERE ? runAlone(args, options) : runCommand(args, stdin)
}

function runAlone(args: readonly string[], options: ProcessRunOptions): Promise<ProcessRun> {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, [options.program ?? MAIN, ...args], {
      cwd: options.cwd,
      stdio: 'pipe',
    })
    let stdout = ''
    let stderr = ''
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      stdout += text
      options.onStdout?.(stdout, child)
    })
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      stderr += text
      options.onStderr?.(stderr, child)
    })
    child.stdin.on('error', () => {}).end(options.stdin ?? '')
    const limitMs = options.limitMs ?? MAX_WAIT_MS
    const timer = setTimeout(() => {
      const fail = (): void =>
        reject(new Error(`psephos ${args.join(' ')} took longer than ${limitMs} ms\n${stdout}\n${stderr}`))
      // A killed process holds its locks and ports until it has exited.
      if (child.kill('SIGKILL')) child.once('exit', fail)
      else fail()
    }, limitMs)
    child.once('error', reject)
    child.once('close', (exitCode) => {
      clearTimeout(timer)
      resolve({ exitCode, stdout, stderr })
    })
  })
}

/** Runs `psephos --json` and gives the one object that it printed; fails where the command does. */
export async function psephosJson<T>(args: readonly string[], options: ProcessRunOptions = {}): Promise<T> {
  const run = await psephos([...args, '--json'], options)
  assert.equal(run.exitCode, 0, `psephos ${args.join(' ')}: ${run.stderr}${run.stdout}`)
  assert.equal(run.stdout.trimEnd().split('\n').length, 1, 'one JSON object on stdout')
  const printed = JSON.parse(run.stdout) as T
  assertFields(args, printed)
  return printed
}

/** Expects a refusal: exit code, one line with this code, the same in JSON, and no stack. */
export async function expectFailure(
  args: readonly string[],
  code: string,
  message: RegExp,
  options: ProcessRunOptions = {},
): Promise<void> {
  const run = await psephos([...args, '--json'], options)
  const said = `psephos ${args.join(' ')}: ${run.stderr}${run.stdout}`
  assert.ok(run.exitCode === 1 || run.exitCode === 2, said)
  const errors = run.stderr.split('\n').filter((line) => line.startsWith('error: '))
  assert.equal(errors.length, 1, said)
  assert.match(errors[0] ?? '', new RegExp(`^error: (?:${code}): `), said)
  assert.match(errors[0] ?? '', message, said)
  assert.doesNotMatch(run.stderr, /\n\s+at |internal/, said)
  const { ok, error } = JSON.parse(run.stdout) as { ok: boolean; error: { code: string } }
  assert.equal(ok, false)
  assert.match(error.code, new RegExp(`^(?:${code})$`))
}

/** A node, or a trustee, of a test. */
export interface NodeProcess {
  readonly home: string
  readonly pid: number
  /** The line of JSON with which it said that it is ready. */
  readonly ready: string
  /** The end of what it wrote to stderr: by default, 10,000 characters. */
  log(length?: number): string
  /** SIGTERM; resolves to the exit code. */
  stop(): Promise<number | null>
  /** SIGKILL. */
  kill(): Promise<void>
}

const running = new Set<ChildProcess>()
process.on('exit', () => {
  for (const child of running) child.kill('SIGKILL')
})

/**
 * Starts the node of a home, with more options where it needs them, and resolves when it says that it is
 * ready.
 */
export function startNode(
  home: string,
  options: readonly string[] = [],
  program: string = MAIN,
): Promise<NodeProcess> {
  return startProcess(home, ['start', '--home', home, ...options], program)
}

/** The same for the trustee of a home, which has no validator. */
export function startTrustee(
  home: string,
  options: readonly string[] = [],
  program: string = MAIN,
): Promise<NodeProcess> {
  return startProcess(home, ['trustee', 'run', '--home', home, '--poll', '1', ...options], program)
}

/** The same for an enrolment server, whose settings are in a file. */
export function spawnEnrolmentServer(config: string, program: string = MAIN): Promise<NodeProcess> {
  return startProcess(config, ['enrolment', 'run', '--config', config], program)
}

/**
 * Starts a command that runs until it is stopped, and resolves when it says that it is ready. `wrapper` is a
 * command that executes Node.js in its own place.
 */
export async function startProcess(
  home: string,
  args: readonly string[],
  program: string = MAIN,
  wrapper: readonly string[] = [],
): Promise<NodeProcess> {
  if (program === HERE) return startHere(home, args)
  const [command = '', ...words] = [...wrapper, process.execPath, program, ...args, '--json']
  const child = spawn(command, words, { stdio: ['ignore', 'pipe', 'pipe'] })
  running.add(child)
  let log = ''
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    log += text
  })
  const ended = new Promise<number | null>((resolve) => {
    child.once('exit', (code) => {
      running.delete(child)
      resolve(code)
    })
  })
  const lines = createInterface({ input: child.stdout })
  const ready = new Promise<string>((resolve) => lines.once('line', resolve))
  const first = await Promise.race([
    ready,
    ended.then((code) => `ended with ${code}`),
    wait(MAX_WAIT_MS, 'not ready in time', { ref: false }),
  ])
  assert.match(first, /"ready":true/, `${home}: ${first}\n${log.slice(-10_000)}`)
  return {
    home,
    pid: child.pid ?? 0,
    ready: first,
    log: (length = 10_000) => log.slice(-length),
    stop: () => {
      child.kill('SIGTERM')
      return ended
    },
    kill: async () => {
      child.kill('SIGKILL')
      await ended
    },
  }
}

async function startHere(home: string, args: readonly string[]): Promise<NodeProcess> {
  memoizeSignatures()
  const stopping = new AbortController()
  let log = ''
  const stderr = { write: (text: string) => (log += text) }
  let ended: Promise<number>
  const ready = await new Promise<string>((resolve, reject) => {
    ended = runCommandLine([...args, '--json'], {
      stdin: Readable.from([]),
      stdout: { write: resolve },
      stderr,
      ...runDaemonsHere(stderr),
      scryptN: MIN_SCRYPT_N,
      signal: () => stopping.signal,
      self: [process.execPath, MAIN],
      version: '1.2.3',
    })
    ended.then((code) => resolve(`ended with ${code}`), reject)
  })
  assert.match(ready, /"ready":true/, `${home}: ${ready}\n${log}`)
  const stop = (): Promise<number> => {
    stopping.abort()
    return ended
  }
  return {
    home,
    get pid(): number {
      return assert.fail(`${home} has no process of its own`)
    },
    ready,
    log: (length = 10_000) => log.slice(-length),
    stop,
    kill: async () => void (await stop()),
  }
}

/** Asks again and again until the answer is not undefined. */
export async function until<T>(
  what: string,
  ask: () => Promise<T | undefined>,
  limitMs: number = MAX_WAIT_MS,
  everyMs = 300,
): Promise<T> {
  const deadline = performance.now() + limitMs
  for (;;) {
    const answer = await ask()
    if (answer !== undefined) return answer
    assert.ok(performance.now() < deadline, `${what}: not within ${limitMs} ms`)
    await wait(everyMs)
  }
}

/** Repeats a command that changes nothing until it prints these words. */
export async function untilPrinted(args: readonly string[], words: RegExp): Promise<void> {
  await until(
    `psephos ${args.join(' ')} prints ${words}`,
    async () => words.test((await psephos(args)).stdout) || undefined,
  )
}

/** Whether a process of this id exists. */
export function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0)
    return true
  } catch {
    return false
  }
}
