/** Draws the fields of one question of a draft, and reads them from the submitted form. */

import { utf8 } from '../../../../core/base/bytes.ts'
import { unique } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { unicodeJson } from '../../../../core/base/unicode.ts'
import { MISTAKES } from '../../../../core/election/counting/preferences.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { type Html, html, typed, userText } from '../../../office/base/format/html.ts'
import { UNFOLDED_PROJECTS_MAX } from '../../limits.ts'
import {
  answersOf,
  type BareQuestion,
  bareOf,
  beginsPaper,
  type CountedQuestion,
  type DraftAnswer,
  type DraftQuestion,
  drawsLot,
  fieldsIn,
  isCounted,
  linesOf,
  listIn,
  methodFor,
  profileOf,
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
import { button, COUNT, field, foldedFields, hasMistake, hidden, rowButton } from '../frame/fields.ts'
import { translate } from '../frame/message.ts'
import { submitRow } from '../frame/patterns.ts'
import type { FieldErrors } from '../page.ts'
import { type PaperFieldsView, paperFields } from '../series/draft.ts'
import { drawProjectFields, listCategories } from './budget-fields.ts'
import { type FieldPosition, shownNumber } from './field-errors.ts'
import { type FieldReader, type FieldWriter, writerAt } from './numbered.ts'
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
  const draw = writerAt(number, errors)
  const common = { texts, draw, errors, hasLists }
  const ruled = !isCounted(asked) && { ...common, question: asked }
  const isYesOrNo = 'motion' in asked && asked.answers.length === 2
  const answers = [
    drawAnswers(texts, i, view, ruled),
    !hasLists && block({ class: 'choice-count' }, drawRuleField(texts, asked, draw)),
  ]

  return [
    paperFields(texts, view, number),
    draw.input('question', t.questionText, asked.question, { lines: 2 }),
    draw.hidden('unshown', JSON.stringify(asked, ruled ? UNSHOWN.plain : UNSHOWN.counted)),
    ruled && drawAmountsQuestion(ruled),
    !isYesOrNo && answers,
    ruled && drawDecisionFields(ruled),
    foldedFields(t.more, [
      isYesOrNo && answers,
      hasLists && remark(translate(say.draft['lists-need-candidate'], texts.tag)),
      ruled
        ? [!hasLists && draw.box('blank', t.blank, ruled.question.blank), drawRareDecisionFields(ruled)]
        : drawCountingRules(
            { ...common, question: asked as CountedQuestion },
            drawsLot(asked as CountedQuestion, draft),
          ),
      presentationFields(texts, i, view),
    ]),
    count > 1 &&
      block({ class: 'moves' }, [
        drawArrows(draw.nameOf('question'), i, count, (way) => texts.editor.moveQuestion[way]({ number })),
        button(t.removeQuestion({ number }), draw.nameOf('remove-question'), 'plain'),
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
  const { draft, errors } = view
  const { parties, sort } = texts.editor
  const number = i + 1
  const draw = writerAt(number, errors)
  const question = draft.questions[i]!
  const hasLists = 'lists' in question
  const answers = answersOf(question)

  const isEmpty = answers.every((answer) => answer === '')

  const budget = ruled && 'budget' in question && ruled
  const rows = answers.map((answer, k) => {
    const position = [number, k + 1] as const
    const { candidates } = profileOf(answer)
    const list = position.join('-')
    return block({ class: 'answer' }, [
      drawAnswerRow(texts, position, answer, answers.length, errors),
      ruled && [!hasLists && drawCostField(ruled, k), drawCannotWin(ruled, k)],
      profileFields(
        texts,
        position,
        answer,
        view,
        budget && onlyFor(['budget'], drawProjectFields(budget, k)),
      ),
      candidates &&
        block({ class: 'list-candidates' }, [
          candidates.map((candidate, n) => [
            drawAnswerRow(texts, [...position, n + 1], candidate, candidates.length, errors),
            profileFields(texts, [...position, n + 1], candidate, view),
          ]),
          submitRow(parties.addCandidate({ number: shownNumber(position) }), `add-answer-${list}`, 'plain'),
          drawPasteFields(texts, list, ['answer', 'statement'], view),
        ]),
    ])
  })

  return [
    budget && onlyFor(['budget'], drawProjectFile(budget)),
    budget && rows.length > UNFOLDED_PROJECTS_MAX ? foldProjects(budget, rows) : rows,
    actions(
      button(hasLists ? parties.addList : texts.draft.addAnswer, draw.nameOf('add-answer'), 'secondary'),
      ruled && drawAbstainButton(ruled),
      answers.length > 2 && button(sort, draw.nameOf('sort'), 'plain'),
    ),
    hasLists
      ? draw.hidden('parties', 'yes')
      : drawPasteFields(texts, number, ['answer', 'statement', 'cost'], view, isEmpty),
  ]
}

/** Folds many projects to one line each, and all to one, so that the rules below stay within reach. */
function foldProjects({ texts, question }: QuestionFormView, rows: readonly Html[]): Html {
  const folds = question.answers.map((name, k) => {
    const facts = [textIn(listIn(question.costs)[k]), ...listCategories(question, k)].filter(Boolean)
    const more = quiet(userText(facts.map((fact) => `· ${fact}`).join(' ')))
    return foldedFields(html`${k + 1}. ${userText(name)} ${more}`, rows[k], name === '')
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

/** Draws the buttons that move an item. At the end of the list, a button does nothing but keeps the focus. */
function drawArrows(
  item: string,
  at: number,
  count: number,
  labelOf: (way: 'up' | 'down') => string,
): PageContent {
  const arrow = (way: 'up' | 'down', sign: string, isAtEnd: boolean): Html => {
    const id = `${way}-${item}`
    return button(sign, id, undefined, {
      id,
      class: 'plain arrow',
      'aria-label': labelOf(way),
      'aria-disabled': isAtEnd && 'true',
    })
  }
  return [arrow('up', '↑', at === 0), arrow('down', '↓', at === count - 1)]
}

/** Draws the field for how many answers voters may choose, for the seats of a ranking, or for the grades. */
function drawRuleField({ draft: t }: Texts, question: BareQuestion, draw: FieldWriter): PageContent {
  if (!isCounted(question)) {
    const { min, max } = question
    // Only a minimum from a draft's file can be in the way of the maximum.
    return [
      min !== 0 && min !== 1 && draw.input('min', t.min, min, COUNT),
      draw.input('max', t.max, max, COUNT),
    ]
  }

  const { grades, seats = 1 } = question
  const { counted } = t
  return [
    grades
      ? draw.input('grades', counted.grades, grades.join('\n'), { hint: counted.gradesHint, lines: 5 })
      : draw.input('seats', counted.seats, seats, { hint: counted.seatsHint, ...COUNT }),
    remark(counted.published),
  ]
}

/** Reads one question. `language` says how its answers are sorted, if the clerk has asked for that. */
export function takeQuestion(read: FieldReader, language: string): DraftQuestion {
  const { has, text } = read
  const rows = orderAnswers(read, language)
  const wording = { question: text('question'), ...presentationFrom(read, rows) }
  const rule = present(takeDecision(read, rows))

  if (has('parties')) {
    const { answers, ...others } = wording
    const lists = rows.map(read.row).map((list, k) => {
      const candidates = answersFrom(list, orderAnswers(list, language))
      return { ...profileOf(answers[k]!), candidates: candidates.length > 0 ? candidates : [''] }
    })
    return { ...others, lists, ...rule }
  }

  const unshown = fieldsIn(unicodeJson(utf8(text('unshown'))))
  if (!has('grades') && !has('seats')) {
    const min = has('min') ? read.number('min') : Number(unshown.min ?? 1)
    return { ...wording, blank: read.isYes('blank'), min, max: read.number('max'), ...rule }
  }

  const mistakes = oneOf(MISTAKES, text('mistakes'))
  const counted = { ...wording, ...takeCountedTies(read), ...present({ mistakes }) }
  if (has('grades'))
    return { method: 'majority-judgment', ...unshown, ...counted, grades: linesOf(text('grades')) }

  // The seats choose between the form's own two methods. Any other method comes from the draft's file.
  const seats = read.number('seats')
  const { method = methodFor(seats).method, seats: earlier = 1, ...settings } = unshown
  if (seats === earlier) return { ...methodFor(seats), ...unshown, ...counted }
  const isUsual = method === 'instant-runoff' || method === 'stv'
  return { ...(isUsual ? methodFor(seats) : { method: `${method}`, seats }), ...settings, ...counted }
}
