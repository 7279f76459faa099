/** The formats of tables. Apart from `spreadsheet.ts`, whose library the help of a command does not need. */
import { usageError } from './error.ts'

/** The formats of tables, which are also the ends of their files' names. */
export const TABLE_FORMATS = ['csv', 'xlsx'] as const
export type TableFormat = (typeof TABLE_FORMATS)[number]

/** Returns the format that the end of a file's name says. */
export function tableFormatOf(path: string): TableFormat {
  const format = TABLE_FORMATS.find((one) => path.toLowerCase().endsWith(`.${one}`))
  if (format !== undefined) return format
  throw usageError(`${path}: the name must end in .csv or .xlsx, which says the format of the table`)
}
