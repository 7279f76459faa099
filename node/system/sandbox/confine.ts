/**
 * Confines a process, and then checks that this holds. The file runs twice in that process:
 *
 * 1. As its program. It restricts its thread, and replaces itself by a new Node.js. All threads of the new
 *    Node.js inherit the restrictions, and the old threads, which had none, are gone.
 * 2. As the `--import` of the new Node.js. It tries to reach the secrets and the parent, and reports the result
 *    before the real program loads.
 */
import { closeSync, constants, openSync, readdirSync, writeFileSync, writeSync } from 'node:fs'
import { getPriority, setPriority, constants as system } from 'node:os'
import { pathToFileURL } from 'node:url'
import { findNodeExecutable } from '../installation.ts'
import { type Confinement, PLAN_VARIABLE, REPORT_FD, type SandboxPlan } from './confinement.ts'
import { restrictFiles } from './landlock.ts'
import { restrictSystemCalls } from './seccomp.ts'
import { bindSystemCalls, type SystemCall } from './system-calls.ts'

const PR_SET_PDEATHSIG = 1
const PR_SET_NO_NEW_PRIVS = 38
const F_SETFD = 2
const FD_CLOEXEC = 1
const CAPABILITY_VERSION = 0x2008_0522
const CAP_NET_BIND_SERVICE = 1 << 10

function confine(plan: SandboxPlan): void {
  yieldToParent(plan.niceness)

  const call = bindSystemCalls()
  closeInheritedFiles(call)
  call('prctl', PR_SET_NO_NEW_PRIVS, 1)
  dropCapabilities(call)
  call('prctl', PR_SET_PDEATHSIG, system.signals.SIGKILL)
  if (process.ppid !== plan.parentPid) process.exit(1)

  restrictFiles(call, plan)
  restrictSystemCalls(call, plan.outgoingPorts.length > 0)
  const self = pathToFileURL(import.meta.filename).href
  process.execve?.(findNodeExecutable(), [process.execPath, '--import', self, ...plan.command])
}

/** Leaves the parent the CPU first, and makes this process the kernel's first choice if memory runs out. */
function yieldToParent(niceness: number): void {
  const priority = Math.min(getPriority() + niceness, 19)
  tryTo(() => setPriority(priority))
  // The scheduler may put each session in a group, and then compares only the groups.
  tryTo(() => writeFileSync('/proc/self/autogroup', `${niceness}`))
  tryTo(() => writeFileSync('/proc/self/oom_score_adj', '1000'))
}

/** Lets only the four pipes pass `execve`. Landlock does not check a file that is open, such as a shell's `40<passphrase`. */
function closeInheritedFiles(call: SystemCall): void {
  call('fcntl', REPORT_FD, F_SETFD, 0)
  // The list also has the folder itself, which is closed by now.
  for (const fd of readdirSync('/proc/self/fd').map(Number))
    if (fd > REPORT_FD) tryTo(() => call('fcntl', fd, F_SETFD, FD_CLOEXEC))
}

function tryTo(step: () => unknown): void {
  try {
    step()
  } catch {}
}

/** Keeps only the right to listen on ports below 1024. With `no_new_privs`, `execve` gives root no others back. */
function dropCapabilities(call: SystemCall): void {
  const header = Buffer.alloc(8)
  header.writeUInt32LE(CAPABILITY_VERSION)
  const held = Buffer.alloc(24)
  call('capget', header, held)

  // The lower halves of the effective, permitted and inheritable sets come first.
  const kept = Buffer.alloc(24)
  for (const at of [0, 4, 8]) kept.writeUInt32LE(held.readUInt32LE(at) & CAP_NET_BIND_SERVICE, at)
  // systemd's unit gives no others, and forbids `capset`.
  if (!kept.equals(held)) call('capset', header, kept)
}

function explainFailure(error: NodeJS.ErrnoException): Confinement {
  const { syscall, code, message: detail } = error
  if (syscall !== 'landlock_create_ruleset') return { isConfined: false, reason: 'failed', detail }
  const isMissing = code === 'ENOSYS' || code === 'ENOTSUP'
  return { isConfined: false, reason: isMissing ? 'no-landlock' : 'filtered', detail }
}

/** Only a refusal is proof. A file that is missing, for example, proves nothing. */
function check({ secrets, parentPid }: SandboxPlan): Confinement {
  const faults: string[] = secrets.length === 0 ? ['no file to try'] : []
  const expectRefusal = (name: string, attempt: () => unknown, ...refusals: string[]): void => {
    try {
      attempt()
      faults.push(`${name} is open`)
    } catch (error) {
      const { code = '' } = error as NodeJS.ErrnoException
      if (!['EACCES', 'EPERM', ...refusals].includes(code)) faults.push(`${name}: ${code}`)
    }
  }
  const open = (path: string): void => closeSync(openSync(path, constants.O_RDONLY | constants.O_NONBLOCK))

  for (const path of secrets) expectRefusal(path, () => open(path))
  // With systemd's `ProtectProc`, /proc hides each process whose memory is closed.
  const hidden = process.ppid === parentPid ? ['ENOENT'] : []
  for (const path of [`/proc/${parentPid}/mem`, `/proc/${parentPid}/environ`])
    expectRefusal(path, () => open(path), ...hidden)
  expectRefusal('a signal to the node', () => process.kill(parentPid, 0))

  if (faults.length === 0) return { isConfined: true }
  return { isConfined: false, reason: 'unproven', detail: faults.slice(0, 3).join(', ') }
}

function report(confinement: Confinement): void {
  writeSync(REPORT_FD, JSON.stringify(confinement))
  closeSync(REPORT_FD)
}

const plan: SandboxPlan = JSON.parse(process.env[PLAN_VARIABLE] ?? '')
if (import.meta.main) {
  try {
    confine(plan)
  } catch (error) {
    report(explainFailure(error as Error))
  }
} else {
  delete process.env[PLAN_VARIABLE]
  report(check(plan))
}
