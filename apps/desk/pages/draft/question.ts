/** Draws the fields of one question of a draft, and reads them from the submitted form. */

import { utf8 } from '../../../../core/base/bytes.ts'
import { unique } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { unicodeJson } from '../../../../core/base/unicode.ts'
import { MISTAKES } from '../../../../core/election/counting/preferences.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, html, typed, userText } from '../../../office/base/format/html.ts'
import { UNFOLDED_PROJECTS_MAX } from '../../limits.ts'
import {
  answersOf,
  type BareQuestion,
  bareOf,
  beginsPaper,
  type DraftAnswer,
  type DraftQuestion,
  drawsLot,
  fieldsIn,
  isCounted,
  linesOf,
  listIn,
  methodFor,
  profileOf,
  storedNumber,
  textIn,
} from '../../store/draft.ts'
import { oneOf } from '../../store/lists.ts'
import {
  answersFrom,
  type FilesView,
  presentationFields,
  presentationFrom,
  profileFields,
} from '../appearance/fields.ts'
import type { SubmittedForm } from '../forms.ts'
import {
  actions,
  attributesOf,
  block,
  heading,
  type PageContent,
  quiet,
  remark,
  stack,
} from '../frame/components.ts'
import {
  button,
  COUNT,
  checkbox,
  field,
  foldedFields,
  hasMistake,
  hidden,
  rowButton,
} from '../frame/fields.ts'
import { translate } from '../frame/message.ts'
import { submitRow } from '../frame/patterns.ts'
import type { FieldErrors } from '../page.ts'
import { type PaperFieldsView, paperFields } from '../series/draft.ts'
import { drawProjectFields, listCategories } from './budget-fields.ts'
import { type FieldPosition, shownNumber } from './field-errors.ts'
import { orderAnswers } from './order.ts'
import { drawPasteFields } from './paste.ts'
import { drawProjectFile } from './project-file.ts'
import {
  drawAbstainButton,
  drawAmountsQuestion,
  drawCannotWin,
  drawCostField,
  drawCountingRules,
  drawDecisionFields,
  drawRareDecisionFields,
  takeCountedTies,
  takeDecision,
} from './rule-fields.ts'
import { onlyFor, type QuestionFormView } from './rule-parts.ts'

export interface QuestionsView extends FilesView, Pick<PaperFieldsView, 'wards'> {
  /** The number of the question whose fields are shown. */
  readonly open?: number | undefined
  /** The submitted form, if the page answers one. */
  readonly form?: SubmittedForm
}

/**
 * The settings that only a draft's file can set. A hidden field carries them, so that they stay with their
 * question even if another window has changed the order.
 */
const UNSHOWN = { plain: ['min'], counted: ['method', 'seats', 'points', 'ties', 'blank'] }

/** Draws the open question with its fields, and each other one as a line. Questions with errors are all open. */
export function drawQuestions(texts: Texts, view: QuestionsView): PageContent {
  const { draft, open = 1 } = view
  const parts = draft.questions.map((_, i) => stack(drawQuestionFields(texts, i, view)))
  const isWrong = parts.some(hasMistake)

  const folds = parts.map((fields, i) => {
    const number = i + 1
    const title = parts.length === 1 ? texts.draft.question : texts.draft.questionOf({ number })
    const { name = '', values = [] } =
      draft.paperHeads?.findLast((head, k) => k <= i && beginsPaper(head, k)) ?? {}
    const words = [name, ...values, draft.questions[i]!.question].filter(Boolean)
    const text = html`<span class="excerpt" dir="auto">${typed(unique(words).join(' · '))}</span>`
    // A browser opens only one of the folds that share a name.
    const state = isWrong
      ? { open: hasMistake(fields) }
      : { name: 'question', open: number === Math.min(open, parts.length) }
    return html`<details class="part question"${attributesOf(state)}>
<summary id="summary-${number}">${heading(title)} ${text}</summary>${fields}</details>`
  })
  return [hidden('open', `${open}`), folds]
}

