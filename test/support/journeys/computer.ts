/** The computer of a journey: psephos is installed, and an ordinary user has an empty home and terminals. */
import { execFileSync, spawnSync } from 'node:child_process'
import { chmodSync, chownSync, copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { inTemporaryDirectory } from '../basics/temporary-directory.ts'
import { LINUX, program, skipWithout } from '../programs/needs.ts'
import { type Installation, install } from './installation.ts'
import { JourneyTerminal } from './terminal.ts'

/** Paths are relative to the user's home. */
export interface Computer {
  readonly home: string
  /** The folder of the installed package, with `dist/` and `docs/`. */
  readonly installation: string
  /** Opens a terminal in a folder, which is created if it is missing. */
  terminal(folder?: string, variables?: Readonly<Record<string, string>>): Promise<JourneyTerminal>
  /** Saves a file that only the user can read. */
  write(path: string, content: string | Uint8Array): void
  read(path: string): string
  /** Returns the commands that were typed in all terminals. */
  history(): readonly string[]
  /** Returns the computer's time in Unix milliseconds. */
  now(): number
  /** Sets the clock of all programs, which keeps running. For a network, a jump is a standstill. */
  skipTo(time: number): void
}

/** If root runs the tests, the user is `nobody`. */
const USER = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : undefined

/** The variables of `faketime`. Only their owner can open the semaphores of FAKETIME_SHARED. */
const INHERITED = /^(?:LD_PRELOAD|FAKETIME(?!_SHARED).*|DONT_FAKE_MONOTONIC|NO_FAKE_STAT)$/

/** Calls `use` with a new computer. Afterwards it always ends all programs and deletes all files. */
export function withComputer(
  test: Mocha.Context,
  use: (computer: Computer) => Promise<void>,
  provide: () => Promise<Installation> = install,
): Promise<void> {
  skipWithout(test, LINUX, ...['bash', 'script', 'npm'].map(program))
  return inTemporaryDirectory(async (root) => {
    const home = join(root, 'home')
    const shiftFile = join(root, 'shift')
    const hook = join(root, 'shifted-date.mjs')
    const scryptHook = join(root, 'cheap-scrypt.mjs')
    writeFileSync(shiftFile, Float64Array.of(0))
    copyFileSync(new URL('../processes/cheap-scrypt.mjs', import.meta.url), scryptHook)
    copyFileSync(new URL('../basics/shifted-date.mjs', import.meta.url), hook)
    const { bin, folder: installation } = await provide()
    for (const path of [root, shiftFile, hook, scryptHook]) chmodSync(path, 0o755)
    for (const folder of [home, join(root, 'tmp')]) {
      mkdirSync(folder)
      if (USER !== undefined) chownSync(folder, USER.uid, USER.gid)
    }
    const env = {
      ...Object.fromEntries(Object.entries(process.env).filter(([name]) => INHERITED.test(name))),
      HOME: home,
      TMPDIR: join(root, 'tmp'),
      LANG: 'C.UTF-8',
      TZ: 'UTC',
      PATH: [bin, folderOfNode(bin), process.env.PATH].join(delimiter),
      NODE_OPTIONS: [
        `--import=${pathToFileURL(hook)}?sleep=${encodeURIComponent(shiftFile)}`,
        `--import=${pathToFileURL(scryptHook)}`,
      ].join(' '),
    }
    const makeFolder = (path: string) => execFileSync('mkdir', ['-p', path], { ...USER, env, cwd: home })
    const terminals: JourneyTerminal[] = []
    // A journey may shift the clock of this process, too.
    const { now } = Date
    let shift = 0
    try {
      await use({
        home,
        installation,
        async terminal(folder = '.', variables = {}) {
          makeFolder(folder)
          const terminal = new JourneyTerminal({
            ...USER,
            cwd: join(home, folder),
            env: { ...env, ...variables },
          })
          terminals.push(terminal)
          await terminal.ends()
          return terminal
        },
        write(path, content) {
          makeFolder(dirname(path))
          writeFileSync(join(home, path), content, { mode: 0o600 })
          if (USER !== undefined) chownSync(join(home, path), USER.uid, USER.gid)
        },
        read: (path) => readFileSync(join(home, path), 'utf8'),
        history: () => terminals.flatMap(({ history }) => history),
        now: () => now() + shift,
        skipTo(time) {
          shift = time - now()
          writeFileSync(shiftFile, Float64Array.of(shift), { flag: 'r+' })
        },
      })
    } finally {
      await Promise.all(terminals.map((terminal) => terminal.close()))
    }
  })
}

/** Returns the folder of the tests' Node.js. If the user may not run it there, copies it into `bin`. */
function folderOfNode(bin: string): string {
  if (spawnSync(process.execPath, ['--version'], { ...USER, env: {} }).error === undefined)
    return dirname(process.execPath)
  copyFileSync(process.execPath, join(bin, 'node'))
  chmodSync(join(bin, 'node'), 0o755)
  return bin
}
