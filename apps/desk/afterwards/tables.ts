/**
 * The result of an election, or of several groups, for people: as tables on a page, as a workbook, and as a
 * text for the notice board.
 */

import { allVoters, allVotes, type Figures, wholeOf } from '../../../client/index.ts'
import { choiceNames, isNumbers } from '../../../core/election/index.ts'
import type { ElectionRecord, PaperTotals } from '../../../core/ledger/index.ts'
import type { Texts } from '../../locales/compiled/desk.ts'
import { foreign, type Html, html } from '../../office/html.ts'
import { partsHtml } from '../../office/report/count.ts'
import { lacksPaperTotals } from '../../office/report/figures.ts'
import { workbook } from '../../office/spreadsheet.ts'
import { attributesOf, facts } from '../frame/parts.ts'
import { explained, winnerLines } from './counted.ts'
import { numberText, shareText } from './numbers.ts'

/**
 * An answer, or the blank vote, with its votes. `paper` is missing if no totals of paper ballots are agreed.
 */
interface Line {
  readonly answer: string
  readonly electronic: bigint
  readonly paper?: bigint
  readonly sum: bigint
}

interface Outcome {
  readonly question: string
  readonly lines: readonly Line[]
}

function outcomesOf(texts: Texts, figures: Figures): readonly Outcome[] {
  const { questions, result = [], paper } = figures
  const sums = allVotes(figures) ?? []
  return questions.map((question, i) => ({
    question: question.question,
    lines: choiceNames(question, texts.afterwards.totals.blank).map((answer, k) => ({
      answer,
      electronic: result[i]?.[k] ?? 0n,
      ...(paper?.totals && { paper: paper.totals.counts[i]?.[k] ?? 0n }),
      sum: sums[i]?.[k] ?? 0n,
    })),
  }))
}

/**
 * Ballots and voters: electronic, on paper, and both. Leaves out electronic ballots of voters who are struck
 * off.
 */
function peopleOf(texts: Texts, { ballots, voted, paper }: Figures): readonly Line[] {
  const t = texts.afterwards.result
  const line = (answer: string, electronic: number, onPaper: number | undefined): Line => ({
    answer,
    electronic: BigInt(electronic),
    ...(onPaper !== undefined && { paper: BigInt(onPaper) }),
    sum: BigInt(electronic + (onPaper ?? 0)),
  })
  const electronic = ballots - (paper?.leftOut ?? 0)
  return [line(t.ballots, electronic, paper?.totals?.ballots), line(t.voted, voted, paper?.struck)]
}

/** A table as on the observers' page: in a narrow window, the numbers stand below their names. */
function table(
  caption: string | Html,
  first: string,
  columns: readonly string[],
  rows: readonly (readonly [name: string | Html, ...cells: readonly string[]])[],
): Html {
  const head = (name: string, kind?: string): Html =>
    html`<th scope="col"${kind && attributesOf({ class: kind })}>${name}</th>`
  const cell = (text: string, i: number): Html =>
    html`<td class="number" data-column="${columns[i]}">${text}</td>`
  return html`<table class="result${columns.length > 1 ? ' wide' : ''}"><caption>${caption}</caption>
<thead><tr>${head(first)}${columns.map((name) => head(name, 'number'))}</tr></thead>
<tbody>${rows.map(([name, ...cells]) => html`<tr><th scope="row">${name}</th>${cells.map(cell)}</tr>`)}</tbody></table>
`
}

/** A table for each question, then the turnout. */
export async function resultHtml(texts: Texts, figures: Figures): Promise<Html> {
  const t = texts.afterwards.result
  const counts = await explained(texts, figures)
  const { roll, paper } = figures
  const whole = wholeOf(figures)
  const cells = (line: Line, withPaper: boolean): readonly string[] =>
    (withPaper ? [line.electronic, line.paper, line.sum] : [line.sum]).map((value) =>
      value === undefined ? '–' : numberText(texts, value),
    )
  const heads = (withPaper: boolean): readonly string[] =>
    withPaper ? [t.electronic, t.paper, t.sum] : [t.votes]
  const hasVotes = paper?.totals !== undefined
  const questions = outcomesOf(texts, figures).map(({ question, lines }, i) => {
    const parts = counts.get(i)
    if (parts !== undefined) return html`<h2>${foreign(question)}</h2>${partsHtml(parts)}`
    return table(
      foreign(question),
      t.answer,
      [...heads(hasVotes), ...(whole === undefined ? [] : [t.share])],
      lines.map((line) => {
        const share = whole === undefined ? [] : [shareText(texts, line.sum, whole)]
        return [foreign(line.answer), ...cells(line, hasVotes), ...share]
      }),
    )
  })
  const people = peopleOf(texts, figures).map((line) => [line.answer, ...cells(line, true)] as const)
  return html`${questions}
${paper === undefined ? undefined : table(t.turnout, t.people, heads(true), people)}
${facts([
  ...(paper === undefined
    ? peopleOf(texts, figures).map(({ answer, sum }) => [answer, numberText(texts, sum)] as const)
    : []),
  [t.voters, numberText(texts, roll?.voters ?? 0)],
  [t.turnout, turnoutText(texts, figures)],
])}`
}

