/**
 * Finds the heading row of a list, and the columns that hold names, weights, voter numbers and e-mail
 * addresses.
 */
import { ok, type Refusal, type Result, refuse } from '../../../core/base/index.ts'
import { houseNumberColumn } from '../letters/address-roles.ts'
import { type ColumnKind, HOUSE_NUMBER_MARK, headingKey, isHeading, kindOf } from '../reading/headings.ts'
import type { List } from '../reading/read.ts'
import type { Row, Sheet } from '../reading/table.ts'
import { unclear } from '../reading/unclear.ts'
import { readVotes } from './votes.ts'

/**
 * The sheet and columns that the user has chosen. A column is given by its heading, its number (starting at
 * 1), or its spreadsheet letter (A, B, C).
 */
export interface ColumnOptions {
  readonly sheet?: string
  readonly nameColumn?: string
  readonly weightColumn?: string
}

/** Columns of a sheet, counted from 0. */
export interface Columns {
  /**
   * The column with the names. If first and last names are separate, this lists two columns: first name, then
   * last name.
   */
  readonly name: readonly number[]
  readonly weight?: number
  readonly id?: number
  readonly email?: number
  /**
   * A column such as "No." after the street. `others` ends with a copy of it. It can also be `id`, which must
   * depend only on the headings: stored registers and tickets identify voters by it.
   */
  readonly houseNumber?: number
  /** All remaining columns, by heading. Their values can be inserted into letters and e-mails to voters. */
  readonly others: ReadonlyMap<string, number>
}

export interface Layout {
  readonly sheet: Sheet
  /** Undefined if the list has no heading. */
  readonly heading?: Row
  readonly columns: Columns
}

type LayoutRefusal = Refusal<'voters-invalid'>

/** Maximum number of rows that are searched for the heading. Rows above the heading are titles. */
const TITLE_ROWS_MAX = 10

/**
 * Finds the sheet with the voters, and its columns. If the sheet or a column is ambiguous, the error names
 * the option that lets the user choose.
 */
export function layoutOf(list: List, options: ColumnOptions): Result<Layout, LayoutRefusal> {
  const sheet = sheetOf(list.sheets, options.sheet)
  if (!sheet.ok) return sheet
  const heading = headingOf(sheet.value.rows, options)
  const [first, ...others] = sheet.value.rows
  if (
    heading === undefined &&
    first?.cells.every((cell) => cell === '' || kindOf(cell) === 'weight') &&
    others.every(({ cells }) => cells.every((cell) => readVotes(cell).ok))
  )
    return refuse('voters-invalid', `line ${first.number}: there are votes, but no column with names`)
  const columns =
    heading === undefined
      ? columnsWithout(sheet.value.rows, options)
      : columnsOf(heading, sheet.value.rows, options)
  return columns.ok
    ? ok({ sheet: sheet.value, ...(heading && { heading }), columns: columns.value })
    : columns
}

function sheetOf(sheets: readonly Sheet[], name: string | undefined): Result<Sheet, LayoutRefusal> {
  const known = `it has ${sheets.map((sheet) => `"${sheet.name ?? ''}"`).join(', ')}`
  if (name !== undefined) {
    const named = sheets.find((sheet) => sheet.name?.trim() === name.trim())
    if (named !== undefined) return ok(named)
    return refuse('voters-invalid', `there is no visible sheet "${name}" with text; ${known}`)
  }
  const candidates =
    sheets.length === 1 ? sheets : sheets.filter(({ rows }) => headingOf(rows, {}) !== undefined)
  const [only, ...others] = candidates
  if (only !== undefined && others.length === 0) return ok(only)
  if (sheets.length === 0) return refuse('voters-invalid', 'there is no voter in it')
  return unclear('voters-invalid', 'sheet', `several sheets can be the list; ${known}: name it with --sheet`)
}

/**
 * Finds the heading row. Among the first few rows, picks the one that contains the most recognised column
 * names.
 */
