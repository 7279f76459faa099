/**
 * Reads the list of voters in the formats that registry offices, clubs and town halls use. The result records
 * how the list was interpreted, so that the user can check the interpretation before the list is used.
 */
import { isDeepStrictEqual } from 'node:util'
import { ok, type Refusal, type Result, refuse } from '../../../core/base/index.ts'
import { MAX_TOTAL_WEIGHT, MAX_VOTERS } from '../../../core/ledger/index.ts'
import { earlierSheet } from '../reading/earlier.ts'
import { isHeading } from '../reading/headings.ts'
import { hasDoubtfulSign } from '../reading/numbers.ts'
import { type List, type ListRefusal, type ReadOptions, readList } from '../reading/read.ts'
import { cellName, type Row, type UnclearCell, unclearText } from '../reading/table.ts'
import { unclear } from '../reading/unclear.ts'
import { type ColumnOptions, type Columns, type Layout, layoutOf } from './columns.ts'
import { cleanName, faultOfName, nameKey } from './names.ts'
import { isDated, isTitle, isTotal } from './notes.ts'
import { unclearCellsOf, withoutRounding } from './unclear-cells.ts'
import { readVotes, withoutExponent } from './votes.ts'
import { withPlainNumbers } from './whole-numbers.ts'

export interface Voter {
  readonly name: string
  readonly weight: bigint
  /** A voter number or other text that distinguishes voters with the same name. */
  readonly id?: string
  readonly email?: string
  /** The cells of all other columns, in the order of {@link VoterList.otherColumns}. */
  readonly others?: readonly string[]
  /** The voter as release 0.5 read them from a workbook, if that differs (`reading/earlier.ts`). */
  readonly earlier?: Omit<Voter, 'weight'>
}

export interface VoterOptions extends ReadOptions, ColumnOptions {
  /** How to treat hidden rows in a spreadsheet. Without this option, a hidden row is an error. */
  readonly hiddenRows?: 'keep' | 'skip'
  /** Whether an election may already rely on the list. An unclear cell then causes only a warning. */
  readonly isInUse?: boolean
}

/** A line that was left out because it does not name a voter. */
export interface LeftOut {
  readonly line: number
  readonly text: string
}

export interface VoterList {
  readonly voters: readonly Voter[]
  /** The line number of each voter, counting from 1. */
  readonly lines: readonly number[]
  /** Whether the list has a column with each voter's number of votes. */
  readonly isWeighted: boolean
  /** The headings of all columns other than name, votes, id and e-mail address. */
  readonly otherColumns: readonly string[]
  readonly layout: Layout
  /** The file's encoding. Set only for a text file that is not UTF-8. */
  readonly encoding?: string
  readonly leftOut: readonly LeftOut[]
  /** The cells that a spreadsheet program may show differently, if there are any. */
  readonly unclear?: readonly UnclearCell[]
}

/** A fault's kind and line numbers. The clerk's desk uses them to describe the fault in other languages. */
export interface LineFault {
  readonly kind: 'name-missing' | 'votes-unclear' | 'cell-unclear' | 'cell-unread' | 'twice'
  readonly lines: readonly number[]
  /** The voter's name in the list. For `cell-unread`, the cell's name, such as B3. */
  readonly name: string
}

export type VoterRefusal = (Refusal<'voters-invalid'> & { readonly fault?: LineFault }) | ListRefusal

/**
 * Reads the voters from a file in any format that `readList` supports. An error names the line and says how
 * to fix it.
 */
export function readVoterList(
  bytes: Uint8Array,
  options: VoterOptions = {},
): Result<VoterList, VoterRefusal> {
  const list = readList(bytes, options)
  if (!list.ok) return list
  const sheets = list.value.sheets.map(withPlainNumbers)
  const shown = votersOf({ ...list.value, sheets }, options)
  if (shown.ok || !options.isInUse) return shown
  // A running election must go on with every list that release 0.5 accepted.
  const earlier = votersOf({ ...list.value, sheets: sheets.map(earlierSheet) }, options)
  return earlier.ok ? earlier : shown
}

