/** Draws the differences between the totals that two people have typed. */

import type { Texts } from '../../../locales/compiled/desk.ts'
import { ALL_TEXTS } from '../../../locales/compiled/office-eager.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { type Html, type HtmlPart, html, listed, userText } from '../../../office/base/format/html.ts'
import { PAPER_DIFFERENCES_MAX } from '../../../office/base/limits.ts'
import {
  type CountingSheet,
  labelParts,
  type TotalsRow,
} from '../../../office/counting/paper/paper-figures.ts'
import { stack } from '../frame/components.ts'
import { drawMessage } from '../frame/errors.ts'
import { numbersTable } from '../frame/view.ts'

/** A row's label and its numbers. */
export type LabelledNumbers = readonly [label: HtmlPart, ...numbers: readonly HtmlPart[]]

/** Draws the first differences as a table, and says how many more there are. */
export function differencesTable(
  texts: Texts,
  columns: LabelledNumbers,
  rows: readonly LabelledNumbers[],
): Html {
  const count = rows.length - PAPER_DIFFERENCES_MAX
  return stack([
    numbersTable([columns, ...rows.slice(0, PAPER_DIFFERENCES_MAX)]),
    count > 0 && drawMessage(texts, say.totals.moreDifferences({ count })),
  ])
}

/** Returns the label of a row, preceded by the text of its question. */
export function rowLabel(texts: Texts, sheet: CountingSheet, row: TotalsRow): Html {
  const question = sheet.questions[row.question ?? -1]
  const label = listed(labelParts(sheet, row, ALL_TEXTS[texts.tag]))
  return question === undefined ? label : html`${userText(question.question)} ${label}`
}
