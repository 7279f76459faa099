/** Reads the projects of a budget from a workbook or a CSV file. Its headings say what the columns mean. */

import { sumOf } from '../../../../../core/base/collections.ts'
import { indexesWhere } from '../../../../../core/base/lists.ts'
import type { CodedError, Result } from '../../../../../core/base/result.ts'
import { say, type TranslatableMessage } from '../../../base/diagnostics/message.ts'
import { refusal } from '../../../base/diagnostics/refusal.ts'
import { catchRejection, orReject, reject } from '../../../base/diagnostics/rejection.ts'
import { listAmounts } from '../../tables/amounts.ts'
import { SEPARATORS } from '../../tables/delimited.ts'
import { headingKey, indexHeadings, kindOf } from '../../tables/headings.ts'
import { readList } from '../../tables/read.ts'
import { cellName, countExtraCells, type TableRow, type TableSheet } from '../../tables/table.ts'
import { isZip } from '../../tables/workbook.ts'
import { isTotal } from '../../voters/proposal/notes.ts'
import { PROJECT_COLUMNS } from '../schema.ts'
import { type ListedProject, tidyProjects } from './projects.ts'

type Role = keyof typeof PROJECT_COLUMNS.shape
const ROLES = PROJECT_COLUMNS.keyof().options

export interface ProjectTableOptions {
  readonly sheet?: string | undefined
  readonly encoding?: string | undefined
  /** The headings of the columns, if they are not the usual ones. */
  readonly columns?: { readonly [Key in Role]?: string | undefined } | undefined
}

export interface ProjectTable {
  readonly projects: readonly ListedProject[]
  /** The rows that were skipped as totals. */
  readonly totals: readonly ListedProject[]
  /** The projects that are named like totals, but have another cost. */
  readonly falseTotals: readonly ListedProject[]
  /** The headings of the columns that were not read. */
  readonly unused: readonly string[]
  /** The encoding of a text file that is not in UTF-8. */
  readonly encoding?: string | undefined
}

const HEADINGS = indexHeadings<Role>({
  name: `name project projects projectname project_name title projecttitle proposal projekt projektname titel
    vorschlag bezeichnung projet nom nomduprojet titre intitule proyecto nombre nombredelproyecto titulo
    propuesta nazwa nazwaprojektu nazwazadania tytuł tytułprojektu naam projectnaam plan проект название
    названиепроекта наименование 事業 事業名 名称 المشروع اسمالمشروع الاسم`,
  cost: `cost costs estimatedcost totalcost price amount budget kosten betrag preis cout coutestime montant
    coste costo importe presupuesto koszt kosztprojektu szacunkowykoszt kwota wartosc bedrag стоимость сумма
    費用 事業費 金額 التكلفة المبلغ`,
  category: `category categories theme topic kategorie thema categorie thematique categoria tema kategoria
    категория направление 分野 カテゴリ 分類 الفئة التصنيف`,
  statement: `statement description text summary beschreibung kurzbeschreibung descriptif descripcion opis
    opisprojektu omschrijving beschrijving описание 説明 概要 الوصف`,
  picture: `picture image photo bild foto imagen zdjecie obraz afbeelding фото изображение 画像 写真 الصورة`,
})

/** Matches a heading that states costs in thousands or millions. */
const MULTIPLE =
  /000|(?<!\p{L})(?:k€|[kmt]eur|thousands?|millions?|tsd|mio|mln|tys|тыс|млн)(?!\p{L})|[千万]/iu

interface Layout {
  readonly sheet: TableSheet
  readonly heading: TableRow
  /** Returns the columns that a role could have. */
  readonly found: (role: Role) => readonly number[]
}

/** Reads the one table that has a column of names and a column of costs. It skips titles and totals. */
export function readProjectTable(
  bytes: Uint8Array,
  options: ProjectTableOptions = {},
): Result<ProjectTable, CodedError> {
  return catchRejection(() => {
    const readings = [undefined, ...(isZip(bytes) ? [] : SEPARATORS)].map((separator) =>
      readList(bytes, { encoding: options.encoding || undefined, separator }),
    )
    for (const reading of readings.filter((one) => one.ok)) {
      const sheets = reading.value.sheets.filter(({ name }) => (options.sheet ?? name) === name)
      const layouts = sheets.flatMap((sheet) => findLayout(sheet, options) ?? [])
      if (layouts.length > 1)
        rejectTable(say.projects.sheets({ names: layouts.map(({ sheet }) => sheet.name).join(', ') }))
      if (layouts[0]) return { ...parseTable(layouts[0], options), encoding: reading.value.encoding }
    }
    orReject(readings[0]!)
    return rejectTable(say.projects.noHeading)
  })
}

