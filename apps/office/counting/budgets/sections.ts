/**
 * Reads and writes the outer form of a Pabulib file (https://pabulib.org): the sections META, PROJECTS and
 * VOTES. Each is a table with a heading row, and with semicolons between its cells.
 */

import { csvLine } from '../../../../core/base/csv.ts'
import { includesAll } from '../../../../core/base/lists.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { refusal } from '../../base/diagnostics/refusal.ts'
import { orReject, reject } from '../../base/diagnostics/rejection.ts'
import { hasRepeats } from '../../base/lists.ts'
import { amountIn, listAmounts } from '../../importing/tables/amounts.ts'
import { readDelimited } from '../../importing/tables/delimited.ts'
import { findCommentedRows, type TableRow } from '../../importing/tables/table.ts'
import { NUMBER_MAX } from './limits.ts'

const SECTIONS = ['META', 'PROJECTS', 'VOTES'] as const
type SectionName = (typeof SECTIONS)[number]

/** The columns that each section must have. The first one identifies a row. */
const REQUIRED = {
  META: ['key', 'value'],
  PROJECTS: ['project_id', 'cost'],
  VOTES: ['voter_id', 'vote'],
} as const

export interface PabulibSection {
  readonly columns: readonly string[]
  readonly rows: readonly TableRow[]
}
export type PabulibSections = Readonly<Record<SectionName, PabulibSection>>

/** A value of the file, with the name of its column or key. */
export interface PabulibCell {
  readonly name: string
  readonly text: string
  readonly line: number
}

/** Splits a text into its sections. Rejects it if a line or a cell belongs to none of them. */
export function splitSections(text: string): PabulibSections {
  const rows = orReject(readDelimited(text, ';'))
  const parts: TableRow[][] = []
  for (const row of rows) {
    const title = SECTIONS.find((name) => row.cells.length === 1 && row.cells[0]!.toUpperCase() === name)
    if (!title && parts.length > 0) parts.at(-1)!.push(row)
    else if (title === SECTIONS[parts.length]) parts.push([])
    else rejectBudget(say.pabulib.order, row.number)
  }

  const [meta = [], projects = [], votes = []] = parts
  const [comment] = [projects, votes].flatMap((part) => findCommentedRows(part.slice(1)))

  if (comment) rejectBudget(say.pabulib.comment, comment.number)

  const sections = {
    META: parseSection('META', meta),
    PROJECTS: parseSection('PROJECTS', projects),
    VOTES: parseSection('VOTES', votes),
  }
  // A line without a semicolon would count as a blank ballot.
  const lines = text.split(/\r\n?|\n/)
  const bare = sections.VOTES.rows.find(
    ({ number, cells }) => cells.length === 1 && !lines[number - 1]?.includes(';'),
  )
  if (bare) rejectBudget(say.pabulib.bareBallot, bare.number)
  return sections
}

function parseSection(name: SectionName, [head, ...rows]: readonly TableRow[]): PabulibSection {
  const columns = head?.cells.map((cell) => cell.toLowerCase()) ?? []
  if (!includesAll(columns, REQUIRED[name]))
    rejectBudget(say.pabulib.noSection({ name, headings: REQUIRED[name].join(';') }), head?.number)
  if (columns.includes('') || hasRepeats(columns)) rejectBudget(say.pabulib.headings, head?.number)

  const [key] = REQUIRED[name]
  const lines = new Map<string, number>()
  for (const row of rows) {
    if (row.cells.length > columns.length) rejectBudget(say.pabulib.extraCells, row.number)
    const id = row.cells[columns.indexOf(key)]
    if (!id) rejectBudget(say.pabulib.empty({ key }), row.number)
    const earlier = lines.get(id)
    if (earlier) rejectBudget(say.pabulib.repeated({ key, id, earlier }), row.number)
    lines.set(id, row.number)
  }
  return { columns, rows }
}

/** Returns a row's cell in a column, or undefined if the section has no such column. */
export function cellOf({ columns }: PabulibSection, row: TableRow, name: string): PabulibCell | undefined {
  const column = columns.indexOf(name)
  return column === -1 ? undefined : { name, text: row.cells[column] ?? '', line: row.number }
}

/** Returns the cells of a column, or undefined if the section has no such column. */
export function columnOf(section: PabulibSection, name: string): readonly PabulibCell[] | undefined {
  return section.columns.includes(name) ? section.rows.map((row) => cellOf(section, row, name)!) : undefined
}

/** Returns the values of META by their keys. */
export function indexMeta({ META }: PabulibSections): ReadonlyMap<string, PabulibCell> {
  const values = columnOf(META, 'value')!
  return new Map(columnOf(META, 'key')!.map(({ text: name }, i) => [name, { ...values[i]!, name }]))
}

/** Splits a cell at its commas. */
export function splitItems(cell: PabulibCell | undefined): readonly PabulibCell[] {
  return cell?.text ? cell.text.split(',').map((item) => ({ ...cell, text: item.trim() })) : []
}

/** Amounts are counted in hundredths of the currency's unit. */
export const CENTS = 100

/** Reads an amount as cents. */
export function toCents({ name, text, line }: PabulibCell, currency?: string): number {
  const amount = amountIn(text, currency)
  if (amount !== undefined && amount <= NUMBER_MAX) return Math.round(amount * CENTS)

  const [first = '', second] = listAmounts(text, currency)
  if (second !== undefined) rejectBudget(say.pabulib.unclearAmount({ name, text, first, second }), line)
  rejectBudget(say.pabulib.noAmount({ name, text, most: NUMBER_MAX }), line)
}

/** Reads a whole number. */
export function toWhole({ name, text, line }: PabulibCell): number {
  if (/^\d+(\.0)?$/.test(text) && Number(text) <= NUMBER_MAX) return Number(text)
  rejectBudget(say.pabulib.noWhole({ name, text, most: NUMBER_MAX }), line)
}

/** Stops reading a budget file, up to the surrounding `catchRejection`. */
export function rejectBudget(text: TranslatableMessage, line?: number): never {
  reject(refusal('budget-malformed', line ? say.lists.atLine({ line, text }) : text))
}

/** Writes a file from the rows of each section. The first row has the headings. */
export function sectionsText(tables: Readonly<Record<SectionName, readonly (readonly unknown[])[]>>): string {
  const lines = SECTIONS.flatMap((name) => [name, ...tables[name].map((row) => row.map(cellText).join(';'))])
  return `${lines.join('\n')}\n`
}

/** Puts a cell on one line, and escapes it if it has a separator or could be a spreadsheet's formula. */
function cellText(cell: unknown): string {
  const text = String(cell)
    .replace(/[\r\n\v\f\x85\u2028\u2029]+/g, ' ')
    .trim()
  const isNumber = /^-?[\d.]+$/.test(text)
  return /[";]|^['=+\-@]/.test(text) && !isNumber ? csvLine([text]) : text
}