function votersOf(list: List, options: VoterOptions): Result<VoterList, VoterRefusal> {
  const found = layoutOf(list, options)
  if (!found.ok) return found
  const [layout, encoding] = [found.value, list.encoding]
  const { columns, heading } = layout
  const leftOut: LeftOut[] = []
  const rows = votersAmong(layout, options.hiddenRows, leftOut)
  const unclearCells = unclearCellsOf(layout, rows.ok ? rows.value : [])
  const vital = unclearCells.filter(({ isVital }) => isVital)
  if (vital[0] !== undefined && !options.isInUse)
    return refuseLines(
      { kind: 'cell-unread', lines: [vital[0].row], name: cellName(vital[0]) },
      unclearText(vital[0]),
    )
  if (!rows.ok) return rows
  const cellsOf = withoutRounding(vital)
  // A list in use may have been accepted with a number such as 1.250 under no heading.
  const mayBeVotes = (cell: string): boolean =>
    heading !== undefined && (readVotes(cell).ok || (!options.isInUse && hasDoubtfulSign(cell)))
  const voters: Voter[] = []
  for (const row of rows.value) {
    const read = (cells: readonly string[]) => voterOf(cells, row.stored ?? row.cells, columns, mayBeVotes)
    const voter = read(cellsOf(row))
    if (!voter.ok) {
      const fault = { kind: voter.error.code, lines: [row.number], name: nameIn(row.cells, columns) }
      return refuseLines(fault, `line ${row.number}: ${voter.error.detail}`)
    }
    const earlier = row.earlier && read(row.earlier)
    const differs = earlier?.ok && !isDeepStrictEqual(earlier.value, voter.value)
    voters.push(differs ? { ...voter.value, earlier: earlier.value } : voter.value)
  }
  const lines = rows.value.map(({ number }) => number)
  const fault = faultOfAll(voters)
  if (fault !== undefined) return refuse('voters-invalid', fault)
  const double = twice(voters, lines, columns)
  if (double !== undefined) return double
  return ok({
    voters,
    lines,
    isWeighted: columns.weight !== undefined,
    otherColumns: [...columns.others.keys()],
    layout,
    ...(encoding !== undefined && { encoding }),
    leftOut,
    ...(unclearCells.length > 0 && { unclear: unclearCells }),
  })
}

function refuseLines(fault: LineFault, detail: string): { readonly ok: false; readonly error: VoterRefusal } {
  return { ok: false, error: { code: 'voters-invalid', detail, fault } }
}

/** Returns the rows that name voters. Adds titles, repeated headings, totals and footers to `leftOut`. */
function votersAmong(
  { sheet, heading, columns }: Layout,
  hiddenRows: 'keep' | 'skip' | undefined,
  leftOut: LeftOut[],
): Result<readonly Row[], Refusal<'voters-invalid'>> {
  const hidden = sheet.rows.filter(({ isHidden }) => isHidden)
  if (hidden.length > 0 && hiddenRows === undefined)
    return unclear(
      'voters-invalid',
      'hiddenRows',
      `${hidden.length} rows are hidden, perhaps by a filter (the first is row ${hidden[0]!.number}); ` +
        'show or delete them, or add --hidden-rows keep or skip',
    )
  const rows = hiddenRows === 'skip' ? sheet.rows.filter(({ isHidden }) => !isHidden) : sheet.rows
  const top = heading === undefined ? -1 : rows.indexOf(heading)
  const words = heading?.cells.join('\n')
  const isVoter = (row: Row, i: number): boolean => {
    const isNote = i <= top || row.cells.join('\n') === words || isSum(row, columns) || isFooter(row, i)
    if (isNote && i !== top)
      leftOut.push({ line: row.number, text: row.cells.filter((cell) => cell !== '').join(' ') })
    return !isNote
  }
  // A row is a footer if it is one of the last rows in a table with several columns, and its only non-empty
  // cell contains a date or page number.
  const isFooter = (row: Row, i: number): boolean =>
    i >= rows.length - FOOTER_ROWS_MAX &&
    row.cells.filter((cell) => cell !== '').length === 1 &&
    isWide &&
    isDated(labelOf(row))
  const isWide =
    heading !== undefined &&
    [columns.weight, columns.id, columns.email].some((column) => column !== undefined)
  const voters = rows.filter(isVoter)
  const doubt = doubtOf(rows, top, columns)
  if (doubt !== undefined) return refuse('voters-invalid', doubt)
  if (voters.length === 0) return refuse('voters-invalid', 'there is no voter in it')
  const [first, second] = voters
  const dated = voters.filter((row) => isDated(labelOf(row)))
  const odd =
    heading === undefined && isTitle(labelOf(first!)) && !(second && isTitle(labelOf(second)))
      ? first
      : dated.length === 1 && !isWide
        ? dated[0]
        : undefined
  if (odd === undefined || (odd !== first && voters.indexOf(odd) < voters.length - FOOTER_ROWS_MAX))
    return ok(voters)
  const kind = odd === first ? 'title' : 'footer'
  return refuse(
    'voters-invalid',
    `line ${odd.number}: "${labelOf(odd)}" looks like a ${kind}, not like a voter; ` +
      'delete the line, or write the heading "name" above the voters and only names below it',
  )
}

