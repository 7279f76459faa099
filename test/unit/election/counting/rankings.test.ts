import { strict as assert } from 'node:assert'
import { countBallots, METHODS } from '../../../../core/election/counting/count.ts'
import { decimalText } from '../../../../core/election/counting/fraction.ts'
import { countMajorityJudgment } from '../../../../core/election/counting/majority-judgment.ts'
import { countBorda, countScore } from '../../../../core/election/counting/points.ts'
import { countSchulze } from '../../../../core/election/counting/schulze.ts'
import { randomRankings } from '../../../support/counting/random-ballots.ts'

/**
 * The example of Schulze's paper (section 3.1): 45 voters, five answers, and no answer that beats all others.
 */
const SCHULZE: readonly (readonly [number, string])[] = [
  [5, 'ACBED'],
  [5, 'ADECB'],
  [8, 'BEDAC'],
  [3, 'CABED'],
  [7, 'CAEBD'],
  [2, 'CBADE'],
  [7, 'DCEBA'],
  [8, 'EBADC'],
]

describe('the comparison of pairs by Schulze', () => {
  it('gives the matrix and the order of the example in its paper', () => {
    const ballots = SCHULZE.flatMap(([count, order]) =>
      Array.from({ length: count }, () => [...'ABCDE'].map((answer) => order.indexOf(answer) + 1)),
    )
    const count = countSchulze(ballots, { answers: 5 })
    assert.deepEqual(count.pairs, [
      [0, 20, 26, 30, 22],
      [25, 0, 16, 33, 18],
      [19, 29, 0, 17, 24],
      [15, 12, 28, 0, 14],
      [23, 27, 21, 31, 0],
    ])
    assert.deepEqual(
      count.ranking.map((group) => group.map((answer) => 'ABCDE'[answer]).join('')),
      ['E', 'A', 'C', 'B', 'D'],
    )
    assert.deepEqual(
      count.chains[4]!.map(([won]) => won),
      [25, 28, 28, 31, 0],
    )
  })

  it('allows equal places and gaps, and puts answers without a place last', () => {
    const count = countSchulze(
      [
        [7, 7, 0],
        [0, 200, 0],
      ],
      { answers: 3 },
    )
    assert.deepEqual(count.pairs, [
      [0, 0, 1],
      [1, 0, 2],
      [0, 0, 0],
    ])
    assert.deepEqual(count.ranking, [[1], [0], [2]])
  })
})

describe('majority judgment', () => {
  const settings = { answers: 2, grades: 4 }

  it("takes the worse of two middle grades by its authors' rule, and the better one as Belenios does", () => {
    const ballots = [
      [1, 2],
      [4, 3],
    ]
    const authors = countMajorityJudgment(ballots, { ...settings, middle: 'worse' })
    assert.deepEqual([authors.winners, authors.middles], [[1], [4, 3]])
    const belenios = countMajorityJudgment(ballots, { ...settings, middle: 'better' })
    assert.deepEqual([belenios.winners, belenios.middles], [[0], [1, 2]])
  })

  it('compares answers with the same middle grade without it, until they differ', () => {
    const ballots = [
      [1, 2],
      [2, 2],
      [3, 3],
    ]
    const count = countMajorityJudgment(ballots, { ...settings, middle: 'worse' })
    // Without one 2, the worse middle grade of both is 3; then 1 is better than 2.
    assert.deepEqual(
      [count.middles, count.ranking],
      [
        [2, 2],
        [[0], [1]],
      ],
    )
  })

  it('counts only ballots that grade every answer', () => {
    const ballots = [
      [1, 0],
      [5, 1],
      [0, 0],
      [2, 2],
    ]
    const count = countMajorityJudgment(ballots, { ...settings, middle: 'worse' })
    assert.deepEqual([count.valid, count.blank, count.invalid], [1, 1, [0, 1]])
    assert.deepEqual(count.ties, [{ answers: [0, 1], chosen: [0], about: 'seat', by: 'order' }])
  })
})

describe('methods that add up points', () => {
  it('by Borda, each ballot gives the same number of points, however many answers it ranks', () => {
    const count = countBorda(
      [
        [1, 2, 3],
        [1, 0, 0],
        [1, 1, 2],
      ],
      { answers: 3 },
    )
    assert.deepEqual(
      count.points.map((points) => decimalText(points, 1)),
      ['5.5', '3.0', '0.5'],
    )
    for (const seed of ['one', 'two', 'three']) {
      const ballots = randomRankings(seed)
      const answers = ballots[0]!.length
      const { points, valid } = countBorda(ballots, { answers })
      const all = points.reduce((sum, { numerator }) => sum + numerator, 0n)
      assert.equal(all, BigInt(valid * answers * (answers - 1)))
    }
  })

  it('by score, a ballot with too many points for an answer is invalid', () => {
    const count = countScore(
      [
        [5, 0],
        [2, 3],
        [6, 0],
      ],
      { answers: 2, most: 5 },
    )
    assert.deepEqual([count.winners, count.invalid], [[0], [2]])
  })
})

describe('every counting method', () => {
  for (const method of METHODS)
    it(`finds the same by ${method} if the ballots come in another order`, () => {
      for (let i = 0; i < 20; i++) {
        const ballots = randomRankings(`order ${i}`)
        const settings = { answers: ballots[0]!.length, seats: 2, grades: 8 }
        const { invalid, ...count } = countBallots(method, ballots, settings)
        const { invalid: others, ...reverse } = countBallots(method, [...ballots].reverse(), settings)
        assert.deepEqual(reverse, count)
        assert.equal(others.length, invalid.length)
        assert.equal(count.valid + count.blank + invalid.length, ballots.length)
      }
    })
})
