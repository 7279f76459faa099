/** Draws the table of a question's votes in layout 1. */
import { type ResultRow, rowCells, type VoteAmounts } from '../../../../../client/result/rows.ts'
import { openTieOf } from '../../../../../client/verdict/lots.ts'
import {
  answerRows,
  candidateRows,
  withdrawnAnswers,
  withdrawnCandidates,
} from '../../../../../client/verdict/rows.ts'
import { invalidVotes } from '../../../../../client/verdict/table.ts'
import type { DecidedElection, DecidedVotes } from '../../../../../client/verdict/types.ts'
import { abstentionsOf } from '../../../../../core/election/rules/base.ts'
import { compareVotes } from '../../../../../core/election/verdict/ties.ts'
import { sideOf } from './format.ts'
import { amountText, type Layout1Locale, weightText } from './locale.ts'
import { figuresHead, html, type Layout1Html, userText } from './markup.ts'
import { baseText } from './rules.ts'

interface Mark {
  readonly mark?: string
  readonly isWinner?: boolean
}

interface Row extends Mark {
  readonly kind: 'answer' | 'list' | 'candidate' | 'blank' | 'invalid'
  readonly name: string
  readonly votes: VoteAmounts
  /** Whether the row's votes are a part of the base, and so have a share. */
  readonly isInBase: boolean
  /** The number of the answer or list. Missing in other rows. */
  readonly answer?: number
}

interface Column {
  readonly heading: string
  readonly cell: (entry: Row) => string
}

const UNMARKED: Mark = {}

export function tableHtml(
  question: DecidedVotes,
  decision: DecidedElection,
  locale: Layout1Locale,
): Layout1Html {
  const columns = listColumns(question, decision, locale)
  const head = figuresHead(
    locale.verdict.columns.answer,
    columns.map(({ heading }) => heading),
  )
  const caption = html`<caption>${userText(question.question.question)}</caption>`
  const rows = listRows(question, locale).map((row) => rowHtml(row, columns))
  return html`<table class="votes">${caption}${head}<tbody>${rows}</tbody></table>`
}

function rowHtml(row: Row, columns: readonly Column[]): Layout1Html {
  const { kind, name, mark, isWinner } = row
  const label = [
    kind === 'blank' || kind === 'invalid' ? name : userText(name),
    mark && html` <span class="outcome">${mark}</span>`,
  ]
  const cells = columns.map(
    ({ heading, cell }) => html`<td class="number" data-column="${heading}">${cell(row)}</td>`,
  )
  return html`<tr class="is-${kind}${isWinner ? ' is-winner' : ''}"><th scope="row">${label}</th>${cells}</tr>`
}

function listRows(question: DecidedVotes, locale: Layout1Locale): readonly Row[] {
  const { verdict: t } = locale
  const { rule, shown, rows, invalid } = question
  const abstentions = abstentionsOf(rule, question.question)
  const entryOf = (row: ResultRow, mark: Mark, isInBase: boolean): Row => {
    return { kind: row.kind, name: row.kind === 'blank' ? t.blank : row.name, ...mark, votes: row, isInBase }
  }

  const entries: Row[] = []
  for (const [answer, row] of byVotes(answerRows(question))) {
    const isInBase = !abstentions.includes(answer) || shown.parts.includes('abstentions')
    entries.push({
      ...entryOf(row, answerMark(question, answer, row.sum, locale), isInBase),
      answer,
    })
    for (const [candidate, candidateRow] of byVotes(candidateRows(question, row)))
      entries.push(entryOf(candidateRow, candidateMark(question, answer, candidate, locale), false))
  }

  const blank = rows.find(({ kind }) => kind === 'blank')
  if (blank !== undefined) entries.push(entryOf(blank, UNMARKED, shown.parts.includes('blank')))
  if (invalid > 0n)
    entries.push({
      kind: 'invalid',
      name: t.invalid,
      votes: invalidVotes(question),
      isInBase: shown.parts.includes('invalid'),
    })
  return entries
}

/** Sorts rows by their votes, each with its number before sorting. */
function byVotes(rows: readonly ResultRow[]): readonly (readonly [number, ResultRow])[] {
  return [...rows.entries()].sort(([, a], [, b]) => compareVotes(a.sum, b.sum))
}

