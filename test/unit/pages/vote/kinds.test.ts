/** Rankings, grades, points and lists, as the page checks them and as a ballot has them. */
import assert from 'node:assert/strict'
import { excessOf, NO_CHOICE, type VoterChoice } from '../../../../apps/pages/vote/choices.ts'
import type { QuestionRenderers } from '../../../../apps/pages/vote/kinds/kind.ts'
import { openKinds } from '../../../../apps/pages/vote/kinds/kinds.ts'
import type { Question } from '../../../../client/pages.ts'
import { methodOf } from '../../../../client/queries/counting-method.ts'
import { type CountingMethod, countBallots } from '../../../../core/election/counting/count.ts'

const ANSWERS = ['Green', 'Blue', 'Red']

/** A question as `psephos/client` shows it: programs that do not know its kind find no possible answer. */
const question = (more: Partial<Question>): Question => ({
  question: 'Which colour?',
  answers: ANSWERS,
  blank: false,
  min: 1,
  max: 0,
  ...more,
})
const numbers = (extra?: object): Question =>
  question({ kind: 'numbers', ...(extra !== undefined && { extra: JSON.stringify(extra) }) })

const RANKING = { type: 'PreferentialVoting', blank: true, method: 'Schulze' }
const GRADES = {
  type: 'ScoreVoting',
  blank: false,
  method: 'MajorityJudgment',
  grades: ['Good', 'Fair', 'Bad'],
}
const POINTS = { type: 'ScoreVoting', method: 'Score', points: 5 }
const APPROVAL = { type: 'ScoreVoting', method: 'Approval' }

describe('a choice that is no ordinary one', () => {
  let kinds: QuestionRenderers
  before(async () => {
    kinds = await openKinds(async (english) => () => english, methodOf)
  })

  /** The numbers on the ballot; undefined if the voter cannot continue with this choice. */
  const ballotOf = (shown: Question, choice: VoterChoice): readonly number[] | undefined => {
    const allowed = kinds.allowed(shown)
    return excessOf(allowed, choice) ? undefined : kinds.of(allowed)?.numbers(allowed, choice)
  }

  it('has the place of each ranked answer, and 0 for the others', () => {
    assert.deepEqual(ballotOf(numbers(RANKING), { answers: [2, 0], isBlank: false }), [2, 0, 1])
    assert.deepEqual(ballotOf(numbers(), { answers: [1, 2, 0], isBlank: false }), [3, 1, 2])
    assert.equal(ballotOf(numbers(RANKING), NO_CHOICE), undefined)
  })

  it('has a grade for every answer, 1 for the best, or is refused', () => {
    const graded = { answers: [0, 1, 2], grades: [3, 1, 2], isBlank: false }
    assert.deepEqual(ballotOf(numbers(GRADES), graded), [3, 1, 2])
    assert.equal(ballotOf(numbers(GRADES), { answers: [0], grades: [3, 0, 0], isBlank: false }), undefined)
  })

  it('has points for some answers at least', () => {
    const choice = { answers: [1], grades: [0, 5, 0], isBlank: false }
    assert.deepEqual(ballotOf(numbers(POINTS), choice), [0, 5, 0])
    assert.deepEqual(ballotOf(numbers(APPROVAL), { answers: [0, 2], isBlank: false }), [1, 0, 1])
  })

  it('has one list and at least one of its candidates', () => {
    const lists = question({ kind: 'lists', lists: [2, 1 + 2], answers: ['A', 'Ada', 'B', 'Bo', 'Bea'] })
    assert.deepEqual(ballotOf(lists, { answers: [2, 4], isBlank: false }), [0, 0, 1, 0, 1])
    assert.equal(ballotOf(lists, { answers: [2], isBlank: false }), undefined)
  })

  it('is zeros as a blank vote, which is offered only if the method allows it', () => {
    const blank = { answers: [], isBlank: true }
    assert.equal(kinds.allowed(numbers(RANKING)).blank, true)
    assert.equal(kinds.allowed(numbers(GRADES)).blank, false)
    for (const extra of [RANKING, POINTS, APPROVAL])
      assert.deepEqual(ballotOf(numbers(extra), blank), [0, 0, 0])
  })

  it('is valid for the counting method', () => {
    const cases: readonly (readonly [CountingMethod, object, VoterChoice])[] = [
      ['stv', { type: 'PreferentialVoting', method: 'STV', seats: 1 }, { answers: [2, 0], isBlank: false }],
      ['schulze', RANKING, { answers: [1], isBlank: false }],
      ['majority-judgment-belenios', GRADES, { answers: [0, 1, 2], grades: [3, 1, 2], isBlank: false }],
      ['score', POINTS, { answers: [1], grades: [0, 5, 0], isBlank: false }],
      ['approval', APPROVAL, { answers: [0, 1], isBlank: false }],
    ]
    for (const [method, extra, choice] of cases) {
      const ballot = ballotOf(numbers(extra), choice)
      assert.ok(ballot, method)
      const { valid } = countBallots(method, [ballot], { answers: 3, seats: 1, grades: 3, most: 5 })
      assert.equal(valid, 1, method)
    }
  })

  it('is impossible if the stated method is unknown', () => {
    const unknown = kinds.allowed(numbers({ type: 'Budget', method: 'PackedLater' }))
    assert.deepEqual(kinds.of(unknown)?.controls?.(undefined as never), [])
    assert.equal(unknown.blank, false)
    assert.equal(ballotOf(unknown, NO_CHOICE), undefined)
    assert.match(kinds.of(unknown)!.hint(unknown), /too old/)
  })

  it('leaves ordinary questions as they are', () => {
    const ordinary = question({ min: 0, max: 2 })
    assert.equal(kinds.allowed(ordinary), ordinary)
    assert.equal(kinds.of(ordinary), undefined)
  })
})
