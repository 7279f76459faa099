/**
 * Builds the releases with which this one must be compatible, from the repository's history and with the
 * dependencies in their own lock files. A build is kept in `.cache`, which git ignores, and reused.
 * `CHANGELOG.md` lists the releases.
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

export type ReleaseName = '0.4' | '0.5' | '0.5-late' | '0.6' | '0.7' | '0.8'

interface Recipe {
  readonly commit: string
  /** The files and folders from which it is built. */
  readonly parts: readonly string[]
  /** Options of `npm ci`. Packages that they leave out come from this checkout, in a parent directory. */
  readonly install: readonly string[]
  /** The arguments with which Node.js builds at least the command. */
  readonly script: readonly string[]
}

const WITH_LOCALES: Omit<Recipe, 'commit'> = {
  parts: ['.', ':!test'],
  install: [],
  script: [
    '--input-type=module',
    '--eval',
    `await (await import('./scripts/build/locales.ts')).buildLocales()
       await (await import('./scripts/build/program.ts')).buildProgram()`,
  ],
}

const RECIPES: Readonly<Record<ReleaseName, Recipe>> = {
  '0.4': {
    commit: '105071fdeabc4081a32d813dd3af2fccbc6f0be6',
    parts: [
      'base',
      'crypto',
      'election',
      'ledger',
      'consensus',
      'storage',
      'network',
      'client',
      'library',
      'node',
      'scripts',
      'package.json',
      'package-lock.json',
      'tsconfig.json',
    ],
    install: ['--omit=dev'],
    script: ['scripts/build-program.ts'],
  },
  '0.5': {
    commit: '30508cf01e845464402f048199b69da67da7254c',
    parts: ['.', ':!test', ':!bench'],
    install: [],
    script: [
      '--input-type=module',
      '--eval',
      "await (await import('./scripts/build/program.ts')).buildProgram()",
    ],
  },
  '0.5-late': { commit: '48e3addb8958bbd7156dc9cb4add63eba662907e', ...WITH_LOCALES },
  '0.6': { commit: 'ea5e889f95e084c1f39995826c27623f1a515b3a', ...WITH_LOCALES },
  '0.7': { commit: 'f9d461529251dc111bb4cb62b51bd866c60533cd', ...WITH_LOCALES },
  // The tests under systemd make a Debian package of it, which also needs the pages and the licences.
  '0.8': {
    commit: '76cbf7b2ae8ac2c96312f046bb3bc297f1ef6cf7',
    ...WITH_LOCALES,
    script: [
      '--input-type=module',
      '--eval',
      `await (await import('./scripts/build/locales.ts')).buildLocales()
       const files = await Promise.all([
         (await import('./scripts/build/program.ts')).buildProgram(),
         (await import('./scripts/build/pages.ts')).buildPages(),
       ])
       await (await import('./scripts/build/licences.ts')).writeLicences(files.flat())`,
    ],
  },
}

/** The usual tests run this release and the oldest one. */
export const NEWEST_RELEASE: ReleaseName = '0.8'

export function commitOf(name: ReleaseName): string {
  return RECIPES[name].commit
}

/** Returns the directory with the source and the build of a release. */
export function releasedDirectory(name: ReleaseName): string {
  return join(ROOT, '.cache', `released-${name}`)
}

/**
 * Returns the path of a released `psephos`, and builds it if necessary. Undefined if the history is missing.
 */
export function releasedProgram(name: ReleaseName): string | undefined {
  const program = join(releasedDirectory(name), 'dist', 'program', 'main.js')
  if (existsSync(program)) return program
  if (!hasCommit(commitOf(name))) return undefined
  makeOnce(releasedDirectory(name), (unfinished) => build(RECIPES[name], unfinished))
  return program
}

/**
 * For `before` hooks: returns the path of a released `psephos`. If there is none, skips the suite and says
 * why.
 */
export function requireReleased(context: Mocha.Context, name: ReleaseName): string {
  const program = releasedProgram(name)
  skipWithout(context, { name: `a git history with the commit ${name}`, isMet: program !== undefined })
  return program!
}

/** For tools: builds a release's library and pages, too, and returns the path of its command. */
export function wholeRelease(name: ReleaseName): string {
  const program =
    releasedProgram(name) ?? assert.fail('a release is built from the history of a whole checkout')
  const cwd = releasedDirectory(name)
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

function build({ commit, parts, install, script }: Recipe, cwd: string): void {
  const run = (command: string, args: readonly string[], input?: Buffer): void =>
    void execFileSync(command, args, { cwd, timeout: MAX_BUILD_MS, stdio: 'pipe', input })
  run('tar', ['-x'], execFileSync('git', ['archive', commit, ...parts], { cwd: ROOT, maxBuffer: 2 ** 28 }))

  const needed = lockedIn(cwd)
  const lender = [ROOT, releasedDirectory('0.6')].filter(existsSync).find((checkout) => {
    const installed = new Set(lockedIn(checkout))
    return needed.every((one) => installed.has(one))
  })
  if (lender === undefined) run('npm', ['ci', ...install, ...NPM_FLAGS, '--ignore-scripts'])
  else symlinkSync(join(lender, 'node_modules'), join(cwd, 'node_modules'))

  // Without a PATH there is no C compiler, so the build leaves out the optional wide kernel.
  run('env', ['PATH=', process.execPath, '--import', 'tsx/esm', ...script])
}

/** The packages in the lock file of a checkout, without psephos itself. */
function lockedIn(directory: string): readonly string[] {
  const { packages } = JSON.parse(readFileSync(join(directory, 'package-lock.json'), 'utf8'))
  return Object.entries(packages)
    .filter(([path]) => path !== '')
    .map((entry) => JSON.stringify(entry))
}