function drawQuestionFields(texts: Texts, i: number, view: QuestionsView): PageContent {
  const { draft, errors } = view
  const t = texts.draft
  const question = draft.questions[i]!
  const asked = bareOf(question)
  const number = i + 1
  const count = draft.questions.length
  const hasLists = 'lists' in question
  const ruled = !isCounted(asked) && { texts, question: asked, number, errors, hasLists }
  const isYesOrNo = 'motion' in asked && asked.answers.length === 2
  const answers = [
    drawAnswers(texts, i, view, ruled),
    !hasLists && block({ class: 'choice-count' }, drawRuleField(texts, asked, number, errors)),
  ]

  return [
    paperFields(texts, view, number),
    field({ name: `question-${number}`, label: t.questionText, value: asked.question, lines: 2 }, errors),
    hidden(`unshown-${number}`, JSON.stringify(asked, UNSHOWN[isCounted(asked) ? 'counted' : 'plain'])),
    ruled && drawAmountsQuestion(ruled),
    !isYesOrNo && answers,
    ruled && drawDecisionFields(ruled),
    foldedFields(t.more, [
      isYesOrNo && answers,
      hasLists && remark(translate((words) => words.draft['lists-need-candidate'], texts.tag)),
      !hasLists && !isCounted(asked) && checkbox(`blank-${number}`, t.blank, asked.blank),
      ruled && drawRareDecisionFields(ruled),
      isCounted(asked) &&
        drawCountingRules({ texts, question: asked, number, errors }, drawsLot(asked, draft)),
      presentationFields(texts, i, view),
    ]),
    count > 1 &&
      block({ class: 'moves' }, [
        drawArrows(`question-${number}`, i, count, (way) => texts.editor.moveQuestion[way]({ number })),
        button(t.removeQuestion({ number }), `remove-question-${number}`, 'plain'),
      ]),
  ]
}

/** Draws the answers or party lists of question `i`, and the ways to add more. */
function drawAnswers(
  texts: Texts,
  i: number,
  view: QuestionsView,
  ruled: QuestionFormView | false,
): PageContent {
  const number = i + 1
  const question = view.draft.questions[i]!
  const hasLists = 'lists' in question
  const answers = answersOf(question)
  const add = hasLists ? texts.editor.parties.addList : texts.draft.addAnswer
  const isEmpty = answers.every((answer) => answer === '')

  const budget = ruled && 'budget' in question && ruled
  const rows = answers.map((answer, k) =>
    block({ class: 'answer' }, [
      drawAnswerRow(texts, [number, k + 1], answer, answers.length, view.errors),
      ruled && [!hasLists && drawCostField(ruled, k), drawCannotWin(ruled, k)],
      profileFields(
        texts,
        [number, k + 1],
        answer,
        view,
        budget && onlyFor(['budget'], drawProjectFields(budget, k)),
      ),
      drawCandidates(texts, [number, k + 1], answer, view),
    ]),
  )

  return [
    budget && onlyFor(['budget'], drawProjectFile(budget)),
    budget && rows.length > UNFOLDED_PROJECTS_MAX ? foldProjects(budget, rows) : rows,
    actions(
      button(add, `add-answer-${number}`, 'secondary'),
      ruled && drawAbstainButton(ruled),
      answers.length > 2 && button(texts.editor.sort, `sort-${number}`, 'plain'),
    ),
    hasLists
      ? hidden(`parties-${number}`, 'yes')
      : drawPasteFields(texts, `${number}`, ['answer', 'statement', 'cost'], view, isEmpty),
  ]
}

/** Folds many projects to one line each, and all to one, so that the rules below stay within reach. */
function foldProjects({ texts, question }: QuestionFormView, rows: readonly Html[]): Html {
  const folds = question.answers.map((name, k) => {
    const facts = [textIn(listIn(question.costs)[k]), ...listCategories(question, k)].filter(Boolean)
    const more = quiet(userText(facts.map((fact) => `· ${fact}`).join(' ')))
    const summary = html`${k + 1}. ${userText(name)} ${more}`
    return foldedFields(summary, rows[k], name === '')
  })
  return foldedFields(texts.budgets.all({ count: rows.length }), folds, question.answers.includes(''))
}

/** Draws the row of an answer, a list or a candidate. `count` includes its neighbours. */
function drawAnswerRow(
  texts: Texts,
  position: FieldPosition,
  answer: DraftAnswer,
  count: number,
  errors: FieldErrors,
): Html {
  const t = texts.draft
  const { name: value, candidates } = profileOf(answer)
  const name = `answer-${position.join('-')}`
  const number = shownNumber(position)
  const numbers = { answer: number, question: position[0] }
  const { list, candidate } = texts.editor.parties
  const label = position.length > 2 ? candidate : candidates ? list : t.answer

  return block({ class: 'row' }, [
    field({ name, label: label({ number }), value }, errors),
    count > 1 &&
      block({ class: 'moves' }, [
        drawArrows(name, position.at(-1)! - 1, count, (way) => texts.editor.moveAnswer[way](numbers)),
        rowButton(t.remove, t.removeAnswerOf(numbers), `remove-${name}`),
      ]),
  ])
}

