/** The content of `dist/`, which is most of the package. `installed.test.ts` installs the package. */
import { strict as assert } from 'node:assert'
import { readdir, readFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { requireBuild } from '../support/processes/processes.ts'
import { ROOT } from '../support/source/source-files.ts'

describe('the package', () => {
  before(requireBuild)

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
      ...['confine', 'main', 'mixer-worker'].map((name) => `node/${name}.cdx.json`),
      'node/package.json',
      ...['recorder-worker', 'sealer-worker', 'verifier-worker'].map((name) => `node/${name}.cdx.json`),
      'node/wide-kernel.linux-x64.node',
      'pages/manifest.json',
      'program/iconv-lite.cjs',
      'program/jschardet.cjs',
      'program/numfmt.cjs',
      'program/package.json',
      'web/main.cdx.json',
      'web/package.json',
    ])

    const licences = await readFile(join(dist, 'licences.txt'), 'utf8')
    for (const name of ['libp2p', 'commander', 'fastify', '@chainsafe/ssz', '@noble/curves'])
      assert.match(licences, new RegExp(`^${name} \\d+\\.\\d+\\.\\d+$`, 'm'))
    assert.doesNotMatch(licences, /^(?:typescript|mocha|classic-level) /m)
    assert.doesNotMatch(licences, /GNU|AGPL/)
  })
})
