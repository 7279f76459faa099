/** Reads a spreadsheet or CSV file: `proposal/` completes its mapping, and `table.ts` reads by that alone. */

import { hash } from 'node:crypto'
import { compact, unique } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { say } from '../../base/diagnostics/message.ts'
import { catchRejection } from '../../base/diagnostics/rejection.ts'
import type { Separator } from '../../importing/tables/delimited.ts'
import { asciiDigits } from '../../importing/tables/numbers.ts'
import type { TableFile } from '../../importing/tables/read.ts'
import { type TableSheet, unclearText } from '../../importing/tables/table.ts'
import { layOutTable } from './layout.ts'
import { proposeColumns } from './proposal/propose.ts'
import { warnOfSecondHeading } from './proposal/row-warnings.ts'
import { proposeRows } from './proposal/rows.ts'
import {
  type FileRankings,
  quote,
  type RankingOptions,
  type RankingsRejection,
  rejectFile,
} from './rankings.ts'
import { readMappedBallots, warnOfEmptyEnd } from './table.ts'

interface SheetFile extends TableFile {
  readonly bytes: Uint8Array
  /** The text and the separator of a CSV file. */
  readonly text?: string
  readonly separator?: Separator
}

/** Reads the ballots in one sheet of a file. A fault names the line, or an option. */
export function readBallotSheet(file: SheetFile, options: RankingOptions): FileRankings {
  const { encoding, separator, text = '' } = file
  const { mapping: stated } = options
  const shown = chooseSheet(file, options.sheet ?? stated?.sheet)
  // A format can round places and points.
  const sheet = {
    ...shown,
    rows: shown.rows.map((row) => ({ ...row, cells: withAsciiNumbers(row.stored ?? row.cells) })),
  }

  const fileHash = hash('sha256', file.bytes)
  // Another sheet of the same workbook has other rows, too.
  const isOtherFile =
    (stated?.fileHash ?? fileHash) !== fileHash ||
    (stated?.sheet ?? sheet.name)?.trim() !== sheet.name?.trim()
  const source = present({ encoding, separator, sheet: sheet.name || undefined, fileHash })

  const formula = sheet.unclear?.find((cell) => cell.fault === 'formula')
  const causes = formula ? [unclearText(formula)] : []
  const read = catchRejection<FileRankings, RankingsRejection>(() => {
    const rows = proposeRows(sheet.rows, options, isOtherFile)
    const table = layOutTable(sheet.rows, rows, options)
    if (!stated?.skippedRows || isOtherFile) causes.push(...warnOfSecondHeading(table))
    const { mapping, doubts } = proposeColumns(table, isOtherFile)
    const { warnings = [], ...rest } = readMappedBallots(sheet, table, { ...source, ...rows, ...mapping })
    return { ...rest, warnings: compact([...causes, ...doubts, ...warnings, warnOfEmptyEnd(text)]) }
  })
  return read.ok
    ? read.value
    : rejectFile(unique([...causes, read.error.detail]).join('. Otherwise: '), read.error.words)
}

function chooseSheet({ sheets }: TableFile, wanted: string | undefined): TableSheet {
  if (sheets.length === 0) rejectFile('there is no ballot in it', say.rankings.empty)
  const [sheet, other] = sheets.filter(
    ({ name }) => wanted === undefined || name === undefined || name.trim() === wanted.trim(),
  )
  if (sheet && !other) return sheet
  const names = sheets.map(({ name = '' }) => quote(name))
  return rejectFile(`it has the sheets ${names.join(', ')}; name one with --sheet`, say.rankings.sheets)
}

/** Writes numbers such as "１２" or "١٢" with the digits 0 to 9, so that every check sees them as numbers. */
function withAsciiNumbers(cells: readonly string[]): readonly string[] {
  const isOtherNumber = (cell: string): boolean => /^(?!\d+$)\p{Nd}+$/u.test(cell)
  return cells.some(isOtherNumber)
    ? cells.map((cell) => (isOtherNumber(cell) ? asciiDigits(cell) : cell))
    : cells
}
