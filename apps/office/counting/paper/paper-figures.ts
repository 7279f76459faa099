/** Lists the single figures of paper totals, so that commands and desk show and compare the same ones. */

import { votesText } from '../../../../client/format/votes.ts'
import type { Member } from '../../../../client/group/member.ts'
import { sumBigInts, sumOf } from '../../../../core/base/collections.ts'
import { collect, sortBy, sortDescending } from '../../../../core/base/lists.ts'
import type { BudgetQuestion } from '../../../../core/election/budgets/project-votes.ts'
import { statedMethod } from '../../../../core/election/numbers/stated-method.ts'
import {
  type AnyQuestion,
  isLists,
  isNumbers,
  type NumbersQuestion,
} from '../../../../core/election/question-types.ts'
import { choiceCount, choiceNames } from '../../../../core/election/setup/questions.ts'
import type { Counts } from '../../../../core/election/types.ts'
import {
  budgetsOf,
  findBudgetExcess,
  toProjectPoints,
  toStoredPoints,
} from '../../../../core/ledger/paper/budget-totals.ts'
import { needsDetails } from '../../../../core/ledger/paper/paper-totals.ts'
import { unbalancedQuestion } from '../../../../core/ledger/record/paper-details.ts'
import { pilesOf } from '../../../../core/ledger/record/piles.ts'
import type { ElectionRecord, PaperPile, PaperTotals } from '../../../../core/ledger/types.ts'
import type { Texts } from '../../../locales/compiled/office.ts'
import { say } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { oneLine } from '../../base/format/text.ts'
import { statedScale } from '../../importing/voters/scale.ts'
import { type BallotKind, KINDS } from '../ballots/kinds.ts'
import { describeExcess, numberProjects, projectsInPile, sumPiles } from './paper-projects.ts'

/** A question as clerks count it. The answers of a budget are its numbered projects, unless its ballots are packed. */
export type SheetQuestion<Q = AnyQuestion> = Q & { readonly budget?: BudgetQuestion | undefined }

/** Says which figures the paper totals of an election have. */
export interface CountingSheet {
  readonly questions: readonly SheetQuestion[]
  /** Whether the totals have invalid ballots, rankings and grades. */
  readonly hasDetails: boolean
  readonly isWeighted: boolean
  readonly weightScale?: bigint | undefined
}

/** Returns the figures that registrars are asked for. */
export function sheetOf({ record }: Pick<Member, 'record'>): CountingSheet {
  const budgets = budgetsOf(record)
  return {
    questions: record.draft.questions.map((question, i) => {
      const budget = budgets[i]
      if (!budget || isLists(question)) return question
      return { ...question, budget, ...(!isNumbers(question) && { answers: numberProjects(budget) }) }
    }),
    hasDetails: needsDetails(record) || record.draft.questions.some(isNumbers),
    isWeighted: record.roll?.isWeighted === true,
    weightScale: statedScale(record),
  }
}

/** Returns the scale of a row's number. Numbers of ballots have none. */
export function rowScale({ weightScale }: CountingSheet, { kind }: TotalsRow): bigint | undefined {
  return kind === 'ballots' || kind === 'sealed' || kind === 'pile' ? undefined : weightScale
}

/** One number of the totals. `question` and `choice` count from 0, as in the election's result. */
export type TotalsRow = { readonly key: string } & (
  | { readonly kind: 'ballots' | 'weight' | 'sealed'; readonly question?: undefined }
  | { readonly kind: 'votes'; readonly question: number; readonly choice: number }
  | { readonly kind: 'invalid'; readonly question: number }
  | { readonly kind: 'pile'; readonly question: number; readonly numbers: readonly number[] }
)

/** Returns the rows of a sheet in their order, with a row for each of the given piles of each question. */
export function listTotalsRows(
  { questions, hasDetails, isWeighted }: CountingSheet,
  piles: readonly (readonly PaperPile[])[] = [],
): readonly TotalsRow[] {
  const rows: TotalsRow[] = [{ key: 'ballots', kind: 'ballots' }]
  if (hasDetails && isWeighted) rows.push({ key: 'weight', kind: 'weight' })
  for (const [question, asked] of questions.entries()) {
    for (let choice = 0; choice < choiceCount(asked); choice++)
      rows.push({ key: `votes-${question + 1}-${choice + 1}`, kind: 'votes', question, choice })
    for (const { numbers } of sortDescending(piles[question] ?? [], ({ count }) => count))
      rows.push({ key: pileKey(question, numbers), kind: 'pile', question, numbers })
    if (hasDetails) rows.push({ key: `invalid-${question + 1}`, kind: 'invalid', question })
  }
  return rows
}

