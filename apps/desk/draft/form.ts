/** Draws the form for editing a draft, and parses the submitted form. */

import { randomUUID } from 'node:crypto'
import type { Texts } from '../../locales/compiled/desk.ts'
import type { Html } from '../../office/html.ts'
import type { Form } from '../forms.ts'
import { actions, block, heading, paragraph, remark, stack } from '../frame/components.ts'
import { button, checkbox, electionForm, field, fieldGroup, hidden, rowButton } from '../frame/fields.ts'
import { timeFields, timeFrom } from '../frame/time-fields.ts'
import type { Mistakes } from '../page.ts'
import { paperFields, paperHeadsFrom } from '../series/draft.ts'
import { accessField, exchangeFrom } from './access.ts'
import {
  type DraftContent,
  type DraftQuestion,
  draftContent,
  isCounted,
  linesOf,
  methodFor,
} from './content.ts'
import { answerField, gradesField, questionField } from './mistakes.ts'
import { groupsFrom, votersFields, zoneField } from './more-fields.ts'
import { warningsHtml } from './preview.ts'
import { provisionFields, provisionsFrom } from './provision-fields.ts'
import { costField, decisionFields, decisionFrom, mistakesField, mistakesFrom } from './rule-fields.ts'
import { quorumFields, quorumFrom } from './share-fields.ts'
import type { DraftWarning } from './warnings.ts'

const TIMES = ['opens', 'closes'] as const

export interface DraftView {
  readonly draft: DraftContent
  /** The version (`versionOf`) of the stored draft when the form was drawn. */
  readonly version: string
  readonly mistakes: Mistakes
  readonly warnings: readonly DraftWarning[]
  /** Whether the network's protocol version has rules. If not, the form has no fields for them. */
  readonly hasRules: boolean
}

export function draftForm(texts: Texts, view: DraftView): Html {
  const { draft, version, mistakes, warnings, hasRules } = view
  const t = texts.draft
  const content = [
    hidden('version', version),
    hidden('window', randomUUID()),
    defaultButton(texts),
    field({ name: 'name', label: t.name, hint: t.nameHint, value: draft.name }, mistakes),
    field(
      {
        name: 'description',
        label: t.description,
        hint: t.descriptionHint,
        value: draft.description,
        lines: 4,
      },
      mistakes,
    ),
    draft.questions.map((question, i) => questionPart(texts, question, i, view)),
    actions(button(t.addQuestion, 'add-question', 'secondary')),
    !hasRules && remark(texts.decision.noRules),
    votersFields(texts, draft, mistakes, hasRules),
    accessField(texts, draft, mistakes),
    hasRules && quorumFields(texts, draft, mistakes),
    heading(t.dates),
    zoneField(texts, draft.timeZone),
    TIMES.map((name) => timeFields(texts, { name, label: t[name], value: draft[`${name}At`] }, mistakes)),
    warningsHtml(texts, warnings),
    hasRules && provisionFields(texts, draft, mistakes),
    actions(button(t.check, 'check'), button(texts.save, 'save', 'secondary')),
    remark(t.savedByItself),
    paragraph('', { role: 'status', id: 'saving', 'data-saved': t.saved, 'data-unsaved': t.unsaved }),
  ]
  return electionForm('draft', draft.uuid, content, { 'data-saves': 'saving' })
}

/**
 * Draws an invisible Save button to go first in the form. The Enter key triggers a form's first button, which
 * therefore must not be a Remove button.
 */
function defaultButton(texts: Texts): Html {
  return button(texts.save, 'save', undefined, { class: 'heard', tabindex: -1 })
}

function questionPart(
  texts: Texts,
  asked: DraftQuestion,
  i: number,
  { draft, mistakes, hasRules }: DraftView,
): Html {
  const t = texts.draft
  const { question, answers } = asked
  const number = i + 1
  const count = draft.questions.length
  const ruled = hasRules && !isCounted(asked) && { texts, question: asked, number, mistakes }
  const answerRows = answers.map((answer, k) => [
    block({ class: 'row' }, [
      field({ name: answerField(i, k), label: t.answer({ number: k + 1 }), value: answer }, mistakes),
      answers.length > 1 &&
        rowButton(
          t.remove,
          t.removeAnswerOf({ answer: k + 1, question: number }),
          `remove-answer-${number}-${k + 1}`,
        ),
    ]),
    ruled && costField(ruled, k),
  ])
  return fieldGroup(heading(count === 1 ? t.question : t.questionOf({ number })), [
    hasRules && paperFields(texts, draft, number, mistakes),
    field({ name: questionField(i), label: t.questionText, value: question, lines: 2 }, mistakes),
    answerRows,
    actions(button(t.addAnswer, `add-answer-${number}`, 'secondary')),
    rulePart(texts, asked, i, mistakes),
    ruled && decisionFields(ruled),
    hasRules && isCounted(asked) && mistakesField(texts, asked, number),
    count > 1 && button(t.removeQuestion({ number }), `remove-question-${number}`, 'plain'),
  ])
}

/**
 * Draws the fields for a question's rules: how many answers voters may choose, the number of seats, or the
 * grades.
 */
