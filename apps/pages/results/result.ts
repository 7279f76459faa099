/** Draws the result of an election or a poll: the turnout, and tables of votes with decorative bars. */
import {
  barPercent,
  type ElectionResult,
  type ResultRow,
  type ResultTurnout,
  rowCells,
  type VotesResult,
} from '../../../client/index.ts'
import { isForSeveral } from '../../../core/election/index.ts'
import { type Child, element, foreign } from '../parts/element.ts'
import { countPlace } from './counting/place.ts'
import { pairs, type Words } from './words.ts'

/**
 * Draws each question's result, either as a table or as an explanation of the count. Adds a note that says
 * which total the percentages are based on.
 */
export function resultTables(words: Words, result: ElectionResult): readonly Child[] {
  const { texts } = words
  const columns = result.columns.map((name, i) => ({
    heading: name === 'paper' ? texts.onPaper : texts[name],
    votesOf: (row: ResultRow) => rowCells(row)[i] ?? 0n,
  }))
  const tables = result.questions.map((one) =>
    one.kind === 'numbers' ? countPlace(words, one) : voteTable(words, one, columns, result.base?.votes),
  )
  return [...tables, shareNote(words, result)]
}

/** A column of votes. */
export interface Column {
  readonly heading: string
  readonly votesOf: (row: ResultRow) => bigint
}

/**
 * Draws the table of votes for one question. If `whole` is given, each row also shows its votes as a
 * percentage of `whole`.
 *
 * In a narrow window, `style.css` moves a row's numbers below the row's name. When CSS changes a table's
 * layout like this, some browsers no longer present it to screen readers as a table. The ARIA roles are
 * therefore set explicitly.
 */
export function voteTable(
  { texts, format }: Words,
  { question, rows }: VotesResult,
  columns: readonly Column[],
  whole?: bigint,
): HTMLElement {
  const cell = (heading: string, ...content: readonly Child[]): HTMLElement =>
    element('td', { class: 'number', role: 'cell', 'data-column': heading }, ...content)
  const lines = rows.map((row) =>
    element(
      'tr',
      { role: 'row' },
      element('th', { scope: 'row', role: 'rowheader' }, labelOf(row, texts.blank)),
      ...columns.map(({ heading, votesOf }) => cell(heading, format.number(votesOf(row)))),
      whole !== undefined && cell(texts.share, format.share(row.sum, whole), bar(row.sum, whole)),
    ),
  )
  const head = (name: string, kind?: string): HTMLElement =>
    element('th', { scope: 'col', role: 'columnheader', class: kind }, name)
  const names = [...columns.map(({ heading }) => heading), ...(whole === undefined ? [] : [texts.share])]
  const heads = [head(texts.answer), ...names.map((name) => head(name, 'number'))]
  return element(
    'table',
    { class: columns.length > 1 ? 'result wide' : 'result', role: 'table' },
    element('caption', {}, foreign(question.question)),
    element('thead', { role: 'rowgroup' }, element('tr', { role: 'row' }, ...heads)),
    element('tbody', { role: 'rowgroup' }, ...lines),
  )
}

/**
 * Returns a row's label. The name of a candidate list is bold, so that it stands out from the individual
 * candidates.
 */
function labelOf(row: ResultRow, blank: string): Child {
  if (row.kind === 'blank') return blank
  return row.kind === 'list' ? element('b', {}, foreign(row.name)) : foreign(row.name)
}

/**
 * Returns a note that says which total the percentages are based on. Returns undefined if no percentages are
 * shown.
 */
function shareNote({ texts }: Words, { base, questions }: ElectionResult): HTMLElement | undefined {
  if (base === undefined || questions.every(({ kind }) => kind === 'numbers')) return undefined
  const ofAll = questions.some(({ question }) => isForSeveral(question))
    ? texts.sharesOfSeveral
    : texts.shares
  const note = base.scope === 'all' ? ofAll : texts.sharesOfElectronic
  return element('p', {}, element('span', { class: 'quiet' }, note))
}

function bar(part: bigint, whole: bigint): HTMLElement {
  const filled = element('span')
  // The content security policy forbids `style` attributes, but allows scripts to set `style` properties.
  filled.style.inlineSize = `${barPercent(part, whole)}%`
  return element('span', { class: 'bar', 'aria-hidden': 'true' }, filled)
}

/**
 * Draws the turnout. Returns undefined if the network has not accepted the roll yet. `isOpened` says whether
 * voting has begun.
 */
export function turnoutTable(
  { texts, format }: Words,
  { roll, voters, ballots, cast }: ResultTurnout,
  isOpened: boolean,
): HTMLElement | undefined {
  if (roll === undefined) return undefined
  const withShare = (part: bigint): string =>
    part === 0n
      ? texts.nobody
      : texts.numberAndShare({ number: format.number(part), share: format.share(part, roll) })
  const { electronic, paper = 0n, sum } = voters
  const rows: (readonly [string, Child])[] = [[texts.voters, format.number(roll)]]
  if (isOpened)
    rows.push(
      [texts.voted, withShare(sum)],
      [texts.votedElectronically, paper > 0n && withShare(electronic)],
      [texts.votedOnPaper, paper > 0n && format.number(paper)],
      [texts.paperBallots, ballots.paper !== undefined && format.number(ballots.paper)],
      [texts.ballots, cast > electronic && format.number(cast)],
    )
  return pairs(rows)
}