/** The totals of the paper ballots alone. */
export function totalsHtml(texts: Texts, { draft }: ElectionRecord, { ballots, counts }: PaperTotals): Html {
  const t = texts.afterwards
  // Rankings and grades on paper are counted apart.
  const added = [...draft.questions.entries()].filter(([, question]) => !isNumbers(question))
  const tables = added.map(([i, question]) =>
    table(
      foreign(question.question),
      t.result.answer,
      [t.result.paper],
      choiceNames(question, t.totals.blank).map((answer, k) => [
        foreign(answer),
        numberText(texts, counts[i]?.[k] ?? 0n),
      ]),
    ),
  )
  return html`<p>${t.totals.ballots}: <strong>${numberText(texts, ballots)}</strong></p>${tables}`
}

function turnoutText(texts: Texts, figures: Figures): string {
  return shareText(texts, allVoters(figures), figures.roll?.voters ?? 0)
}

/** Says that the votes on paper are missing, if they are. */
function paperNotes(texts: Texts, figures: Figures): readonly string[] {
  return lacksPaperTotals(figures) ? [texts.afterwards.result.noticeWithoutPaper] : []
}

/** Returns the same as an .xlsx file. `notes` say what the result lacks. */
export async function resultTable(
  texts: Texts,
  figures: Figures,
  notes: readonly string[] = paperNotes(texts, figures),
): Promise<Uint8Array> {
  const t = texts.afterwards.result
  const counts = await explained(texts, figures)
  const row = (question: string, { answer, electronic, paper, sum }: Line): readonly (string | number)[] => [
    question,
    answer,
    Number(electronic),
    paper === undefined ? '' : Number(paper),
    Number(sum),
  ]
  return workbook(
    [t.question, t.answer, t.electronic, t.paper, t.sum],
    [
      ...outcomesOf(texts, figures).flatMap(({ question, lines }, i) => [
        ...winnerLines(counts.get(i) ?? []).map((line) => [question, line, '', '', '']),
        ...lines.map((line) => row(question, line)),
      ]),
      ...peopleOf(texts, figures).map((line) => row('', line)),
      ['', t.voters, '', '', figures.roll?.voters ?? 0],
      ['', t.turnout, '', '', turnoutText(texts, figures)],
      ...notes.map((note) => [note, '', '', '', '']),
    ],
  )
}

/**
 * A short text for the notice board and newspapers. `page` is the address of the voters' page, beside which
 * is the observers' page.
 */
export async function noticeText(
  texts: Texts,
  figures: Figures,
  ended: string,
  page?: string,
): Promise<string> {
  const counts = await explained(texts, figures)
  const t = texts.afterwards.result
  const whole = wholeOf(figures)
  const { roll } = figures
  const questions = outcomesOf(texts, figures).map(({ question, lines }, i) =>
    [
      question,
      ...winnerLines(counts.get(i) ?? []).map((line) => `  ${line}`),
      ...lines.map(({ answer, sum }) => {
        const share = whole === undefined ? '' : shareText(texts, sum, whole)
        return `  ${answer}: ${numberText(texts, sum)}${share === '' ? '' : ` (${share})`}`
      }),
    ].join('\n'),
  )
  const people = t.noticeTurnout({
    voted: numberText(texts, allVoters(figures)),
    voters: numberText(texts, roll?.voters ?? 0),
    share: turnoutText(texts, figures),
  })
  return [
    t.noticeBegin({ election: figures.name, ended }),
    ...paperNotes(texts, figures),
    ...questions,
    people,
    t.noticeEnd,
    ...(page === undefined ? [] : [t.noticeRecount({ address: new URL('results.html', page).href })]),
  ].join('\n\n')
}
