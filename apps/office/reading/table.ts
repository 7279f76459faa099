/** Defines rows and sheets, the form in which every reader of lists returns a file's cells. */
import { CELL_LENGTH_MAX, CELLS_MAX, COLUMNS_MAX, ROWS_MAX } from '../limits.ts'

export interface Row {
  /** The row or line number in the file, starting at 1, as a spreadsheet program or editor shows it. */
  readonly number: number
  /** How many lines the row has in a text file, if it has several. */
  readonly lineCount?: number
  /** How many cells the row has in a CSV file, with the trailing empty ones. */
  readonly width?: number
  /** The cells, with surrounding white space trimmed. Trailing empty cells are omitted. */
  readonly cells: readonly string[]
  /** Whether the row is hidden in the spreadsheet program, either by a filter or by hand. */
  readonly isHidden?: boolean
}

export interface Sheet {
  /** The name of the sheet; undefined for files without sheets. */
  readonly name?: string
  /** The non-empty rows. */
  readonly rows: readonly Row[]
}

/** Returns the rows that begin with # or //. If all do, it is part of their ids, and none is returned. */
export function commentedRows(rows: readonly Row[]): readonly Row[] {
  const marked = rows.filter(({ cells }) => /^(?:#|\/\/)/.test(cells[0] ?? ''))
  return marked.length === rows.length ? [] : marked
}

/** Returns how many more cells than the heading a CSV row has; 0 in other files, or without a heading. */
export function extraCells({ width }: Row, heading: Row | undefined): number {
  return width === undefined || heading?.width === undefined ? 0 : width - heading.width
}

/** Whether a cell only says "the same as above". */
export function isDitto(cell: string): boolean {
  return /^-? ?(?:["“”„〃]|''|ditto|dito|dto|[ií]dem|same(?: as above)?|то же|同上)\.? ?-?$/i.test(cell)
}

/** The error that is thrown if a sheet has too many rows, columns or cells, or too much text. */
export class TooManyCells extends Error {}

/**
 * The memory budget for all sheets together. A cell costs one unit, and a row costs `ROW_CELLS` units. Text
 * costs one more unit per `CELL_CHARACTERS` characters. The budget is needed because a few bytes in a
 * workbook can repeat a row or a long text any number of times.
 */
const ROOM = 4 * CELLS_MAX
const ROW_CELLS = 8
const CELL_CHARACTERS = 16

/**
 * Collects the cells of a workbook, sheet by sheet. Skips empty rows, and throws `TooManyCells` if a limit is
 * exceeded.
 */
export class SheetBuilder {
  #rows: Row[] = []
  #cells: string[] = []
  #count = 0
  #room = ROOM

  /** Sets a cell of the current row. `column` counts from 0. */
  set(column: number, text: string): void {
    if (++this.#count > CELLS_MAX) throw new TooManyCells(`a sheet has more than ${CELLS_MAX} cells`)
    if (text === '') return
    if (column >= COLUMNS_MAX) throw new TooManyCells(`a sheet has more than ${COLUMNS_MAX} columns`)
    if (text.length > CELL_LENGTH_MAX)
      throw new TooManyCells(`a cell has more than ${CELL_LENGTH_MAX} characters`)
    this.#take(Math.max(1, column + 1 - this.#cells.length) + text.length / CELL_CHARACTERS)
    while (this.#cells.length < column) this.#cells.push('')
    this.#cells[column] = text
  }

  /** Ends the current row. `number` is the row number that the spreadsheet program shows, from 1. */
  endRow(number: number, isHidden: boolean): void {
    if (this.#cells.length > 0) {
      if (this.#rows.length >= ROWS_MAX) throw new TooManyCells(`a sheet has more than ${ROWS_MAX} rows`)
      this.#take(ROW_CELLS)
      this.#rows.push({ number, cells: this.#cells, ...(isHidden && { isHidden }) })
    }
    this.#cells = []
  }

  /** Ends the current sheet, and returns its non-empty rows. */
  end(): readonly Row[] {
    const rows = this.#rows
    this.#rows = []
    this.#cells = []
    this.#count = 0
    return rows
  }

  #take(cells: number): void {
    this.#room -= cells
    if (this.#room < 0)
      throw new TooManyCells('the sheets have too many cells or too much text; save the list as "CSV UTF-8"')
  }
}
