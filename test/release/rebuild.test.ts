import assert from 'node:assert/strict'
import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { buildIfChanged } from '../../scripts/build/if-changed.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'

describe('the build', () => {
  it('runs again only if a source, a tool or its output has changed, or if it has failed', () =>
    inTemporaryDirectory(async (directory) => {
      const at = (name: string): string => join(directory, name)
      const paths = { inputs: [at('source')], output: at('dist'), stamp: at('cache/stamp') }
      let [builds, tools] = [0, 'gcc 12']
      const build = async (): Promise<void> => writeFileSync(paths.output, `build ${++builds}`)
      const changes = [
        () => mkdirSync(at('source')),
        () => writeFileSync(at('source/a'), '1'),
        () => writeFileSync(at('source/a'), '2'),
        () => renameSync(at('source/a'), at('source/b')),
        () => writeFileSync(paths.output, 'edited'),
        () => rmSync(paths.output),
        () => {
          tools = 'gcc 13'
        },
      ]
      for (const [index, change] of changes.entries()) {
        change()
        await assert.rejects(buildIfChanged(paths, tools, () => Promise.reject(new Error('failed'))))
        await buildIfChanged(paths, tools, build)
        await buildIfChanged(paths, tools, build)
        assert.equal(builds, index + 1)
      }
    }))
})
