import { strict as assert } from 'node:assert'
import { shownOrder } from '../../../client/drawing/order.ts'
import { seededRandom } from '../../support/basics/parties.ts'

function countOrders(question: Parameters<typeof shownOrder>[0], times: number): ReadonlyMap<string, number> {
  const random = seededRandom('order')
  const counts = new Map<string, number>()
  for (let i = 0; i < times; i++) {
    const order = shownOrder(question, random).join('')
    counts.set(order, (counts.get(order) ?? 0) + 1)
  }
  return counts
}

describe('a random order of answers', () => {
  it('is each possible order equally often', () => {
    const counts = countOrders({ answers: [...'abc'] }, 3000)
    assert.deepEqual([...counts.keys()].sort(), ['012', '021', '102', '120', '201', '210'])
    const chiSquare = [...counts.values()].reduce((sum, count) => sum + (count - 500) ** 2 / 500, 0)
    assert.ok(chiSquare < 20.5, `a fair draw reaches ${chiSquare} less than once in a thousand times`)
  })

  it('keeps the candidates of a list behind it, in their own order', () => {
    const counts = countOrders({ answers: [...'AabBc'], lists: [3, 2] }, 50)
    assert.deepEqual([...counts.keys()].sort(), ['01234', '34012'])
  })
})
