/** Draws the result of an election or a poll: as tables on a page, as a workbook, and as a public notice. */

import { type CountWords, explainResult, winnerLines } from '../../../client/counting/index.ts'
import {
  type Amounts,
  type ElectionResult,
  type Figures,
  inChoiceOrder,
  lacksPaperTotals,
  type QuestionResult,
  type ResultTurnout,
  resultModel,
  rowCells,
  rowName,
  type VotesResult,
} from '../../../client/index.ts'
import type { Texts } from '../../locales/compiled/desk.ts'
import { foreign, type Html, html } from '../../office/html.ts'
import { partsHtml } from '../../office/report/count.ts'
import { labelHtml } from '../../office/report/result.ts'
import { workbook } from '../../office/spreadsheet.ts'
import { formatOf } from '../format.ts'
import { facts } from '../frame/components.ts'
import { countWords } from './counted.ts'

type TableRow = readonly [name: string | Html, ...cells: readonly string[]]

/**
 * Draws a result table in the style of the observers' page. In a narrow window, the numbers appear below
 * their row's name.
 */
function table(
  caption: string | Html,
  first: string,
  columns: readonly string[],
  rows: readonly TableRow[],
): Html {
  const layout = columns.length > 1 ? 'result wide' : 'result'
  const heads = columns.map((name) => html`<th scope="col" class="number">${name}</th>`)
  const cell = (text: string, i: number): Html =>
    html`<td class="number" data-column="${columns[i]}">${text}</td>`
  const body = rows.map(([name, ...cells]) => html`<tr><th scope="row">${name}</th>${cells.map(cell)}</tr>`)
  return html`<table class="${layout}"><caption>${caption}</caption>
<thead><tr><th scope="col">${first}</th>${heads}</tr></thead>
<tbody>${body}</tbody></table>
`
}

/** Draws each question's result, as a table or as an explanation of the counting, and then the turnout. */
export async function resultHtml(texts: Texts, figures: Figures): Promise<Html> {
  const result = resultModel(figures)
  const words = await countWords(texts)
  const questions = result.questions.map((one) => {
    if (one.kind === 'votes') return votesTable(texts, one, result)
    return html`<h2>${foreign(one.question.question)}</h2>${partsHtml(explainResult(one, words))}`
  })
  return html`${questions}\n${turnoutHtml(texts, result.turnout)}`
}

function votesTable(texts: Texts, { question, rows }: VotesResult, { columns, base }: ElectionResult): Html {
  const t = texts.afterwards.result
  const format = formatOf(texts)
  const headings = [...columns.map((column) => t[column]), ...(base === undefined ? [] : [t.share])]
  const lines = rows.map((row): TableRow => {
    const numbers = rowCells(row).map((votes) => format.number(votes))
    const share = base === undefined ? [] : [format.share(row.sum, base.votes)]
    return [labelHtml(row, texts.paperTotals.blank), ...numbers, ...share]
  })
  return table(foreign(question.question), t.answer, headings, lines)
}

function turnoutHtml(texts: Texts, turnout: ResultTurnout): Html {
  const t = texts.afterwards.result
  const { number } = formatOf(texts)
  const people = peopleOf(texts, turnout)
  const ofRoll = [
    [t.voters, number(turnout.roll ?? 0)],
    [t.turnout, turnoutShare(texts, turnout)],
  ] as const
  if (turnout.voters.paper === undefined)
    return facts([...people.map(([name, { sum }]) => [name, number(sum)] as const), ...ofRoll])
  const rows = people.map(([name, { electronic, paper, sum }]): TableRow => {
    return [name, number(electronic), paper === undefined ? '–' : number(paper), number(sum)]
  })
  return html`${table(t.turnout, t.people, [t.electronic, t.paper, t.sum], rows)}\n${facts(ofRoll)}`
}

/**
 * Returns two labelled rows for the turnout table: the number of ballots, and the number of people who voted.
 */
