/**
 * Reads the file of paper codes that a polling station has scanned. A voter can make the scanner read any
 * text, so the file is not parsed as a table. Instead, each line is verified on its own, and only the first
 * line can be a heading.
 */
import { appendTo } from '../../../../core/base/collections.ts'
import { isPaperCode } from '../../../../core/election/voters/paper-code.ts'
import { OfficeError, ofFile } from '../../base/error.ts'
import { readInput } from '../../base/files/read-write.ts'
import { VOTERS_BYTES_MAX } from '../../base/limits.ts'
import { kindOf } from '../../importing/tables/headings.ts'
import { splitRawLines } from '../../importing/tables/raw-lines.ts'
import { unclearText } from '../../importing/tables/table.ts'
import { isZip, readWorkbook } from '../../importing/tables/workbook.ts'
import { type PaperCodeScope, type ReadCode, readPaperCode } from './paper-codes.ts'

const NO_CODE =
  'this is not the code of a voter. If a clerk wrote it, put it into a separate file, without --station'
const JOINED = 'a code shares this line with other text; keep the code, on a line of its own'

/** The credential in a scanned code, and the code's line number. */
export interface ScannedCode {
  readonly line: number
  readonly credential: Uint8Array
}

/**
 * Returns the credentials in the scanned codes. Throws an error that lists all lines without a valid code.
 */
export async function readScans(file: string, scope: PaperCodeScope): Promise<readonly ScannedCode[]> {
  const credentials: ScannedCode[] = []
  const faults = new Map<string, number[]>()
  for (const { line, text } of await loadScanLines(file)) {
    // A heading such as "name" or "code" cannot contain a voter's code.
    const isHeading = line === 1 && /^[a-z ]+$/i.test(text) && kindOf(text) !== undefined
    if (isHeading || text.trim() === '') continue
    const code = checkScan(text, scope)
    if ('credential' in code) credentials.push({ line, credential: code.credential })
    else appendTo(faults, code.fault, line)
  }

  if (faults.size > 0) {
    const named = [...faults].map(
      ([fault, lines]) => `${lines.length === 1 ? 'line' : 'lines'} ${lines.join(', ')}: ${fault}`,
    )
    throw new OfficeError(
      'paper-code-invalid',
      `${file}: ${named.join('; ')}; nobody was struck off. Correct or delete these lines, and try again`,
    )
  }
  if (credentials.length === 0) throw new OfficeError('voters-invalid', `${file}: there is no voter in it`)
  return credentials
}

async function loadScanLines(
  file: string,
): Promise<readonly { readonly line: number; readonly text: string }[]> {
  const bytes = await readInput(file, VOTERS_BYTES_MAX)
  // Check the file's extension as well as its first bytes. A voter could craft a code that makes the start of
  // a text file look like a workbook.
  if (!(/\.(?:xlsx|ods)$/i.test(file) && isZip(bytes)))
    return splitRawLines(bytes).map((text, i) => ({ line: i + 1, text }))

  const sheets = ofFile(file, readWorkbook(bytes))
  const formula = sheets.flatMap(({ unclear = [] }) => unclear).find(({ fault }) => fault === 'formula')
  if (formula !== undefined) throw new OfficeError('voters-invalid', `${file}: ${unclearText(formula)}`)
  return sheets.flatMap(({ rows }) =>
    rows.flatMap(({ number, cells }) => cells.map((text) => ({ line: number, text }))),
  )
}

function checkScan(scan: string, scope: PaperCodeScope): ReadCode {
  // Remove the quotation marks and the trailing separator that spreadsheet programs add.
  const text = scan
    .trim()
    .replace(/[,;]$/, '')
    .replace(/^"(.*)"$/, '$1')
  const last = text.lastIndexOf('psephos:')
  if (last > 0 && isPaperCode(text.slice(last))) return { fault: JOINED }
  return readPaperCode(text, scope) ?? { fault: NO_CODE }
}
