/** Reads the cells of an .xlsx file. */
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { FORMATS_MAX } from '../../base/limits.ts'
import { type CellFormat, createCellFormat, FORMAT_LENGTH_MAX } from './formats.ts'
import { isoToDays } from './numbers.ts'
import { cellName, SheetBuilder, type TableCell, type TableSheet } from './table.ts'
import type { XlsxParts } from './xlsx-parts.ts'
import { isTrue, readXml } from './xml.ts'

/** Reads all visible sheets. Throws if a part is malformed. */
export function readXlsx(book: XlsxParts): readonly TableSheet[] {
  const tables = { ...book, texts: readStrings(book.strings), styleOf: readStyles(book) }
  const builder = new SheetBuilder()
  return book.sheets.map(({ name, part }) => {
    readSheet(builder, part, tables)
    return builder.end(decodeEscapes(name))
  })
}

/** A workbook, with the tables to which its cells refer by index. */
interface Tables extends XlsxParts {
  readonly texts: readonly Runs[]
  readonly styleOf: (index: number) => CellFormat
}

/** A text as the file has it. It has several runs if its letters have different fonts. */
type Runs = string | readonly string[]

/** Collects the `t` elements of a text, without the pronunciation (`rPh`) that Japanese workbooks add. */
function createRunReader() {
  const runs: string[] = []
  let isText = false
  let isSpoken = false
  return {
    open(name: string): void {
      if (name === 'rPh') isSpoken = true
      if (name !== 't' || isSpoken) return
      isText = true
      runs.push('')
    },
    text(chunk: string): void {
      if (isText) runs[runs.length - 1] += chunk
    },
    close(name: string): void {
      if (name === 't') isText = false
      if (name === 'rPh') isSpoken = false
    },
    /** Returns the runs since the last call. They are joined unless an escape could arise from that. */
    take(): Runs {
      if (runs.length === 0) return ''
      const taken = runs.splice(0).filter(Boolean)
      const joined = taken.join('')
      return joined.includes('_x') ? taken : joined.trim()
    },
  }
}

/** Decodes escapes such as `_x000D_` (ECMA-376, 22.9.2.19). Every line break becomes a line feed. */
function decodeEscapes(text: string): string {
  return text
    .replace(/_x([\dA-Fa-f]{4})_/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))
    .replace(/\r\n?/g, '\n')
}

function readStrings(part: Uint8Array | undefined): readonly Runs[] {
  const strings: Runs[] = []
  const runs = createRunReader()
  readXml(part, {
    ...runs,
    close: (name) => (name === 'si' ? strings.push(runs.take()) : runs.close(name)),
  })
  return strings
}

function readStyles({ styles: part, is1904 }: XlsxParts): Tables['styleOf'] {
  const codes = new Map<number, string>()
  const ids: number[] = []
  let list: string | undefined
  readXml(part, {
    open: (name, { numFmtId = '0', formatCode = '' }) => {
      if (name === 'numFmts' || name === 'cellXfs') list = name
      if (name === 'numFmt' && list === 'numFmts')
        codes.set(Number(numFmtId), formatCode.slice(0, FORMAT_LENGTH_MAX))
      if (name === 'xf' && list === 'cellXfs') ids.push(Number(numFmtId))
    },
    close: (name) => {
      if (name === list) list = undefined
    },
  })

  const styles = new Map<string | number, CellFormat>()
  return (index) => {
    const id = ids[index] ?? 0
    const code = codes.get(id)
    const style = styles.getOrInsertComputed(code ?? id, () => createCellFormat(id, code, is1904))
    if (styles.size <= FORMATS_MAX) return style
    throw new Refusal('file-unreadable', say.lists.overLimit({ unit: 'formats', most: FORMATS_MAX }))
  }
}

/** A cell as the file has it. */
interface Written {
  readonly type: string
  readonly style: number
  value?: string
  hasFormula?: boolean
  /** Whether spreadsheet programs drop it, show it in another row, or write another cell over it. */
  readonly isMisplaced?: boolean
}

