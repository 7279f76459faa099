/** The shared operations on lists and maps. */
import assert from 'node:assert/strict'
import { batchesOf, getOrInsert, splitBytes } from '../../../core/base/collections.ts'

describe('the collections', () => {
  it('are split with a shorter last part, and without an empty one', () => {
    assert.deepEqual(batchesOf([1, 2, 3], 2), [[1, 2], [3]])
    assert.deepEqual(batchesOf([1, 2], 2), [[1, 2]])
    assert.deepEqual(batchesOf([], 2), [])
    assert.deepEqual(splitBytes(Uint8Array.of(1, 2, 3), 2), [Uint8Array.of(1, 2), Uint8Array.of(3)])
  })

  it('keep a stored value, even if it is false', () => {
    const map = new Map([['a', false]])
    assert.deepEqual([getOrInsert(map, 'a', () => true), getOrInsert(map, 'b', () => true)], [false, true])
    assert.equal(map.get('b'), true)
  })
})
