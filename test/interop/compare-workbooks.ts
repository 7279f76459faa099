/**
 * Compares the cells that psephos reads from a folder of workbooks with those that LibreOffice shows, and
 * prints each refusal and difference. In the folder, with an English locale:
 *
 *     ls *.xlsx *.xlsm *.ods | xargs -d '\n' -n 200 soffice --headless --convert-to fods --outdir shown
 *
 * Then run `node test/interop/compare-workbooks.ts FOLDER`. The names must differ before the extension.
 *
 * LibreOffice recalculates some formulas and pivot tables, and cannot open zips with unusual names. Convert
 * such a file from the copy that `freeze-workbook.ts` makes. Convert an .ods file with decimal commas in a
 * German locale.
 *
 * All cells of all visible sheets are compared. Two cells are equal if their texts are, after trimming and
 * with each run of white space as one blank. `isEqual` has the exceptions.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, parse } from 'node:path'
import { SaxesParser } from 'saxes'
import { readList } from '../../apps/office/importing/tables/read.ts'
import type { TableSheet } from '../../apps/office/importing/tables/table.ts'

type Attributes = Readonly<Record<string, string>>

interface Shown {
  text: string
  readonly attributes: Attributes
}

/** Returns the cells of each sheet of a flat OpenDocument file by `row,column`; none for a hidden sheet. */
function shownIn(xml: string): ReadonlyMap<string, ReadonlyMap<string, Shown> | undefined> {
  const sheets = new Map<string, Map<string, Shown> | undefined>()
  const hidden = new Set<string>()
  const open: string[] = []
  let [style, row, rows, column] = ['', 1, 1, 0]
  let cells = new Map<string, Shown>()
  let cell: Shown | undefined
  let depth = 0
  const add = (text: string): void => {
    if (cell !== undefined && open[depth] === 'text:p') cell.text += text
  }
  const parser = new SaxesParser()
  parser.on('text', add)
  parser.on('opentag', ({ name, attributes }) => {
    open.push(name)
    if (/^text:(?:p|s|tab|line-break)$/.test(name)) add(' ')
    if (open.includes('draw:frame')) return
    if (name === 'style:style') style = attributes['style:name']!
    if (attributes['table:display'] === 'false') hidden.add(style)
    if (name === 'table:table') {
      cells = new Map()
      row = 1
      sheets.set(attributes['table:name']!, hidden.has(attributes['table:style-name']!) ? undefined : cells)
    } else if (name === 'table:table-row') {
      rows = Number(attributes['table:number-rows-repeated'] ?? 1)
      column = 0
    } else if (name.endsWith('table-cell')) {
      cell = { text: '', attributes }
      depth = open.length
    }
  })
  parser.on('closetag', ({ name }) => {
    open.pop()
    if (name === 'table:table-row' && !open.includes('draw:frame')) row += rows
    if (cell === undefined || open.length >= depth) return
    const columns = Number(cell.attributes['table:number-columns-repeated'] ?? 1)
    for (let y = 0; cell.text !== '' && y < rows; y++)
      for (let x = 0; x < columns; x++) cells.set(`${row + y},${column + x}`, cell)
    column += columns
    cell = undefined
  })
  parser.write(xml).close()
  return sheets
}

const tidy = (text: string): string => text.replace(/\s+/g, ' ').trim()

/**
 * Also accepts the same date or time in the form of ISO 8601, if that has seconds or a time of day whenever
 * LibreOffice shows them. Accepts a bare number that differs by less than 1e-14 of it, such as 1e+21 for
 * 1E+021, only if LibreOffice writes it with an exponent or with more than 15 characters.
 */
function isEqual(read: string, { text, attributes }: Shown): boolean {
  const shown = tidy(text)
  if (tidy(read) === shown) return true
  const { 'office:date-value': date, 'office:time-value': time } = attributes
  if (date === undefined && time === undefined)
    return /E|.{16}/.test(shown) && Math.abs(Number(read) / Number(shown) - 1) < 1e-14
  if (read.length < 5 || read.split(':').length < shown.split(':').length) return false
  const [hours = 0, minutes = 0, seconds = 0] = time?.match(/[\d.]+/g)?.map(Number) ?? []
  const ms = date
    ? Date.parse(date.includes('T') ? `${date}Z` : date)
    : 1000 * (3600 * hours + 60 * minutes + seconds)
  if (Number.isNaN(ms)) return false
  const iso = new Date(Math.round(ms / 1000) * 1000).toISOString().replace('T', ' ')
  return (date ? iso : iso.slice(11)).startsWith(read)
}

/** Lists the cells that differ. A cell is `named` if psephos reports it as unclear. */
function differences(
  sheets: readonly TableSheet[],
  xml: string,
): readonly { isNamed: boolean; text: string }[] {
  // LibreOffice renames a sheet "sheet1" to "sheet1 -1".
  const ownName = (name: string): string =>
    sheets.some((sheet) => sheet.name === name) ? name : name.replace(/ -1$/, '')
  const all = new Map([...shownIn(xml)].map(([name, cells]) => [ownName(name), cells]))
  return [...new Set([...all.keys(), ...sheets.map(({ name = '' }) => name)])].flatMap((name) => {
    const { rows = [], unclear = [] } = sheets.find((sheet) => sheet.name === name) ?? {}
    const named = new Set(
      unclear.filter(({ fault }) => fault !== 'rounded').map(({ row, column }) => `${row},${column}`),
    )
    const read = new Map<string, string>(
      rows.flatMap(({ number, cells }) => cells.map((cell, i) => [`${number},${i}`, cell] as const)),
    )
    return [...new Set([...read.keys(), ...(all.get(name)?.keys() ?? [])])].flatMap((at) => {
      const [own = '', shown = { text: '', attributes: {} }] = [read.get(at), all.get(name)?.get(at)]
      if (isEqual(own, shown)) return []
      return { isNamed: named.has(at), text: `${name} ${at}: "${tidy(own)}" for "${tidy(shown.text)}"` }
    })
  })
}

function verdictOf(folder: string, file: string): readonly [verdict: string, detail?: string] {
  const read = readList(readFileSync(join(folder, file)))
  if (!read.ok) return ['refused', read.error.detail]
  const shown = join(folder, 'shown', `${parse(file).name}.fods`)
  if (!existsSync(shown)) return ['not converted', `${read.value.sheets.length} sheets`]
  const found = differences(read.value.sheets, readFileSync(shown, 'utf8'))
  if (found.length === 0) return ['same']
  const silent = found.filter(({ isNamed }) => !isNamed)
  const [verdict, cells] = silent.length > 0 ? ['differs', silent] : ['named', found]
  return [
    verdict,
    `${cells.length} cells\t${cells
      .slice(0, 12)
      .map(({ text }) => text.slice(0, 120))
      .join('; ')}`,
  ]
}

const folder = process.argv[2] ?? '.'
const counts: Record<string, number> = {}
for (const file of readdirSync(folder).filter((name) => /\.(?:xls.?|ods)$/i.test(name))) {
  const [verdict, detail] = verdictOf(folder, file)
  counts[verdict] = (counts[verdict] ?? 0) + 1
  if (detail !== undefined) process.stdout.write(`${verdict}\t${file}\t${detail}\n`)
}
process.stdout.write(`${JSON.stringify(counts)}\n`)
