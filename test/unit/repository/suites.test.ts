/** The layout of `test/` against the steps of CI that name its folders. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { importsOf } from '../../support/source/architecture-rules.ts'
import { filesBelow, ROOT, sourceFiles } from '../../support/source/source-files.ts'

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8')
const folderOf = (path: string): string => path.split('/')[1] ?? ''
const matchesIn = (text: string, pattern: RegExp): string[] => [...(text.match(pattern) ?? [])].sort()

const TEST_FILES = filesBelow('test').filter((path) => path.endsWith('.test.ts'))
const SUITES = [...new Set(TEST_FILES.map(folderOf))].sort()

describe('each folder with tests', () => {
  it('is a step of CI, also on GitHub', () => {
    const steps = [...SUITES, 'check'].sort()
    assert.deepEqual(matchesIn(read('.ci/run'), /(?<=^all_suites=\([^)\n]*)[\w-]+/gm), steps)
    assert.deepEqual(matchesIn(read('.github/workflows/ci.yml'), /(?<=suite: \[[^\]\n]*)[\w-]+/g), steps)
  })

  it('is imported by no other suite, and support/ imports no tool either', () => {
    const wrong = sourceFiles(['test']).flatMap((file) => {
      const own = folderOf(file.path)
      if (own === 'tools') return []
      const forbidden = own === 'support' ? [...SUITES, 'tools'] : SUITES.filter((suite) => suite !== own)
      return importsOf(file)
        .map(({ specifier }) => posix.join(posix.dirname(file.path), specifier))
        .filter((target) => target.startsWith('test/') && forbidden.includes(folderOf(target)))
        .map((target) => `${file.path} imports ${target}`)
    })
    assert.deepEqual(wrong, [])
  })
})
