/**
 * Starts a program of ours as a child that cannot reach this process, or any file but a few that it may read
 * (`confine.ts`). It needs neither root nor a second user. If the system cannot confine the child, the child runs
 * unconfined, and the result says why.
 */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process'
import { addAbortListener, once } from 'node:events'
import { getPriority, setPriority } from 'node:os'
import { dirname, resolve } from 'node:path'
import type { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { pathToFileURL } from 'node:url'
import { findNodeExecutable, installedPath, programPath } from '../installation.ts'
import { CONFINING_MS } from '../limits.ts'
import { type Confinement, PLAN_VARIABLE, REPORT_FD, type SandboxPlan } from './confinement.ts'

export interface ConfinedOptions extends Omit<SandboxPlan, 'command' | 'parentPid'> {
  /** The path of a bundle, whose folder the child may read, or of a TypeScript file. */
  readonly program: string
  readonly nodeOptions: readonly string[]
  /** The result of the last start. If that ran in the sandbox, this one does too, or fails. */
  readonly previous?: Confinement | undefined
  /** Kills a child that has not reported its confinement yet. */
  readonly signal?: AbortSignal
}

export interface ConfinedChild {
  readonly child: ChildProcessWithoutNullStreams
  readonly confinement: Confinement
}

/** All else stays with the node: credentials of the TPM or of a passphrase command, `NOTIFY_SOCKET`, and so on. */
const PASSED_VARIABLES = /^(?:TZ|LANG|LC_ALL|GLIBC_TUNABLES|LD_LIBRARY_PATH)$/

/** Resolves before the program handles any input. Rejects if the child cannot be started. */
export async function startConfined(options: ConfinedOptions): Promise<ConfinedChild> {
  const program = await findBundle(options.program)
  const command = ['--disable-sigusr1', ...options.nodeOptions, program]
  const startUnconfined = async (confinement: Confinement): Promise<ConfinedChild> => {
    const child = await spawnNode(command)
    if (child.pid !== undefined) setPriority(child.pid, Math.min(getPriority() + options.niceness, 19))
    return { child, confinement }
  }

  const { platform, arch } = process
  if (platform !== 'linux' || (arch !== 'x64' && arch !== 'arm64'))
    return startUnconfined({ isConfined: false, reason: 'other-system', detail: `${platform} ${arch}` })

  const entry = await findBundle(programPath('confine'))
  const { outgoingPorts, niceness, previous, signal } = options
  const secrets = options.secrets.map((path) => resolve(path))
  const readable = [dirname(entry), dirname(program), ...options.readable]
  const plan: SandboxPlan = { command, readable, outgoingPorts, niceness, secrets, parentPid: process.pid }
  const child = await spawnNode(['--disable-sigusr1', '--no-warnings', entry], plan)
  const kill = (): boolean => child.kill('SIGKILL')
  const deadline = setTimeout(kill, CONFINING_MS)
  using _ = signal && addAbortListener(signal, kill)
  const confinement = await readReport(child).finally(() => clearTimeout(deadline))
  if (isInSandbox(confinement)) return { child, confinement }

  kill()
  for (const stream of child.stdio) stream?.destroy()
  if (previous !== undefined && isInSandbox(previous))
    throw new Error(`the process could not be confined again: ${JSON.stringify(confinement)}`)
  return startUnconfined(confinement)
}

function isInSandbox(confinement: Confinement): boolean {
  return confinement.isConfined || confinement.reason === 'unproven'
}

/** Returns the path of a program's bundle. Bundles a TypeScript file, which so needs no access to the source. */
async function findBundle(program: string): Promise<string> {
  if (!program.endsWith('.ts')) return program
  const { bundleProgram } = await import(pathToFileURL(installedPath('scripts/import-bundled.js')).href)
  return bundleProgram(pathToFileURL(program).href)
}

async function spawnNode(
  command: readonly string[],
  plan?: SandboxPlan,
): Promise<ChildProcessWithoutNullStreams> {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => PASSED_VARIABLES.test(name)))
  if (plan !== undefined) env[PLAN_VARIABLE] = JSON.stringify(plan)

  const child = spawn(findNodeExecutable(), command, {
    env,
    cwd: '/',
    stdio: plan === undefined ? 'pipe' : ['pipe', 'pipe', 'pipe', 'pipe'],
    // A session of its own has no terminal to read or type into.
    detached: process.platform !== 'win32',
    windowsHide: true,
  })
  await once(child, 'spawn')
  return child as ChildProcessWithoutNullStreams
}

/** Waits for the report of `confine.ts`. Throws if another process has ended the child, because that shows nothing. */
async function readReport(child: ChildProcessWithoutNullStreams): Promise<Confinement> {
  const exited = once(child, 'exit').catch(() => undefined)
  const report = await text(child.stdio[REPORT_FD] as Readable)
  if (report !== '') return JSON.parse(report)

  const [output] = await Promise.all([text(child.stderr), exited])
  const { signalCode, exitCode } = child
  if (signalCode === 'SIGSYS') return { isConfined: false, reason: 'filtered', detail: signalCode }
  if (signalCode !== null && !['SIGABRT', 'SIGSEGV', 'SIGTRAP'].includes(signalCode))
    throw new Error(`the process was ended by ${signalCode}`)

  const cause = /^.*(?:error|denied).*$/im.exec(output)?.[0].slice(0, 200) ?? signalCode ?? exitCode
  return { isConfined: false, reason: 'failed', detail: `Node.js did not start in the sandbox: ${cause}` }
}
