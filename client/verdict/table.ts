/** Builds the table of a question's votes, with its shares, bars and marks. */

import { abstentionsOf } from '../../core/election/rules/base.ts'
import { compareVotes } from '../../core/election/verdict/ties.ts'
import { sideOf } from '../format/shares.ts'
import { amountsOf, barPercent, type ResultRow, rowCells, rowName, type VoteAmounts } from '../result/rows.ts'
import { answerNames, baseText } from '../rules/lines.ts'
import { costText } from '../rules/money.ts'
import { weightText } from '../rules/texts.ts'
import { openTieOf } from './lots.ts'
import { buildProjectsTable, type NamedBudget, votesHeading } from './projects.ts'
import { answerRows, candidateRows, withdrawnAnswers, withdrawnCandidates } from './rows.ts'
import type { VerdictLocale } from './texts.ts'
import type { DecidedElection, DecidedVotes } from './types.ts'
import type { VotesRow, VotesTable } from './view-types.ts'

/** A row is no winner unless its mark says so. */
type Mark = Partial<Pick<VotesRow, 'mark' | 'isWinner'>>

/** A row whose numbers are not written yet. */
interface UnformattedRow extends Omit<VotesRow, 'cells' | 'bar'> {
  readonly votes: VoteAmounts
  /** Whether the row's votes are a part of the base, and so have a share. */
  readonly isInBase: boolean
  /** The number of the answer or list. Missing in other rows. */
  readonly answer?: number
}

interface Column {
  readonly heading: string
  readonly cell: (entry: UnformattedRow) => string
}

/** Builds the table of one of a decision's questions. */
export function buildVotesTable(
  question: DecidedVotes,
  decision: DecidedElection,
  locale: VerdictLocale,
): VotesTable {
  const { verdict: t } = locale
  const { rule, verdict } = question
  if (rule.kind === 'budget' && verdict.kind === 'budget')
    return buildBudgetTable(
      { rule, names: answerNames(question.question), verdict },
      question,
      decision,
      locale,
    )

  const columns = listColumns(question, decision, locale)
  const whole = question.base?.votes ?? 0n
  const needed = whole === 0n ? [] : neededVotes(question)
  const scale = needed.reduce((max, votes) => (votes > max ? votes : max), whole)

  const rows = listRows(question, locale).map((entry) => {
    const { votes, isInBase, answer: _, ...row } = entry
    const cells = columns.map(({ cell }) => cell(entry))
    return { ...row, cells, ...(isInBase && whole > 0n && { bar: measureBar(votes.sum, needed, scale) }) }
  })

  return {
    ...(rule.kind === 'budget' && { isBudget: true }),
    heading: t.columns.answer,
    columns: columns.map(({ heading }) => heading),
    rows,
    lines: needed.map((votes) => ({
      percent: barPercent(votes, scale),
      label: t.line({ needed: weightText(votes, locale) }),
    })),
    notes: listNotes(question, decision, locale),
  }
}

/** Adds the columns of paper votes, and the rows of blank and invalid ballots, to the table of projects. */
function buildBudgetTable(
  budget: NamedBudget,
  question: DecidedVotes,
  decision: DecidedElection,
  locale: VerdictLocale,
): VotesTable {
  const columns = listColumns(question, decision, locale).slice(0, decision.columns.length)
  const entries = listRows(question, locale)
  const cellsOf = (entry: UnformattedRow): readonly string[] => columns.map(({ cell }) => cell(entry))
  const table = buildProjectsTable(budget, locale, {
    headings: columns.map(({ heading }) => heading),
    cellsOf: (project) => cellsOf(entries.find(({ answer }) => answer === project)!),
  })

  const others = entries
    .filter(({ answer }) => answer === undefined)
    .map((entry): VotesRow => {
      const cells = cellsOf(entry)
      return {
        kind: entry.kind,
        name: entry.name,
        isWinner: false,
        cells: table.columns.map((_, i) => cells[i] ?? ''),
      }
    })
  const { base: _, ...withoutShares } = question
  return {
    ...table,
    rows: [...table.rows, ...others],
    notes: [...table.notes, ...listNotes(withoutShares, decision, locale)],
  }
}

/** Minimum distance in percent between a line and a bar that misses it, so that the reader sees the gap. */
const VISIBLE_GAP = 0.5

function measureBar(votes: bigint, needed: readonly bigint[], scale: bigint): number {
  const missed = needed.filter((line) => votes < line)
  const ends = missed.map((line) => Math.max(0, barPercent(line, scale) - VISIBLE_GAP))
  return Math.min(100, barPercent(votes, scale), ...ends)
}

function neededVotes({ verdict }: DecidedVotes): readonly bigint[] {
  return 'hurdles' in verdict ? verdict.hurdles.map(({ needed }) => needed) : []
}

