/**
 * The form fields that say what a question's votes decide. The form has the fields of all kinds of rule, and
 * the style sheet shows those of the chosen kind. The draft keeps only these.
 */

import { countWhere, includesAny, without } from '../../../../core/base/lists.ts'
import { MISTAKES } from '../../../../core/election/counting/preferences.ts'
import { APPORTIONMENTS, BASES } from '../../../../core/election/rules/keywords.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { RULE } from '../../../office/importing/drafts/schema.ts'
import { listAmounts } from '../../../office/importing/tables/amounts.ts'
import { type CountedQuestion, fieldsIn, linesOf, type RuleFields, textIn } from '../../store/draft.ts'
import { type SubmittedForm, withFields } from '../forms.ts'
import { block, type PageContent, remark } from '../frame/components.ts'
import { button, choices, field } from '../frame/fields.ts'
import { toOptions } from '../frame/patterns.ts'
import {
  BY_VOTES,
  drawBallotKind,
  drawRareBudgetFields,
  listLimitAmounts,
  takeBudgetFields,
} from './budget-fields.ts'
import { type FieldReader, readerAt } from './numbered.ts'
import { numbersIn } from './order.ts'
import { AMOUNT, MONEY, onlyFor, type QuestionFormView, SHORT_TEXT, takeAmount } from './rule-parts.ts'
import { drawShareFields, type ShareField, takeShare } from './share-fields.ts'

const DECISIONS = ['none', 'motion', 'seats', 'lists', 'budget'] as const
type Decision = (typeof DECISIONS)[number]

/** The rules under which answers compete. */
const CONTESTS: readonly Decision[] = ['seats', 'lists', 'budget']

/** Draws the field for the cost of answer `k`. */
export function drawCostField({ texts, question, draw }: QuestionFormView, k: number): Html {
  const { answers, costs } = question
  const cost = fieldsIn(costs)[Array.isArray(costs) ? k : answers[k]!]
  return onlyFor(['budget'], draw.item(k).input('cost', texts.decision.cost({ number: k + 1 }), cost, MONEY))
}

/** Draws the box that keeps answer `k` from winning, once the question has such an answer. */
export function drawCannotWin({ texts, question, draw }: QuestionFormView, k: number): PageContent {
  const { cannotWin, answers } = question
  if (cannotWin === undefined) return undefined
  const isTicked = includesAny([k, answers[k]], [cannotWin].flat() as (number | string)[])
  return onlyFor(
    CONTESTS,
    draw.item(k).box('cannotWin', texts.decision.cannotWin({ number: k + 1 }), isTicked),
  )
}

/** Draws the button that adds "Abstain", unless the question has an answer that cannot win. */
export function drawAbstainButton({ texts, question, draw }: QuestionFormView): PageContent {
  const label = texts.decision.addAbstain({ name: texts.meeting.abstain })
  return question.cannotWin === undefined && onlyFor(CONTESTS, button(label, draw.nameOf('abstain'), 'plain'))
}

/** Adds the fields of the answer "Abstain" to a form, if the clerk has pressed that button. */
export function addAbstention(form: SubmittedForm, { meeting: { abstain } }: Texts): SubmittedForm {
  const [, number] = /^abstain-(\d+)$/.exec(form.does) ?? []
  if (number === undefined) return form

  const read = readerAt(form, number)
  const rows = numbersIn(form, read.nameOf('answer'))
  const answer = read.row(rows.find((row) => read.row(row).text('answer') === abstain) ?? rows.length + 1)
  // A party list needs a candidate.
  const candidate = answer.row(1)
  return withFields(form, {
    [answer.nameOf('answer')]: abstain,
    [answer.nameOf('cannotWin')]: 'yes',
    [candidate.nameOf('answer')]: candidate.text('answer') || abstain,
  })
}

/** Draws the fields that each rule needs. */
export function drawDecisionFields(view: QuestionFormView): PageContent {
  const { texts, question, draw } = view
  const t = texts.decision
  const { seats, max, method, budget, currency } = question
  return [
    draw.error('cannotWin'),
    onlyFor(['motion'], drawMajorities(view)[0]),
    onlyFor(['seats', 'lists'], draw.input('places', texts.draft.counted.seats, seats ?? max, AMOUNT)),
    onlyFor(['lists'], draw.select('method', t.method, toOptions(APPORTIONMENTS, t.methods), method)),
    onlyFor(
      ['budget'],
      [
        draw.input('budget', t.budget, budget, { hint: t.budgetHint, ...MONEY }),
        draw.input('currency', t.currency, currency, { hint: t.currencyHint, ...SHORT_TEXT }),
        'budget' in question && drawBallotKind(view),
      ],
    ),
  ]
}

