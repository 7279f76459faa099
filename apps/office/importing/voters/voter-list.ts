/**
 * Reads the list of voters in three steps: the file gives cells (`../tables/`), a mapping says what they mean
 * (`layout.ts`), and this module reads each row strictly by that mapping.
 */

import { hash } from 'node:crypto'
import { sumBigInts } from '../../../../core/base/collections.ts'
import { present } from '../../../../core/base/present.ts'
import type { Result } from '../../../../core/base/result.ts'
import { MAX_TOTAL_WEIGHT, MAX_VOTERS } from '../../../../core/ledger/limits.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { type RefusalData, refusal } from '../../base/diagnostics/refusal.ts'
import { catchRejection, orReject, reject } from '../../base/diagnostics/rejection.ts'
import type { Remedy } from '../../base/diagnostics/remedy.ts'
import { optionValue } from '../tables/mapping.ts'
import { expandExponent, hasAmbiguousSign, wholeNumberIn } from '../tables/numbers.ts'
import { readList, type TableFileRejection } from '../tables/read.ts'
import {
  cellName,
  columnLetter,
  countExtraCells,
  rowNumbers,
  type TableRow,
  type UnclearCell,
  unclearText,
} from '../tables/table.ts'
import type { AddressColumns } from './addresses/address-roles.ts'
import { convertBeleniosJson } from './belenios-list.ts'
import { joinName, type VoterColumns } from './columns.ts'
import { addressOf, type FileCells, findLayout, otherHeadingsOf, type VoterListLayout } from './layout.ts'
import { type MappingOptions, rejectList, rejectVoters } from './mapping.ts'
import { cleanName, nameKey, voterNameError } from './names.ts'
import { isUnique } from './proposal/columns.ts'
import { rowText } from './proposal/mapping-warning.ts'
import { createUnrounder, judgeUnclearCells } from './unclear-cells.ts'
import { readWeights, type WeightColumn } from './weights.ts'
import { withPlainNumbers } from './whole-numbers.ts'

export interface ListedVoter {
  readonly name: string
  readonly weight: bigint
  /** The weight as the list shows it. Set only if the weights were scaled. */
  readonly typedWeight?: string
  /** The weight of one vote (`scale.ts`). The default is 1. */
  readonly weightScale?: bigint
  /** A voter number or other text that distinguishes voters with the same name. */
  readonly id?: string
  readonly email?: string
  /** The cells of all other columns, in the order of {@link VoterList.otherColumns}. */
  readonly others?: readonly string[]
  /** The voter's number without the signs that a workbook's format adds, such as 42 for M42. */
  readonly digits?: string
}

export interface VoterOptions extends MappingOptions {
  /** Whether an election may already rely on the list. An unclear cell then causes only a warning. */
  readonly isInUse?: boolean
  /**
   * Whether a proposal goes by the words of the headings alone, if that reads the list. This is the default
   * for a list in use without a mapping, whose election may rely on that reading.
   */
  readonly isByWords?: boolean
}

/** A line that was left out because it does not name a voter. */
export interface LeftOut {
  readonly line: number
  readonly text: string
}

export interface VoterList {
  readonly voters: readonly ListedVoter[]
  /** The line number of each voter, counting from 1. */
  readonly lines: readonly number[]
  /** Whether the list has a column with each voter's number of votes. */
  readonly isWeighted: boolean
  /** The headings of all columns other than name, votes, id and e-mail address. */
  readonly otherColumns: readonly string[]
  /** The headings, among `otherColumns`, of the postal address. */
  readonly address: AddressColumns
  /** The headings, among `otherColumns`, that the mapping names for the ballot papers. */
  readonly paperColumns: readonly string[]
  /** The number by which the typed weights were multiplied to make them whole. */
  readonly weightScale: bigint
  readonly layout: VoterListLayout
  /** The file's encoding. Set only for a text file that is not UTF-8. */
  readonly encoding?: string
  readonly leftOut: readonly LeftOut[]
  /** The cells that a spreadsheet program may show differently, if there are any. */
  readonly unclear?: readonly UnclearCell[]
}