function isSum(row: Row, columns: Columns): boolean {
  return isTotal(nameIn(row.cells, columns) || labelOf(row)) && !row.cells.some((cell) => cell.includes('@'))
}

/**
 * Returns an error message if a line above the header row might be a voter. In that case, the supposed header
 * row might itself be a voter whose name looks like a column title. `top` is the header row's index in
 * `rows`, or -1 if there is no header row.
 */
function doubtOf(rows: readonly Row[], top: number, { email }: Columns): string | undefined {
  const titles = rows.slice(0, Math.max(top, 0))
  // One e-mail address above the heading is allowed, because a title can contain the office's address.
  const addressed = titles.filter(
    ({ cells }) => email !== undefined && /^\S[^\s@]*@\S+$/.test(cells[email] ?? ''),
  )
  const isNarrow = ({ cells }: Row): boolean => cells.length === 1
  const below = rows.slice(top + 1)
  const isOneColumn = 2 * below.filter(isNarrow).length >= below.length
  const isListOfNames = titles.length > 1 && isHeading(titles[0]!.cells) && isOneColumn
  const above = isListOfNames && !isNarrow(rows[top]!) ? titles[1] : addressed[1] && addressed[0]
  if (above === undefined) return undefined
  return (
    `line ${above.number}: "${labelOf(above)}" can be a voter, but line ${rows[top]!.number} looks like ` +
    'the heading; delete the line that is no voter, or move the heading to the first line'
  )
}

/** Returns the first non-empty cell of a row, without a format, which can make a number look like a date. */
function labelOf({ cells, stored = cells }: Row): string {
  return stored.find((cell) => cell !== '') ?? ''
}

/** Maximum number of rows at the end of a list that are checked for a footer. */
const FOOTER_ROWS_MAX = 3

/**
 * Returns the name in a row. If the name is split over two columns, joins the parts. The family name comes
 * first in Chinese, Japanese and Korean names.
 */
export function nameIn(cells: readonly string[], { name }: Columns): string {
  const parts = name.map((i) => cells[i] ?? '')
  return cleanName(
    (/[\p{Script=Han}\p{Script=Hangul}\p{Script=Hiragana}\p{Script=Katakana}]/u.test(parts[0] ?? '')
      ? parts.reverse()
      : parts
    ).join(' '),
  )
}