/** Returns the rows of the ballots that these totals leave sealed. No clerk types them. */
function listSealedRows({ isWeighted }: CountingSheet, ...all: readonly PaperTotals[]): readonly TotalsRow[] {
  const rows = [
    { key: 'sealed', kind: 'sealed' },
    { key: 'sealed-weight', kind: 'weight' },
  ] as const
  return all.some(({ sealed }) => sealed) ? rows.slice(0, isWeighted ? 2 : 1) : []
}

function pileKey(question: number, numbers: readonly number[]): string {
  return `pile-${question + 1}-${numbers.join()}`
}

/** A row with its value, which is undefined if the totals lack it. */
export type PaperFigure = TotalsRow & { readonly value: bigint | undefined }

/** Returns every figure that a registrar signs with these totals. */
export function listPaperFigures(sheet: CountingSheet, totals: PaperTotals): readonly PaperFigure[] {
  const { details } = totals
  const valueAt = indexTotals(sheet, totals)
  const rows = listTotalsRows({ ...sheet, hasDetails: details !== undefined }, details?.numbers)
  return [...rows, ...listSealedRows(sheet, totals)].map((row) => ({ ...row, value: valueAt(row) }))
}

/** Builds totals from the number of each row, by its key, and from the piles of each ranked or graded question. */
export function buildTotals(
  sheet: CountingSheet,
  figures: Readonly<Record<string, number>>,
  pilesAt: (question: NumbersQuestion, index: number) => readonly PaperPile[],
): PaperTotals {
  const { questions } = sheet
  const rows = listTotalsRows(sheet)
  const valuesOf = (kind: TotalsRow['kind']): readonly (readonly bigint[])[] =>
    questions.map((_, i) =>
      rows.filter((row) => row.kind === kind && row.question === i).map(({ key }) => BigInt(figures[key]!)),
    )
  const totals = { ballots: figures.ballots!, counts: valuesOf('votes') }
  if (!sheet.hasDetails) return totals

  const numbers = questions.map((question, i) => (isNumbers(question) ? pilesAt(question, i) : []))
  const details = {
    weight: BigInt(figures.weight ?? totals.ballots),
    invalid: valuesOf('invalid').flat(),
    numbers,
  }
  return toStoredPoints(
    questions.map(({ budget }) => budget),
    { ...totals, details },
  )
}

/** A figure of one count, and the different value of another. */
export type FigureDifference = PaperFigure & { readonly other: bigint | undefined }

/** Returns the figures in which two totals differ. */
export function comparePaperTotals(
  sheet: CountingSheet,
  own: PaperTotals,
  other: PaperTotals,
): readonly FigureDifference[] {
  const details = collect([own, other], (totals) => totals.details)
  const piles = sheet.questions.map((_, i) => pilesOf(collect(details, ({ numbers }) => numbers[i])))
  const ownAt = indexTotals(sheet, own)
  const otherAt = indexTotals(sheet, other)
  return listTotalsRows({ ...sheet, hasDetails: details.length > 0 }, piles)
    .concat(listSealedRows(sheet, own, other))
    .map((row) => ({ ...row, value: ownAt(row), other: otherAt(row) }))
    .filter((row) => row.value !== row.other)
}

/** Returns the votes in the order of a result, with the projects of each budget in place of its encoded answers. */
export function shownPaperCounts(record: ElectionRecord, totals: PaperTotals): Counts {
  const budgets = budgetsOf(record)
  return toProjectPoints(budgets, totals).counts.map((row, i) => {
    const budget = budgets[i]
    if (!budget || !isNumbers(budget.question)) return row
    return sumPiles(budget, totals.details?.numbers[i] ?? []).slice(budget.rule.ballot!.blank ? 0 : 1)
  })
}

function indexTotals(
  { questions }: CountingSheet,
  totals: PaperTotals,
): (row: TotalsRow) => bigint | undefined {
  const { ballots, counts, details, sealed } = toProjectPoints(
    questions.map(({ budget }) => budget),
    totals,
  )
  const piles = new Map(
    details?.numbers.flatMap((row, question) =>
      row.map(({ numbers, count }) => [pileKey(question, numbers), count] as const),
    ),
  )

  return (row) => {
    switch (row.kind) {
      case 'ballots':
        return BigInt(ballots)
      case 'weight':
        return row.key === 'weight' ? details?.weight : (sealed?.weight ?? 0n)
      case 'sealed':
        return BigInt(sealed?.ballots ?? 0)
      case 'votes':
        return counts[row.question]?.[row.choice]
      case 'invalid':
        return details?.invalid[row.question]
      case 'pile':
        return details && BigInt(piles.get(row.key) ?? 0)
    }
  }
}

