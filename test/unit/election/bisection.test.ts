import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { type BisectionResult, findInvalid } from '../../../core/election/batch-verification/bisection.ts'
import { MAX_BATCH_BALLOTS, MAX_SEARCH_PASSES } from '../../../core/election/limits.ts'

/** A search among items that say themselves whether they are right, and what it cost. */
function search(
  items: readonly boolean[],
  passes = MAX_SEARCH_PASSES,
): { found: readonly BisectionResult[]; cost: number } {
  let cost = 0
  const areAllRight = (part: readonly boolean[]): boolean => {
    assert.ok(part.length > 0)
    cost += part.length
    return part.every((isRight) => isRight)
  }
  return { found: findInvalid(items, areAllRight, passes), cost }
}

const withWrong = (places: readonly number[]): readonly boolean[] =>
  Array.from({ length: MAX_BATCH_BALLOTS }, (_, index) => !places.includes(index))

describe('the search for wrong ones among many', () => {
  it('asks once where all are right, and not at all where there are none', () => {
    assert.deepEqual(search(withWrong([])), {
      found: Array(MAX_BATCH_BALLOTS).fill('right'),
      cost: MAX_BATCH_BALLOTS,
    })
    assert.deepEqual(search([]), { found: [], cost: 0 })
    assert.deepEqual(search([false]), { found: ['wrong'], cost: 1 })
  })

  it('finds a wrong one wherever it is, for two passes beside the first at most and one and a half on average', () => {
    let total = 0
    for (let place = 0; place < MAX_BATCH_BALLOTS; place++) {
      const { found, cost } = search(withWrong([place]))
      assert.deepEqual(
        found,
        withWrong([place]).map((isRight) => (isRight ? 'right' : 'wrong')),
      )
      assert.ok(cost < 3 * MAX_BATCH_BALLOTS)
      total += cost
    }
    const average = total / MAX_BATCH_BALLOTS / MAX_BATCH_BALLOTS
    assert.ok(average > 2.4 && average < 2.6, `${average}`)
  })

  it('finds eight wrong ones anywhere within its limit', async () => {
    const place = fc.nat(MAX_BATCH_BALLOTS - 1)
    await fc.assert(
      fc.property(fc.uniqueArray(place, { maxLength: 8 }), (places) => {
        const { found } = search(withWrong(places))
        assert.deepEqual(
          found,
          withWrong(places).map((isRight) => (isRight ? 'right' : 'wrong')),
        )
      }),
      { numRuns: 300, examples: [[[0, 32, 64, 96, 128, 160, 192, 224]]] },
    )
  })

  it('gives up at its limit, and says nothing that is not so', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.boolean(), { minLength: 1, maxLength: 300 }),
        fc.integer({ min: 1, max: 6 }),
        (items, passes) => {
          const { found, cost } = search(items, passes)
          assert.ok(cost <= passes * items.length)
          for (const [index, isRight] of items.entries())
            assert.ok(found[index] === 'unknown' || found[index] === (isRight ? 'right' : 'wrong'))
        },
      ),
      { numRuns: 300 },
    )
    const { found, cost } = search(withWrong([...Array(MAX_BATCH_BALLOTS).keys()]))
    assert.ok(found.includes('unknown'))
    assert.ok(cost <= MAX_SEARCH_PASSES * MAX_BATCH_BALLOTS)
  })
})
