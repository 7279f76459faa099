/**
 * Reads the cells of workbooks as text: .xlsx (ECMA-376, 5th edition, part 1, section 18) and .ods
 * (OpenDocument 1.3, part 3, section 9). Both formats are zips of XML. A cell has the text that the
 * spreadsheet program shows, but dates are written as 2027-05-02.
 *
 * Merged cells count only in their first row and column. Hidden sheets of an .xlsx file are not read.
 *
 * A list of voters is refused if a name, id, weight or e-mail address looks different in each program. If an
 * election already uses the list, such a cell causes only a warning, so that the election can go on.
 */

import { type CodedError, ok, type Result } from '../../../../core/base/result.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal, refusal } from '../../base/diagnostics/refusal.ts'
import { binaryMessage } from '../../base/files/decode-text.ts'
import { readOds } from './ods.ts'
import { cellName, type TableSheet } from './table.ts'
import { WorkbookZip } from './workbook-zip.ts'
import { readXlsx } from './xlsx.ts'
import { findXlsxParts } from './xlsx-parts.ts'

export type WorkbookRejection = CodedError<'file-unreadable' | 'file-too-large'>

/** Whether the bytes begin with the signature of a zip file. */
export function isZip(bytes: Uint8Array): boolean {
  return bytes[0] === 0x50 && bytes[1] === 0x4b && (bytes[2] === 3 || bytes[2] === 5)
}

/** Reads all visible sheets that are not empty. */
export function readWorkbook(bytes: Uint8Array): Result<readonly TableSheet[], WorkbookRejection> {
  try {
    const sheets = readSheets(new WorkbookZip(bytes))
    const filled = sheets.filter(({ rows }) => rows.length > 0)
    const [formula] = filled.length > 0 ? [] : sheets.flatMap(({ unclear = [] }) => unclear)
    return formula ? refusal('file-unreadable', say.lists.noResults({ cell: cellName(formula) })) : ok(filled)
  } catch (error) {
    if (!(error instanceof Refusal)) return refusal('file-unreadable', say.lists.damaged)
    return refusal(error.code as WorkbookRejection['code'], error.words!)
  }
}

function readSheets(archive: WorkbookZip): readonly TableSheet[] {
  const book = findXlsxParts(archive)
  if (book) return readXlsx(book)

  const [type = '', manifest = ''] = archive
    .unpack(['mimetype', 'meta-inf/manifest.xml'])
    .map((part) => new TextDecoder().decode(part))
  if (type === '' || type.includes('spreadsheet')) {
    if (manifest.includes(':encryption-data')) throw new Refusal('file-unreadable', say.lists.locked)
    const [content] = archive.unpack(['content.xml'])
    if (content) return readOds(content)
  }

  const isOfApple = archive.names.values().some((name) => name.startsWith('index/'))
  throw new Refusal('file-unreadable', binaryMessage(isOfApple ? 'numbers' : 'other'))
}
