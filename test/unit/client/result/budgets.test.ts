/** The verdict on each kind of budget. Projects cost 600, 400.01, 300, 200 and 100 of 1,000 EUR. */
import assert from 'node:assert/strict'
import { resultFields, resultText } from '../../../../apps/office/base/terminal/result-text.ts'
import { addFigures } from '../../../../client/queries/record-figures.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { shownCounts } from '../../../../client/result/projects.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { decisionJson } from '../../../../client/verdict/json.ts'
import { openTies } from '../../../../client/verdict/lots.ts'
import { encodeMarks } from '../../../../core/election/budgets/marks.ts'
import { aBudgetResult, BUDGETS } from '../../../support/client/sample-results.ts'
import { aBudget } from '../../../support/election/budgets.ts'

const RANKS = aBudget({}, { kind: 'ranks', min: 1, max: 2, values: [3, 1] })
const ENCODED = /project \d+: \d|byte \d|place \d/
const { points, ranks, shares } = BUDGETS

function outcomeOf(figures: ElectionFigures) {
  const { status, winners, answers } = decisionJson(decide(figures)).questions[0]!
  const votes = answers!.toSorted((a, b) => a.number - b.number).map(({ votes }) => votes)
  return { status, winners: winners.map(({ number }) => number), votes }
}

describe('the verdict on a budget', () => {
  it('adds up the digits of points', () => {
    assert.deepEqual(outcomeOf(points), { status: 'funded', winners: [0, 4, 2], votes: [6, 5, 1, 0, 2] })
    assert.deepEqual(shownCounts(points, points.result!, 'electronic'), [[1n, 6n, 5n, 1n, 0n, 2n]])
  })

  it('gives each place its value, and counts a packed ballot that breaks the rule as invalid', () => {
    assert.deepEqual(outcomeOf(ranks), { status: 'funded', winners: [0, 4], votes: [6, 4, 0, 0, 1] })
    assert.match(resultText(decide(ranks)), /Invalid +1/)
  })

  it('includes piles of paper ballots, and the other districts of a poll', () => {
    const piles = [{ numbers: encodeMarks(RANKS, [0, 1, 0, 2, 0]), count: 2 }]
    const totals = { ballots: 3, counts: [[]], details: { weight: 3n, invalid: [1n], numbers: [piles] } }
    const both = { ...ranks, paper: { struck: 3, undecided: 0, leftOut: 0, totals } }
    assert.deepEqual(outcomeOf(both), { status: 'funded', winners: [1, 3, 4], votes: [6, 10, 0, 2, 1] })
    assert.match(resultText(decide(both)), /Invalid +1 +1 +2/)
    assert.deepEqual(outcomeOf(addFigures([ranks, both])!).votes, [12, 14, 0, 2, 2])
  })

  it('never funds a withdrawn project', () => {
    for (const figures of [points, ranks, shares])
      assert.equal(
        outcomeOf({ ...figures, withdrawn: [{ kind: 'withdraw', question: 0, answer: 0 }] }).winners[0],
        1,
      )
  })

  it('names the projects of a tie, and follows a lot', () => {
    const tied = aBudgetResult(RANKS, [
      [1, 0, 0, 0, 0],
      [0, 1, 0, 0, 0],
    ])
    assert.deepEqual(openTies(decide(tied))[0]!.names, ['Project 1', 'Project 2'])
    assert.deepEqual(outcomeOf({ ...tied, lots: [{ question: 0, order: [1, 0] }] }).winners, [1])
  })

  it('is withheld if one surplus ballot could change it, and stands among many ballots', () => {
    const uncertain = { surplus: 1, missing: 0, sealed: 0, sealedWeight: 0n, weightDifference: 1n }
    for (const figures of Object.values(BUDGETS)) {
      const many = addFigures(Array(40).fill(figures))!
      assert.equal(outcomeOf({ ...figures, uncertain }).status, 'withheld')
      assert.deepEqual(outcomeOf({ ...many, uncertain }).winners, outcomeOf(figures).winners)
    }
  })

  it("says whether a category's money ran out, or could never have been enough", () => {
    const categories = [{ name: 'Green', projects: [0, 1, 2], amount: 500 }]
    const budget = aBudget({ categories }, { kind: 'ranks', min: 1, max: 3, values: [3, 2, 1] })
    const text = resultText(decide(aBudgetResult(budget, [[1, 2, 3, 0, 0]]))).replace(/\s+/g, ' ')
    assert.match(text, /more than the whole budget for “Green”.*Paid from .*“Green” lacked 200.01 EUR/)
  })

  it('tells programs what a project lacked, and which winners took the money of its supporters', () => {
    const { projects, money } = decisionJson(decide(shares)).questions[0]!
    const paid = [{ number: 0, name: 'Project 1', amount: 400 }]
    const lost = { number: 1, name: 'Project 2', cost: 400.01, votes: 2, outcome: 'supporters-spent' }
    assert.deepEqual(projects![1], { ...lost, left: 100, lacksMoney: 300.01, paid })
    assert.equal(money!.share, 250)
  })

  it('shows no encoded answer, and no winner without the companion', () => {
    for (const figures of [points, ranks, shares]) {
      const { rules: _, ...archive } = { ...figures, gap: 'rules' as const }
      for (const decision of [decide(figures), decide(archive)])
        assert.doesNotMatch(resultText(decision) + JSON.stringify(resultFields(decision)), ENCODED)
      assert.deepEqual(outcomeOf(archive), { status: 'withheld', winners: [], votes: [] })
    }
  })
})
