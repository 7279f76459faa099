/**
 * Installs psephos without npm: copies the files that package.json lists, and the packages that it depends on,
 * from the checkout. `test/release/` tests the tarball and its installation by npm.
 */
import { strict as assert } from 'node:assert'
import { execFile } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { chmod, mkdir, symlink } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { ROOT } from '../source/source-files.ts'

const run = promisify(execFile)

export interface Installation {
  /** The folder for the executable `psephos`. */
  readonly bin: string
  /** The folder of the package. */
  readonly folder: string
}

let installation: Promise<Installation> | undefined

/** Installs psephos once for all tests of this process, which must not change its files. */
export function install(): Promise<Installation> {
  installation ??= layOut(copyPackage)
  return installation
}

/** Copies the build, as a checkout has it, to a place that every user can read. It has no executable. */
export function copyBuild(): Promise<Installation> {
  return layOut(async ({ folder }) => {
    await run('cp', ['-R', 'dist', 'package.json', folder], { cwd: ROOT })
  })
}

async function copyPackage({ bin, folder }: Installation): Promise<void> {
  const manifest = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'))
  await run('cp', ['-R', '--parents', 'package.json', ...manifest.files, folder], { cwd: ROOT })
  const main = join(folder, manifest.bin.psephos)
  await chmod(main, 0o755)
  await symlink(main, join(bin, 'psephos'))
}

/** Makes folders that last until this process ends, lets `fill` add psephos, and adds its dependencies. */
async function layOut(fill: (installation: Installation) => Promise<void>): Promise<Installation> {
  assert.ok(existsSync(join(ROOT, 'dist/program/main.js')), 'journeys need the build: run `npm run build`')
  const prefix = mkdtempSync(join(tmpdir(), 'psephos-installation-'))
  process.on('exit', () => rmSync(prefix, { recursive: true, force: true }))
  const [bin, folder] = [join(prefix, 'bin'), join(prefix, 'lib/psephos')]
  for (const path of [bin, folder]) await mkdir(path, { recursive: true })
  await fill({ bin, folder })

  const { packages } = JSON.parse(readFileSync(join(ROOT, 'package-lock.json'), 'utf8'))
  const needed = Object.entries<{ dev?: boolean }>(packages)
    .filter(([path, { dev }]) => path !== '' && dev !== true && existsSync(join(ROOT, path)))
    .map(([path]) => path)
  await run('cp', ['-RL', '--parents', ...needed, folder], { cwd: ROOT })
  await run('chmod', ['-R', 'a+rX', prefix])
  return { bin, folder }
}
