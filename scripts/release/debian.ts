/**
 * Makes the Debian package for amd64. `/usr/lib/psephos` has the content of npm's package, its dependencies
 * and Node.js. The package neither creates nor deletes a user or a home: `psephos setup` makes them.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { completionScript } from '../../apps/cli/completion/completion.ts'
import { describeProgram } from '../../apps/cli/program.ts'
import { manifestIn } from '../build/packages.ts'
import { ROOT } from '../build/settings.ts'
import type { NodeRuntime } from '../desk-archive/archive.ts'

const PROGRAM = 'usr/lib/psephos'
const COMMAND = `#!/bin/sh\nexec /${PROGRAM}/node /${PROGRAM}/dist/program/main.js "$@"\n`
/** The time of all files, so that the same build gives the same bytes. */
const TIME_S = Date.UTC(2026, 0, 1) / 1000
/** The database's sources, and its binaries for other systems. */
const NEEDLESS = /\/classic-level\/(?:deps|prebuilds\/(?!linux-x64(?:\/|$)))|[.-]musl\b/

/** The places from which Debian's shells load completions. */
const COMPLETIONS = [
  ['bash', 'usr/share/bash-completion/completions/psephos'],
  ['zsh', 'usr/share/zsh/vendor-completions/_psephos'],
  ['fish', 'usr/share/fish/vendor_completions.d/psephos.fish'],
] as const

/** The folder of the maintainer scripts. */
const SCRIPTS = join(ROOT, 'scripts/release/debian')
/** Debian demands an address. The project has none, so this one is in a reserved domain. */
const MAINTAINER = 'The authors of psephos <maintainers@psephos.invalid>'

/** Whether this machine has the tool, and installs the binaries that the package needs. */
export function canMakeDebianPackage(): boolean {
  const hasTool = spawnSync('dpkg-deb', ['--version']).status === 0
  return hasTool && process.platform === 'linux' && process.arch === 'x64'
}

/** Returns the directories of the packages that npm installs beside psephos on this machine. */
export function installedPackages(): readonly string[] {
  const { packages } = JSON.parse(readFileSync(join(ROOT, 'package-lock.json'), 'utf8')) as {
    packages: Readonly<Record<string, { readonly dev?: boolean }>>
  }
  return Object.keys(packages).filter(
    (path) => path !== '' && !packages[path]!.dev && existsSync(join(ROOT, path, 'package.json')),
  )
}

/**
 * Writes the package into `directory`, and returns the file's name. `tarball` is the path of npm's package.
 */
export function writeDebianPackage(
  tarball: string,
  { node, licence }: NodeRuntime,
  directory: string,
): string {
  const root = mkdtempSync(join(tmpdir(), 'psephos-debian-'))
  const put = (path: string, content: string | Uint8Array, mode = 0o644): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), content)
    chmodSync(join(root, path), mode)
  }
  const run = (program: string, ...words: readonly string[]): string =>
    execFileSync(program, words, {
      cwd: root,
      encoding: 'utf8',
      env: { ...process.env, SOURCE_DATE_EPOCH: String(TIME_S) },
    })
  try {
    put(`${PROGRAM}/node`, node, 0o755)
    run('tar', '-xzf', tarball, '--strip-components=1', '-C', PROGRAM)
    for (const path of installedPackages())
      cpSync(join(ROOT, path), join(root, PROGRAM, path), {
        recursive: true,
        filter: (file) => !NEEDLESS.test(file),
      })
    // Only the package's own Node.js runs these scripts.
    run('find', PROGRAM, '-name', '*.js', '-type', 'f', '-exec', 'chmod', 'a-x', '{}', '+')
    run('find', `${PROGRAM}/dist`, '-name', '*.node', '-exec', 'strip', '--strip-unneeded', '{}', '+')
    put('usr/bin/psephos', COMMAND, 0o755)
    for (const [shell, path] of COMPLETIONS) put(path, completionScript(describeProgram(), shell))
    for (const unit of readdirSync(join(ROOT, 'ops/systemd'))) {
      const text = readFileSync(join(ROOT, 'ops/systemd', unit), 'utf8')
      put(`usr/lib/systemd/system/${unit}`, text.replaceAll('/usr/local/bin/psephos', '/usr/bin/psephos'))
    }
    const licences = [Buffer.from(COPYRIGHT), readFileSync(join(ROOT, 'dist/licences.txt'))]
    put('usr/share/doc/psephos/copyright', Buffer.concat([...licences, Buffer.from('\n'), licence]))
    put('usr/share/doc/psephos/changelog.gz', gzipSync(changelog(), { level: 9 }))
    symlinkSync('../../../lib/psephos/docs', join(root, 'usr/share/doc/psephos/docs'))
    // With these hashes, `dpkg --verify psephos` finds changed files.
    put('DEBIAN/md5sums', run('sh', '-c', 'find usr -type f -print0 | LC_ALL=C sort -z | xargs -0 md5sum'))
    put('DEBIAN/control', controlOf(Number.parseInt(run('du', '-sk', '--apparent-size', 'usr'), 10)))
    for (const name of readdirSync(SCRIPTS)) put(`DEBIAN/${name}`, readFileSync(join(SCRIPTS, name)), 0o755)
    // The modes must not depend on the umask of this process.
    run('chmod', '-R', 'u+w,go-w,a+rX', '.')
    const file = `psephos_${manifestIn('.').version}_amd64.deb`
    run('dpkg-deb', '--root-owner-group', '-Zgzip', '-z6', '--build', '.', join(directory, file))
    return file
  } finally {
    rmSync(root, { recursive: true, force: true })
  }
}

const COPYRIGHT = `Copyright 2026 The authors of psephos
psephos is under the Apache License 2.0: /usr/share/common-licenses/Apache-2.0
The licences of the bundled packages and of Node.js follow.

`

function changelog(): string {
  return `psephos (${manifestIn('.').version}) stable; urgency=medium

  * See /usr/lib/psephos/CHANGELOG.md.

 -- ${MAINTAINER}  ${new Date(TIME_S * 1000).toUTCString().replace('GMT', '+0000')}
`
}

function controlOf(kibibytes: number): string {
  const { version, description } = manifestIn('.')
  return `Package: psephos
Version: ${version}
Architecture: amd64
Maintainer: ${MAINTAINER}
Installed-Size: ${kibibytes}
Depends: libatomic1, libc6 (>= 2.28), libgcc-s1, libstdc++6, passwd
Recommends: iproute2, tpm2-tools, tzdata
Suggests: bash-completion
Section: net
Priority: optional
Description: voting network whose elections anybody can recount
${`${description}.`.replace(/(.{1,78})(?: |$)/g, ' $1\n').trimEnd()}
 The package has its own Node.js. Begin with "psephos setup".
`
}
