/** Makes what the machines are installed from. The packages get the Node.js that runs the test. */
import { strict as assert } from 'node:assert'
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { buildWhole } from '../../support/releases/released.ts'
import { ROOT } from '../../support/source/source-files.ts'
import type { InstallMedia } from './lan.ts'

/** Runs in a built checkout, so that each release is packed by its own scripts. */
const PACK = `
  import { readFileSync } from 'node:fs'
  import { writeDebianPackage } from './scripts/release/debian.ts'
  import { writeTarball } from './scripts/release/files.ts'
  const [, out] = process.argv
  const runtime = { node: readFileSync(process.execPath), licence: Buffer.from('MIT') }
  writeDebianPackage(out + '/' + writeTarball(out), runtime, out)`

/** Makes Debian, and the packages in the folders `old` and `new`. Reuses Debian and `old` if they exist. */
export function makeMedia(directory: string): InstallMedia {
  const media = { debian: join(directory, 'debian'), packages: join(directory, 'packages') }
  if (!existsSync(join(media.debian, 'ready'))) bootstrap(media.debian)
  const old = join(media.packages, 'old')
  if (!existsSync(old)) pack(buildWhole('0.6', join(directory, 'release')), old)
  pack(ROOT, join(media.packages, 'new'))
  return media
}

function pack(cwd: string, out: string): void {
  mkdirSync(out, { recursive: true })
  execFileSync(process.execPath, ['--import', 'tsx/esm', '--input-type=module', '--eval', PACK, out], { cwd })
}

/** Installs Debian from the source of this machine's apt. */
function bootstrap(root: string): void {
  const targets = execFileSync('apt-get', ['indextargets', '--format', '$(LABEL) $(CODENAME) $(REPO_URI)'])
  const [, suite, source] = /^Debian ([a-z]+) (\S+)$/m.exec(String(targets)) ?? []
  assert.ok(suite && source, 'apt knows a source of Debian; run apt-get update')
  const words = ['--variant=minbase', '--include=systemd,systemd-sysv,dbus,curl', suite, root, source]
  // With mounts of its own, a failure leaves none behind.
  execFileSync('unshare', ['--mount', 'debootstrap', ...words], { encoding: 'utf8' })
  for (const file of ['etc/machine-id', 'etc/apt/sources.list', 'etc/resolv.conf', 'ready'])
    writeFileSync(join(root, file), '')
}