function voterOf(
  cells: readonly string[],
  stored: readonly string[],
  columns: Columns,
  mayBeVotes: (cell: string) => boolean,
): Result<Voter, Refusal<LineFault['kind']>> {
  const { weight, id, email, others } = columns
  const name = nameIn(cells, columns)
  const last = Math.max(...columns.name, weight ?? 0, id ?? 0, email ?? 0, ...others.values())
  if (name === '') return refuse('name-missing', 'the name is missing')
  const fault = faultOfName(name) ?? faultOfCell(name)
  if (fault !== undefined) return refuse('cell-unclear', fault)
  if (name.indexOf('@') !== name.lastIndexOf('@'))
    return refuse('cell-unclear', `"${name}" has several e-mail addresses; write one voter on each line`)
  const unnamed = stored.slice(last + 1).findIndex(mayBeVotes)
  if (unnamed !== -1)
    return refuse(
      'cell-unclear',
      `nothing says what the number "${cells[last + 1 + unnamed]}" in column ${last + 2 + unnamed} is; ` +
        'write a heading above it, such as "weight" for the number of votes',
    )
  const votes = weight === undefined ? ok(1n) : readVotes(stored[weight] ?? '')
  if (!votes.ok) return refuse('votes-unclear', `"${name}": ${votes.error.detail}`)
  const written = id === undefined ? '' : cleanName(cells[id] ?? '')
  const number = withoutExponent(written) ?? written
  const wrongNumber = faultOfCell(written)
  if (wrongNumber !== undefined) return refuse('cell-unclear', wrongNumber)
  const address = email === undefined ? '' : cleanName(cells[email] ?? '')
  return ok({
    name,
    weight: votes.value,
    ...(number !== '' && { id: number }),
    ...(address !== '' && { email: address }),
    ...(others.size > 0 && { others: [...others.values()].map((i) => cells[i] ?? '') }),
  })
}

/** Returns an error message if a spreadsheet program or a wrong encoding has corrupted a cell's text. */
function faultOfCell(text: string): string | undefined {
  if (/^#(?:NAME\?|REF!|N\/A|VALUE!|DIV\/0!|NUM!|NULL!|#+)/.test(text))
    return `the cell has the error ${text}; repair its formula`
  if (withoutExponent(text) === undefined)
    return (
      `the spreadsheet program has shortened a long number to ${text}; ` +
      'format its column as text, and enter the number again'
    )
  return /\p{L}\?+\p{L}|^\?[?\s]+$|\?{2}/u.test(text)
    ? `letters of "${text}" were lost when the file was saved; ` +
        'save it again from its source as "CSV UTF-8" or .xlsx'
    : undefined
}

/**
 * Checks the number of voters and their total votes against the ledger's limits, so that no letters are made
 * from a list that is too large.
 */
function faultOfAll(voters: readonly Voter[]): string | undefined {
  const total = voters.reduce((sum, { weight }) => sum + weight, 0n)
  if (voters.length > MAX_VOTERS)
    return `there are ${voters.length} voters; an election has at most ${MAX_VOTERS}`
  if (total <= MAX_TOTAL_WEIGHT) return undefined
  return (
    `the voters have ${total} votes altogether; ` +
    `an election counts at most ${MAX_TOTAL_WEIGHT}. Divide all of them by the same number`
  )
}

/**
 * Finds a person who is on the list twice, perhaps in two spellings. Voter numbers and e-mail addresses
 * distinguish different people with the same name.
 */
function twice(
  voters: readonly Voter[],
  lines: readonly number[],
  { id, email }: Columns,
): ReturnType<typeof refuseLines> | undefined {
  const seen = new Map<string, number>()
  for (const [i, voter] of voters.entries()) {
    const key = nameKey(voter.name)
    const detail = voter.id ?? voter.email
    const full = detail === undefined ? key : `${key}\n${nameKey(detail)}`
    const earlier = seen.get(full)
    if (earlier !== undefined) {
      const other = voters[earlier]!.name
      const spelling =
        other === voter.name ? `"${other}" is` : `"${other}" and "${voter.name}" are the same name`
      const advice =
        id === undefined && email === undefined
          ? 'delete one line, or add a column such as "number" or "email" that tells two people apart'
          : 'delete one line, or give both lines different numbers or e-mail addresses'
      return refuseLines(
        { kind: 'twice', lines: [lines[earlier]!, lines[i]!], name: voter.name },
        `${spelling} on lines ${lines[earlier]} and ${lines[i]}; ${advice}`,
      )
    }
    seen.set(full, i)
    // Also remember the name alone, because a later line without a voter number could mean any voter with
    // this name.
    if (!seen.has(key)) seen.set(key, i)
  }
  return undefined
}