function answerMark(
  { rule, verdict, withdrawn }: DecidedVotes,
  answer: number,
  votes: bigint,
  { verdict: { marks } }: Layout1Locale,
): Mark {
  if (withdrawnAnswers(withdrawn).includes(answer)) return { mark: marks.withdrawn }
  if ('cannotWin' in rule && rule.cannotWin.includes(answer)) return { mark: marks.cannotWin }
  const others = openTieOf(verdict)?.answers.includes(answer) ? { mark: marks.tied } : UNMARKED

  switch (verdict.kind) {
    case 'motion':
      return { isWinner: verdict.status === 'carried' && rule.kind === 'motion' && rule.yes === answer }
    case 'seats':
      return verdict.elected.includes(answer) ? { mark: marks.elected, isWinner: true } : others
    case 'lists':
      return { ...others, isWinner: verdict.lists[answer]!.seats > 0 }
    case 'budget': {
      if (verdict.funded.includes(answer)) return { mark: marks.funded, isWinner: true }
      if (verdict.undecided.includes(answer)) return { mark: marks.undecided }
      const isTooCostly =
        rule.kind === 'budget' && votes >= (rule.minimumVotes ?? 1) && rule.costs[answer]! > verdict.left
      return isTooCostly ? { mark: marks.tooCostly, ...others } : others
    }
    default:
      return UNMARKED
  }
}

function candidateMark(
  { verdict, withdrawn }: DecidedVotes,
  list: number,
  candidate: number,
  { verdict: { marks }, format }: Layout1Locale,
): Mark {
  if (withdrawnCandidates(withdrawn, list).includes(candidate)) return { mark: marks.withdrawn }
  if (verdict.kind !== 'lists') return UNMARKED
  const { elected, substitutes } = verdict.lists[list]!
  if (elected.includes(candidate)) return { mark: marks.elected, isWinner: true }
  const place = substitutes.indexOf(candidate)
  return place < 0 ? UNMARKED : { mark: marks.substitute({ number: format.number(place + 1) }) }
}

function listColumns(
  question: DecidedVotes,
  decision: DecidedElection,
  locale: Layout1Locale,
): readonly Column[] {
  const { verdict: t, format } = locale
  const { rule, verdict, base } = question
  const columns = decision.columns.map(
    (name, i): Column => ({
      heading: t.columns[name],
      cell: ({ votes }) => weightText(rowCells(votes)[i]!, locale),
    }),
  )

  if (base !== undefined && base.votes > 0n)
    columns.push({
      heading: t.columns.share,
      cell: ({ votes, isInBase }) => (isInBase ? shareText(votes.sum, base.votes, question, locale) : ''),
    })
  if (rule.kind === 'budget')
    columns.push(
      answerColumn(t.columns.cost, (answer) =>
        rule.cannotWin?.includes(answer) ? '' : amountText(rule.costs[answer]!, rule, locale),
      ),
    )
  if (verdict.kind === 'lists')
    columns.push(answerColumn(t.columns.seats, (answer) => format.number(verdict.lists[answer]!.seats)))
  return columns
}

function answerColumn(heading: string, cell: (answer: number) => string): Column {
  return { heading, cell: ({ answer }) => (answer === undefined ? '' : cell(answer)) }
}

/** Writes a share. If it equals the rule's majority, it says so, because 66.7% looks like more than 2/3. */
function shareText(
  part: bigint,
  whole: bigint,
  { shown: { majority } }: DecidedVotes,
  { verdict: t, format }: Layout1Locale,
): string {
  if (majority === undefined) return format.share(part, whole)
  const isRounded = (1000n * part) % whole !== 0n
  return isRounded && sideOf(part, whole, majority) === 0
    ? t.exactly({ fraction: format.fraction(majority) })
    : format.share(part, whole, [majority])
}

/** Returns the sentences that name the base of the shares. */
export function tableNotes(
  { question, base }: DecidedVotes,
  decision: DecidedElection,
  locale: Layout1Locale,
): readonly string[] {
  const { verdict: t } = locale
  const notes = decision.lacksPaperTotals ? [t.onlyElectronic] : []
  if (base !== undefined && base.votes > 0n) {
    notes.push(t.base({ of: baseText(base, locale), total: weightText(base.votes, locale) }))
    if (!('type' in question) && question.max > 1 && base.name !== 'lists') notes.push(t.several)
  }
  if (decision.turnout.weights !== undefined) notes.push(t.byWeight)
  return notes
}
