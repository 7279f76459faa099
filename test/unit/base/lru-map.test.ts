import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { LruMap } from '../../../core/base/lru-map.ts'

describe('an LRU map', () => {
  it('forgets what was not touched for longest, one past its limit', () => {
    const memory = new LruMap<number>(2)
    memory.set('a', 1)
    memory.set('b', 2)
    assert.equal(memory.get('a'), 1)
    memory.set('c', 3)
    assert.deepEqual(
      ['a', 'b', 'c'].map((key) => memory.has(key)),
      [true, false, true],
    )
    assert.equal(memory.size, 2)
  })

  it('keeps the same keys as a list does, through any changes', async () => {
    const change = fc.tuple(fc.constantFrom('set', 'set', 'set', 'get', 'delete'), fc.nat(12).map(String))
    await fc.assert(
      fc.property(fc.array(change, { minLength: 100, maxLength: 300 }), (changes) => {
        const memory = new LruMap<true>(5)
        let list: readonly string[] = []
        for (const [what, key] of changes) {
          memory[what](key, true)
          const others = list.filter((other) => other !== key)
          const stays = what === 'set' || (what === 'get' && list.includes(key))
          list = stays ? [...others, key].slice(-5) : others
          assert.deepEqual([...new Map(memory.entries()).keys()], list)
        }
      }),
    )
  })
})