/** Returns the label of a row, without its question. A pile has one part for each answer that it marks. */
export function labelParts({ questions }: CountingSheet, row: TotalsRow, texts: Texts): readonly string[] {
  const words = texts.totals.rows
  if (row.question === undefined) return [words[row.kind]]

  const question = questions[row.question]!
  if (row.kind === 'votes') return [choiceLabels(question, words.blank)[row.choice]!]
  if (row.kind === 'pile') return pileParts(question as NumbersQuestion, row.numbers, texts)
  const ballot = question.budget?.rule.ballot
  const canBeEmpty = ballot
    ? ballot.blank
    : isNumbers(question) || (!isLists(question) && (question.blank || question.min === 0))
  return [canBeEmpty ? words.invalid : words.emptyOrInvalid]
}

/** Returns the names of a question's choices. A candidate's list follows her name, which need not be unique. */
export function choiceLabels(question: AnyQuestion, blank: string): readonly string[] {
  if (!isLists(question)) return choiceNames(question, blank)
  return question.answers.flatMap(([list = '', ...names]) => [
    list,
    ...names.map((name) => `${name} (${list})`),
  ])
}

/** Returns the meaning of a question's numbers; undefined if it states no known method. */
export function kindOf(question: NumbersQuestion): BallotKind | undefined {
  const stated = statedMethod(question)
  return stated && KINDS[stated.method]
}

/** Describes the ballots of a pile. Those of a budget have the numbers of their projects. */
export function pileParts(
  question: SheetQuestion<NumbersQuestion>,
  numbers: readonly number[],
  texts: Texts,
): readonly string[] {
  const { blank, invalid } = texts.totals.rows
  if (!question.budget) return ballotParts(question, numbers, blank)
  const projects = projectsInPile(question.budget, numbers)
  return [
    projects?.length ? texts.paperBudgets.pile({ numbers: projects.join(' ') }) : projects ? blank : invalid,
  ]
}

/** Describes a ballot by the answers' names, such as `1. Ben` and `2. Ada`, or `Ada: Good`. */
export function ballotParts(
  question: NumbersQuestion,
  numbers: readonly number[],
  blank: string,
): readonly string[] {
  const marked = question.answers
    .map((name, i) => ({ name, number: numbers[i]! }))
    .filter(({ number }) => number > 0)
  if (marked.length === 0) return [blank]

  if (kindOf(question) === 'places')
    return sortBy(marked, ({ number }) => number).map(({ name, number }) => `${number}. ${name}`)

  const grades = statedMethod(question)?.grades ?? []
  return marked.map(({ name, number }) => `${name}: ${grades[number - 1] ?? number}`)
}

/** Returns the number of ballots in these piles. */
export function countPiledBallots(piles: readonly PaperPile[]): number {
  return sumOf(piles, ({ count }) => count)
}

/** Names the figures of the first question that does not add up. `hasPiles` is false if the rankings are left out. */
export function findImbalance(
  record: ElectionRecord,
  totals: PaperTotals,
  hasPiles = true,
): Problem | undefined {
  const { details } = totals
  if (!details) return undefined
  const { questions } = record.draft
  const { weight, numbers } = details
  const invalid = questions.map((asked, i) => (isNumbers(asked) && !hasPiles ? weight : details.invalid[i]!))
  const budgets = budgetsOf(record)
  const typed = toProjectPoints(budgets, totals)
  const excess = findBudgetExcess(budgets, typed)
  const index =
    excess?.question ?? unbalancedQuestion(questions, { ...totals, details: { weight, invalid, numbers } })
  if (index === undefined) return undefined

  const asked = questions[index]!
  const scale = statedScale(record)
  const text = (votes: bigint | number): string => votesText(votes, scale)
  const row = typed.counts[index]!
  const terms = isNumbers(asked)
    ? [countPiledBallots(numbers[index]!)]
    : budgets[index]
      ? [sumBigInts(row)]
      : row
  const votes = terms.map(text).join(isLists(asked) ? ', ' : ' + ')
  const figures = { votes, invalid: text(invalid[index]!), whole: text(weight) }
  const words = excess ? describeExcess(budgets[index]!, excess, scale) : say.totals.imbalance(figures)
  const message: Problem['message'] = (t) => `${oneLine(asked.question)} ${words(t)}`
  return { code: 'unbalanced', field: ['counts', index], message }
}

/** Puts rows into the order of a ballot. In a result, the blank votes of a question come before its answers. */
export function putBlankLast<Row extends TotalsRow>(
  { questions }: CountingSheet,
  rows: readonly Row[],
): Row[] {
  const rank = (row: TotalsRow): number => {
    const question = questions[row.question ?? -1]
    const isBlank =
      row.kind === 'votes' && row.choice === 0 && question && 'blank' in question && question.blank
    return row.kind === 'invalid' ? 2 : isBlank ? 1 : 0
  }
  return rows.toSorted((a, b) => (a.question ?? -1) - (b.question ?? -1) || rank(a) - rank(b))
}
