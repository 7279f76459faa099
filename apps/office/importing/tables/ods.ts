/** Reads the sheets of an OpenDocument spreadsheet from its `content.xml`. */
import { numberCell, plainNumber } from './numbers.ts'
import { SheetBuilder, type TableCell, type TableSheet } from './table.ts'
import { readXml } from './xml.ts'

type Attributes = Readonly<Record<string, string>>

/** Reads all non-empty sheets. Throws if the document is malformed. */
export function readOds(content: Uint8Array): readonly TableSheet[] {
  const sheets: TableSheet[] = []
  const sheet = new SheetBuilder()
  let name = ''
  let style = ''
  const hiddenStyles = new Set<string | undefined>()
  let isSheetHidden = false
  let row = 0
  let rowAttributes: Attributes = {}
  /** The filled cells of the row, and the column after all its cells so far. */
  let cells: { readonly content: TableCell; readonly column: number; readonly times: number }[] = []
  let width = 0
  let cell: Attributes | undefined
  let paragraphs: string[] = []
  /** The parser's nesting depth inside notes and drawings. Their text is not part of the cell. */
  let aside = 0

  readXml(content, {
    open: (tag, attributes) => {
      if (tag === 'annotation' || tag === 'frame') aside++
      else if (tag === 'style') style = attributes['style:name'] ?? ''
      else if (tag === 'table-properties' && attributes['table:display'] === 'false') hiddenStyles.add(style)
      else if (tag === 'table') {
        name = attributes['table:name'] ?? ''
        isSheetHidden = hiddenStyles.has(attributes['table:style-name'])
        row = 0
      } else if (tag === 'table-row') {
        rowAttributes = attributes
        cells = []
        width = 0
      } else if (tag === 'table-cell' || tag === 'covered-table-cell') {
        cell = attributes
        paragraphs = []
      } else if (aside > 0 || !cell) return
      else if (tag === 'p') paragraphs.push('')
      else if (tag === 's') add(' '.repeat(Math.min(Number(attributes['text:c'] ?? 1), 100)))
      else if (tag === 'tab' || tag === 'line-break') add(' ')
    },
    text: (chunk) => {
      if (aside === 0 && cell) add(chunk)
    },
    close: (tag) => {
      if (tag === 'annotation' || tag === 'frame') aside--
      else if (tag === 'table-cell' || tag === 'covered-table-cell') {
        const times = Number(cell?.['table:number-columns-repeated'] ?? 1)
        const content = convertCell(cell ?? {}, paragraphs)
        // A hidden sheet is not skipped, because a running election may rely on it.
        const isHidden = isSheetHidden && content.text !== ''
        if ((content.text || content.fault) && times > 0)
          cells.push({ content: isHidden ? { ...content, fault: 'hidden' } : content, column: width, times })
        width += times
        cell = undefined
      } else if (tag === 'table-row') endRow()
      else if (tag === 'table') {
        const read = sheet.end(name)
        if (read.rows.length > 0 || read.unclear) sheets.push(read)
      }
    },
  })

  return sheets

  function add(chunk: string): void {
    if (paragraphs.length > 0) paragraphs[paragraphs.length - 1] += chunk
  }

  function endRow(): void {
    const times = Number(rowAttributes['table:number-rows-repeated'] ?? 1)
    const isHidden = (rowAttributes['table:visibility'] ?? 'visible') !== 'visible'
    // Do not expand repeated empty rows, because a sheet ends with an empty row that is repeated up to the
    // maximum row number.
    for (let i = 0; cells.length > 0 && i < times; i++) {
      for (const cell of cells) for (let j = 0; j < cell.times; j++) sheet.set(cell.column + j, cell.content)
      sheet.endRow(row + i + 1, isHidden)
    }
    row += times
    width = 0
    cells = []
  }
}

/** Returns what a cell shows. The file has this text beside the value, so no format needs to be applied. */
function convertCell(cell: Attributes, paragraphs: readonly string[]): TableCell {
  const { 'office:value-type': type = '', 'office:value': value, 'office:date-value': date } = cell
  const shown = paragraphs.join('\n')
  const text = shown.trim()

  if (type === 'date') {
    const isHidden = date !== undefined && paragraphs.length > 0 && text === ''
    return { ...convertDate(date ?? text, text), ...(isHidden && { fault: 'format' }) }
  }

  if (NUMBER_TYPES.includes(type) && value && Number.isFinite(Number(value))) {
    // Some programs write no text, and a narrow cell shows only ###.
    const isPlain = paragraphs.length === 0 || /^#+$/.test(text)
    return numberCell(Number(value), isPlain ? plainNumber(Number(value)) : text)
  }

  const stored = cell['office:string-value']?.trim()
  if (paragraphs.length > 0)
    return stored && !text.replace(/\s/g, '').includes(stored.replace(/\s/g, ''))
      ? { text, fault: 'ambiguous' }
      : { text }
  if (stored !== undefined) return { text: stored }
  return cell['table:formula'] === undefined ? { text } : { text, fault: 'formula' }
}

/** Writes a date in the form of ISO 8601, with its time of day only if the cell shows one. */
function convertDate(stored: string, shown: string): TableCell {
  const whole = stored.replace(/T00:00:00$/, '').replace('T', ' ')
  const [, day, time = '00:00:00'] = /^(\d{4}-\d\d-\d\d)(?:T(.+))?$/.exec(stored) ?? []
  const numbers = shown.match(/\d+/g)?.length
  if (!day || !numbers) return { text: whole }
  if (/\d:\d/.test(shown)) return { text: `${day} ${time}` }
  return { text: numbers <= 3 ? day : whole }
}

const NUMBER_TYPES = ['float', 'percentage', 'currency']
