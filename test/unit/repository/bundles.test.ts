import { strict as assert } from 'node:assert'
import { hash } from 'node:crypto'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { NODE_PROGRAMS, type NodeProgram } from '../../../node/system/installation.ts'
import { bundleNodeProgram } from '../../../scripts/build/node-programs.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import { ROOT } from '../../support/source/source-files.ts'

/** Bundles a program that consists of one file of the project. */
function bundleAs(program: NodeProgram, file: string): Promise<unknown> {
  return inTemporaryDirectory((directory) => {
    const entry = join(directory, 'main.ts')
    writeFileSync(entry, `export * from '${relative(directory, join(ROOT, file))}'`)
    return bundleNodeProgram(program, entry)
  })
}

describe("the bundles of a node's programs", () => {
  const FORBIDDEN: readonly (readonly [NodeProgram, string])[] = [
    ['validator', 'apps/cli/limits.ts'],
    ['validator', 'node/web/limits.ts'],
    ['validator', 'node/offline/last-signed.ts'],
    ['validator', 'node_modules/fastify/lib/symbols.js'],
    ['mixer-worker', 'client/links.ts'],
    ['web', 'node/keys/trustee-months.ts'],
    ['web', 'storage/level-database.ts'],
  ]
  for (const [program, file] of FORBIDDEN)
    it(`are not built if ${program} reaches ${file}`, () =>
      assert.rejects(bundleAs(program, file), ({ message }: Error) => message.split('\n').includes(file)))

  it('may verify headers', () => bundleAs('validator', 'client/light/verify-header.ts'))

  it('have a bill that lists each file of ours in them, with its hash', () => {
    requireBuild()
    const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8')
    const { components } = JSON.parse(read(NODE_PROGRAMS.validator.built.replace(/js$/, 'cdx.json'))) as {
      components: readonly { type: string; name: string; hashes?: readonly { content: string }[] }[]
    }
    const namesOf = (type: string) => components.filter((one) => one.type === type).map(({ name }) => name)

    const code = readdirSync(join(ROOT, 'dist/node'))
      .filter((name) => /^main.*\.js$/.test(name))
      .map((name) => read(`dist/node/${name}`))
      .join('\n')
    const inside = code.matchAll(/^\/\/ ((?:client|consensus|core|network|node|storage)\/\S+)/gm)
    assert.deepEqual(namesOf('file'), [...new Set(inside.map(([, path]) => path))].sort())

    const step = components.find(({ name }) => name === 'consensus/step.ts')
    assert.equal(step?.hashes?.[0]?.content, hash('sha256', read('consensus/step.ts')))
    for (const name of ['libp2p', 'classic-level']) assert.ok(namesOf('library').includes(name), name)
  })
})
