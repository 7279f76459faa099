/**
 * What operators run nodes with, as far as it can be judged without a service manager and a container engine.
 */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { parse } from 'yaml'
import { DAILY_BACKUPS_MAX } from '../../../apps/cli/limits.ts'
import { writeBackupUnits } from '../../../apps/cli/setup/systemd.ts'
import { GLIBC_TUNABLES } from '../../../node/launch/memory.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { program, skipWithout } from '../../support/programs/needs.ts'
import { checkDockerfile } from '../../support/source/dockerfile-rules.ts'
import { ROOT, SOURCE_FOLDERS } from '../../support/source/source-files.ts'

const UNIT = 'ops/systemd/psephos@.service'
/** In tenths, as systemd counts: 0 is no exposure, 100 a service without any protection. */
const MAX_EXPOSURE = 20
const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8')
const exists = (path: string): boolean => existsSync(join(ROOT, path))

describe("a daemon's environment", () => {
  for (const path of [UNIT, 'ops/docker/Dockerfile'])
    it(`is the same in ${path} as in the commands`, () => {
      assert.equal(/GLIBC_TUNABLES=(\S+)/.exec(read(path))?.[1], GLIBC_TUNABLES)
    })

  for (const path of [UNIT, 'ops/systemd/psephos-backup@.service'])
    it(`allows no core file in ${path}, because it would contain the keys`, () => {
      assert.match(read(path), /^LimitCORE=0$/m)
    })
})

describe('the systemd unit', () => {
  before(function () {
    skipWithout(this, program('systemd-analyze'))
  })

  /** The unit with a program that exists on this machine, judged by systemd-analyze. */
  const judge = (
    ...args: readonly string[]
  ): Promise<{ readonly status: number | null; readonly said: string }> =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'psephos@.service')
      writeFileSync(path, read(UNIT).replace('/usr/local/bin/psephos', '/bin/true'))
      const { status, stdout, stderr } = spawnSync('systemd-analyze', [...args, path], { encoding: 'utf8' })
      return { status, said: stdout + stderr }
    })

  it('is one that systemd understands, to the last setting', async () => {
    assert.deepEqual(await judge('verify', '--man=no', '--recursive-errors=no'), { status: 0, said: '' })
  })

  it('exposes little', async () => {
    const { status, said } = await judge('security', '--offline=yes', `--threshold=${MAX_EXPOSURE}`)
    assert.equal(status, 0, said)
  })

  it('has a daily backup with the same limits, whose folder may have an odd name', () =>
    inTemporaryDirectory(async (units) => {
      await writeBackupUnits(units, '/var/lib/psephos/city', '/mnt/100% of $city', ['/bin/true'])
      const names = ['service', 'timer'].map((kind) => `psephos-backup@city.${kind}`)
      const env = { ...process.env, SYSTEMD_UNIT_PATH: `${units}:`, SYSTEMD_LOG_LEVEL: 'info' }
      const analyze = (...args: readonly string[]): readonly [number | null, string] => {
        const { status, stdout, stderr } = spawnSync('systemd-analyze', args, { encoding: 'utf8', env })
        return [status, stdout + stderr]
      }
      const verify = ['verify', '--man=no', '--recursive-errors=no', ...names]
      assert.deepEqual(analyze(...verify), [0, ''])
      // At this level, systemd prints the units as it has understood them.
      env.SYSTEMD_LOG_LEVEL = 'debug'
      const [, understood] = analyze(...verify)
      assert.match(understood, /ReadWritePaths: -\/mnt\/100% of \$city$/m)
      assert.match(understood, /RequiresMountsFor: \/mnt\/100% of \$city /)
      assert.match(
        understood,
        new RegExp(`backup --home \\S+/city --into "/mnt/100% of .*" --keep ${DAILY_BACKUPS_MAX} `),
      )
      const limits = (path: string): readonly string[] =>
        read(path).match(/^(?:Pro|Pri|Restr|Sys|NoNew)(?!.*landlock).*/gm)!
      assert.deepEqual(limits('ops/systemd/psephos-backup@.service'), limits(UNIT))
    }))

  it('starts a node again where that may help, and never one that would end in the same way', () => {
    const [, prevented = ''] = /^RestartPreventExitStatus=(.*)$/m.exec(read(UNIT)) ?? []
    assert.deepEqual(prevented.split(' '), ['1', '2'])
    assert.match(read(UNIT), /^Restart=on-failure$/m)
    assert.match(read(UNIT), /^StartLimitIntervalSec=0$/m, 'a full disk may last longer than ten tries')
  })

  it('lets V8 write machine code: without that no node starts', () => {
    assert.match(read(UNIT), /^MemoryDenyWriteExecute=no$/m)
  })
})

