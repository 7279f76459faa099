/** The computers of a journey under systemd. `lan.sh` makes them. All see the same folder as /srv. */
import { strict as assert } from 'node:assert'
import { execFile, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { promisify } from 'node:util'
import { byDepth } from '../../support/basics/depth.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import type { Computer } from '../../support/journeys/computer.ts'
import { TerminalUser } from '../../support/journeys/person.ts'
import { JourneyTerminal } from '../../support/journeys/terminal.ts'
import { until } from '../../support/journeys/until.ts'
import { ROOT } from '../../support/source/source-files.ts'

const run = promisify(execFile)
const SCRIPT = join(import.meta.dirname, 'lan.sh')
const SHARED = [
  'release/debian/cheap-scrypt.mjs',
  'support/basics/shifted-date.mjs',
  'fixtures/certificates/local.pem',
  'fixtures/certificates/local.key',
]
/** The modules in /srv that each Node.js of the machines loads first. */
const HOOKS = ['shifted-date.mjs?sleep=/srv/shift', ...byDepth(['cheap-scrypt.mjs'], [])]

/** The name in the certificate /srv/local.pem. The first machine has it, and each has NAME.test. */
export const DOMAIN = 'vote.town.example'

export interface SystemdMachine {
  /** Boots the machine, and returns root at a terminal. */
  boot(): Promise<TerminalUser>
  halt(): Promise<void>
  /** Copies the disk of the halted machine, and returns a function that puts the copy back. */
  snapshot(): Promise<() => Promise<void>>
  /** Gives the machine a new TPM. It begins without one. */
  addTpm(): Promise<unknown>
  removeTpm(): Promise<unknown>
  /** Runs a shell's command without a terminal. Returns its output, or undefined if it fails. */
  ask(command: string): Promise<string | undefined>
}

/** What the machines are made of: a bootstrapped Debian, and the folder with the packages. */
export interface InstallMedia {
  readonly debian: string
  readonly packages: string
}

interface Lan {
  readonly work: string
  readonly env: NodeJS.ProcessEnv
  /** The arguments with which `nsenter` calls a function of the script. */
  readonly words: readonly string[]
  readonly clock: Pick<Computer, 'now' | 'skipTo'>
  readonly terminals: JourneyTerminal[]
}

/** Calls `use` with two machines that are off. Afterwards nothing of them is left. */
export function withMachines(
  { debian, packages }: InstallMedia,
  names: readonly [string, string],
  use: (first: SystemdMachine, second: SystemdMachine) => Promise<void>,
): Promise<void> {
  return inTemporaryDirectory(async (work) => {
    const srv = join(work, 'srv')
    cpSync(packages, srv, { recursive: true })
    for (const file of SHARED) cpSync(join(ROOT, 'test', file), join(srv, basename(file)))
    writeFileSync(join(srv, 'hooks.mjs'), HOOKS.map((hook) => `import './${hook}'\n`).join(''))
    const clock = clockIn(join(srv, 'shift'))
    await run('chmod', ['-R', 'a+rX', srv])
    const hosts = `127.0.0.1 localhost\n192.0.2.1 ${names[0]}.test ${DOMAIN}\n192.0.2.2 ${names[1]}.test\n`
    writeFileSync(join(work, 'hosts'), hosts)
    chmodSync(join(work, 'hosts'), 0o644)
    const groups = ownGroups().map((group) => join(group, basename(work)))
    const env = {
      PATH: process.env.PATH,
      WORK: work,
      DEBIAN: debian,
      CGROUPS: groups.join(' '),
      NODE_LIBRARIES: join(process.execPath, '../../lib'),
      HOOK: '--import=file:///srv/hooks.mjs',
    }
    for (const group of groups) mkdirSync(group)
    const spaces = ['--net', '--pid', '--mount-proc', '--kill-child']
    const holder = spawn('unshare', [...spaces, 'bash', SCRIPT, 'hold'], {
      env,
      stdio: ['pipe', 'pipe', 'inherit'],
    })
    const ended = once(holder, 'close')
    const pids = `--pid=/proc/${holder.pid}/ns/pid_for_children`
    const words = [`--target=${holder.pid}`, '--mount', '--net', pids, 'bash', SCRIPT]
    const lan: Lan = { work, env, words, clock, terminals: [] }
    try {
      assert.equal(String(await Promise.race([once(holder.stdout, 'data'), ended])), 'ready\n')
      for (const [i, name] of names.entries()) await call(lan, 'connect', name, `192.0.2.${i + 1}`)
      await use(machine(lan, names[0]), machine(lan, names[1]))
    } catch (error) {
      for (const name of names)
        process.stderr.write(
          (await machine(lan, name).ask("journalctl -o cat -u 'psephos*' | grep -v blockId | tail -20")) ??
            '',
        )
      throw error
    } finally {
      holder.stdin.end()
      await ended
      await Promise.all(lan.terminals.map((terminal) => terminal.close()))
      await run('find', [...groups, '-depth', '-type', 'd', '-delete'])
    }
  })
}

/** Returns this process's control groups in systemd's hierarchies. The machines stay below them. */
function ownGroups(): readonly string[] {
  const text = readFileSync('/proc/self/cgroup', 'utf8')
  const [legacy, unified] = [/:name=systemd:(.*)/.exec(text)?.[1], /^0::(.*)/m.exec(text)?.[1]]
  const paths =
    legacy === undefined ? [unified!] : [`systemd${legacy}`, ...(unified ? [`unified${unified}`] : [])]
  return paths.map((path) => join('/sys/fs/cgroup', path))
}

function clockIn(file: string): Lan['clock'] {
  const shift = Float64Array.of(0)
  writeFileSync(file, shift)
  return {
    now: () => Date.now() + shift[0]!,
    skipTo(time) {
      shift[0] = time - Date.now()
      writeFileSync(file, shift, { flag: 'r+' })
    },
  }
}

async function call({ words, env }: Lan, ...more: readonly string[]): Promise<string> {
  return (await run('nsenter', [...words, ...more], { env })).stdout
}

function machine(lan: Lan, name: string): SystemdMachine {
  const [disk, saved] = [join(lan.work, name, 'disk'), join(lan.work, name, 'snapshot')]
  const ask: SystemdMachine['ask'] = (command) =>
    call(lan, 'enter', name, 'bash', '-c', command).catch(() => undefined)
  const open: JourneyTerminal[] = []
  let running: Promise<unknown> | undefined
  return {
    ask,
    addTpm: () => call(lan, 'add_tpm', name),
    removeTpm: () => call(lan, 'remove_tpm', name),
    async boot() {
      let failure: unknown
      running = call(lan, 'run', name).catch((error: unknown) => {
        failure = error
      })
      await until(`${name} has booted`, async () => {
        assert.ifError(failure)
        return /^(?:running|degraded)/.test((await ask('systemctl is-system-running --wait; true')) ?? '')
      })
      const computer = computerOf(lan, name, open)
      return new TerminalUser(computer, await computer.terminal())
    },
    async halt() {
      // The shutdown sends SIGSTOP to all programs. `nsenter` would stop with them, and never continue.
      await Promise.all(open.splice(0).map((terminal) => terminal.logOut()))
      await call(lan, 'halt', name)
      await running
    },
    async snapshot() {
      await run('cp', ['-a', disk, saved])
      return async () => {
        await run('rm', ['-r', disk])
        await run('mv', [saved, disk])
      }
    },
  }
}

function computerOf({ words, env, clock, terminals }: Lan, name: string, open: JourneyTerminal[]): Computer {
  const enter = [...words, 'enter', name]
  return {
    ...clock,
    home: '/root',
    installation: '/usr/lib/psephos',
    async terminal() {
      const terminal = new JourneyTerminal({ env }, ['nsenter', ...enter])
      terminals.push(terminal)
      open.push(terminal)
      await terminal.ends()
      return terminal
    },
    write: (path, input) =>
      void execFileSync('nsenter', [...enter, 'sh', '-c', 'umask 077; cat > "$0"', path], { env, input }),
    read: (path) => execFileSync('nsenter', [...enter, 'cat', path], { env, encoding: 'utf8' }),
    history: () => terminals.flatMap(({ history }) => history),
  }
}
