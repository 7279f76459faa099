import { strict as assert } from 'node:assert'
import {
  type ApprovalBallot,
  countEqualShares,
  type SharesOutcome,
  type SharesSettings,
} from '../../../../core/election/counting/index.ts'
import { drawing, shuffled } from '../../../support/counting/random-ballots.ts'

function count(
  ballots: readonly ApprovalBallot[],
  settings: Omit<SharesSettings, 'stepsMax'>,
): SharesOutcome {
  return countEqualShares(ballots, { ...settings, stepsMax: 1e7 }) ?? assert.fail('too many steps')
}

const times = (number: number, ...ballot: ApprovalBallot): readonly ApprovalBallot[] =>
  Array(number).fill(ballot)

describe('the Method of Equal Shares', () => {
  it('gives a minority its part of the money, and blank ballots none', () => {
    const ballots = [...times(6, 0, 1), ...times(4, 2), ...times(5)]
    assert.deepEqual(count(ballots, { amount: 100, costs: [55, 45, 40] }).funded, [1, 2])
  })

  it('lets other supporters pay what one lacks, with exact fractions', () => {
    // Each voter has 10. The first project leaves 2/3 to each of its supporters, and three of them have 2.
    const ballots = [...times(3, 0), ...times(3, 0, 1), [1]]
    assert.deepEqual(count(ballots, { amount: 70, costs: [56, 12] }).funded, [0, 1])
    assert.deepEqual(count(ballots, { amount: 70, costs: [56, 13] }).funded, [0])
  })

  it('raises the shares by Add1 until the next count would overspend', () => {
    const [ballots, settings] = [[[0], [1], [2]], { amount: 100, costs: [40, 50, 60] }]
    assert.deepEqual(count(ballots, settings).funded, [])
    const { funded, share } = count(ballots, { ...settings, raise: 1 })
    assert.deepEqual([funded, share], [[0, 1], { numerator: 59n, denominator: 1n }])
  })

  it('funds no project that has no vote, is withdrawn or costs more than the budget', () => {
    const settings = { amount: 10, costs: [0, 1, 11, 0, 3], withdrawn: [1] }
    for (const more of [{}, { raise: 1 }]) {
      assert.deepEqual(count([[1, 2, 3, 4]], { ...settings, ...more }).funded, [3, 4])
      assert.deepEqual(count([[]], { ...settings, ...more }).funded, [])
    }
  })

  it('gives up one step past its limit', () => {
    const settings = { amount: 1, costs: [1] }
    assert.deepEqual(countEqualShares([[0]], { ...settings, stepsMax: 3 })?.funded, [0])
    assert.equal(countEqualShares([[0]], { ...settings, stepsMax: 2 }), undefined)
  })

  it('never overspends, and depends on the order of ballots and projects only through a named tie', () => {
    for (let seed = 0; seed < 200; seed++) {
      const draw = drawing(`shares ${seed}`)
      const costs = Array.from({ length: 6 }, () => 10 * draw(5))
      const ballots = Array.from({ length: draw(9) }, () => shuffled(6, draw).slice(0, draw(4)))
      const settings = { amount: draw(100), ...(seed % 2 === 0 && { raise: 1 }) }
      const { funded, ties } = count(ballots, { ...settings, costs })
      assert.ok(funded.reduce((sum, project) => sum + costs[project]!, 0) <= settings.amount, `seed ${seed}`)
      const mirrored = (projects: ApprovalBallot): ApprovalBallot => projects.map((project) => 5 - project)
      const sameRule = ties.length > 0 && { tieOrder: mirrored([...costs.keys()]) }
      const other = count(ballots.map(mirrored).reverse(), {
        ...settings,
        ...sameRule,
        costs: [...costs].reverse(),
      })
      assert.deepEqual(new Set(mirrored(other.funded)), new Set(funded), `seed ${seed}`)
    }
  })
})
