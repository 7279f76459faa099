import { strict as assert } from 'node:assert'
import { countEqualShares, type SharesOutcome } from '../../../../core/election/counting/equal-shares.ts'
import { type ApprovalBallot, groupApprovals } from '../../../../core/election/counting/share-bounds.ts'
import { drawing, shuffled } from '../../../support/counting/random-ballots.ts'

interface Settings {
  readonly amount: number
  readonly costs: readonly number[]
  readonly raise?: number
  readonly withdrawn?: readonly number[]
  readonly isLastFirst?: boolean
  readonly maxTries?: number
}

function count(ballots: readonly ApprovalBallot[], settings: Settings): SharesOutcome {
  const { amount, costs, raise, withdrawn = [], isLastFirst, maxTries } = settings
  const amounts = { amount: BigInt(amount), costs: costs.map(BigInt), ...(raise && { raise: BigInt(raise) }) }
  const election = groupApprovals(ballots, { ...amounts, minimumVotes: 1, withdrawn })
  return countEqualShares(election, (tied) => tied.at(isLastFirst ? -1 : 0)!, maxTries)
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

  it('passes over millions of raises at once', () => {
    const { share, isBisected } = count([[0], [1], [2]], {
      amount: 1e13,
      costs: [4e12, 5e12, 6e12],
      raise: 1e5,
    })
    assert.deepEqual([share?.numerator, isBisected], [6_000_000_000_000n - 100_000n, undefined])
  })

  it('finishes by halving when its tries are used up, and says so', () => {
    const { funded, share, isBisected } = count([[0], [1], [2]], {
      amount: 100,
      costs: [40, 50, 60],
      raise: 1,
      maxTries: 1,
    })
    assert.deepEqual([funded, share?.numerator, isBisected], [[0, 1], 59n, true])
  })

  it('never overspends, and depends on the order of ballots and projects only through a named tie', () => {
    for (let seed = 0; seed < 200; seed++) {
      const draw = drawing(`shares ${seed}`)
      const costs = Array.from({ length: 6 }, () => 10 * draw(5))
      const ballots = Array.from({ length: draw(9) }, () => shuffled(6, draw).slice(0, draw(4)))
      const settings = { amount: draw(100), ...(seed % 2 === 0 && { raise: 1 }) }
      const { funded, turns } = count(ballots, { ...settings, costs })
      assert.ok(funded.reduce((sum, project) => sum + costs[project]!, 0) <= settings.amount, `seed ${seed}`)
      const mirrored = (projects: ApprovalBallot): ApprovalBallot => projects.map((project) => 5 - project)
      const other = count(ballots.map(mirrored).reverse(), {
        ...settings,
        isLastFirst: turns.length > 0,
        costs: [...costs].reverse(),
      })
      assert.deepEqual(new Set(mirrored(other.funded)), new Set(funded), `seed ${seed}`)
    }
  })
})
