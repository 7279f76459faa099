/**
 * Reads a list in any supported format: a workbook (.xlsx, .ods), CSV with any separator, or tab-separated or
 * pasted cells. Text can be in any common encoding. The reader reports how it interpreted the file, and
 * refuses ambiguous files.
 */

import type { Result } from '../../../../core/base/result.ts'
import { type RefusalData, refusal } from '../../base/diagnostics/refusal.ts'
import { catchRejection, orReject, reject } from '../../base/diagnostics/rejection.ts'
import { binaryMessage, detectBinaryKind, readTextBytes } from '../../base/files/decode-text.ts'
import { readDelimited, type Separator } from './delimited.ts'
import type { TableSheet } from './table.ts'
import { isZip, readWorkbook } from './workbook.ts'

export interface ReadOptions {
  /** The encoding of a text file, for cases in which it cannot be detected. */
  readonly encoding?: string | undefined
  /** The character between the cells of a text file, for cases in which it cannot be detected. */
  readonly separator?: Separator | undefined
  /** The name of the workbook's sheet to read. */
  readonly sheet?: string
}

export interface TableFile {
  /** The sheets that have text. A text file gives one sheet without a name. */
  readonly sheets: readonly TableSheet[]
  /** The encoding, if the file is a text file and is not in UTF-8. */
  readonly encoding?: string
}

export type TableFileRejection = RefusalData<'file-unreadable' | 'file-too-large' | 'csv-malformed'>

/**
 * Reads the cells of a file. If the format is not supported, the error says in which format to save the file.
 * Pass the file's text as `decoded` if it is known already.
 */
export function readList(
  bytes: Uint8Array,
  options: ReadOptions = {},
  decoded?: ReturnType<typeof readTextBytes>,
): Result<TableFile, TableFileRejection> {
  return catchRejection(() => {
    if (isZip(bytes)) return { sheets: orReject(readWorkbook(bytes)) }
    const binary = detectBinaryKind(bytes)
    if (binary) reject(refusal('file-unreadable', binaryMessage(binary)))

    const { text, encoding } = orReject(decoded ?? readTextBytes(bytes, options.encoding))
    const rows = orReject(readDelimited(text, options.separator))
    return { sheets: rows.length === 0 ? [] : [{ rows }], ...(encoding !== 'utf-8' && { encoding }) }
  })
}