function headingOf(rows: readonly Row[], { nameColumn, weightColumn }: ColumnOptions): Row | undefined {
  const given = [nameColumn, weightColumn].filter((one) => one !== undefined && !/^\d+$/.test(one))
  let best: Row | undefined
  let most = 0
  for (const row of rows.slice(0, TITLE_ROWS_MAX)) {
    const isNamed = given.some((name) => row.cells.some((cell) => headingKey(cell) === headingKey(name!)))
    const known = row.cells.filter((cell) => kindOf(cell) !== undefined).length
    // Prefer a later row only if it has more filled cells, because a voter's name can look like a heading.
    const isWider = best === undefined || filledIn(row) > filledIn(best)
    if ((isNamed || (isWider && isHeading(row.cells))) && known + (isNamed ? 100 : 0) > most) {
      best = row
      most = known + (isNamed ? 100 : 0)
    }
  }
  return best
}

function columnsOf(
  { number, cells }: Row,
  rows: readonly Row[],
  options: ColumnOptions,
): Result<Columns, LayoutRefusal> {
  const at = (kind: ColumnKind): readonly number[] =>
    cells.flatMap((cell, i) => (kindOf(cell) === kind ? [i] : []))
  const chosen = (given: string | undefined): Result<number | undefined, LayoutRefusal> => {
    if (given === undefined) return ok(undefined)
    const column = columnNamed(given, cells)
    return column === undefined
      ? refuse('voters-invalid', `there is no column "${given}"; line ${number} has ${quoted(cells)}`)
      : ok(column)
  }
  const givenName = chosen(options.nameColumn)
  if (!givenName.ok) return givenName
  const givenWeight = chosen(options.weightColumn)
  if (!givenWeight.ok) return givenWeight
  const name = givenName.value === undefined ? namesAmong(at) : [givenName.value]
  const weights =
    givenWeight.value === undefined ? at('weight').filter((i) => !name.includes(i)) : [givenWeight.value]
  if (weights.length > 1)
    return unclear(
      'voters-invalid',
      'weightColumn',
      `line ${number}: ${quoted(weights.map((i) => cells[i]!))} can all be the number of votes; ` +
        'choose one with --weight-column',
    )
  const ids = at('id').filter((i) => !name.includes(i) && i !== weights[0])
  const emails = at('email').filter((i) => !name.includes(i))
  // If the list has no name column, use the voter numbers or e-mail addresses as names.
  const names = name.length > 0 ? name : (ids.length > 0 ? ids : emails).slice(0, 1)
  if (name.length > 2 || (name.length === 2 && at('name').length === 2))
    return unclear(
      'voters-invalid',
      'nameColumn',
      `line ${number}: ${quoted(name.map((i) => cells[i]!))} can all be the name; ` +
        'choose one with --name-column',
    )
  const used = new Set([...names, ...weights])
  const id = ids.find((i) => !used.has(i))
  const email = emails.find((i) => !used.has(i))
  const others = new Map<string, number>()
  for (const [i, cell] of cells.entries()) {
    if (cell === '' || used.has(i) || i === id || i === email) continue
    others.set(others.has(cell) ? `${cell} (column ${i + 1})` : cell, i)
  }
  const below = rows.filter((row) => row.number > number)
  const houseNumber = houseNumberColumn(cells, below)
  if (houseNumber !== undefined) others.set(`${cells[houseNumber]}${HOUSE_NUMBER_MARK}`, houseNumber)
  return ok({
    name: names,
    ...(weights[0] !== undefined && { weight: weights[0] }),
    ...(id !== undefined && { id }),
    ...(email !== undefined && { email }),
    ...(houseNumber !== undefined && { houseNumber }),
    others,
  })
}

/**
 * Finds the columns with names: one column for full names, or two for first and last names. The headings
 * "Nom" (French) and "Nombre" (Spanish) usually mean the full name. But next to "Prénom", "Nom" means the
 * last name, and next to "Apellidos", "Nombre" means the first name.
 */
