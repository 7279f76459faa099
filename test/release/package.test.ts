/** The content of `dist/`, which is most of the package. `installed.test.ts` installs the package. */
import { strict as assert } from 'node:assert'
import { mkdir, readdir, readFile, symlink, writeFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { API } from 'typescript/sync'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { requireBuild } from '../support/processes/processes.ts'
import { ROOT } from '../support/source/source-files.ts'

const WITH_INNER_PARTS = `
import { arrayShape, createBallot } from 'psephos/election'
import type { Block, MixJob } from 'psephos/ledger'
import { quorum, wasPrepared } from 'psephos/consensus'
`

describe('the package', () => {
  before(requireBuild)

  it('has types by which an editor shows inner parts as deprecated, and no others', () =>
    inTemporaryDirectory(async (project) => {
      await mkdir(join(project, 'node_modules'), { recursive: true })
      await symlink(ROOT, join(project, 'node_modules/psephos'))
      await writeFile(join(project, 'program.ts'), WITH_INNER_PARTS)
      await writeFile(join(project, 'tsconfig.json'), '{}')
      const editor = new API({ cwd: project })
      try {
        const [opened] = editor
          .createSnapshot({ openProjects: [join(project, 'tsconfig.json')] })
          .getProjects()
        const hints = opened?.program.getSuggestionDiagnostics(join(project, 'program.ts')) ?? []
        assert.deepEqual(
          hints.flatMap(({ text }) => /^'(\w+)' is deprecated/.exec(text)?.[1] ?? []),
          ['arrayShape', 'MixJob', 'wasPrepared'],
        )
      } finally {
        editor.close()
      }
    }))

  it('has nothing in dist but programs, types, web pages and the licence of each package that is bundled', async () => {
    const dist = join(ROOT, 'dist')
    const files = (await readdir(dist, { recursive: true, withFileTypes: true }))
      .filter((entry) => entry.isFile())
      .map((entry) => relative(dist, join(entry.parentPath, entry.name)))
    const isExpected = (name: string): boolean =>
      /^(?:pages|desk|operator)\//.test(name)
        ? /\.(?:html|js|css|svg|br)$/.test(name)
        : /\.(?:js|d\.ts)$/.test(name)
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