/** Asks once what the amounts with two meanings, such as 12.500, are. No answer is chosen at first. */
export function drawAmountsQuestion({ texts, question, draw, errors }: QuestionFormView): PageContent {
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
  const name = draw.nameOf('amounts')
  return onlyFor(['budget'], choices({ name, legend: t.question({ text }), hint: t.hint, options }, errors))
}

/** Draws the choice of another rule, and the fields that most clerks leave unchanged. */
export function drawRareDecisionFields(view: QuestionFormView): PageContent {
  const { texts, question, draw, errors, hasLists } = view
  const t = texts.decision
  const { parties } = texts.editor
  const decision = 'method' in question ? 'lists' : (DECISIONS.find((kind) => kind in question) ?? 'none')
  const drawShare = (kind: ShareField['kind'], key: 'needs' | 'threshold', written: unknown): Html =>
    drawShareFields(texts, { kind, name: draw.nameOf(key), label: t[key], written, hasSeats: true }, errors)
  const drawChoice = (
    key: 'candidates' | 'unfilled' | 'tooCostly',
    label: string,
    words: Readonly<Record<string, string>>,
  ): Html => draw.select(key, label, toOptions<string>(RULE[key].unwrap().options, words), question[key])

  const ofLists = [
    drawShare('threshold', 'threshold', question.threshold),
    hasLists && [
      drawChoice('candidates', parties.who, parties.candidates),
      drawChoice('unfilled', parties.rest, parties.unfilled),
    ],
  ]
  const tooCostly = drawChoice('tooCostly', t.tooCostly, t.fundings)
  const ofBudget = [
    'budget' in question ? onlyFor(BY_VOTES, tooCostly) : tooCostly,
    draw.input('minimumVotes', t.minimumVotes, question.minimumVotes, AMOUNT),
    'budget' in question && drawRareBudgetFields(view),
    drawTieFields(view, 'budgetTies', ['open', 'cheaper-first'], question.ties),
  ]
  return [
    draw.select(
      'decides',
      t.decides,
      toOptions(hasLists ? ['none', 'lists'] : DECISIONS, t.decisions),
      decision,
    ),
    onlyFor(['motion'], [drawSides(view), remark(t.abstentions), drawMajorities(view).slice(1)]),
    onlyFor(
      ['seats'],
      drawShare('optionalMajority', 'needs', decision === 'seats' ? question.majority : undefined),
    ),
    onlyFor(['lists'], ofLists),
    onlyFor(['seats', 'lists'], drawTieFields(view, 'ties', ['open'], question.ties)),
    onlyFor(['budget'], ofBudget),
  ]
}

/** Draws the answers for and against a motion. By default, these are the first two. */
function drawSides({ texts, question: { answers, motion }, draw }: QuestionFormView): PageContent {
  const options = answers.map((_, k) => ({ value: `${k + 1}`, text: texts.draft.answer({ number: k + 1 }) }))
  const lists = (['for', 'against'] as const).map((key, i) => {
    const side = fieldsIn(motion)[key]
    const index = motion === undefined ? i : answers.findIndex((answer, k) => side === answer || side === k)
    const offered = index < 0 ? [{ value: '', text: '–' }, ...options] : options
    return block({}, draw.select(key, texts.decision[key], offered, index + 1))
  })
  return block({ class: 'sides' }, lists)
}

/** The form of any question, also of a ranking or of grades. */
type AnyQuestionView = Omit<QuestionFormView, 'question' | 'hasLists'> & {
  readonly question: { readonly tieOrder?: unknown }
}
type TieRule = keyof Texts['decision']['tieRules']

function drawMajorities({ texts, question, draw, errors }: QuestionFormView): readonly Html[] {
  const t = texts.decision
  const [first, second, ...more] = 'motion' in question ? [question.majority].flat() : []
  return [first, second, ...more].map((written, k) => {
    const kind = k === 0 ? 'majority' : 'optionalMajority'
    const label = k === 0 ? t.majority : t.furtherMajority
    return drawShareFields(texts, { kind, name: draw.item(k).nameOf('majority'), label, written }, errors)
  })
}

