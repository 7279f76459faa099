import { strict as assert } from 'node:assert'
import { findUnreadLine } from '../../../../apps/office/importing/tables/raw-lines.ts'

describe('the raw lines of a file', () => {
  it('show a value that the parser has missed, in whatever order it has read the others', () => {
    const find = (read: readonly string[]) => findUnreadLine(['a', 'b', 'a', 'c'], (line) => [line], read)
    assert.equal(find(['a', 'b', 'a', 'c']), undefined)
    assert.equal(find(['a', 'C', 'a', 'b']), undefined)
    assert.equal(find(['a', 'b', 'c']), 3)
    assert.equal(find(['a', 'b', 'a']), 4)
  })
})
