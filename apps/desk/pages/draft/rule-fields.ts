/**
 * The form fields that say what a question's votes decide. The form has the fields of all kinds of rule, and
 * the style sheet shows those of the chosen kind. The draft keeps only these.
 */

import { countWhere } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { MISTAKES } from '../../../../core/election/counting/preferences.ts'
import { APPORTIONMENTS, BASES } from '../../../../core/election/rules/keywords.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { RULE } from '../../../office/importing/drafts/schema.ts'
import { listAmounts } from '../../../office/importing/tables/amounts.ts'
import {
  type CountedQuestion,
  fieldsIn,
  linesOf,
  type PlainQuestion,
  type RuleFields,
  storedNumber,
  textIn,
} from '../../store/draft.ts'
import { type SubmittedForm, withFields } from '../forms.ts'
import { block, type PageContent, remark } from '../frame/components.ts'
import { button, checkbox, choices, errorAt, field, selectField } from '../frame/fields.ts'
import { toOptions } from '../frame/patterns.ts'
import {
  BY_VOTES,
  drawBallotKind,
  drawRareBudgetFields,
  listLimitAmounts,
  takeBudgetFields,
} from './budget-fields.ts'
import { numbersIn } from './order.ts'
import { MONEY, onlyFor, type QuestionFormView, takeAmount } from './rule-parts.ts'
import { drawShareFields, type ShareField, takeShare } from './share-fields.ts'

const DECISIONS = ['none', 'motion', 'seats', 'lists', 'budget'] as const
type Decision = (typeof DECISIONS)[number]
const AMOUNT = { class: 'amount', inputmode: 'numeric' }
/** The rules under which answers compete. */
const CONTESTS: readonly Decision[] = ['seats', 'lists', 'budget']

/** Returns the kind of a question's rule. */
function findDecision(question: PlainQuestion): Decision {
  if ('method' in question) return 'lists'
  return DECISIONS.find((kind) => kind in question) ?? 'none'
}

/** Returns the indices of the answers for and against a motion; -1 for an answer that the question lacks. */
function findSides({ answers, motion }: PlainQuestion): readonly [number, number] {
  if (motion === undefined) return [0, 1]
  const sides = fieldsIn(motion)
  const indexOf = (side: unknown): number => answers.findIndex((answer, k) => side === answer || side === k)
  return [indexOf(sides.for), indexOf(sides.against)]
}

/** Draws the field for the cost of answer `k`. */
export function drawCostField({ texts, question, number, errors }: QuestionFormView, k: number): Html {
  const label = texts.decision.cost({ number: k + 1 })
  const { answers, costs } = question
  const value = textIn(Array.isArray(costs) ? costs[k] : fieldsIn(costs)[answers[k]!])
  return onlyFor(['budget'], field({ name: `cost-${number}-${k + 1}`, label, value, more: MONEY }, errors))
}

/** Draws the box that keeps answer `k` from winning, once the question has such an answer. */
export function drawCannotWin({ texts, question, number }: QuestionFormView, k: number): PageContent {
  if (question.cannotWin === undefined) return undefined
  const isTicked = [question.cannotWin]
    .flat()
    .some((answer) => answer === k || answer === question.answers[k])
  const label = texts.decision.cannotWin({ number: k + 1 })
  return onlyFor(CONTESTS, checkbox(`cannotWin-${number}-${k + 1}`, label, isTicked))
}

/** Draws the button that adds "Abstain", unless the question has an answer that cannot win. */
export function drawAbstainButton({ texts, question, number }: QuestionFormView): PageContent {
  const label = texts.decision.addAbstain({ name: texts.meeting.abstain })
  return question.cannotWin === undefined && onlyFor(CONTESTS, button(label, `abstain-${number}`, 'plain'))
}

