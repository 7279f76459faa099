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
import { type CodedError, ok, type Result, refuse } from '../../../../core/base/index.ts'
import { readOds } from './ods.ts'
import { type TableSheet, TooManyCellsError, unclearText } from './table.ts'
import { UnreadableWorkbookError, WorkbookZip } from './workbook-zip.ts'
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
    return formula === undefined ? ok(filled) : refuse('file-unreadable', unclearText(formula))
  } catch (error) {
    if (error instanceof TooManyCellsError) return refuse('file-too-large', error.message)
    if (error instanceof UnreadableWorkbookError) return refuse('file-unreadable', error.message)
    return refuse('file-unreadable', 'the workbook is damaged: open it, and save it again')
  }
}

function readSheets(archive: WorkbookZip): readonly TableSheet[] {
  const book = findXlsxParts(archive)
  if (book !== undefined) return readXlsx(book)

  const [type = '', manifest = ''] = archive
    .unpack(['mimetype', 'meta-inf/manifest.xml'])
    .map((part) => new TextDecoder().decode(part))
  if (type === '' || type.includes('spreadsheet')) {
    if (manifest.includes(':encryption-data'))
      throw new UnreadableWorkbookError(
        'this is a workbook with a password; open it, and save it without one',
      )
    const [content] = archive.unpack(['content.xml'])
    if (content !== undefined) return readOds(content)
  }

  const isOfApple = [...archive.names].some((name) => name.startsWith('index/'))
  const kind = isOfApple ? 'a file of Apple Numbers' : 'no spreadsheet'
  throw new UnreadableWorkbookError(`this is ${kind}; save the list as .xlsx or "CSV UTF-8"`)
}