interface Compose {
  readonly services: Readonly<Record<string, Container>>
  readonly volumes: Readonly<Record<string, unknown>>
}

interface Container {
  readonly build?: { readonly context: string; readonly dockerfile: string }
  readonly command: readonly string[]
  readonly healthcheck?: { readonly test: readonly string[] }
  readonly ports?: readonly string[]
  readonly volumes: readonly string[]
  readonly depends_on?: Readonly<Record<string, unknown>>
}

describe('the container image', () => {
  const folder = 'ops/docker'
  const ignored = read(`${folder}/Dockerfile.dockerignore`)
  const kept = ignored.split('\n').flatMap((line) => (line.startsWith('!') ? [line.slice(1)] : []))

  it('is made by known instructions, of pinned images and files that are there, and does not run as root', () => {
    const isInContext = (path: string): boolean => path === '.' || kept.includes(path)
    assert.deepEqual(checkDockerfile(read(`${folder}/Dockerfile`), isInContext), [])
    assert.deepEqual(
      kept.filter((path) => !exists(path)),
      [],
    )
  })

  it('gets everything that is compiled, and what compiles it', () => {
    const { include } = JSON.parse(read('tsconfig.build.json')) as { readonly include: readonly string[] }
    assert.deepEqual(
      [...include, ...SOURCE_FOLDERS, 'scripts', 'LICENSE'].filter(
        (path) => !kept.includes(path.split('/')[0]!),
      ),
      [],
    )
  })

  it('runs as four validators whose homes, ports, volumes and files are there, none twice', () => {
    const { services, volumes } = parse(read(`${folder}/compose.yaml`), { merge: true }) as Compose
    const founding = read(`${folder}/found.sh`)
    const nodes = Object.entries(services).filter(([, { command }]) => command[0] === 'start')
    assert.equal(nodes.length, 4)
    for (const [name, { command, healthcheck }] of nodes) {
      assert.deepEqual(healthcheck?.test, ['CMD', 'psephos', 'status', '--home', `/data/${name}`])
      assert.equal(command.at(-1), `/data/${name}`)
      assert.match(founding, new RegExp(`^nodes=".*\\b${name}\\b.*"$`, 'm'))
    }
    const ports = nodes.map(([, { ports: [port = ''] = [] }]) => port.split(':').at(-2))
    assert.equal(new Set(ports).size, nodes.length)
    for (const { build, depends_on: awaited = {}, volumes: mounts } of Object.values(services)) {
      if (build !== undefined) assert.ok(exists(posix.join(folder, build.context, build.dockerfile)))
      for (const name of Object.keys(awaited)) assert.ok(name in services, name)
      for (const mount of mounts) assert.ok((mount.split(':')[0] ?? '') in volumes, mount)
    }
  })
})

describe('the checks of the container image', () => {
  it('convict unknown instructions, images without a version, files that are not there, and root', () => {
    const file = 'FROM node:24 AS a\nCOPPY . .\nCOPY x \\\n  y /z/\nCOPY --from=b /q /q\nUSER root\n'
    assert.deepEqual(
      checkDockerfile(file, (path) => path === 'x'),
      [
        'FROM node:24: not pinned to a version',
        'COPPY: no such instruction',
        "COPY y: not in the build's context",
        'COPY --from=b: no such stage',
        'the image runs as root',
      ],
    )
  })
})
