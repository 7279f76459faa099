/** Every decoder is fuzzed (T32). */
import { strict as assert } from 'node:assert'
import { SOURCE_FOLDERS, sourceFiles } from '../../support/source/source-files.ts'
import { allTargets, EXCEPTIONS, READERS } from '../../tools/fuzz/registry.ts'
import type { FuzzTarget } from '../../tools/fuzz/types.ts'

describe('T32 the list of decoders', () => {
  let targets: readonly FuzzTarget[] = []
  before(async () => {
    targets = await allTargets()
  })

  it('knows every function that is named like a decoder', () => {
    const covered = new Set([
      ...targets.flatMap(({ covers }) => covers),
      ...Object.keys(EXCEPTIONS),
      ...Object.keys(READERS),
    ])
    const unknown = sourceFiles(SOURCE_FOLDERS).flatMap(({ path, code }) =>
      [...code.matchAll(/^export (?:(?:async )?function\*? |const )((?:decode|parse|read|open)[A-Z]\w*)/gm)]
        .map((match) => `${path} ${match[1]}`)
        .filter((name) => !covered.has(name)),
    )
    assert.deepEqual(unknown, [], 'add a target to test/tools/fuzz/targets')
  })

  it('names nothing that is not there', () => {
    const files = new Map(sourceFiles(SOURCE_FOLDERS).map(({ path, code }) => [path, code]))
    const named = [
      ...targets.flatMap(({ covers }) => covers),
      ...Object.keys(EXCEPTIONS),
      ...Object.keys(READERS),
    ]
    const gone = named.filter((name) => {
      const [path = '', exported = ''] = name.split(' ')
      return !new RegExp(`^export [^=(]*\\b${exported}\\b`, 'm').test(files.get(path) ?? '')
    })
    assert.deepEqual(gone, [])
  })
})
