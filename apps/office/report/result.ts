/** Renders a result and its turnout as sections of a report. */

import { methodText } from '../../../client/counting/index.ts'
import {
  barPercent,
  type ElectionResult,
  type PaperFigures,
  type QuestionResult,
  type ResultRow,
  type ResultTurnout,
  rowCells,
} from '../../../client/index.ts'
import { type AnyQuestion, isForSeveral, isLists, isNumbers } from '../../../core/election/index.ts'
import { statedMethod } from '../../../core/election/internal.ts'
import { rangeValues } from '../../locales/index.ts'
import { ruleText } from '../drafts/preview.ts'
import { foreign, type Html, html } from '../html.ts'
import { countHtml } from './count.ts'
import { pair } from './figures.ts'
import { ENGLISH, type Words } from './words.ts'

/**
 * Renders each question's result as a table. A ranked or graded question gets an explanation of the count
 * instead. If there is no result yet, only the answers are listed.
 */
export function questionSection(result: ElectionResult, words: Words = ENGLISH): Html {
  const t = words.texts.result
  if (!result.isTallied) return html`${result.questions.map((one) => answersTable(one, words))}`
  const { questions, columns, base } = result
  const names = [...columns.map((column) => t[column]), ...(base === undefined ? [] : [t.share])]
  const heads = names.map((name) => html`<th scope="col" class="number">${name}</th>`)
  if (base !== undefined) heads.push(html`<td></td>`)
  const tables = questions.map((one) => {
    if (one.kind === 'numbers') return countHtml(one, words.counting)
    return table(
      one,
      heads,
      one.rows.map((row) => rowHtml(row, base?.votes, words)),
      words,
    )
  })
  const notes = questions.some(({ kind }) => kind === 'votes') ? notesOn(result, words) : []
  const note = notes.length === 0 ? undefined : html`<p class="note">${notes.join(' ')}</p>`
  return html`${tables}${note}`
}

function answersTable(one: QuestionResult, words: Words): Html {
  const labels =
    one.kind === 'numbers'
      ? one.question.answers.map(foreign)
      : one.rows.map((row) => labelHtml(row, words.texts.result.blank))
  return table(
    one,
    [],
    labels.map((label) => html`<tr><th scope="row">${label}</th></tr>`),
    words,
  )
}

function table(
  { question }: QuestionResult,
  heads: readonly Html[],
  rows: readonly Html[],
  words: Words,
): Html {
  const caption = html`${foreign(question.question)} <small>(${ruleOf(question, words)})</small>`
  return html`<table class="result"><caption>${caption}</caption>
      <thead><tr><th scope="col">${words.texts.result.answer}</th>${heads}</tr></thead><tbody>${rows}</tbody></table>`
}

/** Says what a voter may choose. English reports use the same sentence as the draft's preview. */
function ruleOf(question: AnyQuestion, words: Words): string {
  const { texts, results, counting } = words
  if (words === ENGLISH) return ruleText(question)
  if (isLists(question)) return texts.result.oneList
  if (!isNumbers(question))
    return results.rule({
      ...rangeValues(question.min, question.max),
      isBlankAllowed: question.blank === true,
    })
  const parts = [methodText(question, counting) ?? texts.result.noMethod]
  const stated = statedMethod(question)
  if (stated?.grades.length) parts.push(counting.texts.grades({ grades: counting.all(stated.grades) }))
  if (stated?.method === 'score') parts.push(texts.result.mostPoints({ most: stated.settings.most ?? 1 }))
  if (stated?.isBlankAllowed === false) parts.push(texts.result.noBlank)
  return parts.join('; ')
}

function rowHtml(row: ResultRow, whole: bigint | undefined, words: Words): Html {
  const numbers = rowCells(row).map((votes) => html`${words.format.number(votes)}`)
  if (row.paper !== undefined) numbers.push(html`<strong>${numbers.pop()}</strong>`)
  const cells = numbers.map((number) => html`<td class="number">${number}</td>`)
  const share = whole === undefined ? undefined : shareHtml(row.sum, whole, words)
  return html`<tr><th scope="row">${labelHtml(row, words.texts.result.blank)}</th>${cells}${share}</tr>`
}

/**
 * Returns the label for a row of a result table. The name of a party list is bold, so that it stands out from
 * the list's candidates.
 */
export function labelHtml(row: ResultRow, blank: string): Html {
  if (row.kind === 'blank') return html`${blank}`
  return row.kind === 'list' ? html`<strong>${foreign(row.name)}</strong>` : foreign(row.name)
}

function shareHtml(part: bigint, whole: bigint, { format }: Words): Html {
  const rectangle = html`<rect width="${barPercent(part, whole)}%" height="9"></rect>`
  const bar = html`<svg width="100%" height="9" aria-hidden="true">${rectangle}</svg>`
  return html`<td class="number">${format.share(part, whole)}</td><td class="bar">${bar}</td>`
}

/** Returns the notes that say which total the percentages refer to, and how paper ballots are included. */
function notesOn(
  { questions, columns, base, lacksPaperTotals }: ElectionResult,
  words: Words,
): readonly string[] {
  const t = words.texts.result
  const hasPaper = columns.includes('paper')
  const several = questions.some(({ question }) => isForSeveral(question))
  const notes: string[] = []
  if (base !== undefined)
    notes.push(t.shares({ base: hasPaper ? 'paper' : base.scope, isForSeveral: several }))
  if (hasPaper) notes.push(t.paperUnchecked)
  if (lacksPaperTotals) notes.push(t.paperMissing)
  return notes
}

/**
 * Renders the numbers of voters and ballots. `paper` is `unknown` if the report is made from an archive
 * alone.
 */
export function turnoutSection(
  turnout: ResultTurnout,
  paper: PaperFigures | 'unknown' | undefined,
  words: Words = ENGLISH,
): Html {
  const { roll, voters, cast, replaced, weights } = turnout
  const { number, share } = words.format
  const t = words.texts.turnout
  const withShare = (part: bigint): string =>
    roll === undefined ? number(part) : `${number(part)} (${share(part, roll)})`
  const rows: Html[] = []
  if (roll !== undefined) rows.push(pair(t.roll, number(roll)))
  if (paper !== 'unknown') rows.push(pair(t.voted, withShare(voters.sum)))
  if (paper !== undefined) rows.push(pair(t.electronically, withShare(voters.electronic)))
  rows.push(pair(t.cast, number(cast)), pair(t.replaced, number(replaced)))
  const hasPaper = typeof paper === 'object'
  if (hasPaper) rows.push(...paperRows(paper, words))
  if (weights !== undefined)
    rows.push(pair(t.weightOfAll, number(weights.roll)), pair(t.weightOfVoted, number(weights.voted)))
  return html`<table class="pairs"><tbody>${rows}</tbody></table>
    <p class="note">${t.note({ hasPaper })}</p>`
}

function paperRows({ struck, undecided, leftOut, totals }: PaperFigures, words: Words): readonly Html[] {
  const { number } = words.format
  const t = words.texts.turnout
  const rows = [pair(t.struck, number(struck)), pair(t.leftOut, number(leftOut))]
  if (undecided > 0) rows.push(pair(t.undecided, number(undecided)))
  if (totals === undefined) return [...rows, pair(t.paper, t.noTotals)]
  const ballots = number(totals.ballots)
  return [...rows, pair(t.paper, totals.ballots === struck ? ballots : t.mismatch({ ballots }))]
}