function listRows(question: DecidedVotes, locale: VerdictLocale): readonly UnformattedRow[] {
  const { verdict: t } = locale
  const { rule, shown, rows, invalid } = question
  const abstentions = abstentionsOf(rule, question.question)
  const entryOf = (row: ResultRow, mark: Mark, isInBase: boolean): UnformattedRow => {
    return { kind: row.kind, name: rowName(row, t.blank), isWinner: false, ...mark, votes: row, isInBase }
  }

  const entries: UnformattedRow[] = []
  for (const [answer, row] of sortByVotes(answerRows(question))) {
    const isInBase = !abstentions.includes(answer) || shown.parts.includes('abstentions')
    entries.push({
      ...entryOf(row, answerMark(question, answer, locale), isInBase),
      answer,
    })
    for (const [candidate, candidateRow] of sortByVotes(candidateRows(question, row)))
      entries.push(entryOf(candidateRow, candidateMark(question, answer, candidate, locale), false))
  }

  const blank = rows.find(({ kind }) => kind === 'blank')
  if (blank !== undefined) entries.push(entryOf(blank, {}, shown.parts.includes('blank')))
  if (invalid > 0n)
    entries.push({
      kind: 'invalid',
      name: t.invalid,
      isWinner: false,
      votes: invalidVotes(question),
      isInBase: shown.parts.includes('invalid'),
    })
  return entries
}

/** Splits the invalid ballots. Only packed ones can be electronic. */
export function invalidVotes({ invalid, faulty }: DecidedVotes): VoteAmounts {
  if (faulty === undefined) return amountsOf(0, invalid)
  return faulty.paper === undefined ? faulty : amountsOf(faulty.electronic, invalid - faulty.electronic)
}

/** Sorts rows by their votes, each with its number before sorting. */
function sortByVotes(rows: readonly ResultRow[]): readonly (readonly [number, ResultRow])[] {
  return [...rows.entries()].sort(([, a], [, b]) => compareVotes(a.sum, b.sum))
}

function answerMark(
  { rule, verdict, withdrawn }: DecidedVotes,
  answer: number,
  { verdict: { marks } }: VerdictLocale,
): Mark {
  if (withdrawnAnswers(withdrawn).includes(answer)) return { mark: marks.withdrawn }
  if ('cannotWin' in rule && rule.cannotWin.includes(answer)) return { mark: marks.cannotWin }

  const others = openTieOf(verdict)?.answers.includes(answer) ? { mark: marks.tied } : {}
  switch (verdict.kind) {
    case 'motion':
      return { isWinner: verdict.status === 'carried' && rule.kind === 'motion' && rule.yes === answer }
    case 'seats':
      return verdict.elected.includes(answer) ? { mark: marks.elected, isWinner: true } : others
    case 'lists':
      return { ...others, isWinner: verdict.lists[answer]!.seats > 0 }
    default:
      return {}
  }
}

function candidateMark(
  { verdict, withdrawn }: DecidedVotes,
  list: number,
  candidate: number,
  { verdict: { marks }, format }: VerdictLocale,
): Mark {
  if (withdrawnCandidates(withdrawn, list).includes(candidate)) return { mark: marks.withdrawn }
  if (verdict.kind !== 'lists') return {}
  const { elected, substitutes } = verdict.lists[list]!
  if (elected.includes(candidate)) return { mark: marks.elected, isWinner: true }
  const index = substitutes.indexOf(candidate)
  return index < 0 ? {} : { mark: marks.substitute({ number: format.number(index + 1) }) }
}

function listColumns(
  question: DecidedVotes,
  decision: DecidedElection,
  locale: VerdictLocale,
): readonly Column[] {
  const { verdict: t, format } = locale
  const { rule, verdict, base } = question
  const columns = decision.columns.map(
    (name, i): Column => ({
      heading: rule.kind === 'budget' && name === 'votes' ? votesHeading(rule, locale) : t.columns[name],
      cell: ({ votes }) => weightText(rowCells(votes)[i]!, locale),
    }),
  )

  if (base !== undefined && base.votes > 0n)
    columns.push({
      heading: t.columns.share,
      cell: ({ votes, isInBase }) => (isInBase ? shareText(votes.sum, base.votes, question, locale) : ''),
    })
  if (rule.kind === 'budget')
    columns.push(answerColumn(t.columns.cost, (answer) => costText(answer, rule, locale) ?? ''))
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
  { verdict: t, format }: VerdictLocale,
): string {
  if (majority === undefined) return format.share(part, whole)
  const isRounded = (1000n * part) % whole !== 0n
  return isRounded && sideOf(part, whole, majority) === 0
    ? t.exactly({ fraction: format.fraction(majority) })
    : format.share(part, whole, [majority])
}

function listNotes(
  { question, base }: DecidedVotes,
  decision: DecidedElection,
  locale: VerdictLocale,
): readonly string[] {
  const { verdict: t } = locale
  const notes = decision.mayLackPaper || decision.lacksPaperTotals ? [t.onlyElectronic] : []
  if (base !== undefined && base.votes > 0n) {
    notes.push(t.base({ of: baseText(base, locale), total: weightText(base.votes, locale) }))
    if (!('type' in question) && question.max > 1 && base.name !== 'lists') notes.push(t.several)
  }
  if (decision.turnout.weights !== undefined) notes.push(t.byWeight)
  return notes
}
