/** The form of a draft changes no value, in whatever order the clerk works. */

import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { draftProblems } from '../../../apps/desk/model/draft.ts'
import { applyDraftForm } from '../../../apps/desk/pages/draft/form.ts'
import { addPastedAnswers } from '../../../apps/desk/pages/draft/paste.ts'
import { trialElection } from '../../../apps/desk/pages/trial/draft.ts'
import {
  createQuestion,
  type DraftContent,
  draftContent,
  fieldsIn,
  finishedQuestions,
  type QuestionTemplate,
  TEMPLATES,
} from '../../../apps/desk/store/draft.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { DRAFT } from '../../support/desk/desk-drafts.ts'
import { formFor, wrongFields } from '../../support/desk/draft-editor.ts'

type Typed = Record<string, string>

const PLAIN = { question: 'Q', answers: ['A', 'B', 'C'], blank: false, min: 1, max: 1 }
const BUDGET = { ...PLAIN, budget: 90_000, currency: 'EUR', costs: [3, 1, 2], tooCostly: 'stop' }

const draftWith = (question: object): DraftContent => draftContent.parse({ ...DRAFT, questions: [question] })

const pressed = (draft: DraftContent, does: string, typed: Typed = {}): DraftContent =>
  applyDraftForm(addPastedAnswers(formFor(draft, { ...typed, does }), TEXTS).form, draft, { texts: TEXTS })

/** Works at the form of one question, and remembers what was typed. `at` chooses a field and a row. */
class Clerk {
  draft: DraftContent
  readonly typed: Typed = {}
  readonly rows: Typed[]
  readonly #fields: readonly string[]

  constructor(template: QuestionTemplate) {
    this.draft = draftWith(createQuestion(template, TEXTS.draft))
    this.rows = this.draft.questions[0]!.answers!.map(() => ({}))
    // The fields of other rules are out of sight.
    const ofRule = { budget: ['budget-1', 'currency-1', 'cost'], one: ['places-1'], several: ['places-1'] }
    const counts = formFor(this.draft, {}).names.filter((name) => /^(?:max|seats)-1$/.test(name))
    this.#fields = [
      ...counts,
      ...counts,
      'question-1',
      'answer',
      'statement',
      ...(ofRule[template as 'one'] ?? []),
    ]
  }

  type(at: number, text: string): void {
    const row = at % this.rows.length
    const name = this.#fields[(at >> 4) % this.#fields.length]!
    const isOfRow = !name.endsWith('-1')
    Object.assign(isOfRow ? this.rows[row]! : this.typed, { [name]: text })
    this.draft = pressed(this.draft, 'quietly', { [isOfRow ? `${name}-1-${row + 1}` : name]: text })
  }

  press(verb: 'add' | 'remove' | 'down', at: number): void {
    const row = at % this.rows.length
    if (verb === 'add') this.rows.push({})
    else if (this.rows.length === 1) return
    else if (verb === 'remove') this.rows.splice(row, 1)
    else this.rows.splice(row + 1, 0, ...this.rows.splice(row, 1))
    this.draft = pressed(this.draft, verb === 'add' ? 'add-answer-1' : `${verb}-answer-1-${row + 1}`)
  }

  assertKept(): void {
    const form = formFor(this.draft, {})
    const ofRows = this.rows.flatMap((row, k) =>
      Object.entries(row).map(([name, text]) => [`${name}-1-${k + 1}`, text] as const),
    )
    for (const [name, text] of [...Object.entries(this.typed), ...ofRows])
      assert.equal(form.text(name), text, name)
  }
}

