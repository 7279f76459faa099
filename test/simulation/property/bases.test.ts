/** Compares verdicts, which know only sums, with a count of the single ballots. */
import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import type { ElectionFigures } from '../../../client/result/figures.ts'
import { decide } from '../../../client/verdict/decide.ts'
import { decisionJson } from '../../../client/verdict/json.ts'
import { BASE_PARTS } from '../../../core/election/rules/keywords.ts'
import { parseRules } from '../../../core/election/rules/parse.ts'
import type { BudgetRule } from '../../../core/election/rules/types.ts'
import { fundProjects } from '../../../core/election/verdict/funding.ts'

const ANSWERS = [0, 1, 2, 3]
const BALLOT = fc.record({
  kind: fc.constantFrom('marked', 'marked', 'marked', 'blank', 'invalid'),
  marks: fc.shuffledSubarray(ANSWERS),
  weight: fc.integer({ min: 1, max: 3 }),
  isPaper: fc.boolean(),
})
const CASE = fc.record({
  kind: fc.constantFrom('seats', 'lists'),
  seats: fc.integer({ min: 1, max: 3 }),
  min: fc.nat(1),
  max: fc.integer({ min: 1, max: 2 }),
  cannotWin: fc.subarray(ANSWERS, { maxLength: 2 }),
  withdrawn: fc.subarray(ANSWERS, { maxLength: 1 }),
  counts: fc.constantFrom('ballots', 'votes-per-seat'),
  plus: fc.subarray([...BASE_PARTS]),
  ballots: fc.array(BALLOT, { maxLength: 20 }),
})
type Case = typeof CASE extends fc.Arbitrary<infer T> ? T : never
type Ballots = Case['ballots']

const weightOf = (ballots: Ballots): bigint => BigInt(ballots.reduce((sum, { weight }) => sum + weight, 0))

function castIn({ ballots, min, max }: Case): Ballots {
  return ballots
    .filter(({ marks }) => marks.length >= min)
    .map((one) => ({
      ...one,
      marks: one.kind === 'marked' ? one.marks.slice(0, max) : [],
      isPaper: one.isPaper || one.kind === 'invalid',
    }))
}

function sumsOf(ballots: Ballots): bigint[] {
  return [
    weightOf(ballots.filter(({ kind }) => kind === 'blank')),
    ...ANSWERS.map((answer) => weightOf(ballots.filter(({ marks }) => marks.includes(answer)))),
  ]
}

/** Decides a case with "more than 1/4" of its base. Skips it if validators would refuse the rule. */
function decisionOn(one: Case) {
  const { kind, seats, min, max, cannotWin, counts, plus } = one
  const questions = [{ question: 'Who?', answers: ANSWERS.map(String), blank: true, min, max }]
  const share = { comparison: 'more-than', numerator: 1, denominator: 4, base: { counts, plus } }
  const ofLists = { threshold: share, method: 'dhondt', candidates: 'list-order', unfilled: 'stay-empty' }
  const rule = {
    kind,
    seats,
    ...(kind === 'seats' ? { majority: share } : ofLists),
    ...(cannotWin.length > 0 && { cannotWin }),
  }
  const rules = parseRules({ questions: [rule] }, questions)
  assert.ok(rules.ok || max > 1, 'a single choice can have every base')
  fc.pre(rules.ok)
  const paper = castIn(one).filter(({ isPaper }) => isPaper)
  const electronic = castIn(one).filter(({ isPaper }) => !isPaper)
  const invalid = [weightOf(paper.filter((ballot) => ballot.kind === 'invalid'))]
  const totals = {
    ballots: paper.length,
    counts: [sumsOf(paper)],
    details: { weight: weightOf(paper), invalid, numbers: [[]] },
  }
  const figures: ElectionFigures = {
    uuid: 'u',
    name: 'Club',
    description: '',
    questions,
    rules: rules.value,
    result: [sumsOf(electronic)],
    roll: { voters: 30, totalWeight: 90n, isWeighted: true },
    ballots: electronic.length,
    voted: electronic.length,
    votedWeight: weightOf(electronic),
    paper: { struck: paper.length, undecided: 0, leftOut: 0, totals },
    withdrawn: one.withdrawn.map((answer) => ({ kind: 'withdraw', question: 0, answer })),
  }
  return decisionJson(decide(figures)).questions[0]!
}

/** Returns what one ballot adds to the base, multiplied by the seats. */
function partOf({ kind, marks }: Ballots[number], one: Case): number {
  const { plus, cannotWin, counts, seats } = one
  if (marks.length === 0) return plus.includes(kind === 'invalid' ? 'invalid' : 'blank') ? seats : 0
  const votes = marks.filter((mark) => plus.includes('abstentions') || !cannotWin.includes(mark)).length
  if (counts === 'votes-per-seat') return votes
  return seats * (one.kind === 'lists' && plus.length === 0 ? votes : Math.min(1, votes))
}

describe('a rule that validators accept', () => {
  it('has the base that the single ballots give, with weights, paper and withdrawals', async () => {
    await fc.assert(
      fc.property(CASE, (one) => {
        const sum = castIn(one).reduce((before, ballot) => before + ballot.weight * partOf(ballot, one), 0)
        const { of, votes } = decisionOn(one).needed![0]!
        assert.deepEqual([of, votes], [sum / one.seats, Math.floor(sum / (4 * one.seats)) + 1])
      }),
      { numRuns: 1000 },
    )
  })

  it('keeps an answer that cannot win out of all seats and ties', async () => {
    await fc.assert(
      fc.property(CASE, (one) => {
        const { winners, ties } = decisionOn(one)
        for (const { number } of [...winners, ...ties.flatMap(({ answers }) => answers)])
          assert.ok(!one.cannotWin.includes(number))
      }),
      { numRuns: 300 },
    )
  })
})

describe('a budget with cents', () => {
  it('funds what the same budget in whole cents funds, also if nothing is left', async () => {
    const projects = fc.array(
      fc.tuple(
        fc.oneof(
          fc.nat(300),
          fc.nat(2e9).map((n) => n * 2499),
        ),
        fc.bigInt(1n, 3n),
      ),
      { minLength: 2 },
    )
    await fc.assert(
      fc.property(projects, (all) => {
        const costs = all.map(([cost]) => cost)
        const votes = all.map(([, own]) => own)
        const rule: BudgetRule = {
          kind: 'budget',
          amount: costs[0]! + costs[1]!,
          currency: 'EUR',
          costs,
          tooCostly: 'skip',
        }
        const whole = fundProjects(rule, votes)
        const projects = whole.projects.map((one) => ({
          ...one,
          ...(one.left && { left: one.left / 100 }),
          ...(one.lacksMoney && { lacksMoney: one.lacksMoney / 100 }),
        }))
        assert.deepEqual(
          fundProjects({ ...rule, amount: rule.amount / 100, costs: costs.map((cost) => cost / 100) }, votes),
          { ...whole, projects, spent: whole.spent / 100, left: whole.left / 100 },
        )
      }),
      { numRuns: 500 },
    )
  })
})
