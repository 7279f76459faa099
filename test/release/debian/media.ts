/** Makes what the machines are installed from. The packages get the Node.js that runs the test. */
import { strict as assert } from 'node:assert'
import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { program, skipWithout } from '../../support/programs/needs.ts'
import { makeOnce } from '../../support/releases/make-once.ts'
import { RELEASED_DIRECTORY, requireReleased } from '../../support/releases/released.ts'
import { ROOT } from '../../support/source/source-files.ts'
import { DEBIAN_PACKAGE, requireThisRelease } from '../this-release.ts'
import type { InstallMedia } from './lan.ts'

/** Runs in a built checkout, so that a release is packed by its own scripts. */
const PACK = `
  import { readFileSync } from 'node:fs'
  import { writeDebianPackage } from './scripts/release/debian.ts'
  import { writeTarball } from './scripts/release/files.ts'
  const [, out] = process.argv
  const runtime = { node: readFileSync(process.execPath), licence: Buffer.from('MIT') }
  writeDebianPackage(out + '/' + writeTarball(out), runtime, out)`

/**
 * Adds hooks to the calling `describe` that make the packages: `old` of the newest release, and `new` of this
 * build. Returns a function by which its tests get them. Debian is made once, and kept in `.cache`.
 */
export function mediaOfSuite(...releases: readonly ('old' | 'new')[]): () => InstallMedia {
  const debian = join(ROOT, '.cache', 'debian-with-tpm')
  let packages = ''
  before(async function () {
    const programs = ['debootstrap', 'systemd-nspawn', 'ip', 'pgrep', 'swtpm'].map(program)
    skipWithout(this, { name: 'the user root', isMet: process.getuid?.() === 0 }, ...programs)
    packages = mkdtempSync(join(tmpdir(), 'psephos-media-'))
    // In this order, parallel workers each make another part.
    if (releases.includes('old')) {
      requireReleased(this)
      pack(RELEASED_DIRECTORY, join(packages, 'old'))
    }
    makeOnce(debian, bootstrap)
    cpSync(join(await requireThisRelease(this), DEBIAN_PACKAGE), join(packages, 'new', DEBIAN_PACKAGE))
  })
  after(() => packages && rmSync(packages, { recursive: true }))
  return () => ({ debian, packages })
}

function pack(cwd: string, out: string): void {
  mkdirSync(out, { recursive: true })
  execFileSync(process.execPath, ['--input-type=module', '--eval', PACK, out], { cwd })
}

/** Installs Debian from the source of this machine's apt. */
function bootstrap(root: string): void {
  const targets = execFileSync('apt-get', ['indextargets', '--format', '$(LABEL) $(CODENAME) $(REPO_URI)'])
  const [, suite, source] = /^Debian ([a-z]+) (\S+)$/m.exec(String(targets)) ?? []
  assert.ok(suite && source, 'apt knows a source of Debian; run apt-get update')
  const words = [
    '--variant=minbase',
    '--include=systemd,systemd-sysv,dbus,curl,libatomic1,tpm2-tools',
    suite,
    root,
    source,
  ]
  // With mounts of its own, a failure leaves none behind.
  execFileSync('unshare', ['--mount', 'debootstrap', ...words], { encoding: 'utf8' })
  for (const file of ['etc/machine-id', 'etc/apt/sources.list', 'etc/resolv.conf'])
    writeFileSync(join(root, file), '')
}
