/** Defines rows and sheets, the form in which every reader of lists returns a file's cells. */
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { CELL_LENGTH_MAX, CELLS_MAX, COLUMNS_MAX, ROWS_MAX } from '../../base/limits.ts'

/** Why a cell of a workbook is unclear, and what to do about it. */
const FAULTS = {
  formula: 'has a formula without a stored result; open the workbook, let it calculate, and save it',
  format: 'has a format that hides its content or is not supported; give it the format "General"',
  rounded: 'does not show all digits of its number; format its column as text, and enter the number again',
  ambiguous:
    'does not look the same in all spreadsheet programs; enter it again as text, or save the list as "CSV UTF-8"',
  hidden: 'is on a hidden sheet; show or delete that sheet',
} as const

/** A cell of a workbook. */
export interface TableCell {
  /** The text that the spreadsheet program shows. */
  readonly text: string
  /** The value without its format, such as 2.5 for a cell that shows "3 votes". By default, `text`. */
  readonly stored?: string
  readonly fault?: keyof typeof FAULTS
}

/** A cell with a fault. Rows count from 1, and columns from 0. */
export interface UnclearCell {
  readonly row: number
  readonly column: number
  readonly fault: keyof typeof FAULTS
}

/** Returns a cell's name, such as AB12. */
export function cellName({ row, column }: Omit<UnclearCell, 'fault'>): string {
  return `${columnLetter(column)}${row}`
}

/** Returns a column's name in a spreadsheet program, such as A for 0 and AB for 27. */
export function columnLetter(column: number): string {
  let letters = ''
  for (let rest = column; rest >= 0; rest = Math.floor(rest / 26) - 1)
    letters = String.fromCharCode(65 + (rest % 26)) + letters
  return letters
}

/** Names a cell, its fault and the remedy. */
export function unclearText(cell: UnclearCell): string {
  return `cell ${cellName(cell)} ${FAULTS[cell.fault]}`
}

export interface TableRow {
  /** The row or line number in the file, starting at 1, as a spreadsheet program or editor shows it. */
  readonly number: number
  /** How many lines the row has in a text file, if it has several. */
  readonly lineCount?: number
  /** How many cells the row has in a CSV file, with the trailing empty ones. */
  readonly width?: number
  /** The cells, with surrounding white space trimmed. Trailing empty cells are omitted. */
  readonly cells: readonly string[]
  /** The cells without their formats, if any differs. Calculate only with these. */
  readonly stored?: readonly string[]
  /** Whether the row is hidden in the spreadsheet program, either by a filter or by hand. */
  readonly isHidden?: boolean
}

export interface TableSheet {
  /** The name of the sheet; undefined for files without sheets. */
  readonly name?: string
  /** The non-empty rows. */
  readonly rows: readonly TableRow[]
  /** The cells with a fault, also in rows that seem empty. The caller knows which of them matter. */
  readonly unclear?: readonly UnclearCell[]
}

/** Returns the cell of each row in one column. */
export function columnCells(rows: readonly TableRow[], column: number): readonly string[] {
  return rows.map(({ cells }) => cells[column] ?? '')
}

export function rowNumbers(rows: readonly TableRow[]): readonly number[] {
  return rows.map(({ number }) => number)
}

/** Returns the rows that begin with # or //. If all do, it is part of their ids, and none is returned. */
export function findCommentedRows(rows: readonly TableRow[]): readonly TableRow[] {
  const marked = rows.filter(({ cells }) => /^(?:#|\/\/)/.test(cells[0] ?? ''))
  return marked.length === rows.length ? [] : marked
}

/** Returns how many more cells than the heading a CSV row has; 0 in other files, or without a heading. */
export function countExtraCells({ width }: TableRow, heading: TableRow | undefined): number {
  return width && heading?.width ? width - heading.width : 0
}

/** Whether a cell only says "the same as above". */
export function isDitto(cell: string): boolean {
  return /^-? ?(?:["“”„〃]|''|ditto|dito|dto|[ií]dem|same(?: as above)?|то же|同上)\.? ?-?$/i.test(cell)
}

/** Returns the error for a workbook that exceeds a limit. */
export function overLimit(unit: string, most: number): Refusal {
  return new Refusal('file-too-large', say.lists.overLimit({ unit, most }))
}

/**
 * The memory budget for all sheets together. A cell costs one unit, and a row costs `ROW_CELLS` units. Text
 * costs one more unit per `CELL_CHARACTERS` characters. The budget is needed because a few bytes in a
 * workbook can repeat a row or a long text any number of times.
 */
const ROOM = 4 * CELLS_MAX
const ROW_CELLS = 8
const FAULT_CELLS = 4
const CELL_CHARACTERS = 16

/**
 * Collects the cells of a workbook, sheet by sheet. Skips empty rows, and throws a `Refusal` if a
 * limit is exceeded.
 */
export class SheetBuilder {
  #rows: TableRow[] = []
  #cells: (TableCell | undefined)[] = []
  #faults: Omit<UnclearCell, 'row'>[] = []
  #unclear: UnclearCell[] = []
  #count = 0
  #room = ROOM

  /** Sets a cell of the current row. `column` counts from 0. */
  set(column: number, cell: TableCell): void {
    if (++this.#count > CELLS_MAX) throw overLimit('cells', CELLS_MAX)
    const { text, stored = '', fault } = cell
    const length = Math.max(text.length, stored.length)
    if (length > CELL_LENGTH_MAX) throw overLimit('characters', CELL_LENGTH_MAX)

    this.#take(length / CELL_CHARACTERS)
    if (fault && column < COLUMNS_MAX) {
      this.#take(FAULT_CELLS)
      this.#faults.push({ column, fault })
    }

    if (text === '') return
    if (column >= COLUMNS_MAX) throw overLimit('columns', COLUMNS_MAX)
    this.#take(Math.max(1, column + 1 - this.#cells.length))
    while (this.#cells.length < column) this.#cells.push(undefined)
    this.#cells[column] = cell
  }

  /** Ends the current row. `number` is the row number that the spreadsheet program shows, from 1. */
  endRow(number: number, isHidden: boolean): void {
    for (const fault of this.#faults.splice(0)) this.#unclear.push({ row: number, ...fault })
    const row = this.#cells.splice(0)
    if (row.length > 0) {
      if (this.#rows.length >= ROWS_MAX) throw overLimit('rows', ROWS_MAX)
      this.#take(ROW_CELLS)
      const cells = row.map((cell) => cell?.text ?? '')
      const differs = row.some((cell) => cell?.stored !== undefined && cell.stored !== cell.text)
      const stored = differs && row.map((cell, i) => cell?.stored ?? cells[i]!)
      this.#rows.push({ number, cells, ...(stored && { stored }), ...(isHidden && { isHidden }) })
    }
  }

  /** Ends the current sheet, and returns it. */
  end(name: string): TableSheet {
    const unclear = this.#unclear.splice(0)
    this.#cells = []
    this.#faults = []
    this.#count = 0
    return { name, rows: this.#rows.splice(0), ...(unclear.length > 0 && { unclear }) }
  }

  #take(cells: number): void {
    this.#room -= cells
    if (this.#room < 0) throw overLimit('all', 0)
  }
}
