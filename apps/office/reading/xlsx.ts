/** Reads the sheets of an .xlsx file from its parts, the XML files inside the zip. */
import { numberText } from './numbers.ts'
import { type Sheet, SheetBuilder } from './table.ts'
import { readXml } from './xml.ts'

type Parts = Readonly<Record<string, Uint8Array>>

/** Reads all visible sheets that are not empty. Throws if a part is malformed. */
export function readXlsx(parts: Parts): readonly Sheet[] {
  const { sheets, is1904 } = readBook(parts)
  const strings = readStrings(parts['xl/sharedStrings.xml'])
  const formats = readFormats(parts['xl/styles.xml'])
  const numberOf = (style: number, value: string): string => numberText(value, formats[style] ?? '', is1904)
  const builder = new SheetBuilder()
  return sheets.flatMap(({ name, part }) => {
    const rows = readSheet(builder, part, strings, numberOf)
    return rows.length === 0 ? [] : [{ name, rows }]
  })
}

function readBook(parts: Parts): {
  readonly sheets: readonly { readonly name: string; readonly part: Uint8Array }[]
  readonly is1904: boolean
} {
  const targets = new Map<string, string>()
  const relations = parts['xl/_rels/workbook.xml.rels']
  if (relations !== undefined)
    readXml(relations, {
      open: (name, { Id, Target }) => {
        if (name === 'Relationship' && Id !== undefined && Target !== undefined)
          targets.set(Id, Target.startsWith('/') ? Target.slice(1) : `xl/${Target}`)
      },
    })
  const sheets: { name: string; part: Uint8Array }[] = []
  const seen = new Set<Uint8Array>()
  let is1904 = false
  readXml(parts['xl/workbook.xml']!, {
    open: (tag, attributes) => {
      if (tag === 'workbookPr') is1904 = isTrue(attributes.date1904)
      if (tag !== 'sheet' || (attributes.state ?? 'visible') !== 'visible') return
      const id = Object.entries(attributes).find(([name]) => name.endsWith(':id'))?.[1]
      const part = parts[targets.get(id ?? '') ?? '']
      if (part === undefined || seen.has(part)) return
      seen.add(part)
      sheets.push({ name: attributes.name ?? '', part })
    },
  })
  return { sheets, is1904 }
}

function isTrue(text: string | undefined): boolean {
  return text === '1' || text === 'true'
}

/** Reads the workbook's table of shared strings, to which cells refer by index. */
function readStrings(part: Uint8Array | undefined): readonly string[] {
  const strings: string[] = []
  if (part === undefined) return strings
  let text = ''
  const inText = textOfItems((piece) => {
    text += piece
  })
  readXml(part, {
    open: (name) => {
      if (name === 'si') text = ''
      inText.open(name)
    },
    text: inText.text,
    close: (name) => {
      inText.close(name)
      if (name === 'si') strings.push(text.trim())
    },
  })
  return strings
}

/**
 * Passes the text of `t` elements to `add`. Skips pronunciations (`rPh`), which Japanese workbooks store
 * beside names.
 */
function textOfItems(add: (piece: string) => void): {
  open(name: string): void
  text(piece: string): void
  close(name: string): void
} {
  let isText = false
  let isSpoken = false
  return {
    open: (name) => {
      if (name === 't') isText = !isSpoken
      if (name === 'rPh') isSpoken = true
    },
    text: (piece) => {
      if (isText) add(piece)
    },
    close: (name) => {
      if (name === 't') isText = false
      if (name === 'rPh') isSpoken = false
    },
  }
}

/** Reads the number format of each cell style. */
function readFormats(part: Uint8Array | undefined): readonly string[] {
  const codes = new Map<string, string>()
  const formats: string[] = []
  let isCells = false
  if (part !== undefined)
    readXml(part, {
      open: (name, { numFmtId = '0', formatCode }) => {
        if (name === 'numFmt') codes.set(numFmtId, formatCode ?? '')
        if (name === 'cellXfs') isCells = true
        if (name === 'xf' && isCells) formats.push(codes.get(numFmtId) ?? builtIn(Number(numFmtId)))
      },
      close: (name) => {
        if (name === 'cellXfs') isCells = false
      },
    })
  return formats
}

/**
 * Returns the format code for a built-in date or time format, which the file refers to only by id (ECMA-376,
 * 18.8.30). Includes the formats of East Asian versions of Excel.
 */
function builtIn(id: number): string {
  if (id === 22) return 'yyyy-mm-dd hh:mm'
  if ((id >= 14 && id <= 17) || (id >= 27 && id <= 31) || id === 36 || (id >= 50 && id <= 58))
    return 'yyyy-mm-dd'
  return (id >= 18 && id <= 21) || (id >= 32 && id <= 35) || (id >= 45 && id <= 47) ? 'hh:mm' : ''
}

function readSheet(
  sheet: SheetBuilder,
  part: Uint8Array,
  strings: readonly string[],
  numberOf: (style: number, value: string) => string,
): Sheet['rows'] {
  let row = 0
  let isHidden = false
  let column = -1
  let type = 'n'
  let style = 0
  let text = ''
  let isValue = false
  const inText = textOfItems((piece) => {
    text += piece
  })
  readXml(part, {
    open: (name, attributes) => {
      if (name === 'c') {
        column = attributes.r === undefined ? column + 1 : columnOf(attributes.r)
        type = attributes.t ?? 'n'
        style = Number(attributes.s ?? 0)
        text = ''
      } else if (name === 'v') isValue = true
      else if (name === 'row') {
        row = attributes.r === undefined ? row + 1 : Number(attributes.r)
        isHidden = isTrue(attributes.hidden)
        column = -1
      } else inText.open(name)
    },
    text: (piece) => {
      if (isValue) text += piece
      else inText.text(piece)
    },
    close: (name) => {
      if (name === 'v') isValue = false
      else if (name === 'c') sheet.set(column, cellText(type, text, style).trim())
      else if (name === 'row') sheet.endRow(row, isHidden)
      else inText.close(name)
    },
  })
  return sheet.end()

  function cellText(kind: string, value: string, format: number): string {
    if (value === '') return ''
    if (kind === 's') return strings[Number(value)] ?? ''
    if (kind === 'n') return numberOf(format, value)
    if (kind === 'd') return value.replace(/T00:00:00(?:\.0+)?Z?$/, '')
    if (kind === 'b') return value === '1' ? 'TRUE' : 'FALSE'
    return value
  }
}

/** Returns the zero-based column of a cell reference such as `AB12`. */
function columnOf(cell: string): number {
  let column = 0
  for (let i = 0; i < cell.length; i++) {
    const letter = cell.charCodeAt(i) - 64
    if (letter < 1) break
    column = column * 26 + letter
  }
  return column - 1
}
