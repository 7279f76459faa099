/** Draws a result and its turnout as sections of a report. */
import {
  barPercent,
  type ElectionResult,
  type PaperFigures,
  type QuestionResult,
  type ResultRow,
  type ResultTurnout,
  rowCells,
  type VoteColumn,
} from '../../../client/index.ts'
import { isForSeveral } from '../../../core/election/index.ts'
import { ruleText } from '../drafts/preview.ts'
import { foreign, type Html, html } from '../html.ts'
import { countHtml } from './count.ts'
import { pair } from './figures.ts'
import { FORMAT } from './style.ts'

const BLANK = 'Blank'
const HEADINGS: Readonly<Record<VoteColumn, string>> = {
  votes: 'Votes',
  weightedVotes: 'Votes by weight',
  electronic: 'Electronic',
  paper: 'On paper',
  sum: 'Sum',
}

/** Draws a table or an explained count for each question. Before the tally, it only lists the answers. */
export function questionSection(result: ElectionResult): Html {
  if (!result.isTallied) return html`${result.questions.map(answersTable)}`
  const { questions, columns, base } = result
  const names = [...columns.map((column) => HEADINGS[column]), ...(base === undefined ? [] : ['Share'])]
  const heads = names.map((name) => html`<th scope="col" class="number">${name}</th>`)
  if (base !== undefined) heads.push(html`<td></td>`)
  const tables = questions.map((one) => {
    if (one.kind === 'numbers') return countHtml(one)
    return table(
      one,
      heads,
      one.rows.map((row) => rowHtml(row, base?.votes)),
    )
  })
  const notes = questions.some(({ kind }) => kind === 'votes') ? notesOn(result) : []
  const note = notes.length === 0 ? undefined : html`<p class="note">${notes.join(' ')}</p>`
  return html`${tables}${note}`
}

function answersTable(one: QuestionResult): Html {
  const labels =
    one.kind === 'numbers' ? one.question.answers.map(foreign) : one.rows.map((row) => labelHtml(row, BLANK))
  return table(
    one,
    [],
    labels.map((label) => html`<tr><th scope="row">${label}</th></tr>`),
  )
}

function table({ question }: QuestionResult, heads: readonly Html[], rows: readonly Html[]): Html {
  const caption = html`${foreign(question.question)} <small>(${ruleText(question)})</small>`
  return html`<table class="result"><caption>${caption}</caption>
      <thead><tr><th scope="col">Answer</th>${heads}</tr></thead><tbody>${rows}</tbody></table>`
}

function rowHtml(row: ResultRow, whole: bigint | undefined): Html {
  const numbers = rowCells(row).map((votes) => html`${FORMAT.number(votes)}`)
  if (row.paper !== undefined) numbers.push(html`<strong>${numbers.pop()}</strong>`)
  const cells = numbers.map((number) => html`<td class="number">${number}</td>`)
  const share = whole === undefined ? undefined : shareHtml(row.sum, whole)
  return html`<tr><th scope="row">${labelHtml(row, BLANK)}</th>${cells}${share}</tr>`
}

/** Writes the name of a row. A list is bold, to stand out from its candidates. */
export function labelHtml(row: ResultRow, blank: string): Html {
  if (row.kind === 'blank') return html`${blank}`
  return row.kind === 'list' ? html`<strong>${foreign(row.name)}</strong>` : foreign(row.name)
}

function shareHtml(part: bigint, whole: bigint): Html {
  const rectangle = html`<rect width="${barPercent(part, whole)}%" height="9"></rect>`
  const bar = html`<svg width="100%" height="9" aria-hidden="true">${rectangle}</svg>`
  return html`<td class="number">${FORMAT.share(part, whole)}</td><td class="bar">${bar}</td>`
}

/** Returns the sentences that name the base of the shares, and say how paper ballots are included. */
function notesOn({ questions, columns, base, lacksPaperTotals }: ElectionResult): readonly string[] {
  const hasPaper = columns.includes('paper')
  const notes: string[] = []
  if (base !== undefined) {
    const voters = base.scope === 'all' ? 'all who voted' : 'all who voted electronically'
    const whole = hasPaper ? 'all electronic ballots that count and all paper ballots' : voters
    const several = questions.some(({ question }) => isForSeveral(question))
      ? '; where several answers could be chosen, they may add up to more than 100%'
      : ''
    notes.push(`Shares are of ${whole}${several}.`)
  }
  if (hasPaper)
    notes.push('People counted the paper ballots; the checks of the electronic votes do not cover them.')
  if (lacksPaperTotals)
    notes.push('The votes on paper are missing, because the registrars have not agreed on their totals.')
  return notes
}

/** Draws the numbers of voters and ballots. `paper` is `unknown` for a report that has only an archive. */
export function turnoutSection(turnout: ResultTurnout, paper: PaperFigures | 'unknown' | undefined): Html {
  const { roll, voters, cast, replaced, weights } = turnout
  const withShare = (part: bigint): string =>
    roll === undefined ? FORMAT.number(part) : `${FORMAT.number(part)} (${FORMAT.share(part, roll)})`
  const rows: Html[] = []
  if (roll !== undefined) rows.push(figure('Voters on the roll', roll))
  if (paper !== 'unknown') rows.push(pair('Voters who voted', withShare(voters.sum)))
  if (paper !== undefined) rows.push(pair('Voters who voted electronically', withShare(voters.electronic)))
  rows.push(
    figure('Ballots cast', cast),
    figure('Ballots replaced by a later one of the same voter', replaced),
  )
  const hasPaper = typeof paper === 'object'
  if (hasPaper) rows.push(...paperRows(paper))
  if (weights !== undefined)
    rows.push(
      figure('Weight of all voters', weights.roll),
      figure('Weight of those who voted', weights.voted),
    )
  const unless = hasPaper ? ', unless they voted on paper' : ''
  const note = `Everybody on the roll could vote again until the end; the last ballot of each voter counts${unless}.`
  return html`<table class="pairs"><tbody>${rows}</tbody></table>
    <p class="note">${note}</p>`
}

function paperRows({ struck, undecided, leftOut, totals }: PaperFigures): readonly Html[] {
  const rows = [figure('Voters struck off, having voted on paper', struck)]
  if (undecided > 0)
    rows.push(figure('Voters named by too few registrars, so that their electronic ballots count', undecided))
  rows.push(figure('Ballots that they had cast before, which do not count', leftOut))
  if (totals === undefined)
    return [...rows, pair('Paper ballots', 'no totals yet that enough registrars agree on')]
  const warning = totals.ballots === struck ? '' : ': NOT as many as voters struck off'
  return [...rows, pair('Paper ballots', FORMAT.number(totals.ballots) + warning)]
}

function figure(name: string, value: number | bigint): Html {
  return pair(name, FORMAT.number(value))
}