function namesAmong(at: (kind: ColumnKind) => readonly number[]): readonly number[] {
  const [first, last, whole] = [at('first'), at('last'), at('name')]
  if (first.length === 1 && last.length === 1) return [first[0]!, last[0]!]
  if (whole.length === 1 && last.length === 1) return [whole[0]!, last[0]!]
  if (whole.length === 1 && first.length === 1) return [first[0]!, whole[0]!]
  if (whole.length > 0) return whole
  return at('person').length > 0 ? at('person') : [...first, ...last]
}

function quoted(cells: readonly string[]): string {
  return cells
    .filter((cell) => cell !== '')
    .map((cell) => `"${cell}"`)
    .join(', ')
}

/** Finds a column by its heading, its number (starting at 1), or its spreadsheet letter. */
function columnNamed(given: string, cells: readonly string[]): number | undefined {
  const exact = cells.findIndex((cell) => cell.trim() === given.trim())
  const similar =
    exact >= 0 ? exact : cells.findIndex((cell) => cell !== '' && headingKey(cell) === headingKey(given))
  if (similar >= 0) return similar
  const number = /^[1-9]\d?$/.test(given)
    ? Number(given) - 1
    : /^[A-Z]$/i.test(given)
      ? given.toUpperCase().charCodeAt(0) - 65
      : undefined
  return number !== undefined && number < cells.length ? number : undefined
}

/**
 * Finds the columns of a list that has no heading row. Only e-mail addresses can be recognised by their
 * content.
 */
function columnsWithout(rows: readonly Row[], options: ColumnOptions): Result<Columns, LayoutRefusal> {
  const width = Math.max(0, ...rows.slice(0, 1000).map(({ cells }) => cells.length))
  const widest = rows.find(({ cells }) => cells.length === width)?.cells ?? []
  const none: ReadonlyMap<string, number> = new Map()
  const name = options.nameColumn === undefined ? undefined : columnNamed(options.nameColumn, widest)
  const weight = options.weightColumn === undefined ? undefined : columnNamed(options.weightColumn, widest)
  const missing = [
    ...(options.nameColumn !== undefined && name === undefined ? [options.nameColumn] : []),
    ...(options.weightColumn !== undefined && weight === undefined ? [options.weightColumn] : []),
  ][0]
  if (missing !== undefined)
    return refuse(
      'voters-invalid',
      `there is no column "${missing}": the list has no heading, and ${width} columns`,
    )
  const open = widest.flatMap((_, i) => (i === name || i === weight ? [] : [i]))
  const emails = open.filter((i) => rows.every(({ cells }) => /^$|^[^\s@]+@[^\s@]+$/.test(cells[i] ?? '')))
  const unknown = open.filter((i) => !emails.includes(i))
  if (name !== undefined || unknown.length === 1 || (unknown.length === 0 && emails.length === 1)) {
    const email = unknown.length === 0 && name === undefined ? undefined : emails[0]
    return ok({
      name: [name ?? unknown[0] ?? emails[0]!],
      ...(weight !== undefined && { weight }),
      ...(email !== undefined && { email }),
      others: none,
    })
  }
  const numbers = unknown.filter((i) =>
    rows.every(({ cells }) => cells[i] === undefined || readVotes(cells[i]).ok),
  )
  const [number] = numbers
  const place = `line ${rows[0]?.number ?? 1}`
  if (unknown.length === 2 && number !== undefined)
    return unclear(
      'voters-invalid',
      'weightColumn',
      `${place}: nothing says what the number "${rows[0]?.cells[number] ?? ''}" is. ` +
        `If it is the number of votes, add --weight-column ${number + 1}; if not, ` +
        `--name-column ${unknown.find((i) => i !== number)! + 1}; or write a heading such as "name,weight"`,
    )
  return unclear(
    'voters-invalid',
    'nameColumn',
    `${place}: the list has ${width} columns and no heading; ` +
      'name the columns in its first line, or choose the names with --name-column',
  )
}

function filledIn({ cells }: Row): number {
  return cells.filter((cell) => cell !== '').length
}
