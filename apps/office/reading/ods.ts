/** Reads the sheets of an OpenDocument spreadsheet from its `content.xml`. */
import { type Sheet, SheetBuilder } from './table.ts'
import { readXml } from './xml.ts'

type Attributes = Readonly<Record<string, string>>

/** Reads all non-empty sheets. Throws if the document is malformed. */
export function readOds(content: Uint8Array): readonly Sheet[] {
  const sheets: Sheet[] = []
  const sheet = new SheetBuilder()
  let name = ''
  let row = 0
  let rowAttributes: Attributes = {}
  let cells: { readonly text: string; readonly times: number }[] = []
  let cell: Attributes | undefined
  let paragraphs: string[] = []
  /** The parser's nesting depth inside notes and drawings. Their text is not part of the cell. */
  let aside = 0
  readXml(content, {
    open: (tag, attributes) => {
      if (tag === 'annotation' || tag === 'frame') aside++
      else if (tag === 'table') {
        name = attributes['table:name'] ?? ''
        row = 0
      } else if (tag === 'table-row') {
        rowAttributes = attributes
        cells = []
      } else if (tag === 'table-cell' || tag === 'covered-table-cell') {
        cell = attributes
        paragraphs = []
      } else if (aside > 0 || cell === undefined) return
      else if (tag === 'p') paragraphs.push('')
      else if (tag === 's') add(' '.repeat(Math.min(Number(attributes['text:c'] ?? 1), 100)))
      else if (tag === 'tab' || tag === 'line-break') add(' ')
    },
    text: (piece) => {
      if (aside === 0 && cell !== undefined) add(piece)
    },
    close: (tag) => {
      if (tag === 'annotation' || tag === 'frame') aside--
      else if (tag === 'table-cell' || tag === 'covered-table-cell') {
        const times = Number(cell?.['table:number-columns-repeated'] ?? 1)
        cells.push({ text: cellText(cell ?? {}, paragraphs.join('\n')).trim(), times })
        cell = undefined
      } else if (tag === 'table-row') endRow()
      else if (tag === 'table') {
        const rows = sheet.end()
        if (rows.length > 0) sheets.push({ name, rows })
      }
    },
  })
  return sheets

  function add(piece: string): void {
    if (paragraphs.length > 0) paragraphs[paragraphs.length - 1] += piece
  }

  function endRow(): void {
    let width = 0
    const filled = cells.flatMap(({ text, times }) => {
      width += times
      return text !== '' && times > 0 ? [{ text, times, column: width - times }] : []
    })
    const times = Number(rowAttributes['table:number-rows-repeated'] ?? 1)
    const isHidden = (rowAttributes['table:visibility'] ?? 'visible') !== 'visible'
    // Do not expand repeated empty rows, because a sheet ends with an empty row that is repeated up to the
    // maximum row number.
    for (let i = 0; filled.length > 0 && i < times; i++) {
      for (const cell of filled) for (let j = 0; j < cell.times; j++) sheet.set(cell.column + j, cell.text)
      sheet.endRow(row + i + 1, isHidden)
    }
    row += times
    cells = []
  }
}

/**
 * Returns a cell's text. For dates and numbers it uses the stored value, because a narrow cell may display
 * only ###.
 */
function cellText(cell: Attributes, shown: string): string {
  const type = cell['office:value-type']
  if (type === 'date') return (cell['office:date-value'] ?? shown).replace(/T00:00:00$/, '').replace('T', ' ')
  // For a number with leading zeros, keep the shown text.
  if (type === 'float' && !/^0\d/.test(shown)) return cell['office:value'] ?? shown
  return shown
}