function peopleOf(texts: Texts, { ballots, voters }: ResultTurnout): readonly (readonly [string, Amounts])[] {
  const t = texts.afterwards.result
  return [
    [t.ballots, ballots],
    [t.voted, voters],
  ]
}

function turnoutShare(texts: Texts, { voters, roll = 0 }: ResultTurnout): string {
  return formatOf(texts).share(voters.sum, roll)
}

/** Returns a warning if the result does not include the paper ballots. */
function paperNotes(texts: Texts, figures: Figures): readonly string[] {
  return lacksPaperTotals(figures) ? [texts.afterwards.result.noticeWithoutPaper] : []
}

/**
 * Returns the result as an .xlsx file. `notes` are warnings about missing votes, and come last in the sheet.
 */
export async function resultTable(
  texts: Texts,
  figures: Figures,
  notes: readonly string[] = paperNotes(texts, figures),
): Promise<Uint8Array> {
  const t = texts.afterwards.result
  const { questions, turnout } = resultModel(figures)
  const words = await countWords(texts)
  const cells = ({ electronic, paper, sum }: Amounts): readonly (string | number)[] => [
    Number(electronic),
    paper === undefined ? '' : Number(paper),
    Number(sum),
  ]
  const votes = questions.flatMap((one) => {
    const { question } = one.question
    if (one.kind === 'numbers')
      return winnerLines(explainResult(one, words)).map((line) => [question, line, '', '', ''])
    return inChoiceOrder(one.rows).map((row) => [
      question,
      rowName(row, texts.paperTotals.blank),
      ...cells(row),
    ])
  })
  return workbook(
    [t.question, t.answer, t.electronic, t.paper, t.sum],
    [
      ...votes,
      ...peopleOf(texts, turnout).map(([name, amounts]) => ['', name, ...cells(amounts)]),
      ['', t.voters, '', '', turnout.roll ?? 0],
      ['', t.turnout, '', '', turnoutShare(texts, turnout)],
      ...notes.map((note) => [note, '', '', '', '']),
    ],
  )
}

/**
 * Returns a short text for the notice board and newspapers. `page` is the address of the voters' page; the
 * text links to the observers' page on the same site.
 */
export async function noticeText(
  texts: Texts,
  figures: Figures,
  ended: string,
  page?: string,
): Promise<string> {
  const t = texts.afterwards.result
  const { number } = formatOf(texts)
  const { questions, base, turnout } = resultModel(figures)
  const words = await countWords(texts)
  const paragraphs = questions.map((one) => {
    const lines = noticeLines(texts, words, one, base?.votes)
    return [one.question.question, ...lines.map((line) => `  ${line}`)].join('\n')
  })
  const people = t.noticeTurnout({
    voted: number(turnout.voters.sum),
    voters: number(turnout.roll ?? 0),
    share: turnoutShare(texts, turnout),
  })
  return [
    t.noticeBegin({ election: figures.name, ended }),
    ...paperNotes(texts, figures),
    ...paragraphs,
    people,
    t.noticeEnd,
    ...(page === undefined ? [] : [t.noticeRecount({ address: new URL('results.html', page).href })]),
  ].join('\n\n')
}

/**
 * Returns the lines of the public notice for one question. A question with rankings or grades gets its
 * winners, and any other question gets the votes for each answer. Candidates are indented below their list.
 */
function noticeLines(texts: Texts, words: CountWords, one: QuestionResult, whole = 0n): readonly string[] {
  if (one.kind === 'numbers') return winnerLines(explainResult(one, words))
  const format = formatOf(texts)
  return one.rows.map((row) => {
    const margin = row.kind === 'candidate' ? '  ' : ''
    const share = whole === 0n ? '' : ` (${format.share(row.sum, whole)})`
    return `${margin}${rowName(row, texts.paperTotals.blank)}: ${format.number(row.sum)}${share}`
  })
}
