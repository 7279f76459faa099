/** Rows of cells: the common result of reading any kind of file. */
import { CELL_LENGTH_MAX, CELLS_MAX, COLUMNS_MAX, ROWS_MAX } from '../limits.ts'

export interface Row {
  /** The number of the row or line in the file, from 1, as programs show it. */
  readonly number: number
  /** Cells without white space around them. Empty cells at the end are missing. */
  readonly cells: readonly string[]
  /** Whether a filter or a person hides the row in the spreadsheet program. */
  readonly isHidden?: boolean
}

export interface Sheet {
  /** The name of the sheet; undefined for files without sheets. */
  readonly name?: string
  /** The rows that have a cell with text. */
  readonly rows: readonly Row[]
}

/** The error that is thrown if a sheet has too many rows, columns or cells, or too much text. */
export class TooManyCells extends Error {}

/**
 * Maximum memory for all sheets together, in units of one cell. A row costs `ROW_CELLS` units, and each
 * `CELL_CHARACTERS` characters cost one. A limit is needed because a few bytes of a workbook can repeat a row
 * or a long text any number of times.
 */
const ROOM = 4 * CELLS_MAX
const ROW_CELLS = 8
const CELL_CHARACTERS = 16

/** Collects the cells of a workbook sheet by sheet, leaves out empty ones, and stops at the limits. */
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

  /** Ends the current sheet, and returns its rows that have a cell. */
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