function readSheet(sheet: SheetBuilder, part: Uint8Array, tables: Tables): void {
  let row = 0
  let isHidden = false
  let column = -1
  let written: Written = { type: 'n', style: 0 }
  let isValue = false
  let isRepeated = false
  const usedRows = new Set<number>()
  const runs = createRunReader()

  readXml(part, {
    open: (name, attributes) => {
      if (name === 'c') {
        const named = parseColumn(attributes.r)
        // A repeated row that begins again is another row, so that it overwrites no voter.
        if (isRepeated && (named ?? 0) < Math.max(column, 1)) endRow()
        column = named ?? column + 1
        isRepeated = false
        const isMisplaced = usedRows.has(row) || !isInRow(attributes.r, row)
        written = { type: attributes.t ?? 'n', style: Number(attributes.s ?? 0), isMisplaced }
      } else if (name === 'v') {
        isValue = true
        written.value = ''
      } else if (name === 'f') written.hasFormula = true
      else if (name === 'row') {
        const next = attributes.r === undefined ? row + 1 : Number(attributes.r)
        // Some programs write the row again for each of its cells.
        isRepeated = next === row
        if (isRepeated) return
        endRow()
        row = next
        isHidden = isTrue(attributes.hidden)
      } else runs.open(name)
    },
    text: (chunk) => {
      if (isValue) written.value += chunk
      else runs.text(chunk)
    },
    close: (name) => {
      if (name === 'v') isValue = false
      else if (name === 'c') endCell()
      else runs.close(name)
    },
  })
  endRow()

  function endRow(): void {
    sheet.endRow(row, isHidden)
    if (column >= 0) usedRows.add(row)
    column = -1
  }

  function endCell(): void {
    const inline = runs.take()
    const cell = convertCell(written, inline, tables)
    if (!cell)
      throw new Refusal(
        'file-unreadable',
        say.lists.partMissing({ isSheet: false, name: cellName({ row, column }) }),
      )

    const fault = findFault(written, cell, inline, tables)
    sheet.set(column, fault ? { ...cell, fault } : cell)
  }
}

/** Finds a formula that was never calculated, or a cell that programs show differently. */
function findFault(
  { hasFormula, isMisplaced, type, style, value }: Written,
  { text }: TableCell,
  inline: Runs,
  tables: Tables,
): TableCell['fault'] {
  // Without a calculation, programs store nothing, or 0. An empty text is a result.
  const lacksResult =
    value === '0' && type === 'n'
      ? tables.isUncalculated
      : text === '' && type !== 'inlineStr' && (value === undefined || (value === '' && type !== 'str'))
  if (hasFormula && lacksResult) return 'formula'
  if (text === '') return undefined
  // A cell can have two contents, and LibreOffice can show a truth value as a number.
  const isAmbiguous =
    isMisplaced ||
    (inline && value?.trim()
      ? type === 's' || value.trim() !== inline
      : type === 'b' && tables.styleOf(style).isNumeric)
  return isAmbiguous ? 'ambiguous' : undefined
}

/** Returns what a cell shows; undefined if it refers to a shared text that is missing. */
function convertCell(
  written: Written,
  inline: Runs,
  { texts, styleOf, is1904 }: Tables,
): TableCell | undefined {
  const { type } = written
  const value = written.value?.trim() ?? ''
  if (!value && !inline) return { text: '' }

  const style = styleOf(written.style)
  const show = (runs: Runs): TableCell =>
    style.text(typeof runs === 'string' ? runs : runs.map(decodeEscapes).join('').trim())
  if (inline) return show(inline)
  if (type === 's') {
    const runs = texts[Number(value)]
    return runs === undefined ? undefined : show(runs)
  }
  if (type === 'b') return { text: isTrue(value) ? 'TRUE' : 'FALSE' }
  if (type === 'e') return { text: value }
  const number = type === 'd' ? isoToDays(value, is1904) : type === 'n' ? Number(value) : Number.NaN
  if (!Number.isFinite(number)) return show([value])
  if (type === 'n') return style.number(number)
  if (!style.isDate) return { text: value.replace(/T00:00:00(?:\.0+)?Z?$/, '') }

  // LibreOffice takes a time without a day for a text, and cuts off the fraction of a second that Excel rounds.
  const cell = style.number(number, true)
  const cut = style.number(isoToDays(value.replace(/\.\d+/, ''), is1904), true)
  return /^\d{4}-/.test(value) && cut.text === cell.text ? cell : { ...cell, fault: 'ambiguous' }
}

/** Whether a cell has no reference, or a valid one such as `AB12` that names this row. */
function isInRow(reference: string | undefined, row: number): boolean {
  return !reference || Number(/^[a-z]{1,3}(\d+)$/i.exec(reference)?.[1]) === row
}

/** Returns the zero-based column of a cell reference such as `AB12` or `ab12`, if it has one. */
function parseColumn(cell = ''): number | undefined {
  let column = 0
  for (let i = 0; i < 3 && cell.charCodeAt(i) > 64; i++) column = column * 26 + (cell.charCodeAt(i) % 32)
  return column > 0 ? column - 1 : undefined
}
