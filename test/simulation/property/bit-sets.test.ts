import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { EMPTY_BIT_SET, hasBit, withBits } from '../../../core/ledger/state/bit-set.ts'

const ANY_PLACE = fc.oneof(fc.nat(20), fc.integer({ min: 4090, max: 4100 }), fc.nat(2 ** 24 - 1))

describe('a set of places on a roll', () => {
  it('has the places that were added and no others, and older versions stay as they were', async () => {
    await fc.assert(
      fc.property(fc.array(fc.array(ANY_PLACE)), (steps) => {
        const versions = [EMPTY_BIT_SET]
        for (const places of steps) versions.push(withBits(versions.at(-1)!, places))
        const asked = steps.flat().flatMap((place) => [place, place + 1, place + 8, place + 4096])
        for (const [count, set] of versions.entries()) {
          const expected = new Set(steps.slice(0, count).flat())
          for (const place of asked) assert.equal(hasBit(set, place), expected.has(place))
        }
      }),
    )
  })
})
