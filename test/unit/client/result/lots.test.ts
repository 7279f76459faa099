/** What a lot decides, and what it must leave as it is. */
import { strict as assert } from 'node:assert'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { decisionJson } from '../../../../client/verdict/json.ts'
import { openTies, withLot } from '../../../../client/verdict/lots.ts'
import type { QuestionRule } from '../../../../core/election/rules/types.ts'
import { ruledFigures } from '../../../support/client/ruled-figures.ts'

/** Returns the figures of one question with the answers A, B, C and so on. */
function figuresOf(rule: QuestionRule, votes: readonly number[]): ElectionFigures {
  const voted = votes.reduce((sum, one) => sum + one, 0)
  const answers = votes.map((_, i) => 'ABCDEF'[i]!)
  return {
    uuid: 'lots',
    name: 'Lots',
    description: '',
    questions: [{ question: 'Which?', answers, blank: false, min: 1, max: 1 }],
    result: [votes.map(BigInt)],
    roll: { voters: voted, totalWeight: BigInt(voted), isWeighted: false },
    ballots: voted,
    voted,
    votedWeight: BigInt(voted),
    rules: { questions: [rule] },
  }
}

function drawn(
  figures: ElectionFigures,
  order: readonly number[],
): ReturnType<typeof decisionJson>['questions'][number] {
  return decisionJson(decide({ ...figures, lots: [{ question: 0, order }] })).questions[0]!
}

function winners(figures: ElectionFigures, order: readonly number[]): string {
  const { status, winners: all } = drawn(figures, order)
  return `${status} ${all.map(({ name }) => name).join('')}`
}

const SEATS: QuestionRule = { kind: 'seats', seats: 2 }
const BUDGET = {
  kind: 'budget',
  amount: 10,
  currency: 'EUR',
  costs: [6, 7, 3, 3],
  tooCostly: 'skip',
} as const

describe('a lot', () => {
  it('gives the last seats to the tied answers that it puts first, and says so', () => {
    const figures = figuresOf(SEATS, [5, 3, 3, 3, 1])
    assert.equal(winners(figures, [3, 1, 2]), 'elected AD')
    const { ties, sentences } = drawn(figures, [3, 1, 2])
    assert.equal(ties[0]!.isByLot, true)
    assert.ok(sentences.includes('The lot decides for D.'))
    assert.equal(winners(figures, [4, 2, 1, 3, 0]), 'elected AC')
  })

  it('leaves a tie open if it lacks one of its answers', () => {
    const figures = figuresOf(SEATS, [5, 3, 3, 3, 1])
    assert.deepEqual(drawn(figures, [3, 1]), decisionJson(decide(figures)).questions[0])
  })

  it('does not override the order for ties that the draft has fixed', () => {
    const figures = figuresOf({ ...SEATS, tieOrder: [0, 1, 2] }, [5, 3, 3])
    assert.deepEqual(drawn(figures, [2, 1]), decisionJson(decide(figures)).questions[0])
  })

  it('changes nothing in questions without an open tie', () => {
    const figures = ruledFigures()
    const open = openTies(decide(figures)).map(({ question }) => question)
    assert.deepEqual(open, [1])
    const lots = [0, 2, 3, 4].map((question) => ({ question, order: question < 3 ? [1, 0] : [2, 1, 0] }))
    assert.deepEqual(decide({ ...figures, lots }), decide(figures))
  })

  for (const method of ['dhondt', 'sainte-lague', 'largest-remainder'] as const)
    it(`decides between lists under ${method}`, () => {
      const rule = { kind: 'lists', seats: 3, method, candidates: 'list-order', unfilled: 'pass-on' } as const
      const figures = figuresOf(rule, [4, 4])
      assert.deepEqual(openTies(decide(figures)), [
        { question: 0, answers: [0, 1], names: ['A', 'B'], seats: 1 },
      ])
      assert.deepEqual(
        drawn(figures, [1, 0]).lists?.map(({ seats }) => seats),
        [1, 2],
      )
    })

  it('decides the ties of a budget one after the other', () => {
    const figures = figuresOf(BUDGET, [5, 5, 2, 2])
    const first = withLot([], { question: 0, order: [1, 0] })
    assert.equal(winners(figures, first[0]!.order), 'tied B')
    assert.deepEqual(openTies(decide({ ...figures, lots: first })), [
      { question: 0, answers: [2, 3], names: ['C', 'D'] },
    ])
    const both = withLot(first, { question: 0, order: [3, 2] })
    assert.equal(winners(figures, both[0]!.order), 'funded BD')
  })

  it('does not reorder projects that are all funded, and can stop a budget', () => {
    assert.equal(winners(figuresOf({ ...BUDGET, amount: 20 }, [5, 5, 2, 2]), [3, 2, 1, 0]), 'funded ABCD')
    const stopped = drawn(figuresOf({ ...BUDGET, amount: 6, tooCostly: 'stop' }, [5, 5, 2, 2]), [1, 0])
    assert.equal(stopped.status, 'nobody')
    assert.match(stopped.sentences.join(' '), /The lot puts a project first that costs more/)
  })
})