function rulePart(texts: Texts, question: DraftQuestion, i: number, mistakes: Mistakes): Html {
  const t = texts.draft
  const number = i + 1
  const most = { min: 1, max: question.answers.length, class: 'short' }
  if (!isCounted(question)) {
    const { max, blank } = question
    return stack([
      field(
        {
          name: `max-${number}`,
          label: t.max,
          hint: t.maxHint,
          value: String(max),
          type: 'number',
          more: most,
        },
        mistakes,
      ),
      checkbox(`blank-${number}`, t.blank, blank),
    ])
  }
  const { grades, seats = 1 } = question
  const { counted } = t
  const rule =
    grades === undefined
      ? field({
          name: `seats-${number}`,
          label: counted.seats,
          hint: counted.seatsHint,
          value: String(seats),
          type: 'number',
          more: most,
        })
      : field(
          {
            name: gradesField(i),
            label: counted.grades,
            hint: counted.gradesHint,
            value: grades.join('\n'),
            lines: 5,
          },
          mistakes,
        )
  return stack([rule, remark(counted.published)])
}

/**
 * Reads the draft from the form. Adds or removes a question or an answer if the clerk pressed such a button.
 * Fields of the draft that the form does not show stay unchanged.
 */
export function draftFrom(form: Form, before: DraftContent): DraftContent {
  const does = form.text('does')
  const questions = numbersIn(form, 'question')
    .map((number, i) => questionFrom(form, number, before.questions[i]))
    .filter((_, i) => does !== `remove-question-${i + 1}`)
  if (does === 'add-question')
    questions.push({ question: '', answers: ['', ''], blank: true, min: 1, max: 1 })
  const times = {
    opensAt: timeFrom(form, 'opens'),
    closesAt: timeFrom(form, 'closes'),
    timeZone: form.text('zone') || before.timeZone,
  }
  const {
    electorates: _groups,
    exchange: _exchange,
    quorum: _quorum,
    eligible: _eligible,
    ...others
  } = before
  const groups = groupsFrom(form, before)
  const exchange = exchangeFrom(form, before)
  // Parsing puts the fields into the same order as reading the file does. The order matters, because the
  // draft's version is a hash of its JSON.
  return draftContent.parse({
    ...others,
    name: form.text('name').replace(/\s+/g, ' '),
    description: form.text('description'),
    questions,
    paperHeads: paperHeadsFrom(form, questions.length),
    ...quorumFrom(form),
    ...times,
    ...provisionsFrom(form, times),
    ...(groups && { electorates: groups }),
    ...(exchange !== undefined && { exchange }),
  })
}

/** Returns the numbers of the form's fields that are named `prefix-1`, `prefix-2` and so on. */
function numbersIn({ names }: Form, prefix: string): readonly number[] {
  const pattern = new RegExp(`^${prefix}-(\\d+)$`)
  return names.flatMap((name) => pattern.exec(name)?.[1] ?? []).map(Number)
}

/** Reads one question. `known` is the question as the draft had it before. */
function questionFrom(form: Form, number: number, known: DraftQuestion | undefined): DraftQuestion {
  const does = form.text('does')
  const rows = numbersIn(form, `answer-${number}`).filter((row) => does !== `remove-answer-${number}-${row}`)
  // The form has no fields for a new row, so its answer and its cost are empty.
  if (does === `add-answer-${number}`) rows.push(rows.length + 1)
  const answers = rows.map((row) => form.text(`answer-${number}-${row}`))
  const count = (field: string): number =>
    Math.max(1, Math.min(answers.length, Math.trunc(Number(form.text(`${field}-${number}`))) || 1))
  const question = form.text(`question-${number}`)
  const kept = known !== undefined && isCounted(known) ? known : undefined
  if (form.names.includes(`grades-${number}`)) {
    const grades = linesOf(form.text(`grades-${number}`))
    return { method: 'majority-judgment', ...kept, question, answers, grades }
  }
  if (form.names.includes(`seats-${number}`)) {
    const seats = count('seats')
    // Keep the counting method from the draft's file, unless the number of seats has changed.
    if (kept === undefined || (kept.seats ?? 1) !== seats)
      return { ...methodFor(seats), question, answers, ...mistakesFrom(form, number) }
    const { mistakes: _, ...method } = kept
    return { ...method, question, answers, ...mistakesFrom(form, number) }
  }
  const max = count('max')
  const min = Math.min(known === undefined || isCounted(known) ? 1 : known.min, max)
  const blank = form.text(`blank-${number}`) === 'yes'
  return { question, answers, blank, min, max, ...decisionFrom(form, number, rows) }
}

/**
 * If the pressed button added a question or an answer, returns the name of the new field, so that it can get
 * the focus. Returns undefined for other buttons.
 */
export function addedField(does: string, { questions }: DraftContent): string | undefined {
  if (does === 'add-question') return questionField(questions.length - 1)
  const number = Number(/^add-answer-(\d+)$/.exec(does)?.[1])
  const question = questions[number - 1]
  return question && answerField(number - 1, question.answers.length - 1)
}
