/** The attacks that claims.md lists, against the tests that perform them. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { filesBelow, ROOT } from '../../support/source/source-files.ts'

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8')

describe('the table of attacks', () => {
  it('has exactly the numbers that the titles of tests name', () => {
    const tested = filesBelow('test')
      .filter((path) => path.endsWith('.test.ts'))
      .flatMap((path) => read(path).match(/^ *(?:it|describe)\(.*/gm) ?? [])
      .flatMap((title) => title.match(/\bT\d\d\b/g) ?? [])
    const listed = read('test/claims.md').match(/(?<=^\| )T\d\d/gm)
    assert.deepEqual(listed, [...new Set(tested)].sort())
  })
})