function drawCandidates(
  texts: Texts,
  list: FieldPosition,
  answer: DraftAnswer,
  view: QuestionsView,
): Html | undefined {
  const { candidates } = profileOf(answer)
  if (candidates === undefined) return undefined

  const add = texts.editor.parties.addCandidate({ number: shownNumber(list) })
  return block({ class: 'list-candidates' }, [
    candidates.map((candidate, k) => [
      drawAnswerRow(texts, [...list, k + 1], candidate, candidates.length, view.errors),
      profileFields(texts, [...list, k + 1], candidate, view),
    ]),
    submitRow(add, `add-answer-${list.join('-')}`, 'plain'),
    drawPasteFields(texts, list.join('-'), ['answer', 'statement'], view),
  ])
}

/** Draws the buttons that move an item. At the end of the list, a button does nothing but keeps the focus. */
function drawArrows(item: string, at: number, count: number, labelOf: (way: 'up' | 'down') => string): Html {
  const arrow = (way: 'up' | 'down', sign: string, isAtEnd: boolean): Html =>
    button(sign, `${way}-${item}`, undefined, {
      id: `${way}-${item}`,
      class: 'plain arrow',
      'aria-label': labelOf(way),
      'aria-disabled': isAtEnd && 'true',
    })
  return stack([arrow('up', '↑', at === 0), arrow('down', '↓', at === count - 1)])
}

/** Draws the field for how many answers voters may choose, for the seats of a ranking, or for the grades. */
function drawRuleField(
  { draft: t }: Texts,
  question: BareQuestion,
  number: number,
  errors: FieldErrors,
): Html {
  if (!isCounted(question)) {
    // Only a minimum from a draft's file can be in the way of the maximum.
    const keys = question.min === 0 || question.min === 1 ? (['max'] as const) : (['min', 'max'] as const)
    const drawCount = (key: 'min' | 'max'): Html =>
      field({ name: `${key}-${number}`, label: t[key], value: `${question[key]}`, ...COUNT }, errors)
    return stack(keys.map(drawCount))
  }

  const { grades, seats = 1 } = question
  const key = grades ? 'grades' : 'seats'
  const input = grades ? { value: grades.join('\n'), lines: 5 } : { value: `${seats}`, ...COUNT }
  const rule = { name: `${key}-${number}`, label: t.counted[key], hint: t.counted[`${key}Hint`], ...input }
  return stack([field(rule, errors), remark(t.counted.published)])
}

/** Reads one question. `language` says how its answers are sorted, if the clerk has asked for that. */
export function takeQuestion(form: SubmittedForm, number: number, language: string): DraftQuestion {
  const rows = orderAnswers(form, `${number}`, language)
  const wording = { question: form.text(`question-${number}`), ...presentationFrom(form, number, rows) }
  const has = (name: string): boolean => form.names.includes(`${name}-${number}`)

  if (has('parties')) {
    const { answers, ...others } = wording
    const lists = rows.map((row, k) => {
      const list = `${number}-${row}`
      const candidates = answersFrom(form, list, orderAnswers(form, list, language))
      return { ...profileOf(answers[k]!), candidates: candidates.length > 0 ? candidates : [''] }
    })
    return { ...others, lists, ...takeDecision(form, number, rows) }
  }

  const text = (name: string): string => form.text(`${name}-${number}`)
  const unshown = fieldsIn(unicodeJson(utf8(text('unshown'))))
  if (!has('grades') && !has('seats')) {
    const min = has('min') ? storedNumber(text('min')) : Number(unshown.min ?? 1)
    const max = storedNumber(text('max'))
    return { ...wording, blank: text('blank') === 'yes', min, max, ...takeDecision(form, number, rows) }
  }

  const mistakes = oneOf(MISTAKES, text('mistakes'))
  const counted = { ...wording, ...takeCountedTies(form, number), ...present({ mistakes }) }

  if (has('grades'))
    return {
      method: 'majority-judgment',
      ...unshown,
      ...counted,
      grades: linesOf(text('grades')),
    }

  // The seats choose between the form's own two methods. Any other method comes from the draft's file.
  const seats = storedNumber(text('seats'))
  const { method = methodFor(seats).method, seats: earlier = 1, ...settings } = unshown
  if (seats === earlier) return { ...methodFor(seats), ...unshown, ...counted }
  const isUsual = method === 'instant-runoff' || method === 'stv'
  return { ...(isUsual ? methodFor(seats) : { method: `${method}`, seats }), ...settings, ...counted }
}