/** Draws the rule for ties, with these `rules` before the usual ones, and the field for a typed order. */
function drawTieFields(
  { texts: { decision: t }, question: { tieOrder }, draw, errors }: AnyQuestionView,
  key: string,
  rules: readonly TieRule[],
  rule: unknown,
): Html {
  const name = `${draw.nameOf(key)}-order`
  const value = [tieOrder].flat().map(textIn).join('\n')
  const options = toOptions([...rules, 'answer-order', 'typed'], t.tieRules)

  return block({ class: 'optional' }, [
    draw.select(key, t.ties, options, tieOrder === undefined ? rule : 'typed'),
    block(
      { class: 'if-typed' },
      field({ name, label: t.tieOrder, hint: t.tieOrderHint, value, lines: 4 }, errors),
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
  const { method, mistakes } = view.question
  return [
    drawTieFields(view, 'ties', ['lot'], isByLot ? 'lot' : 'answer-order'),
    ['instant-runoff', 'stv', 'scottish-stv'].includes(method) &&
      view.draw.select('mistakes', t.ranking, toOptions(['usual', ...MISTAKES], t.rankings), mistakes),
  ]
}

/** Reads the rule for ties that `drawCountingRules` draws. */
export function takeCountedTies(read: FieldReader): Pick<CountedQuestion, 'lot' | 'tieOrder'> {
  const chosen = read.text('ties')
  if (chosen === 'lot' || chosen === 'answer-order') return { lot: chosen === 'lot' }
  const tieOrder = readTieOrder(read, 'ties')
  return chosen === 'typed' || tieOrder.length > 0 ? { tieOrder } : {}
}

/** Reads the typed order for ties, without the answer that the clerk is removing from the question. */
function readTieOrder({ form, position, nameOf }: FieldReader, key: string): readonly string[] {
  const [, removed = ''] = new RegExp(`^remove-(answer-${position}-\\d+)$`).exec(form.does) ?? []
  return without(linesOf(form.text(`${nameOf(key)}-order`)), [form.text(removed)])
}

/** Reads the rule of a question. `rows` has the numbers that the question's answers have in the form. */
export function takeDecision(read: FieldReader, rows: readonly number[]): RuleFields {
  const { form, text, nameOf } = read
  const answers = rows.map((row) => read.row(row).text('answer'))
  const answerAt = (row: number): string | number | null => {
    const k = rows.indexOf(row)
    // While answers have the same text, such as none, only the index tells them apart.
    return countWhere(answers, (answer) => answer === answers[k]) > 1 ? k : (answers[k] ?? null)
  }
  const readTies = (key: string): RuleFields => {
    const ties = text(key)
    if (ties === 'typed') return { tieOrder: readTieOrder(read, key) }
    return ties === 'open' || ties === '' ? {} : { ties }
  }
  const ticked = rows.filter((row) => read.row(row).isYes('cannotWin'))
  const cannotWin = ticked.length === 0 ? undefined : ticked.map(answerAt)
  const seats = { seats: read.number('places'), cannotWin, ...readTies('ties') }

  switch (text('decides')) {
    case 'motion':
      return {
        motion: { for: answerAt(Number(text('for'))), against: answerAt(Number(text('against'))) },
        majority: BASES.flatMap((_, k) => takeShare(form, read.row(k + 1).nameOf('majority')) ?? []),
      }
    case 'seats':
      return { ...seats, majority: takeShare(form, nameOf('needs')) }
    case 'lists':
      return {
        ...seats,
        method: text('method'),
        threshold: takeShare(form, nameOf('threshold')),
        candidates: text('candidates') || undefined,
        unfilled: text('unfilled') || undefined,
      }
    case 'budget':
      return {
        budget: takeAmount(read, text('budget')),
        currency: text('currency'),
        costs: rows.map((row) => takeAmount(read, read.row(row).text('cost'))),
        cannotWin,
        tooCostly: text('tooCostly'),
        minimumVotes: read.number('minimumVotes') || undefined,
        ...(text('ballot') === 'shares' && text('budgetTies') === 'open' && { ties: 'open' }),
        ...readTies('budgetTies'),
        ...takeBudgetFields(
          read,
          rows.map((row) => [row, answerAt(row)]),
        ),
      }
    default:
      return {}
  }
}
