/** `psephos/client` as the package has it in `dist/`. */
import { strict as assert } from 'node:assert'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { gzipSync } from 'node:zlib'
import { build } from 'esbuild'
import * as ledger from '../../../core/ledger/public.ts'
import { reachedDeclarations } from '../../../scripts/build/plain-types.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { aClosedMayor, countMayor } from '../../support/client/declared.ts'
import { aWebPeer } from '../../support/client/web-peers.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import { namesIn } from '../../support/promises/exports.ts'
import { ROOT } from '../../support/source/source-files.ts'

const LIBRARY = join(ROOT, 'dist/library')
/** Maximum size of all scripts of a page that follows the head and reads a verified result, with gzip. */
const READING_BYTES_MAX = 113_000

const PAGE = `
import { Voter } from 'psephos/client'
export async function read(options, uuid) {
  await using voter = await Voter.open(options)
  for await (const { height } of voter.light.blocks())
    return [height, (await voter.election(uuid)).status, await voter.result(uuid)]
}`

describe('the packed library', () => {
  before(requireBuild)

  it('lets a page follow the head and verify a result with what the guide says', () =>
    inTemporaryDirectory(async (outdir) => {
      // These are the options of the guide. Each script also notes that it was loaded.
      await build({
        stdin: { contents: PAGE, resolveDir: ROOT },
        bundle: true,
        splitting: true,
        format: 'esm',
        minify: true,
        target: 'es2022',
        outdir,
        outExtension: { '.js': '.mjs' },
        banner: { js: 'loadedScripts.push(import.meta.url);' },
      })
      const { loadedScripts } = Object.assign(globalThis, { loadedScripts: [] as string[] })
      const { chain, uuid } = aClosedMayor()
      countMayor(chain, uuid)
      const peer = await aWebPeer(chain.networkId, () => viewOf(chain))
      try {
        const { read } = await import(pathToFileURL(join(outdir, 'stdin.mjs')).href)
        const shown = await read({ genesis: ledger.genesisFile(chain.genesis), peers: [peer.address] }, uuid)
        assert.deepEqual(shown, [chain.state.head.height, 'tallied', [[2, 1]]])
      } finally {
        await peer.stop()
      }

      const bytes = loadedScripts.reduce((sum, url) => sum + gzipSync(readFileSync(new URL(url))).length, 0)
      const [, stated] =
        /loads at most (\d+)\s+kB/.exec(readFileSync(join(ROOT, 'docs/guides/programmers.md'), 'utf8')) ?? []
      assert.ok(bytes <= READING_BYTES_MAX, `${bytes} bytes`)
      assert.equal(Number(stated) * 1000, READING_BYTES_MAX)
    }))

  it('has each module once for a platform, so that all entries share their classes', () => {
    for (const platform of ['node', 'browser']) {
      const files = readdirSync(join(LIBRARY, platform), { recursive: true, encoding: 'utf8' })
      const modules = files
        .filter((name) => name.endsWith('.js'))
        .flatMap((name) => [
          ...new Set(readFileSync(join(LIBRARY, platform, name), 'utf8').match(/^\/\/ \S+\.[jt]s$/gm)),
        ])
      assert.ok(modules.includes('// core/base/assert.ts'))
      assert.equal(new Set(modules).size, modules.length)
    }
  })

  it('executes blocks in browsers as in Node.js, with less of the SSZ library', async () => {
    const { chain, uuid } = aClosedMayor()
    countMayor(chain, uuid)
    const inPages: typeof ledger = await import(pathToFileURL(join(LIBRARY, 'browser/ledger.js')).href)
    let state = inPages.genesisState(chain.genesis, chain.networkId)
    for (const block of chain.blocks) {
      const execution = inPages.executeBlock(state, block, { isVerified: () => true, ballots: chain.ballots })
      assert.ok(execution.ok)
      state = execution.value.state
    }
    assert.deepEqual(state.head, chain.state.head)
  })

  it('exports every type that its signatures name', () => {
    const texts = [...reachedDeclarations([join(LIBRARY, 'types/client/programs.d.ts')]).values()]
    const named = texts.flatMap((text) => text.match(/(?<=^export (?:interface|type) )\w+/gm) ?? [])
    const exported = namesIn(join(ROOT, 'client/programs.ts'))
    assert.ok(named.includes('VerdictGap'))
    assert.deepEqual(
      named.filter((name) => !exported.includes(name)),
      [],
    )
  })
})
