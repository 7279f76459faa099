/** Draws the totals of the paper ballots, and the differences between two counts. */

import { votesText } from '../../../../client/format/index.ts'
import type { PaperTotals } from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import {
  type Html,
  type HtmlPart,
  html,
  listed,
  PAPER_DIFFERENCES_MAX,
  userText,
} from '../../../office/base/index.ts'
import {
  type CountingSheet,
  comparePaperTotals,
  labelParts,
  listPaperFigures,
  rowScale,
  type TotalsRow,
} from '../../../office/counting/index.ts'
import { putBlankLast } from '../../model/paper/double-entry.ts'
import { paragraph, stack, strong } from '../frame/components.ts'
import { formatOf } from '../frame/format.ts'

/** A row's label and its numbers. */
export type LabelledNumbers = readonly [label: HtmlPart, ...numbers: readonly HtmlPart[]]

/** Draws a table whose first column has the labels. */
export function numbersTable([first, ...columns]: LabelledNumbers, rows: readonly LabelledNumbers[]): Html {
  const heads = columns.map((name) => html`<th scope="col" class="number">${name}</th>`)
  const body = rows.map(([label, ...numbers]) => {
    const cells = numbers.map((number) => html`<td class="number">${number}</td>`)
    return html`<tr><th scope="row">${label}</th>${cells}</tr>`
  })
  return html`<table><thead><tr><th scope="col">${first}</th>${heads}</tr></thead>
<tbody>${stack(body)}</tbody></table>`
}

/** Draws the first differences as a table, and says how many more there are. */
export function differencesTable(
  texts: Texts,
  columns: LabelledNumbers,
  rows: readonly LabelledNumbers[],
): Html {
  const count = rows.length - PAPER_DIFFERENCES_MAX
  return stack([
    numbersTable(columns, rows.slice(0, PAPER_DIFFERENCES_MAX)),
    count > 0 && paragraph(texts.paperTotals.moreDifferences({ count })),
  ])
}

/** Returns the label of a row, preceded by the text of its question. */
export function rowLabel(texts: Texts, sheet: CountingSheet, row: TotalsRow): Html {
  const question = sheet.questions[row.question ?? -1]
  const label = listed(labelParts(sheet, row, texts.paperTotals))
  return question === undefined ? label : html`${userText(question.question)} ${label}`
}

function valueText(texts: Texts, value: bigint | undefined, scale: bigint | undefined): string {
  return value === undefined ? texts.paperTotals.notStated : votesText(value, scale, formatOf(texts))
}

/** Draws every figure of the totals, in the order in which clerks type them in. */
export function totalsHtml(texts: Texts, sheet: CountingSheet, totals: PaperTotals): Html {
  const t = texts.paperTotals
  const figures = putBlankLast(sheet, listPaperFigures(sheet, totals))
  const cellsOf = (question: number | undefined): readonly LabelledNumbers[] =>
    figures
      .filter((figure) => figure.question === question)
      .map((figure) => [
        listed(labelParts(sheet, figure, t)),
        valueText(texts, figure.value, rowScale(sheet, figure)),
      ])

  return stack([
    cellsOf(undefined).map(([label, value]) => paragraph(html`${label}: ${strong(value)}`)),
    sheet.questions.map(({ question }, i) => {
      const rows = cellsOf(i)
      return rows.length > 0 && numbersTable([userText(question), texts.voting.paper], rows)
    }),
  ])
}

/** Draws the figures in which the totals of the registrar `name` differ from this desk's. */
export function differencesHtml(
  texts: Texts,
  sheet: CountingSheet,
  own: PaperTotals,
  other: PaperTotals,
  name: string,
): Html {
  const t = texts.paperTotals
  const rows = comparePaperTotals(sheet, own, other).map(
    (row): LabelledNumbers => [
      rowLabel(texts, sheet, row),
      ...[row.value, row.other].map((value) => valueText(texts, value, rowScale(sheet, row))),
    ],
  )
  return stack([
    paragraph(t.otherTotals({ registrar: name })),
    differencesTable(texts, [texts.voting.paper, t.you, userText(name)], rows),
  ])
}