/** An error's kind and line numbers. The clerk's desk uses them to describe the error in other languages. */
export interface LineError {
  readonly kind: 'name-missing' | 'votes-unclear' | 'cell-unclear' | 'cell-unread' | 'twice'
  readonly lines: readonly number[]
  /** The voter's name in the list. For `cell-unread`, the cell's name, such as B3. */
  readonly name: string
}

export type VoterListRejection =
  (RefusalData<'voters-invalid'> & { readonly fault?: LineError }) | TableFileRejection

/**
 * Reads the voters from a file in any format that `readList` supports. An error names the line and says how
 * to fix it.
 */
export function readVoterList(
  bytes: Uint8Array,
  options: VoterOptions = {},
): Result<VoterList, VoterListRejection> {
  return catchRejection(() => {
    const cells = readCells(bytes, options)
    const read = (byWords: boolean): VoterList => extractVoters(findLayout(cells, options, byWords), options)
    const isByWords = options.isByWords ?? (options.isInUse && options.mapping === undefined)
    const list = isByWords ? catchRejection(() => read(true)) : undefined
    return list?.ok ? list.value : read(false)
  })
}

/** Returns the mapping and its warnings without reading the voters, so that the user can correct it first. */
export function mapVoters(
  bytes: Uint8Array,
  options: MappingOptions = {},
): Result<VoterListLayout, VoterListRejection> {
  return catchRejection(() => findLayout(readCells(bytes, options), options, false))
}

function readCells(bytes: Uint8Array, { mapping, ...options }: MappingOptions): FileCells {
  const fileHash = hash('sha256', bytes)
  const json = convertBeleniosJson(bytes)
  if (json) return { sheets: [json], fileHash }

  // The next file may have been saved in another encoding.
  const encoding = (mapping?.fileHash ?? fileHash) === fileHash ? mapping?.encoding : undefined
  const list = orReject(readList(bytes, { encoding, separator: mapping?.separator, ...options }))
  return { ...list, sheets: list.sheets.map(withPlainNumbers), fileHash }
}

function extractVoters(layout: VoterListLayout, options: VoterOptions): VoterList {
  const { columns, rows, mapping } = layout
  const unclearCells = judgeUnclearCells(layout)
  const vital = unclearCells.filter(({ isVital }) => isVital)
  const [unread] = vital
  if (unread && !options.isInUse)
    rejectLines({ kind: 'cell-unread', lines: [unread.row], name: cellName(unread) }, unclearText(unread))

  // A possible sum stays a voter, so a list in use is still read as it was.
  const blocking = layout.doubts.find(
    ({ isBlocking, code }) => isBlocking && !(options.isInUse && code === 'sum-possible'),
  )
  if (blocking) rejectList(blocking.option, blocking.message, blocking.remedy, blocking.values)

  if (rows.length === 0) rejectVoters(say.lists.noVoter)
  if (columns.name.length === 0)
    rejectList('nameColumn', say.lists.noNames, 'choose-column', {
      role: 'name',
    })

  checkStrayNumbers(layout, options)

  const { weights, scale } = extractWeights(layout)
  const cellsOf = createUnrounder(vital)
  const voters = rows.map((row, i) => {
    const votes = {
      weight: weights[i]!,
      ...(scale > 1n && { typedWeight: row.cells[columns.weight!]!, weightScale: scale }),
    }
    const voter = extractVoter(row, cellsOf(row), columns, votes)
    const column = columns.id ?? columns.name[0]!
    const shown = row.cells[column] ?? ''
    const digits = (row.stored?.[column] ?? shown) === shown ? shown : shown.replace(/\D/g, '')
    return digits === shown ? voter : { ...voter, digits }
  })
  checkLimits(voters, scale)
  checkDuplicates(voters, layout)

  return {
    voters,
    lines: rowNumbers(rows),
    isWeighted: columns.weight !== undefined,
    otherColumns: [...columns.others.keys()],
    address: addressOf(layout),
    paperColumns: otherHeadingsOf(layout, 'papers'),
    weightScale: scale,
    layout,
    ...present({ encoding: mapping.encoding }),
    leftOut: layout.leftOut.map((row) => ({ line: row.number, text: rowText(row) })),
    ...(unclearCells.length > 0 && { unclear: unclearCells }),
  }
}

