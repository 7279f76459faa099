/**
 * Builds the newest release from the repository's history, with the dependencies in its own lock file. The build
 * is kept in `.cache`, which git ignores, and reused. `CHANGELOG.md` lists the releases.
 */
import { strict as assert } from 'node:assert'
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { MAX_BUILD_MS } from '../basics/max-wait.ts'
import { skipWithout } from '../programs/needs.ts'
import { ROOT } from '../source/source-files.ts'
import { makeOnce } from './make-once.ts'
import { NPM_FLAGS } from './package.ts'

/** The releases whose stored data is in `test/fixtures`. */
export const RELEASE_NAMES = ['0.4', '0.5', '0.5-late', '0.6', '0.7', '0.8', '0.9', '0.10', '0.11'] as const
export type ReleaseName = (typeof RELEASE_NAMES)[number]

/** The only release that runs beside this one. */
export const NEWEST_RELEASE = '0.11'
export const RELEASE_COMMIT = 'e8a91225b722d0e90856643797279b4a6ddb6217'
/** The newest protocol version that the release knows. Its rules are fixed. */
export const RELEASED_VERSION: number = 7

/** Builds the command. The tests under systemd also need the pages and the licences, for a Debian package. */
const BUILD = `
  await (await import('./scripts/build/locales.ts')).buildLocales()
  const files = await Promise.all([
    (await import('./scripts/build/program.ts')).buildProgram(),
    (await import('./scripts/build/node-programs.ts')).buildNodePrograms(),
    (await import('./scripts/build/pages.ts')).buildPages(),
  ])
  await (await import('./scripts/build/licences.ts')).writeLicences(files.flat())`

/** The source and the build of the newest release. */
export const RELEASED_DIRECTORY: string = join(ROOT, '.cache', `released-${NEWEST_RELEASE}`)

/** Returns the path of the released `psephos`, and builds it if necessary. Undefined if the history is missing. */
function releasedProgram(): string | undefined {
  const program = join(RELEASED_DIRECTORY, 'dist', 'program', 'main.js')
  if (existsSync(program)) return program
  if (!hasCommit(RELEASE_COMMIT)) return undefined
  makeOnce(RELEASED_DIRECTORY, build)
  return program
}

/** For `before` hooks: returns the path of the released `psephos`, or skips the suite and says why. */
export function requireReleased(context: Mocha.Context): string {
  const program = releasedProgram()
  skipWithout(context, { name: `a git history with release ${NEWEST_RELEASE}`, isMet: program !== undefined })
  return program!
}

/** For tools: builds the release's library and desk, too, and returns the path of its command. */
export function wholeRelease(): string {
  const program = releasedProgram() ?? assert.fail('a release is built from the history of a whole checkout')
  const cwd = RELEASED_DIRECTORY
  if (!existsSync(join(cwd, 'dist', 'library'))) execFileSync('npm', ['run', 'build'], { cwd })
  return program
}

function hasCommit(commit: string): boolean {
  try {
    execFileSync('git', ['cat-file', '-e', `${commit}^{commit}`], { cwd: ROOT, stdio: 'ignore' })
    return true
  } catch {
    return false
  }
}

function build(cwd: string): void {
  const run = (command: string, args: readonly string[], input?: Buffer): void =>
    void execFileSync(command, args, { cwd, timeout: MAX_BUILD_MS, stdio: 'pipe', input })
  run('tar', ['-x'], execFileSync('git', ['archive', RELEASE_COMMIT], { cwd: ROOT, maxBuffer: 2 ** 28 }))

  const installed = new Set(lockedIn(ROOT))
  if (lockedIn(cwd).every((entry) => installed.has(entry)))
    symlinkSync(join(ROOT, 'node_modules'), join(cwd, 'node_modules'))
  else run('npm', ['ci', ...NPM_FLAGS, '--ignore-scripts'])

  // Without a PATH there is no C compiler, so the build leaves out the optional wide kernel.
  run('env', ['PATH=', process.execPath, '--input-type=module', '--eval', BUILD])
}

/** The packages in the lock file of a checkout, without psephos itself. */
function lockedIn(directory: string): readonly string[] {
  const { packages } = JSON.parse(readFileSync(join(directory, 'package-lock.json'), 'utf8'))
  return Object.entries(packages)
    .filter(([path]) => path !== '')
    .map((entry) => JSON.stringify(entry))
}