/** Adds the fields of the answer "Abstain" to a form, if the clerk has pressed that button. */
export function addAbstention(form: SubmittedForm, { meeting: { abstain } }: Texts): SubmittedForm {
  const [, number] = /^abstain-(\d+)$/.exec(form.does) ?? []
  if (number === undefined) return form

  const rows = numbersIn(form, `answer-${number}`)
  const row = rows.find((index) => form.text(`answer-${number}-${index}`) === abstain) ?? rows.length + 1
  const position = `${number}-${row}`
  return withFields(form, {
    [`answer-${position}`]: abstain,
    [`cannotWin-${position}`]: 'yes',
    // A party list needs a candidate.
    [`answer-${position}-1`]: form.text(`answer-${position}-1`) || abstain,
  })
}

/** Draws the fields that each rule needs. */
export function drawDecisionFields(view: QuestionFormView): PageContent {
  const { texts, question, number, errors } = view
  const t = texts.decision
  const seats = { name: `places-${number}`, label: texts.draft.counted.seats, more: AMOUNT }
  return [
    block({ id: `cannotWin-${number}` }, errorAt(`cannotWin-${number}`, errors)),
    onlyFor(['motion'], drawMajorities(view)[0]),
    onlyFor(['seats', 'lists'], field({ ...seats, value: textIn(question.seats ?? question.max) }, errors)),
    onlyFor(['lists'], drawChoice(view, 'method', t.method, APPORTIONMENTS, t.methods)),
    onlyFor(
      ['budget'],
      [
        drawBudgetField(view, 'budget'),
        drawBudgetField(view, 'currency'),
        'budget' in question && drawBallotKind(view),
      ],
    ),
  ]
}

/** Asks once what the amounts with two meanings, such as 12.500, are. No answer is chosen at first. */
export function drawAmountsQuestion({ texts, question, number, errors }: QuestionFormView): PageContent {
  const { budget, costs, currency } = question
  const text = [...Object.values(fieldsIn(costs)), budget, ...listLimitAmounts(question)]
    .map(textIn)
    .find((amount) => listAmounts(amount, textIn(currency)).length > 1)
  if (text === undefined) return undefined

  const [large = '', small = ''] = listAmounts(text, textIn(currency))
  const t = texts.decision.amounts
  const options = [
    { value: 'thousands', text: t.thousands({ amount: large }) },
    { value: 'decimals', text: t.decimals({ amount: small }) },
  ]
  const name = `amounts-${number}`
  return onlyFor(['budget'], choices({ name, legend: t.question({ text }), hint: t.hint, options }, errors))
}

/** Draws the choice of another rule, and the fields that most clerks leave unchanged. */
export function drawRareDecisionFields(view: QuestionFormView): PageContent {
  const { texts, question, number, errors, hasLists } = view
  const t = texts.decision
  const { parties } = texts.editor
  const decision = findDecision(question)
  const drawShare = (kind: ShareField['kind'], name: 'needs' | 'threshold', written: unknown): Html =>
    drawShareFields(
      texts,
      { kind, name: `${name}-${number}`, label: t[name], written, hasSeats: true },
      errors,
    )
  const drawTies = (key: string, more: readonly TieRule[]): Html =>
    drawTieFields(view, key, ['open', ...more], question.ties, question.tieOrder)

  const ofLists = [
    drawShare('threshold', 'threshold', question.threshold),
    hasLists && [
      drawChoice(view, 'candidates', parties.who, RULE.candidates.unwrap().options, parties.candidates),
      drawChoice(view, 'unfilled', parties.rest, RULE.unfilled.unwrap().options, parties.unfilled),
    ],
  ]
  const tooCostly = drawChoice(view, 'tooCostly', t.tooCostly, RULE.tooCostly.unwrap().options, t.fundings)
  const ofBudget = [
    'budget' in question ? onlyFor(BY_VOTES, tooCostly) : tooCostly,
    drawBudgetField(view, 'minimumVotes'),
    'budget' in question && drawRareBudgetFields(view),
    drawTies('budgetTies', ['cheaper-first']),
  ]
  return [
    drawChoice(view, 'decides', t.decides, hasLists ? ['none', 'lists'] : DECISIONS, t.decisions, decision),
    onlyFor(['motion'], [drawSides(view), remark(t.abstentions), drawMajorities(view).slice(1)]),
    onlyFor(
      ['seats'],
      drawShare('optionalMajority', 'needs', decision === 'seats' ? question.majority : undefined),
    ),
    onlyFor(['lists'], ofLists),
    onlyFor(['seats', 'lists'], drawTies('ties', [])),
    onlyFor(['budget'], ofBudget),
  ]
}

