/** Makes small workbooks as spreadsheet programs write them. */
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'

/** A cell: its text, a number with a style, or the content of its XML element. */
export type TestCell =
  | string
  | { readonly value: number; readonly style?: number }
  | { readonly xml: string; readonly type?: string }

/** A formula without a result, as programs that cannot calculate write it. */
export const FORMULA: TestCell = { xml: '<f>X1</f><v></v>' }

export interface SheetContent {
  readonly name: string
  readonly rows: readonly (readonly TestCell[])[]
  readonly hiddenRows?: readonly number[]
  readonly isHidden?: boolean
}

const SPREADSHEET = 'http://schemas.openxmlformats.org/spreadsheetml/2006/main'

/** Creates an .xlsx file. `formats` are number formats, which cells choose by their style from 1. */
export function anXlsx(sheets: readonly SheetContent[], formats: readonly string[] = []): Uint8Array {
  const parts: Record<string, Uint8Array> = {
    'xl/workbook.xml': xml(
      `<workbook xmlns="${SPREADSHEET}" xmlns:r="r"><sheets>${sheets.map(({ name, isHidden }, i) => `<sheet name="${escaped(name)}" sheetId="${i + 1}"${isHidden ? ' state="hidden"' : ''} r:id="rId${i + 1}"/>`).join('')}</sheets></workbook>`,
    ),
    'xl/_rels/workbook.xml.rels': xml(
      `<Relationships>${sheets.map((_, i) => `<Relationship Id="rId${i + 1}" Target="worksheets/sheet${i + 1}.xml"/>`).join('')}</Relationships>`,
    ),
    'xl/styles.xml': xml(
      `<styleSheet xmlns="${SPREADSHEET}"><numFmts>${formats.map((code, i) => `<numFmt numFmtId="${164 + i}" formatCode="${escaped(code)}"/>`).join('')}</numFmts><cellXfs><xf numFmtId="0"/>${formats.map((_, i) => `<xf numFmtId="${164 + i}"/>`).join('')}</cellXfs></styleSheet>`,
    ),
  }
  const strings: string[] = []
  for (const [i, { rows, hiddenRows = [] }] of sheets.entries()) {
    const body = rows.map((cells, y) => {
      const inner = cells.map((cell, x) => {
        const place = `${String.fromCharCode(65 + x)}${y + 1}`
        if (typeof cell !== 'string' && 'xml' in cell)
          return `<c r="${place}" t="${cell.type ?? 'n'}">${cell.xml}</c>`
        if (typeof cell !== 'string') return `<c r="${place}" s="${cell.style ?? 0}"><v>${cell.value}</v></c>`
        if (cell === '') return ''
        strings.push(cell)
        return `<c r="${place}" t="s"><v>${strings.length - 1}</v></c>`
      })
      return `<row r="${y + 1}"${hiddenRows.includes(y + 1) ? ' hidden="1"' : ''}>${inner.join('')}</row>`
    })
    parts[`xl/worksheets/sheet${i + 1}.xml`] = xml(
      `<worksheet xmlns="${SPREADSHEET}"><sheetData>${body.join('')}</sheetData></worksheet>`,
    )
  }
  parts['xl/sharedStrings.xml'] = xml(
    `<sst xmlns="${SPREADSHEET}">${strings.map((text) => `<si><t xml:space="preserve">${escaped(text)}</t><rPh sb="0" eb="1"><t>ヨミ</t></rPh></si>`).join('')}</sst>`,
  )
  return zipSync(parts)
}

/** Returns a workbook in which `edit` has changed the name and the text of each part. */
export function edited(
  book: Uint8Array,
  edit: (text: string) => string,
  added: Readonly<Record<string, string>> = {},
): Uint8Array {
  const parts = Object.entries(unzipSync(book)).map(
    ([name, part]) => [edit(name), edit(strFromU8(part))] as const,
  )
  return zipSync(
    Object.fromEntries([...parts, ...Object.entries(added)].map(([name, text]) => [name, strToU8(text)])),
  )
}

/** Creates an .ods file with one sheet of texts. */
export function anOds(rows: readonly (readonly string[])[]): Uint8Array {
  const cells = (row: readonly string[]): string =>
    row
      .map(
        (text) =>
          `<table:table-cell office:value-type="string"><text:p>${escaped(text)}</text:p></table:table-cell>`,
      )
      .join('')
  return zipSync({
    mimetype: strToU8('application/vnd.oasis.opendocument.spreadsheet'),
    'content.xml': xml(
      `<office:document-content xmlns:office="o" xmlns:table="t" xmlns:text="x"><office:body><office:spreadsheet><table:table table:name="Liste">${rows.map((row) => `<table:table-row>${cells(row)}<table:table-cell table:number-columns-repeated="1000"/></table:table-row>`).join('')}<table:table-row table:number-rows-repeated="1048000"><table:table-cell table:number-columns-repeated="16384"/></table:table-row></table:table></office:spreadsheet></office:body></office:document-content>`,
    ),
  })
}

function xml(text: string): Uint8Array {
  return strToU8(`<?xml version="1.0" encoding="UTF-8"?>${text}`)
}

function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;')
}