describe('the form of a ballot', () => {
  it('keeps each typed value in any order of work, and names each number that does not fit', async () => {
    const texts = fc.constantFrom('1', '2', '4', '5', '6', '12', '0', '-1', '2.5', '1e1', '1.000', 'five', '')
    const steps = fc.tuple(fc.constantFrom('type', 'type', 'type', 'add', 'remove', 'down'), fc.nat(), texts)
    const templates = fc.constantFrom(...TEMPLATES.filter((name) => name !== 'parties'))

    await fc.assert(
      fc.property(templates, fc.array(steps, { minLength: 4, maxLength: 12 }), (template, work) => {
        const clerk = new Clerk(template)
        for (const [verb, at, text] of work) {
          if (verb === 'type') clerk.type(at, text)
          else clerk.press(verb, at)
          clerk.assertKept()
        }

        const { draft, typed, rows } = clerk
        for (const name of ['max-1', 'seats-1'].filter((one) => one in typed)) {
          const fits = /^[1-9]\d*$/.test(typed[name]!) && Number(typed[name]) <= rows.length
          assert.equal(wrongFields(draft).includes(name), !fits, name)
        }
        assert.equal(trialElection(draft, 0, TEXTS).questions.length, 1, 'the preview shows the question')
      }),
      { numRuns: 60 },
    )
  })

  it('fills five seats if the clerk types them before the rows are there', () => {
    let draft = pressed(
      draftWith({ question: 'R', answers: ['A', 'B', 'C'], method: 'scottish-stv', seats: 2, blank: false }),
      'save',
      { 'seats-1': '٥' },
    )
    assert.deepEqual(wrongFields(draft), ['seats-1'])
    draft = pressed(draft, 'paste-1', { 'paste-1': 'D\nE\nF' })
    const { method, seats, blank } = fieldsIn(draft.questions[0])
    assert.deepEqual([method, seats, blank, wrongFields(draft)], ['scottish-stv', 5, false, []])
  })

  it("lets the clerk change a file's minimum that is in the way", () => {
    const draft = pressed(draftWith({ ...PLAIN, min: 3, max: 3 }), 'save', { 'max-1': '2' })
    assert.deepEqual(wrongFields(draft), ['max-1'])
    assert.deepEqual(pressed(draft, 'save', { 'min-1': '2' }).questions, [{ ...PLAIN, min: 2, max: 2 }])
  })

  it('drops untouched rows when the clerk goes on, but no row with a cost', () => {
    const draft = draftWith({ ...BUDGET, answers: ['A', '', '', 'D'], costs: [1, '', 3, 4] })
    assert.deepEqual(pressed(draft, 'save').questions, draft.questions)
    const next = pressed(draft, 'check')
    assert.deepEqual(next.questions, [{ ...BUDGET, answers: ['A', '', 'D'], costs: [1, 3, 4] }])
    assert.deepEqual(wrongFields(next), ['answer-1-2'])
  })

  it('reads pasted costs, and asks once about those with two meanings', () => {
    const paste = { 'paste-1': 'D\t12.500 €\nE\t40.000,00 €\nF\t25\u202f000\nG\t7.500', 'second-1': 'cost' }
    const draft = pressed(draftWith(BUDGET), 'paste-1', { ...paste, 'amounts-1': 'decimals' })
    assert.deepEqual(wrongFields(draft), ['amounts-1'])

    const costsOf = (meaning: string): unknown =>
      fieldsIn(finishedQuestions(pressed(draft, 'save', { 'amounts-1': meaning })).rules?.questions[0]).costs
    assert.deepEqual(costsOf('thousands'), [3, 1, 2, 12_500, 40_000, 25_000, 7500])
    assert.deepEqual(costsOf('decimals'), [3, 1, 2, 12.5, 40_000, 25_000, 7.5])
  })

  it('gives each wrong cost its own reason', () => {
    const typed = { 'cost-1-1': '12.345', 'cost-1-2': '100 000 €', 'cost-1-3': '$5', 'amounts-1': 'decimals' }
    const codes = draftProblems(pressed(draftWith(BUDGET), 'save', typed), 0).map(({ code }) => code)
    assert.deepEqual(codes, ['amount-invalid', 'cost-high', 'amount-invalid'])
  })

  it('keeps a reopening without an extension, and a long polling place, and refuses them', () => {
    const typed = { reopenWithin: '2h', 'has-latest': '', paper: 'yes', paperPlace: 'x'.repeat(301) }
    assert.deepEqual(wrongFields(pressed(draftWith(PLAIN), 'save', typed)), ['has-latest', 'paperPlace'])
  })
})
