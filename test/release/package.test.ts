/**
 * The package that `npm pack` makes of a built checkout, as somebody with Node.js and npm alone installs and
 * uses it.
 */
import { strict as assert } from 'node:assert'
import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, readdir, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { API } from 'typescript/unstable/sync'
import { compile, install, NPM_FLAGS, pack, run } from '../support/releases/package.ts'
import { ROOT } from '../support/source/source-files.ts'

/** Everything that a user of the package gets, and nobody else's things. */
const CONTENT = [
  'ARCHITECTURE.md',
  'CONTRIBUTING.md',
  'LICENSE',
  'README.md',
  'SECURITY.md',
  'consensus',
  'dist',
  'docs',
  'ops',
  'package.json',
  'test',
]
/** What an installation may bring: psephos, and what has a binary for each platform. */
const PACKAGES_MAX = 15
const BYTES_MAX = 44_000_000

const PROGRAM = `
import { PsephosError, Voter } from 'psephos/client'
import { createBallot } from 'psephos/election'
import { genesisState, parseGenesis } from 'psephos/ledger'
import { quorum } from 'psephos/consensus'
import { readFileSync } from 'node:fs'

const [, , file = '', platform = ''] = process.argv
const genesis = new Uint8Array(readFileSync(file))
if (platform === 'node') await (await Voter.open({ genesis })).close()
const refusal: unknown = await Voter.open({ genesis: new Uint8Array(1) }).catch((error: unknown) => error)
const validators: number | undefined = parseGenesis(genesis).ok ? quorum(4) : undefined
console.log(refusal instanceof PsephosError, validators, typeof createBallot, typeof genesisState)
`

const WITH_INNER_PARTS = `
import { arrayShape, createBallot } from 'psephos/election'
import type { Block, MixJob } from 'psephos/ledger'
import { quorum, wasPrepared } from 'psephos/consensus'
`

describe('the package', () => {
  let directory = ''
  let packed = ''

  before('npm packs the build', async () => {
    directory = await mkdtemp(join(tmpdir(), 'psephos-package-'))
    packed = await pack(directory)
  })
  after(() => rm(directory, { recursive: true, force: true }))

  it('installs globally, and brings the command with everything that it needs', async () => {
    const prefix = join(directory, 'prefix')
    await run(directory, 'npm', 'install', '--global', '--prefix', prefix, ...NPM_FLAGS, packed)
    const psephos = join(prefix, 'bin', 'psephos')
    const { version } = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8')) as {
      version: string
    }
    assert.equal(await run(directory, psephos, '--version'), `${version}\n`)
    assert.match(await run(directory, psephos, '--help'), /^Usage: psephos /)
    const made = await run(directory, psephos, 'testnet', 'town', '--validators', '1', '--json')
    assert.equal((JSON.parse(made) as { ok: boolean }).ok, true)
    assert.ok(existsSync(join(directory, 'town', 'node-1', 'node.yaml')))
    const site = ['--genesis', 'town/genesis.json', '--host', 'https://node.city.example/']
    await run(directory, psephos, 'pages', 'export', 'public', ...site)
    assert.ok(existsSync(join(directory, 'public', 'index.html')))
  })

  it('installs in a project, where programs import it with its types, and brings no more than it needs', async () => {
    const project = join(directory, 'project')
    await mkdir(project)
    await install(project, packed)
    const installed = join(project, 'node_modules/psephos')
    assert.deepEqual((await readdir(installed)).sort(), CONTENT)

    const { packages } = JSON.parse(
      await readFile(join(project, 'node_modules/.package-lock.json'), 'utf8'),
    ) as { packages: object }
    assert.ok(Object.keys(packages).length <= PACKAGES_MAX, Object.keys(packages).join())
    const bytes = await bytesIn(join(project, 'node_modules'))
    assert.ok(bytes <= BYTES_MAX, `${bytes} bytes`)

    await writeFile(join(project, 'program.ts'), PROGRAM)
    await compile(project, 'program.ts')
    await run(project, join(project, 'node_modules/.bin/psephos'), 'testnet', 'town', '--validators', '1')
    for (const condition of ['node', 'browser'])
      assert.equal(
        await run(
          project,
          process.execPath,
          `--conditions=${condition}`,
          'program.js',
          'town/genesis.json',
          condition,
        ),
        'true 3 function function\n',
      )
  })

  it('has types by which an editor shows inner parts as deprecated, and no others', async () => {
    const project = join(directory, 'edited')
    await mkdir(join(project, 'node_modules'), { recursive: true })
    await symlink(ROOT, join(project, 'node_modules/psephos'))
    await writeFile(join(project, 'program.ts'), WITH_INNER_PARTS)
    await writeFile(join(project, 'tsconfig.json'), '{}')
    const editor = new API({ cwd: project })
    try {
      const [opened] = editor.updateSnapshot({ openProjects: [join(project, 'tsconfig.json')] }).getProjects()
      const hints = opened?.program.getSuggestionDiagnostics(join(project, 'program.ts')) ?? []
      assert.deepEqual(
        hints.flatMap(({ text }) => /^'(\w+)' is deprecated/.exec(text)?.[1] ?? []),
        ['arrayShape', 'MixJob', 'wasPrepared'],
      )
    } finally {
      editor.close()
    }
  })

  it('has nothing in dist but programs, types, web pages and the licence of each package that is bundled', async () => {
    const dist = join(ROOT, 'dist')
    const files = (await readdir(dist, { recursive: true, withFileTypes: true }))
      .filter((entry) => entry.isFile())
      .map((entry) => relative(dist, join(entry.parentPath, entry.name)))
    const isExpected = (name: string): boolean =>
      /^(?:pages|desk)\//.test(name) ? /\.(?:html|js|css|svg|br)$/.test(name) : /\.(?:js|d\.ts)$/.test(name)
    const strange = files.filter((name) => !isExpected(name))
    assert.deepEqual(strange.sort(), [
      'bom.cdx.json',
      'licences.txt',
      'pages/manifest.json',
      'program/package.json',
      'program/wide-kernel.linux-x64.node',
    ])

    const licences = await readFile(join(dist, 'licences.txt'), 'utf8')
    for (const name of ['libp2p', 'commander', 'fastify', '@chainsafe/ssz', '@noble/curves'])
      assert.match(licences, new RegExp(`^${name} \\d+\\.\\d+\\.\\d+$`, 'm'))
    assert.doesNotMatch(licences, /^(?:typescript|mocha|classic-level) /m)
    assert.doesNotMatch(licences, /GNU|AGPL/)
  })
})

async function bytesIn(directory: string): Promise<number> {
  const entries = await readdir(directory, { recursive: true, withFileTypes: true })
  const files = entries.filter((entry) => entry.isFile())
  const sizes = await Promise.all(
    files.map(async (entry) => (await stat(join(entry.parentPath, entry.name))).size),
  )
  return sizes.reduce((sum, size) => sum + size, 0)
}
