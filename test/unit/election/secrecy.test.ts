import { strict as assert } from 'node:assert'
import { isDisclosure, isDisclosureLikely, weightGroups } from '../../../core/election/voters/secrecy.ts'

/** Each pair is a number of voters and their weight. */
const voters = (...pairs: readonly (readonly [number, number])[]) =>
  weightGroups(pairs.flatMap(([count, weight]) => Array<number>(count).fill(weight)))

describe('the rule of secrecy', () => {
  it('calls a subtotal of nine a disclosure, and one of ten none', () => {
    assert.deepEqual(
      [9, 10].map((count) => isDisclosure(voters([count, 1]), false)),
      [true, false],
    )
  })

  it('takes the voters of one weight for a subtotal, also in a whole result', () => {
    assert.equal(isDisclosure(voters([500, 1], [9, 2]), true), true)
    assert.equal(isDisclosure(voters([10, 1], [10, 1000]), true), false)
  })

  it('finds no subtotal in a whole result of equal votes, or in an empty count', () => {
    assert.equal(isDisclosure(voters([3, 7]), true), false)
    assert.equal(isDisclosure(voters(), false), false)
  })

  it('expects a disclosure from a roll on which half of a subtotal is under ten', () => {
    assert.deepEqual(
      [19, 20].map((count) => isDisclosureLikely(voters([count, 1]), false)),
      [true, false],
    )
    assert.equal(isDisclosureLikely(voters([500, 1], [19, 2]), true), true)
    assert.equal(isDisclosureLikely(voters([3, 1]), true), false)
  })
})
