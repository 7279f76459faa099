/**
 * Defines the file formats for tables. This code is not in `spreadsheet.ts`, so that a command can show its
 * help without loading the workbook library.
 */

import { say } from '../diagnostics/message.ts'
import { Refusal } from '../diagnostics/refusal.ts'

/** The file formats for tables. Each name is also the format's file extension. */
export const TABLE_FORMATS = ['csv', 'xlsx'] as const
export type TableFormat = (typeof TABLE_FORMATS)[number]

/** Returns the table format for a file's extension. */
export function tableFormatOf(path: string): TableFormat {
  const format = TABLE_FORMATS.find((extension) => path.toLowerCase().endsWith(`.${extension}`))
  if (format !== undefined) return format
  throw new Refusal('usage', say.files.ending({ path }))
}
