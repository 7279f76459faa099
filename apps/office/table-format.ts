/**
 * The formats of tables. They are kept out of `spreadsheet.ts`, so that a command's help need not load the
 * library for workbooks.
 */
import { usageError } from './error.ts'

/** The formats of tables, which are also the endings of their file names. */
export const TABLE_FORMATS = ['csv', 'xlsx'] as const
export type TableFormat = (typeof TABLE_FORMATS)[number]

/** Returns the table format for a file's extension. */
export function tableFormatOf(path: string): TableFormat {
  const format = TABLE_FORMATS.find((one) => path.toLowerCase().endsWith(`.${one}`))
  if (format !== undefined) return format
  throw usageError(`${path}: the name must end in .csv or .xlsx, which says the format of the table`)
}