/** Rejects lines of a list. A `reason` in English is for commands, and clerks get the message for the fault's kind. */
function rejectLines(
  fault: LineError,
  reason: TranslatableMessage | string,
  remedy?: Remedy,
  values?: object,
): never {
  const { kind, lines, name } = fault
  const general = say.lists.faults[kind]({ line: lines[0]!, lines: lines.join(', '), name })
  const isEnglish = typeof reason === 'string'
  const { error } = refusal('voters-invalid', isEnglish ? general : reason, remedy, { lines, ...values })
  reject({ ok: false, error: { ...error, ...(isEnglish && { detail: reason }), fault } })
}

function extractWeights({ rows, columns, mapping }: VoterListLayout): WeightColumn {
  const { weight } = columns
  if (weight === undefined) return { weights: rows.map(() => 1n), scale: 1n }

  const texts = rows.map(({ cells, stored = cells }) => stored[weight] ?? '')
  // A workbook stores its numbers with a dot, whatever it shows.
  const isStored = rows.every(({ cells }, i) => texts[i] !== cells[weight] || /^\d*$/.test(texts[i]!))
  const read = readWeights(texts, isStored ? '.' : mapping.decimalSign)
  const faulty = read.ok ? rows.filter((_, i) => read.value.weights[i] === 0n) : [rows[read.error.index]!]
  if (read.ok && faulty.length === 0) return read.value

  const { number: line, cells } = faulty[0]!
  const name = joinName(cells, columns)
  const error = read.ok ? undefined : read.error
  if (error?.code === 'ambiguous')
    rejectList(
      'decimalSign',
      say.lists.atLine({ line, text: say.lists.decimalSign({ name, text: texts[error.index]! }) }),
      'choose-decimal-sign',
    )
  rejectLines(
    { kind: 'votes-unclear', lines: rowNumbers(faulty), name },
    `line ${line}: "${name}": ${error?.detail ?? '0 votes'}`,
    'skip-or-drop-weights',
  )
}

/** Rejects a number after the last heading. It can be a weight, or the decimals that a comma has cut off one. */
function checkStrayNumbers({ rows, heading, roles, columns }: VoterListLayout, options: VoterOptions): void {
  if (!heading) return
  const hasWeights = columns.weight !== undefined
  const isStated = (options.weightColumn ?? options.mapping) !== undefined
  const last = Math.max(heading.cells.length - 1, ...Object.values(roles).flat())
  // A list in use may have been accepted with a number such as 1.250 there.
  const isNumber = (cell: string): boolean =>
    Boolean(wholeNumberIn(cell)) || (!options.isInUse && hasAmbiguousSign(cell))

  for (const row of rows) {
    if (isStated && (!hasWeights || countExtraCells(row, heading) <= 0)) continue
    const column = (row.stored ?? row.cells).findIndex((cell, i) => i > last && isNumber(cell))
    if (column === -1) continue
    rejectLines(
      { kind: 'cell-unclear', lines: [row.number], name: joinName(row.cells, columns) },
      say.lists.atLine({
        line: row.number,
        text: say.lists.strayNumber({ text: row.cells[column]!, column: column + 1, hasWeights }),
      }),
      hasWeights ? undefined : 'choose-weights',
      { column: columnLetter(column) },
    )
  }
}