function rejectTable(message: TranslatableMessage): never {
  reject(refusal('file-malformed', message))
}

function findLayout(sheet: TableSheet, { columns = {} }: ProjectTableOptions): Layout | undefined {
  const stated = Object.values(columns).map((heading = '') => headingKey(heading))
  const fits = (cell: string, role: Role): boolean => {
    const key = headingKey(cell)
    if (columns[role] !== undefined) return cell === columns[role]
    return (
      !stated.includes(key) && HEADINGS.get(key.replace(/(?:in|en|w)?(?:eur|pln|zł|usd|chf)$/, '')) === role
    )
  }

  for (const heading of sheet.rows) {
    const found = (role: Role): readonly number[] => indexesWhere(heading.cells, (cell) => fits(cell, role))
    if (found('name').length > 0 && found('cost').length > 0) return { sheet, heading, found }
  }
  return undefined
}

function namesTotal(name: string): boolean {
  return [name, ...name.split(/\s+/)].some(isTotal)
}

/** Whether a cost is the sum of these projects, with either meaning of amounts such as `12.500`. */
function isSumOf(cost: string, projects: readonly ListedProject[]): boolean {
  const sums = [0, -1].map((reading) => sumOf(projects, (one) => Number(listAmounts(one.cost).at(reading))))
  return (
    projects.length > 0 &&
    listAmounts(cost).some((own) => sums.some((all) => Math.abs(Number(own) - all) < 0.005))
  )
}

function parseTable({ sheet, heading, found }: Layout, { columns }: ProjectTableOptions): ProjectTable {
  for (const role of ROLES) {
    const [first, second] = found(role).map((column) => heading.cells[column]!)
    if (first && second) rejectTable(say.projects.twoColumns({ first, second }))
    if (!first && columns?.[role]) rejectTable(say.projects.noColumn({ name: columns[role] }))
  }
  const [nameAt, costAt] = [found('name')[0]!, found('cost')[0]!]
  const costHeading = heading.cells[costAt]!
  if (MULTIPLE.test(costHeading)) rejectTable(say.projects.multiple({ name: costHeading }))
  const formula = sheet.unclear?.find(
    ({ row, column, fault }) =>
      fault === 'formula' && row > heading.number && [nameAt, costAt].includes(column),
  )
  if (formula) rejectTable(say.lists.noResults({ cell: cellName(formula) }))

  const idAt = heading.cells.findIndex((cell) => kindOf(cell) === 'id')
  const rows = sheet.rows.filter(
    ({ number, cells }) => number > heading.number && `${cells}` !== `${heading.cells}`,
  )
  const projects: ListedProject[] = []
  const totals: ListedProject[] = []
  /** The projects at which a total can begin: the first one, and each one after a total. */
  const starts = new Set([0])
  for (const row of rows) {
    const { number: line, cells, stored } = row
    const cell = (role: Role): string => cells[found(role)[0] ?? -1] ?? ''
    if (row.isHidden) rejectTable(say.projects.hidden({ line }))
    if (countExtraCells(row, heading) > 0) rejectTable(say.projects.extraCells({ line }))
    const listed = {
      id: cells[idAt] || `${line}`,
      name: cell('name'),
      cost: stored?.[costAt] ?? cell('cost'),
      categories: cell('category').split(/[;\n]/),
      statement: cell('statement'),
      picture: cell('picture'),
    }
    const { name, cost } = listed
    if (
      (name === '' || namesTotal(name)) &&
      starts.values().some((start) => isSumOf(cost, projects.slice(start)))
    ) {
      totals.push({ ...listed, name: name || cost })
      starts.add(projects.length)
    } else if (name === '' || listAmounts(cost).length === 0) rejectTable(say.projects.incomplete({ line }))
    else projects.push(listed)
  }
  if (projects.length === 0) rejectTable(say.projects.noHeading)

  const used = [idAt, ...ROLES.flatMap(found)]
  return {
    projects: tidyProjects(projects),
    totals,
    falseTotals: projects.filter(({ name }) => namesTotal(name)),
    unused: heading.cells.filter((cell, i) => cell && !used.includes(i)),
  }
}
