/** Draws a result as a sheet that people read, in the language of its view. */
import type { CountPart } from '../../../../client/counting/parts.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { paymentsText } from '../../../../client/verdict/projects.ts'
import type { QuestionView, ResultView, VotesTable } from '../../../../client/verdict/view-types.ts'
import { compact } from '../../../../core/base/lists.ts'
import type { CoverSheet, SheetRow } from '../../base/files/spreadsheet.ts'

const GAP: SheetRow = { cells: [] }

/**
 * Returns the sheet `name`: the title, each question with its verdict and votes, and the turnout. Without
 * rules it comes last, because programs expect the table of such an election on the first sheet.
 */
export function resultSheet(name: string, figures: ElectionFigures, view: ResultView): CoverSheet {
  const lines = [...view.turnout, ...view.finality]
  const rows = [bold(figures.name), GAP, ...view.questions.flatMap(questionRows), ...lines.map(sentence)]
  return { name, rows, isLast: figures.rules === undefined }
}

function questionRows({
  question,
  headline,
  reasons,
  table,
  details,
  rule,
}: QuestionView): readonly SheetRow[] {
  return [
    bold(question),
    ...headline.map((line) => bold(line)),
    ...reasons.map(sentence),
    ...(table === undefined ? [] : votesRows(table)),
    ...details.flatMap(partRows),
    ...rule.map(sentence),
    GAP,
  ]
}

function votesRows({ heading, columns, rows, notes }: VotesTable): readonly SheetRow[] {
  return [
    bold(heading, ...columns),
    ...rows.map((row) => {
      const { kind, name, cells, mark = '', reason } = row
      const why = compact([reason, paymentsText(row)])
      return { cells: [kind === 'candidate' ? `    ${name}` : name, ...cells.map(figure), mark, ...why] }
    }),
    ...notes.map(sentence),
  ]
}

/** Returns the rows of a text or a table. Pictures only repeat the tables. */
function partRows(part: CountPart): readonly SheetRow[] {
  if (part.kind === 'text') return part.lines.map(sentence)
  if (part.kind !== 'table') return []
  return [
    sentence(part.caption),
    bold(...part.head),
    ...part.rows.map((row) => ({ cells: row.map((cell, i) => (i < part.texts ? cell : figure(cell))) })),
  ]
}

/** Stores a whole number as a number. A share stays text, so that no program rounds it across a majority. */
function figure(cell: string): string | number {
  return /^\d{1,15}$/.test(cell) ? Number(cell) : cell
}

function sentence(text: string): SheetRow {
  return { cells: [text] }
}

function bold(...cells: readonly string[]): SheetRow {
  return { cells, isBold: true }
}
