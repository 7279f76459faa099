/**
 * Copies .xlsx files so that LibreOffice shows their stored results (see `compare-workbooks.ts`). A copy has
 * no formulas and no pivot tables, and its parts have their declared names. Values and formats stay.
 *
 *     node test/interop/freeze-workbook.ts TO_FOLDER FILE...
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'

const CALCULATED = /<f(?: [^>]*)?\/>|<f(?: [^>]*)?>[^<]*<\/f>|<Relationship [^>]*\/pivotTable"[^>]*>/g

const [folder = '.', ...files] = process.argv.slice(2)
for (const file of files) {
  const parts = unzipSync(readFileSync(file))
  const declared = strFromU8(parts['[Content_Types].xml']!).match(/(?<=PartName="\/)[^"]+/g) ?? []
  const names = new Map([...declared, 'xl/_rels/workbook.xml.rels'].map((name) => [name.toLowerCase(), name]))
  const copies = Object.entries(parts).map(([written, part]) => {
    const name = written.replaceAll('\\', '/')
    const copy = /worksheets/i.test(name) ? strToU8(strFromU8(part).replace(CALCULATED, '')) : part
    return [names.get(name.toLowerCase()) ?? name, copy] as const
  })
  writeFileSync(join(folder, basename(file)), zipSync(Object.fromEntries(copies)))
}
