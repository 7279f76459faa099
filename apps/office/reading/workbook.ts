/**
 * Reads the cells of workbooks as text: .xlsx (ECMA-376, 5th edition, part 1, section 18) and .ods
 * (OpenDocument 1.3, part 3, section 9). Both formats are zips of XML. Numbers are written without units or
 * thousands separators, and dates as 2027-05-02.
 */
import { unzipSync } from 'fflate'
import { ok, type Refusal, type Result, refuse } from '../../../core/base/index.ts'
import { UNPACKED_BYTES_MAX } from '../limits.ts'
import { readOds } from './ods.ts'
import { type Sheet, TooManyCells } from './table.ts'
import { readXlsx } from './xlsx.ts'

export type WorkbookRefusal = Refusal<'file-unreadable' | 'file-too-large'>

/** Whether the bytes begin with the signature of a zip file. */
export function isZip(bytes: Uint8Array): boolean {
  return bytes[0] === 0x50 && bytes[1] === 0x4b && (bytes[2] === 3 || bytes[2] === 5)
}

/** Reads all visible sheets that are not empty. */
export function readWorkbook(bytes: Uint8Array): Result<readonly Sheet[], WorkbookRefusal> {
  let packed = 0
  let unpacked = 0
  const names: string[] = []
  let parts: Readonly<Record<string, Uint8Array>>
  try {
    parts = unzipSync(bytes, {
      filter: ({ name, size, originalSize }) => {
        names.push(name)
        if (!PARTS.test(name)) return false
        packed += size
        if (packed > bytes.length) throw new Error('parts overlap')
        unpacked += Math.max(size, originalSize)
        return unpacked <= UNPACKED_BYTES_MAX
      },
    })
  } catch {
    return refuse('file-unreadable', 'the workbook is damaged: open it, and save it again')
  }
  if (unpacked > UNPACKED_BYTES_MAX)
    return refuse(
      'file-too-large',
      `the workbook unpacks to more than ${UNPACKED_BYTES_MAX >> 20} MiB; ` +
        'delete what is not part of the list, or save the list as "CSV UTF-8"',
    )
  try {
    if (parts['xl/workbook.xml'] !== undefined) return ok(readXlsx(parts))
    if (parts['content.xml'] !== undefined && isSpreadsheet(parts)) return ok(readOds(parts['content.xml']))
  } catch (error) {
    if (error instanceof TooManyCells) return refuse('file-too-large', error.message)
    return refuse('file-unreadable', 'the workbook is damaged: open it, and save it again')
  }
  const kind = names.some((name) => name.startsWith('Index/')) ? 'a file of Apple Numbers' : 'no spreadsheet'
  return refuse('file-unreadable', `this is ${kind}; save the list as .xlsx or "CSV UTF-8"`)
}

const PARTS =
  /^(?:xl\/(?:workbook\.xml|_rels\/workbook\.xml\.rels|sharedStrings\.xml|styles\.xml|worksheets\/[^/]+\.xml)|content\.xml|mimetype)$/i

function isSpreadsheet(parts: Readonly<Record<string, Uint8Array>>): boolean {
  const type = parts.mimetype === undefined ? '' : new TextDecoder().decode(parts.mimetype)
  return type === '' || type.includes('spreadsheet')
}