/** Reads the `cells` of a row, which have all digits of rounded numbers. */
function extractVoter(
  { number: line, cells: shown }: TableRow,
  cells: readonly string[],
  columns: VoterColumns,
  votes: Pick<ListedVoter, 'weight' | 'typedWeight'>,
): ListedVoter {
  const { id = -1, email = -1, others } = columns
  const name = joinName(cells, columns)
  const written = cleanName(cells[id] ?? '')
  const isMissing = name === ''
  const fault = isMissing
    ? 'the name is missing'
    : (voterNameError(name) ??
      findCellFault(name) ??
      (name.indexOf('@') === name.lastIndexOf('@')
        ? findCellFault(written)
        : say.lists.severalAddresses({ text: name })))
  if (fault)
    rejectLines(
      { kind: isMissing ? 'name-missing' : 'cell-unclear', lines: [line], name: joinName(shown, columns) },
      typeof fault === 'string' ? `line ${line}: ${fault}` : say.lists.atLine({ line, text: fault }),
      isMissing ? 'skip-or-add-names' : 'skip-rows',
    )

  const number = expandExponent(written) ?? written
  const address = cleanName(cells[email] ?? '')

  return {
    name,
    ...votes,
    ...(number && { id: number }),
    ...(address && { email: address }),
    ...(others.size > 0 && { others: [...others.values()].map((i) => cells[i] ?? '') }),
  }
}

/** Returns an error message if a spreadsheet program or a wrong encoding has corrupted a cell's text. */
function findCellFault(text: string): TranslatableMessage | undefined {
  if (/^#(?:NAME\?|REF!|N\/A|VALUE!|DIV\/0!|NUM!|NULL!|#+)/.test(text))
    return say.lists.formulaError({ text })
  if (expandExponent(text) === undefined) return say.lists.shortened({ text })
  return /\p{L}\?+\p{L}|^\?[?\s]+$|\?{2}|\ufffd/u.test(text) ? say.lists.lettersLost({ text }) : undefined
}

/**
 * Checks the number of voters and their total votes against the ledger's limits, so that no letters are made
 * from a list that is too large.
 */
function checkLimits(voters: readonly ListedVoter[], scale: bigint): void {
  const total = sumBigInts(voters, ({ weight }) => weight)
  if (voters.length > MAX_VOTERS)
    rejectVoters(say.lists.tooManyVoters({ count: voters.length, most: MAX_VOTERS }))
  if (total > MAX_TOTAL_WEIGHT)
    rejectVoters(
      say.lists.tooManyVotes({
        total: `${total}`,
        most: `${MAX_TOTAL_WEIGHT}`,
        isScaled: scale > 1n,
        scale: `${scale}`,
      }),
    )
}

/**
 * Rejects a person who is on the list twice, perhaps in two spellings. Voter numbers and e-mail addresses
 * distinguish different people with the same name.
 */
function checkDuplicates(voters: readonly ListedVoter[], layout: VoterListLayout): void {
  const seen = new Map<string, number>()
  for (const [i, voter] of voters.entries()) {
    const key = nameKey(voter.name)
    const detail = voter.id ?? voter.email
    const full = detail === undefined ? key : `${key}\n${nameKey(detail)}`
    const earlier = seen.get(full)
    if (earlier !== undefined) {
      const namesake = voters[earlier]!.name
      const spelling =
        namesake === voter.name ? `"${namesake}" is` : `"${namesake}" and "${voter.name}" are the same name`
      const lines = [earlier, i].map((index) => layout.rows[index]!.number)
      rejectLines(
        { kind: 'twice', lines, name: voter.name },
        `${spelling} on lines ${lines.join(' and ')}`,
        'tell-apart',
        { column: findTellingColumn(layout) },
      )
    }

    seen.set(full, i)
    // Also remember the name alone, because a later line without a voter number could mean any voter with
    // this name.
    seen.getOrInsert(key, i)
  }
}

/** Finds a column that tells all namesakes apart. */
function findTellingColumn(layout: VoterListLayout): string | undefined {
  const isFull = (column: number): boolean => layout.rows.every(({ cells }) => cells[column])
  const column = layout.headings.findIndex(
    (_, i) => isFull(i) && isUnique(layout, [...layout.columns.name, i]),
  )
  return column === -1 ? undefined : optionValue(column, layout.headings)
}
