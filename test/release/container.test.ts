/**
 * Builds the Dockerfile with `buildah`. If that cannot run here, follows the steps in empty directories. This
 * is the suite's only new installation and build of the source, so it also shows that the pages are reproducible.
 */
import { strict as assert } from 'node:assert'
import { execSync } from 'node:child_process'
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join, relative } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import { manifestIn } from '../../scripts/build/packages.ts'
import { MAX_BUILD_MS } from '../support/basics/max-wait.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { reservePorts } from '../support/processes/ports.ts'
import { requireBuild, startProcess } from '../support/processes/processes.ts'
import { fetchProbe, listUnrefused, probeSource } from '../support/processes/web-probe.ts'
import { aBuildah, type Buildah, buildImage } from '../support/programs/buildah.ts'
import { LINUX, program, skipWithout } from '../support/programs/needs.ts'
import { instructionsOf } from '../support/source/dockerfile-rules.ts'
import { ROOT } from '../support/source/source-files.ts'
import { HELM, isChartLeftOut } from './kubernetes/chart.ts'
import { runPods } from './kubernetes/pods.ts'

const DOCKERFILE = join(ROOT, 'ops/docker/Dockerfile')
const STEPS = instructionsOf(readFileSync(DOCKERFILE, 'utf8'))

/** Copies the files that the ignore list lets into the build. */
function copyContext(context: string): void {
  for (const [, path] of readFileSync(`${DOCKERFILE}.dockerignore`, 'utf8').matchAll(/^!(.+)$/gm))
    cpSync(join(ROOT, path!), join(context, path!), { recursive: true })
}

/** Does a `COPY` whose last path is the target. */
function copy(paths: readonly string[], from: string, to: string): void {
  const target = paths.at(-1)!
  for (const source of paths.slice(0, -1)) {
    const name = target.endsWith('/') ? basename(source) : ''
    cpSync(join(from, source), join(to, target, name), { recursive: true, verbatimSymlinks: true })
  }
}

interface Image {
  /** The directory of its files. */
  readonly root: string
  /** Its root as its programs see it. */
  readonly inside: string
  /** The words that run a program in it. */
  readonly enter: readonly string[]
}

/** Builds with a directory for each stage. The last stage's `RUN` is left out, because it writes to the system's directories. */
function buildInDirectories(directory: string): Image {
  const context = join(directory, 'context')
  const build = join(directory, 'build')
  const image = join(directory, 'image')
  copyContext(context)
  mkdirSync(build)
  const lastStage = STEPS.findLastIndex(({ name }) => name === 'FROM')
  const env = { ...process.env, NPM_CONFIG_PREFER_OFFLINE: 'true' }
  for (const { name, text } of STEPS.slice(0, lastStage)) {
    if (name === 'COPY') copy(text.split(' '), context, build)
    if (name === 'RUN') execSync(text, { cwd: build, env, stdio: 'pipe', timeout: MAX_BUILD_MS })
  }
  for (const { text } of STEPS.slice(lastStage)) {
    const [option, source, target] = text.split(' ')
    if (option === '--from=build')
      copy([relative('/psephos', source!), target!], build, join(image, 'psephos'))
  }
  mkdirSync(join(image, 'data'))
  mkdirSync(join(image, 'usr/local/bin'), { recursive: true })
  symlinkSync(join(image, 'psephos/dist/program/main.js'), join(image, 'usr/local/bin/psephos'))
  return { root: image, inside: image, enter: ['env', `PATH=${image}/usr/local/bin:${process.env.PATH}`] }
}

function buildContainer(buildah: Buildah): Image {
  buildImage(buildah, DOCKERFILE, ROOT, 'psephos')
  const container = buildah('from', '--pull-never', 'psephos')
  const enter = [...buildah.command, 'run', '--isolation=chroot', container]
  return { root: buildah('mount', container), inside: '', enter }
}

/** Returns the built pages of a checkout by name. Compressed files are decompressed. */
function pagesIn(checkout: string): ReadonlyMap<string, Buffer> {
  const pages = join(checkout, 'dist/pages')
  const read = (name: string): Buffer => {
    const bytes = readFileSync(join(pages, name))
    return name.endsWith('.br') ? brotliDecompressSync(bytes) : bytes
  }
  const names = readdirSync(pages).sort()
  return new Map(names.map((name) => [name, read(name)]))
}

describe("the Dockerfile's steps", () => {
  let directory = ''
  let installed = ''
  let image: Image
  let buildah: Buildah | undefined

  before('build a program that runs with the files of the image alone', function () {
    skipWithout(this, LINUX)
    requireBuild()
    directory = mkdtempSync(join(tmpdir(), 'psephos-image-'))
    const bases = STEPS.filter(({ name }) => name === 'FROM').map(({ text }) => text.split(' ')[0]!)
    buildah = aBuildah(directory, bases)
    this.test!.parent!.title += buildah === undefined ? ' (in directories)' : ' (with buildah)'
    image = buildah === undefined ? buildInDirectories(directory) : buildContainer(buildah)
    installed = join(image.root, 'psephos')
  })
  after(() => directory && rmSync(directory, { recursive: true, force: true }))

  it('leave the database in the image, and no tool of the build', () => {
    assert.ok(existsSync(join(installed, 'node_modules/classic-level')))
    assert.ok(!existsSync(join(installed, 'node_modules/esbuild')))
  })

  it("found a network as the image's user, whose web server can reach neither the keys nor the node", async () => {
    const port = await reservePorts(5)
    const [home, passphraseFile] = [`${image.inside}/data/town/node-1`, `${image.inside}/data/passphrase`]
    const probe = probeSource({ port, home, passphraseFile, nodePort: port + 2 })
    appendFileSync(join(installed, 'dist/web/main.js'), probe)
    const script = `set -e
      echo correct horse battery staple > ${passphraseFile}
      psephos testnet ${dirname(home)} --validators 1 --base-port ${port + 2} --passphrase-file ${passphraseFile} >&2
      echo "pages: { listen: '127.0.0.1:${port + 1}' }" >> ${home}/node.yaml
      exec psephos start --home ${home} --passphrase-file ${passphraseFile} --json`

    const node = await startProcess(home, [], 'unused', [...image.enter, 'sh', '-c', script])
    try {
      assert.deepEqual(listUnrefused(await fetchProbe(port)), [])
      assert.match(node.log(), /the web server is confined/)
    } finally {
      await node.stop()
    }
  })

  if (!isChartLeftOut())
    it("run as the Helm chart's pods, which found a network, hold an election, restart, restore and join", async function () {
      const containers = {
        name: 'root, and buildah',
        isMet: buildah !== undefined && process.getuid?.() === 0,
      }
      skipWithout(this, containers, HELM, ...['runc', 'ip', 'curl', 'openssl'].map(program))
      const root = buildah!('mount', buildah!('from', '--pull-never', 'psephos'))
      await inTemporaryDirectory((pods) => runPods(pods, root))
    })

  it('make the same web pages as this checkout, and these name their release', () => {
    const [own, built] = [pagesIn(ROOT), pagesIn(installed)]
    assert.deepEqual([...built.keys()], [...own.keys()])
    for (const [name, content] of own)
      for (const other of [name, name.replace(/\.br$/, '')])
        assert.ok(built.get(other)?.equals(content), `${name} differs: is the build of these sources?`)

    const manifest = JSON.parse(String(own.get('manifest.json')))
    assert.equal(manifest.release, manifestIn('.').version)
    assert.deepEqual(
      Object.keys(manifest.files),
      [...own.keys()].filter((name) => name !== 'manifest.json' && !name.endsWith('.br')),
    )
  })
})
