/**
 * The files of `npm run release` for Linux, with the Node.js that runs the tests in place of the downloaded
 * one. They are kept in `.cache`, and made again if anything in them has changed.
 */
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { buildIfChanged } from '../../scripts/build/if-changed.ts'
import { manifestIn } from '../../scripts/build/packages.ts'
import { ROOT } from '../../scripts/build/settings.ts'
import { canMakeDebianPackage } from '../../scripts/release/debian.ts'
import { writeRelease } from '../../scripts/release/files.ts'
import { requireBuild } from '../support/processes/processes.ts'
import { skipWithout } from '../support/programs/needs.ts'
import { lockDirectory } from '../support/releases/make-once.ts'

const { version } = manifestIn('.')
export const TARBALL: string = `psephos-${version}.tgz`
export const DEBIAN_PACKAGE: string = `psephos_${version}_amd64.deb`

/** For `before` hooks: returns the folder of the files, which tests only read. Skips the suite without one. */
export async function requireThisRelease(context: Mocha.Context): Promise<string> {
  skipWithout(context, { name: 'dpkg-deb on Linux for x64', isMet: canMakeDebianPackage() })
  requireBuild()

  const { files } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as { files: string[] }
  const inputs = [...files, 'package.json', 'package-lock.json', 'scripts'].map((path) => join(ROOT, path))
  const output = join(ROOT, '.cache', 'this-release')
  const unlock = lockDirectory(output)
  await buildIfChanged({ inputs, output, stamp: `${output}-stamp` }, process.version, async () => {
    rmSync(output, { recursive: true, force: true })
    const runtime = { node: readFileSync(process.execPath), licence: Buffer.from('the licence of Node.js') }
    writeRelease(output, new Map([['linux', runtime]]), () => undefined)
  }).finally(unlock)
  return output
}
