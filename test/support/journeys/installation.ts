/**
 * Installs the packed program without a registry: unpacks the tarball of `npm pack`, and copies the packages
 * that it depends on from the checkout. `test/release/` tests the installation by npm.
 */
import { strict as assert } from 'node:assert'
import { execFile } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { chmod, cp, mkdir, symlink } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { ROOT } from '../source/source-files.ts'

const run = promisify(execFile)
const CACHE = join(ROOT, 'node_modules/.cache/journeys')

/** Packs once for each build. It runs no scripts, because `prepack` would build again. */
const PACK = `[ "$1/packed.tgz" -nt dist/program/main.js ] && [ "$1/packed.tgz" -nt package.json ] ||
  { npm pack --ignore-scripts --offline --loglevel=error --pack-destination "$1" && mv "$1"/psephos-*.tgz "$1/packed.tgz"; }`

export interface Installation {
  /** The folder with the executable `psephos`. */
  readonly bin: string
  /** The folder of the package. */
  readonly folder: string
}

let installation: Promise<Installation> | undefined

/** Installs psephos once for all tests of this process, which must not change its files. */
export function install(): Promise<Installation> {
  installation ??= unpack()
  return installation
}

async function unpack(): Promise<Installation> {
  assert.ok(existsSync(join(ROOT, 'dist/program/main.js')), 'journeys need the build: run `npm run build`')
  const prefix = mkdtempSync(join(tmpdir(), 'psephos-installation-'))
  process.on('exit', () => rmSync(prefix, { recursive: true, force: true }))
  const folder = join(prefix, 'lib/psephos')
  for (const path of [CACHE, folder, join(prefix, 'bin')]) await mkdir(path, { recursive: true })
  await run('flock', [CACHE, 'bash', '-c', PACK, 'pack', CACHE], { cwd: ROOT })
  await run('tar', ['-xzf', join(CACHE, 'packed.tgz'), '--strip-components=1'], { cwd: folder })
  const { packages } = JSON.parse(readFileSync(join(ROOT, 'package-lock.json'), 'utf8'))
  for (const [path, { dev }] of Object.entries<{ dev?: boolean }>(packages)) {
    if (path === '' || dev === true || !existsSync(join(ROOT, path))) continue
    await cp(join(ROOT, path), join(folder, path), { recursive: true, dereference: true })
  }
  const main = join(folder, JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).bin.psephos)
  await chmod(main, 0o755)
  await symlink(main, join(prefix, 'bin/psephos'))
  await run('chmod', ['-R', 'a+rX', prefix])
  return { bin: join(prefix, 'bin'), folder }
}