/** The form of any question, also of a ranking or of grades. */
type AnyQuestionView = Omit<QuestionFormView, 'question' | 'hasLists'> & { readonly question: object }
type TieRule = keyof Texts['decision']['tieRules']

/** Draws a drop-down list for the setting `key` of a question. */
function drawChoice<V extends string>(
  { question, number }: AnyQuestionView,
  key: string,
  label: string,
  values: readonly V[],
  words: Readonly<Record<V, string>>,
  chosen: unknown = fieldsIn(question)[key],
): Html {
  return selectField({
    name: `${key}-${number}`,
    label,
    chosen: textIn(chosen),
    options: toOptions(values, words),
  })
}

function drawSides({ texts, question, number, errors }: QuestionFormView): PageContent {
  const answers = question.answers.map((_, k) => ({
    value: `${k + 1}`,
    text: texts.draft.answer({ number: k + 1 }),
  }))
  const sides = findSides(question)

  const lists = (['for', 'against'] as const).map((name, i) => {
    const answer = sides[i]!
    const options = answer < 0 ? [{ value: '', text: '–' }, ...answers] : answers
    return block(
      {},
      selectField(
        { name: `${name}-${number}`, label: texts.decision[name], chosen: `${answer + 1}`, options },
        errors,
      ),
    )
  })
  return block({ class: 'sides' }, lists)
}

function drawMajorities({ texts, question, number, errors }: QuestionFormView): readonly Html[] {
  const t = texts.decision
  const [first, second, ...more] = 'motion' in question ? [question.majority].flat() : []
  return [first, second, ...more].map((written, k) => {
    const kind = k === 0 ? 'majority' : 'optionalMajority'
    const label = k === 0 ? t.majority : t.furtherMajority
    return drawShareFields(texts, { kind, name: `majority-${number}-${k + 1}`, label, written }, errors)
  })
}

function drawBudgetField(view: QuestionFormView, key: 'budget' | 'currency' | 'minimumVotes'): Html {
  const { texts, question, number, errors } = view
  const t = texts.decision
  const more = { currency: { class: 'amount' }, budget: MONEY, minimumVotes: AMOUNT }[key]
  const value = textIn(question[key])
  const hint = key !== 'minimumVotes' && { hint: t[`${key}Hint`] }
  return field({ name: `${key}-${number}`, label: t[key], ...hint, value, more }, errors)
}

/** Draws the rule for ties, with these `rules` before the usual ones, and the field for a typed order. */
function drawTieFields(
  view: AnyQuestionView,
  key: string,
  rules: readonly TieRule[],
  rule: unknown,
  order: unknown,
): Html {
  const t = view.texts.decision
  const name = `${key}-${view.number}-order`
  const value = [order].flat().map(textIn).join('\n')

  return block({ class: 'optional' }, [
    drawChoice(
      view,
      key,
      t.ties,
      [...rules, 'answer-order', 'typed'],
      t.tieRules,
      order === undefined ? rule : 'typed',
    ),
    block(
      { class: 'if-typed' },
      field({ name, label: t.tieOrder, hint: t.tieOrderHint, value, lines: 4 }, view.errors),
    ),
  ])
}

/**
 * Draws the rules of a ranking or of grades: for ties, and for rankings with a mistake, which only methods with
 * rounds have.
 */
