import { strict as assert } from 'node:assert'
import { sumBigInts } from '../../../../core/base/collections.ts'
import { tabulate } from '../../../../core/base/lists.ts'
import { listChoiceLimits } from '../../../../core/election/budgets/limits.ts'
import { decodeMarks, encodeMarks, listMarksFaults } from '../../../../core/election/budgets/marks.ts'
import { spreadProjectVotes, sumProjectVotes } from '../../../../core/election/budgets/project-votes.ts'
import { parseRules } from '../../../../core/election/rules/parse.ts'
import type { Question } from '../../../../core/election/types.ts'
import { aBudget } from '../../../support/election/budgets.ts'

const SPENDING = aBudget({ spending: { min: 200, max: 1000 } })
const POINTS = aBudget({}, { kind: 'points', min: 1, max: 10, most: 10 })
const RANKS = aBudget({}, { kind: 'ranks', min: 2, max: 3, values: [3, 2, 1] })
const APPROVALS = aBudget({ spending: { max: 1000 } }, { kind: 'approvals', min: 1, max: 5 })

describe('the marks on a budget', () => {
  it('are refused one cent over the limit, under it, and with a place or a point too many', () => {
    for (const [budget, marks, codes] of [
      [SPENDING, [1, 0, 1, 0, 1], []],
      [SPENDING, [0, 0, 0, 0, 0], []],
      [SPENDING, [1, 1, 0, 0, 0], ['over-limit']],
      [SPENDING, [0, 0, 0, 0, 1], ['under-limit']],
      [POINTS, [7, 0, 4, 0, 0], ['too-many']],
      [POINTS, [0, 0, 0, 0, 0], ['too-few']],
      [RANKS, [1, 3, 0, 0, 0], ['malformed']],
      [RANKS, [1, 1, 0, 0, 0], ['malformed']],
    ] as const)
      assert.deepEqual(
        listMarksFaults(budget, marks).map(({ code }) => code),
        codes,
        `${marks}`,
      )
  })

  it('come back from their encoding', () => {
    for (const [budget, marks] of [
      [SPENDING, [0, 1, 1, 0, 0]],
      [RANKS, [0, 2, 0, 0, 1]],
      [APPROVALS, [1, 0, 1, 0, 1]],
      ...tabulate(11, (points) => [POINTS, [points, 0, 10 - points, 0, 0]] as const),
    ] as const)
      assert.deepEqual(decodeMarks(budget, encodeMarks(budget, marks)), marks)
  })

  it('are invalid on a packed ballot that has an unused bit, a gap or a repeat, or breaks a limit', () => {
    for (const numbers of [[0b100001], [0b11]]) assert.equal(decodeMarks(APPROVALS, numbers), undefined)
    for (const numbers of [
      [1, 0, 2],
      [1, 2, 1],
      [1, 2, 6],
      [1, 0, 0],
    ])
      assert.equal(decodeMarks(RANKS, numbers), undefined)
    assert.deepEqual(decodeMarks(RANKS, [0, 0, 0]), [0, 0, 0, 0, 0])
  })

  it('keep the limits on the choices exactly if they are allowed', () => {
    const { weights, min, max } = listChoiceLimits(SPENDING.rule, SPENDING.question as Question)[0]!
    for (let bits = 0; bits < 32; bits++) {
      const marks = tabulate(5, (i) => (bits >> i) & 1)
      const sum = sumBigInts(encodeMarks(SPENDING, marks).map((choice, i) => BigInt(choice) * weights[i]!))
      assert.equal(sum >= min && sum <= max, listMarksFaults(SPENDING, marks).length === 0)
    }
  })

  it('add up to any points that paper ballots can give', () => {
    for (let points = 0n; points <= 70n; points++) {
      const votes = [points, 0n, 0n, 0n, 0n]
      const counts = spreadProjectVotes(POINTS.rule, votes, 7n)
      assert.ok(counts.every((count) => count <= 7n))
      assert.deepEqual(sumProjectVotes(POINTS, counts), votes)
    }
  })

  it('need the question that encodes their ballot', () => {
    assert.equal(parseRules({ questions: [POINTS.rule] }, [SPENDING.question]).ok, false)
    assert.equal(parseRules({ questions: [RANKS.rule] }, [APPROVALS.question]).ok, false)
  })
})
