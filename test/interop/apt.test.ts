/** Runs the playbook's default commands for updates against a private root of apt and dpkg. */
import { strict as assert } from 'node:assert'
import { spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { reservePorts } from '../support/processes/ports.ts'
import { program, skipWithout } from '../support/programs/needs.ts'
import { ROOT } from '../support/source/source-files.ts'

const PLAYBOOK = readFileSync(join(ROOT, 'ops/ansible/psephos.yml'), 'utf8')
const [HAS_UPDATES, PATCH] = ['has_updates', 'patch'].map(
  (name) => RegExp(`psephos_${name} \\| default\\('(.*)'\\)`).exec(PLAYBOOK)![1]!,
) as [string, string]

function aMachine(directory: string) {
  const root = join(directory, 'root')
  const put = (path: string, text = ''): void => {
    mkdirSync(dirname(join(directory, path)), { recursive: true })
    writeFileSync(join(directory, path), text)
  }
  const env = { PATH: `${process.env.PATH}:/usr/sbin:/sbin`, APT_CONFIG: join(directory, 'apt.conf') }
  const run = (line: string): number | null => spawnSync('sh', ['-c', line], { cwd: directory, env }).status

  put('root/var/lib/dpkg/status')
  run(
    'cd root && mkdir -p var/lib/apt/lists/partial var/cache/apt/archives/partial var/log/apt etc/apt/apt.conf.d',
  )
  // The machine's own dpkg.cfg may answer the question about edited files.
  const dpkg = [
    '--refuse-confold',
    '--refuse-confdef',
    '--force-not-root',
    `--root=${root}`,
    `--log=${root}/log`,
  ]
  const settings = `Dir "${root}"; Dir::State::status "${root}/var/lib/dpkg/status"; APT::Sandbox::User "root";`
  put('apt.conf', `${settings} DPkg::Options { ${dpkg.map((option) => `"${option}";`).join(' ')} };`)

  /** Adds a package to the mirror, and returns its file. */
  const offer = (name: string, version: number, fields = ''): string => {
    const folder = `${name}${version}`
    const control = `Package: ${name}\nVersion: ${version}\nArchitecture: all\nMaintainer: a\nDescription: a\n${fields}`
    put(`${folder}/DEBIAN/control`, control)
    put(`${folder}/DEBIAN/conffiles`, `/etc/${name}.conf\n`)
    put(`${folder}/etc/${name}.conf`, `${version}\n`)
    const entry = `cat ${folder}/DEBIAN/control; echo Filename: ./${folder}.deb; echo Size: $(wc -c <${folder}.deb); echo SHA256: $(sha256sum <${folder}.deb | cut -c1-64); echo`
    const build = `chmod -R 755 ${folder} && dpkg-deb -Znone --build ${folder}`
    assert.equal(run(`${build} && { ${entry}; } >>Packages; rm -f root/var/lib/apt/lists/*Packages*`), 0)
    return `${folder}.deb`
  }
  assert.equal(run(`dpkg ${dpkg.join(' ')} --install ${offer('clock', 1)} ${offer('kernel', 1)}`), 0)
  put('root/etc/apt/sources.list', `deb [trusted=yes] file:${directory} ./\n`)
  return { put, run, offer, read: (name: string) => readFileSync(join(root, `etc/${name}.conf`), 'utf8') }
}

describe("the playbook's commands for apt", () => {
  before(function () {
    skipWithout(this, program('apt-get'))
  })

  it('install an update that needs a new package, keep an edited file, and fail if an update stays back', () =>
    inTemporaryDirectory(async (directory) => {
      const { put, run, offer, read } = aMachine(directory)
      assert.equal(run(HAS_UPDATES), 1)

      put('root/etc/clock.conf', 'edited\n')
      offer('clock', 2)
      offer('image', 2)
      offer('kernel', 2, 'Depends: image\n')
      assert.deepEqual([HAS_UPDATES, PATCH, HAS_UPDATES].map(run), [0, 0, 1])
      assert.deepEqual(['clock', 'kernel'].map(read), ['edited\n', '2\n'])

      offer('timer', 1, 'Conflicts: clock\nReplaces: clock\nProvides: clock\n')
      offer('kernel', 3, 'Depends: timer\n')
      assert.deepEqual([HAS_UPDATES, PATCH].map(run), [0, 1])
    }))

  it('do not take a mirror that is down for one without updates', () =>
    inTemporaryDirectory(async (directory) => {
      const { put, run } = aMachine(directory)
      const port = await reservePorts(1)
      put('root/etc/apt/sources.list', `deb [trusted=yes] http://127.0.0.1:${port}/ ./\n`)
      put('root/etc/apt/apt.conf.d/quick', 'Acquire::Retries "0";')
      assert.equal(run(HAS_UPDATES), 2)
    }))
})
