/** Writes the figures of paper totals in English, for a registrar who is about to sign them. */

import { votesText } from '../../../../client/format/index.ts'
import { isNumbers } from '../../../../core/election/index.ts'
import type { PaperTotals } from '../../../../core/ledger/index.ts'
import { oneLine } from '../../base/format/text.ts'
import {
  type CountingSheet,
  labelParts,
  listPaperFigures,
  type PaperFigure,
  type RowLabels,
  rowScale,
  type TotalsRow,
} from '../../counting/ballots/paper-figures.ts'

const WORDS: RowLabels = {
  ballots: 'paper ballots',
  weight: 'their total weight',
  blank: '(blank)',
  invalid: '(invalid)',
  emptyOrInvalid: '(empty or invalid)',
}

export function figureText(sheet: CountingSheet, figure: PaperFigure): string {
  const label = oneLine(labelParts(sheet, figure, WORDS).join(', '))
  const { kind, value } = figure
  return kind === 'pile' && value !== undefined
    ? `${value} x ${label}`
    : `${label}: ${valueText(sheet, figure, value)}`
}

export function valueText(sheet: CountingSheet, row: TotalsRow, value: bigint | undefined): string {
  return value === undefined ? 'missing' : votesText(value, rowScale(sheet, row))
}

/** Writes totals with a line for each figure. */
export function countLines(sheet: CountingSheet, totals: PaperTotals): readonly string[] {
  const figures = listPaperFigures(sheet, totals)
  const weight = figures
    .filter(({ kind }) => kind === 'weight')
    .map((figure) => `  ${figureText(sheet, figure)}`)
  const questions = sheet.questions.flatMap((question, i) => [
    `  ${oneLine(question.question)}`,
    ...figures.filter((figure) => figure.question === i).map((figure) => `    ${figureText(sheet, figure)}`),
    ...(isNumbers(question) && totals.details === undefined ? ['    not part of this count'] : []),
  ])
  return [...weight, ...questions]
}
