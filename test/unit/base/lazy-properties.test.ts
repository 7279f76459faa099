import { strict as assert } from 'node:assert'
import { lazyProperties } from '../../../core/base/lazy-properties.ts'

const withSides = lazyProperties<{ readonly left: number; readonly right: number }>('left', 'right')

describe('lazy properties', () => {
  it('are made once for each object, when the first one is read', () => {
    let calls = 0
    const make = (): { left: number; right: number } => ({ left: ++calls, right: -calls })
    const [one, other] = [withSides({ name: 'one' }, make), withSides({ name: 'other' }, make)]
    assert.deepEqual([one.name, calls], ['one', 0])
    assert.deepEqual([other.right, other.left, one.left, one.right, calls], [-1, 1, 2, -2, 2])
  })

  it('are compared, copied and cloned like plain ones, also in a frozen object', () => {
    const lazy = Object.freeze(withSides({ name: 'one' }, () => ({ left: 1, right: 2 })))
    for (const form of [lazy, { ...lazy }, structuredClone(lazy)])
      assert.deepEqual(form, { name: 'one', left: 1, right: 2 })
  })
})