export function drawCountingRules(
  view: AnyQuestionView & { readonly question: CountedQuestion },
  isByLot: boolean,
): PageContent {
  const t = view.texts.decision
  const { method, tieOrder } = view.question
  return [
    drawTieFields(view, 'ties', ['lot'], isByLot ? 'lot' : 'answer-order', tieOrder),
    ['instant-runoff', 'stv', 'scottish-stv'].includes(method) &&
      drawChoice(view, 'mistakes', t.ranking, ['usual', ...MISTAKES], t.rankings),
  ]
}

/** Reads the rule for ties that `drawCountingRules` draws. */
export function takeCountedTies(
  form: SubmittedForm,
  number: number,
): Pick<CountedQuestion, 'lot' | 'tieOrder'> {
  const name = `ties-${number}`
  const chosen = form.text(name)
  if (chosen === 'lot' || chosen === 'answer-order') return { lot: chosen === 'lot' }
  const tieOrder = readTieOrder(form, name, number)
  return chosen === 'typed' || tieOrder.length > 0 ? { tieOrder } : {}
}

/** Reads the typed order for ties, without the answer that the clerk is removing from question `number`. */
function readTieOrder(form: SubmittedForm, name: string, number: number): readonly string[] {
  const [, removed = ''] = new RegExp(`^remove-(answer-${number}-\\d+)$`).exec(form.does) ?? []
  return linesOf(form.text(`${name}-order`)).filter((answer) => answer !== form.text(removed))
}

/** Reads the rule of a question. `rows` has the numbers that the question's answers have in the form. */
export function takeDecision(form: SubmittedForm, number: number, rows: readonly number[]): RuleFields {
  return present(readRule(form, number, rows))
}

function readRule(form: SubmittedForm, number: number, rows: readonly number[]): RuleFields {
  const text = (name: string): string => form.text(`${name}-${number}`)
  const answers = rows.map((row) => form.text(`answer-${number}-${row}`))
  const answerAt = (row: number): string | number | null => {
    const k = rows.indexOf(row)
    // While answers have the same text, such as none, only the index tells them apart.
    return countWhere(answers, (answer) => answer === answers[k]) > 1 ? k : (answers[k] ?? null)
  }
  const ticked = rows.filter((row) => form.isYes(`cannotWin-${number}-${row}`))
  const cannotWin = ticked.length === 0 ? undefined : ticked.map(answerAt)
  const seats = {
    seats: storedNumber(text('places')),
    cannotWin,
    ...readTies(form, `ties-${number}`, number),
  }

  switch (text('decides')) {
    case 'motion':
      return {
        motion: { for: answerAt(Number(text('for'))), against: answerAt(Number(text('against'))) },
        majority: BASES.flatMap((_, k) => takeShare(form, `majority-${number}-${k + 1}`) ?? []),
      }
    case 'seats':
      return { ...seats, majority: takeShare(form, `needs-${number}`) }
    case 'lists':
      return {
        ...seats,
        method: text('method'),
        threshold: takeShare(form, `threshold-${number}`),
        candidates: text('candidates') || undefined,
        unfilled: text('unfilled') || undefined,
      }
    case 'budget':
      return {
        budget: takeAmount(form, `budget-${number}`, number),
        currency: text('currency'),
        costs: rows.map((row) => takeAmount(form, `cost-${number}-${row}`, number)),
        cannotWin,
        tooCostly: text('tooCostly'),
        minimumVotes: storedNumber(text('minimumVotes')) || undefined,
        ...(text('ballot') === 'shares' && text('budgetTies') === 'open' && { ties: 'open' }),
        ...readTies(form, `budgetTies-${number}`, number),
        ...takeBudgetFields(
          form,
          number,
          rows.map((row) => [row, answerAt(row)]),
        ),
      }
    default:
      return {}
  }
}

function readTies(form: SubmittedForm, name: string, number: number): RuleFields {
  const ties = form.text(name)
  if (ties === 'typed') return { tieOrder: readTieOrder(form, name, number) }
  return ties === 'open' || ties === '' ? {} : { ties }
}
