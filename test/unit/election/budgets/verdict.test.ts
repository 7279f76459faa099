import { strict as assert } from 'node:assert'
import type { BudgetRule } from '../../../../core/election/rules/types.ts'
import { decideBudget } from '../../../../core/election/verdict/budget.ts'
import type { BudgetVerdict, ProjectOutcome } from '../../../../core/election/verdict/budget-types.ts'
import { aBudget } from '../../../support/election/budgets.ts'

type More = Partial<Omit<BudgetRule, 'ballot'>>

const APPROVALS = { kind: 'approvals', min: 1, max: 3 } as const
const equalShares = { completion: 'none' } as const

/** Explains a project of a budget of 1,000, whose projects cost 600, 400.01, 300, 200 and 100. */
function explain(project: number, more: More, withdrawn: readonly number[] = []): Partial<ProjectOutcome> {
  const { projects } = decideBudget(aBudget(more).rule, { votes: [50n, 40n, 30n, 20n, 10n], withdrawn })
  const { project: _, votes: __, ...outcome } = projects.find((one) => one.project === project)!
  return outcome
}

describe('why a project is not funded', () => {
  it('finds that one vote is enough, although three would make an open tie', () => {
    const categories = [{ name: 'All', projects: [0, 1, 2], amount: 13 }]
    const { rule } = aBudget({
      amount: 20,
      costs: [5, 13, 8],
      categories,
      exclusive: [[1, 2]],
      poolLeftover: true,
    })
    const { projects } = decideBudget(rule, { votes: [0n, 3n, 3n], lot: [1, 2] })
    assert.equal(projects.find(({ project }) => project === 0)!.lacksVotes, 1n)
  })

  const parks = [{ name: 'Parks', projects: [0, 2], amount: 700 }]
  const cases: readonly (readonly [number, More, Partial<ProjectOutcome>])[] = [
    [1, {}, { reason: 'too-costly', left: 400, lacksMoney: 0.01, lacksVotes: 11n }],
    [2, { tooCostly: 'stop' }, { reason: 'stopped', left: 400, rival: 1, lacksVotes: 11n }],
    [2, { exclusive: [[0, 2]] }, { reason: 'excluded', left: 400, rival: 0, lacksVotes: 21n }],
    [
      2,
      { categories: parks },
      { reason: 'category-spent', left: 100, category: 0, lacksMoney: 200, lacksVotes: 21n },
    ],
    [4, { minimumPercent: 10 }, { reason: 'too-few-votes', minimum: 15n, lacksVotes: 6n }],
    [
      1,
      { tooCostly: 'stop', partFunding: 80 },
      { reason: 'part-funded', left: 400, lacksMoney: 0.01, lacksVotes: 11n },
    ],
  ]
  for (const [project, more, outcome] of cases)
    it(`is ${outcome.reason}, with what it lacked`, () => assert.deepEqual(explain(project, more), outcome))

  it('is that it was withdrawn, which leaves its money to the others', () => {
    assert.deepEqual(
      [explain(0, {}, [0]), explain(1, {}, [0])],
      [{ reason: 'withdrawn' }, { reason: 'funded', left: 1000 }],
    )
  })

  it("is, under Equal Shares, that winners took its supporters' money", () => {
    const { rule } = aBudget({ costs: [600, 400, 200], equalShares }, APPROVALS)
    const { funded, shares, projects } = decideBudget(rule, {
      ballots: [
        [1, 1, 0],
        [1, 1, 0],
        [1, 0, 0],
        [0, 0, 1],
      ],
    })
    assert.deepEqual([funded, shares?.share], [[0, 2], 250])
    const supporters = { had: 500, paid: [{ project: 0, amount: 400 }] }
    assert.deepEqual(projects[1], {
      project: 1,
      votes: 2n,
      reason: 'supporters-spent',
      left: 100,
      lacksMoney: 300,
      supporters,
    })
  })
})

describe('a tie of Equal Shares', () => {
  const decide = (cost: number, lot?: readonly number[]): BudgetVerdict => {
    const { rule } = aBudget({ costs: Array(12).fill(cost), equalShares }, { ...APPROVALS, max: 12 })
    return decideBudget(rule, { ballots: [Array(12).fill(1)], lot })
  }

  it('needs no lot if all its projects are funded, however many orders they have', () =>
    assert.deepEqual([decide(80).status, decide(80).funded.length], ['funded', 12]))

  it('is decided by one lot for all rounds', () => {
    const [open] = decide(400).ties
    const answers = open!.answers.toReversed()
    assert.deepEqual(decide(400, answers).ties, [{ answers: open!.answers, chosen: [10, 11], isByLot: true }])
  })
})

describe('the rule of a budget', () => {
  const categories = [{ name: 'Parks', projects: [0, 1], amount: 700 }]
  const refused: readonly More[] = [
    { equalShares, exclusive: [[0, 1]] },
    { equalShares, categories },
    { equalShares, tooCostly: 'stop' },
    { equalShares, minimumPercent: 2 },
    { partFunding: 80 },
    { partFunding: 80, tooCostly: 'stop', categories },
    { minimumAfterSkip: 2, tooCostly: 'stop' },
    { minimumPercent: 50.01 },
    { poolLeftover: true },
    { tooCostly: 'stop', categories: [...categories, ...categories] },
    { spending: { max: 99.99 } },
    { spending: { min: 1600.02 } },
    { categories: [{ name: 'Parks', projects: [0, 1], choices: { min: 3 } }] },
  ]
  it('is refused if the count cannot apply all its fields, or no ballot can keep it', () => {
    aBudget({ equalShares, spending: { min: 1600.01 } }, APPROVALS)
    for (const more of refused) assert.throws(() => aBudget(more, APPROVALS), JSON.stringify(more))
    for (const values of [
      [1, 2],
      [0, 0],
    ])
      assert.throws(() => aBudget({}, { kind: 'ranks', min: 1, max: 2, values }))
  })
})
