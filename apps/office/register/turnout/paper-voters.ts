/**
 * Reads a polling station's list of voters who voted on paper. Each line identifies one voter in one of three
 * ways:
 * - a name or id from the list of voters
 * - a public credential
 * - a paper code, scanned from the voter's phone (`paper-codes.ts`)
 *
 * A file of paper codes must have no names, because a voter could make the scanner type another person's
 * name. A plain list does not say when people voted. So `roll strike` with the id of a series skips a
 * corrected paper for people whom a registrar has already reported as paper voters of the original.
 *
 * With the corrected paper's own uuid, the command strikes off every voter of a plain list. A desk's file
 * strikes a voter off a corrected paper only if it says that the paper ballot counts there.
 */

import { fromHex, toHex } from '../../../../core/base/bytes.ts'
import { groupBy, indexBy } from '../../../../core/base/collections.ts'
import { includesAll, includesAny } from '../../../../core/base/lists.ts'
import { isPaperCode } from '../../../../core/election/voters/paper-code.ts'
import type { Remedy } from '../../base/diagnostics/refusal.ts'
import { OfficeError } from '../../base/error.ts'
import { PAPER_ERRORS_MAX } from '../../base/limits.ts'
import { optionValue } from '../../importing/tables/mapping.ts'
import type { ListedPerson } from '../../importing/voters/directory.ts'
import { nameKey, unorderedKey } from '../../importing/voters/names.ts'
import { profileColumn } from '../../importing/voters/proposal/shapes.ts'
import type { ListedVoter } from '../../importing/voters/voter-list.ts'
import type { VotersFile } from '../../importing/voters/voters-file.ts'
import { cellsOf, labelOf } from '../codes/compare.ts'
import {
  CREDENTIAL_BYTES,
  type RegisterEntry,
  type RegisterReader,
  readRegisterFile,
} from '../codes/register.ts'
import { COPIES_MARK, type CopyDecisions, copiesIn } from './copy-decisions.ts'
import type { ColumnOptions } from './matched-columns.ts'
import { loadEnrolledVoters, loadMissingVoters } from './missing.ts'
import { readPaperCode } from './paper-codes.ts'
import {
  electorateOf,
  electorateWithMissing,
  matchPaperList,
  type PaperElectorate,
  type PaperRow,
  type RegisteredPerson,
  type UnmatchedReason,
} from './paper-list.ts'
import { readPeople } from './registered-list.ts'
import type { ScannedCode } from './scans.ts'

/** A voter who voted on paper. */
export interface PaperVoter {
  /** The name as written in the polling station's list. */
  readonly name: string
  /** The public credential, or a ticket. */
  readonly credential: Uint8Array
  /**
   * The voter's tickets in other registers, such as a reserve exchange's register. Absent if there are none.
   */
  readonly others?: readonly Uint8Array[]
  /** The voter's name in the register. Set if it differs from `name`, or if `isUnconfirmed` is set. */
  readonly registered?: string
  /**
   * The matched voter's name, with their voter number or e-mail address. Absent if the line has only a
   * credential.
   */
  readonly label?: string
  /** Whether the file has only a public credential or a scanned code, and no register says whose it is. */
  readonly isNameless?: boolean
  /**
   * Whether the voter showed a paper code on their phone. A paper code always identifies a credential, never
   * a ticket.
   */
  readonly isCode?: boolean
  /** The polling station that has scanned the code, if the desk knows no name for it. */
  readonly station?: string
  /** Whether the line has a paper code in a further column, as a desk's file does. That code is not verified. */
  readonly citesCode?: boolean
  /** The voter's line numbers, if the voter occurs in the file more than once. */
  readonly lines?: readonly number[]
  /**
   * Whether the match relies only on files that another registrar may have made, and not on this registrar's
   * own list of voters.
   */
  readonly isUnconfirmed?: boolean
  /** Undefined for a line of a plain list, which is for all current ballot papers. */
  readonly copies?: CopyDecisions | undefined
}

/** Options for reading a list of the voters who voted on paper. */
export interface PaperOptions {
  /**
   * The path of the list of all voters. Without this option, the lists of voters who did not enrol
   * (`missing.csv`, next to the registers) are used instead.
   */
  readonly voters?: string | undefined
  /** The path of that list's mapping. */
  readonly votersMapping?: string
  /** The voters who were added after the registers were made. */
  readonly added?: readonly RegisterEntry[]
  /** The uuids of the election's exchanges, whose registers can lie beside the given ones. */
  readonly exchanges?: readonly string[]
  /** The reader with which the registers were checked. */
  readonly readRegister?: RegisterReader
  /** Whether to leave out the lines of voters who have not enrolled, instead of refusing them. */
  readonly skipsAbsent?: boolean
}

/** Looks up scanned paper codes in the registers. Returns each voter once. */
export async function scannedVoters(
  uuid: string,
  scans: readonly ScannedCode[],
  registers: readonly string[],
  options: PaperOptions,
): Promise<readonly PaperVoter[]> {
  const voterOf = createCredentialLookup(await loadRegisters(uuid, registers, options))
  return mergeRepeats(scans.map(({ line, credential }) => [line, { ...voterOf(credential), isCode: true }]))
}

/** The people in the registers and in the list of voters, as a station's list is compared with them. */
export interface KnownVoters extends PaperElectorate<RegisteredVoter & RegisteredPerson>, ColumnOptions {
  readonly registers: readonly string[]
}

/** Reads the registers, and the list of voters. */
export async function loadKnownVoters(
  uuid: string,
  registers: readonly string[],
  options: PaperOptions,
): Promise<KnownVoters> {
  const people = await loadRegisters(uuid, registers, options)
  const list =
    options.voters === undefined
      ? undefined
      : await readPeople(options.voters, registers, options.votersMapping)
  const listed = list?.voters ?? (await loadMissingVoters(registers))

  // If the registers hold private credentials, they contain every voter. A name then cannot also belong to
  // someone outside the registers, so no list of voters is needed to rule that out.
  const isWhole = listed.length > 0 || people.every(({ isSecret }) => isSecret)
  const electorate = list
    ? electorateOf(people, listed)
    : electorateWithMissing(people, [
        ...listed,
        ...(await loadEnrolledVoters(registers, options.exchanges ?? [])),
      ])
  return { ...electorate, registers, isWhole, votersHash: list?.layout.mapping.fileHash }
}

/**
 * Looks up the voters of a polling station's list by voter number, e-mail address or name. Returns each voter
 * once.
 */
export function findPaperVoters(
  uuid: string,
  list: VotersFile,
  known: KnownVoters,
  options: PaperOptions,
): readonly PaperVoter[] {
  const { path: file } = list
  const voterOf = createCredentialLookup(known.people)
  const rows = matchPaperList(list, known, known)

  const notes = rows.flatMap((row) =>
    'doubt' in row && row.doubt === 'note' ? [`line ${row.line}: "${row.written.name}"`] : [],
  )
  if (notes.length > 0)
    throw new OfficeError('voters-invalid', `${file}: ${joinErrors(notes)}${REASONS.note}`)

  const faults: string[] = []
  const voters: [number, PaperVoter][] = []
  const codeFaults: string[] = []
  const isOfDesk = includesAll(list.otherColumns, ['about', 'credential'])
  const copiesAt = list.otherColumns.indexOf('copies')
  const byLine = new Map(list.voters.map((voter, i) => [list.lines[i], voter]))
  for (const row of rows) {
    const { line, written: voter } = row
    if (isOfDesk && copiesAt >= 0 && voter.name === COPIES_MARK) continue
    if (options.skipsAbsent && 'absent' in row) continue
    const code = readPaperCode(voter.name, { uuid })
    if (code && 'fault' in code) {
      codeFaults.push(`line ${line}: ${code.fault}`)
      continue
    }

    const bare = fromHex(voter.name, CREDENTIAL_BYTES)
    const match = bare ? voterOf(bare) : toPaperVoter(row, options)
    if (typeof match === 'string') faults.push(`line ${line}: "${voter.name}"${match}`)
    else {
      const { id = '', others = [] } = byLine.get(line)!
      const copies = isOfDesk && { copies: copiesIn(others[copiesAt]) }
      const code = [id, ...others].some(isPaperCode) && { citesCode: true }
      voters.push([line, { ...match, ...copies, ...code }])
    }
  }

  if (codeFaults.length > 0)
    throw new OfficeError(
      'paper-code-invalid',
      `${file}: ${joinErrors(codeFaults)}; nobody was struck off`,
    ).withRemedy('name-station')
  if (faults.length === 0) return mergeRepeats(voters)
  if (known.registers.length === 0)
    throw new OfficeError(
      'voters-unknown',
      `${file} has names, and only a register says who has which credential.`,
    ).withRemedy('give-register')
  const needsList = faults.some((fault) => fault.endsWith(REASONS.differs) || fault.endsWith(REASONS.absent))
  const [remedy = needsList ? 'give-own-list' : undefined, values] = findColumnRemedy(rows, list)
  throw new OfficeError(
    'voters-unknown',
    `${file}: no register has a credential for ${joinErrors(faults)}; nobody was struck off`,
  ).withRemedy(remedy, values)
}

/** Asks what the numbers or addresses in a list mean, if a doubt depends on that. */
function findColumnRemedy(rows: readonly PaperRow<unknown>[], { layout }: VotersFile): [Remedy?, object?] {
  const doubts = rows.flatMap((row) =>
    'doubt' in row && (row.owner || row.doubt === 'numbered') ? [row.doubt] : [],
  )
  if (doubts.length === 0) return []

  const { id, email } = layout.columns
  const column = id ?? email
  if (column === undefined) {
    const readings = layout.headings.flatMap((_, i) => {
      const { shape, isVaried } = profileColumn(layout.rows, i)
      return isVaried ? [[shape === 'words' ? 'name' : 'id', optionValue(i, layout.headings)]] : []
    })
    return ['identify-voters', { readings }]
  }

  const role = id === undefined ? 'email' : 'id'
  const canConfirm = !doubts.includes('differs')
  return ['confirm-column', { column: optionValue(column, layout.headings), role, canConfirm }]
}

/** Returns each voter once, with the line numbers if the voter is in the file more than once. */
function mergeRepeats(
  entries: readonly (readonly [line: number, voter: PaperVoter])[],
): readonly PaperVoter[] {
  return [...groupBy(entries, ([, voter]) => toHex(voter.credential)).values()].map((group) => {
    const [, voter] = group[0]!
    return group.length > 1 ? { ...voter, lines: group.map(([line]) => line) } : voter
  })
}

/**
 * The explanation for each kind of doubt. An error message quotes the doubtful line and then adds this text.
 */
const REASONS: Readonly<Record<UnmatchedReason, string>> = {
  unknown: '',
  several:
    ' (several voters have this name; add their numbers, and remove or correct a cell that fits a namesake)',
  numbered: ' (several voters have this name, and the number may only count the rows)',
  differs:
    ' (the register has this name with another number or address; if it is the same person, ' +
    'correct the line or give your own list of voters, and if it is a person who has not enrolled, delete it)',
  absent:
    ' (this voter is on the list of voters; check with your own list, and only then delete the ' +
    'line if the voter has not enrolled. Keep the whole list, because the voter could enrol for a corrected copy)',
  note:
    ' looks like a title, heading or sum, but is also a voter. ' +
    "If the voter voted on paper, write the voter's number or public credential in place of the name, " +
    'below the heading. If not, delete or reword the line',
}

/** Returns the voter that a row names, or else an explanation for the error message. */
function toPaperVoter(
  row: PaperRow<RegisteredVoter & RegisteredPerson>,
  options: PaperOptions,
): PaperVoter | string {
  if ('doubt' in row)
    return row.owner
      ? ` (the number or address on this line belongs to "${row.owner.name}")`
      : REASONS[row.doubt]

  const { voter, written: line } = row
  const isNamed = nameKey(voter.name) === nameKey(line.name)
  const marks = [line.id ?? '', line.email ?? ''].map(nameKey).filter(Boolean)
  // The line could refer to a different person with the same name who was left out of `missing.csv`. So
  // `isUnconfirmed` is set, except in these cases:
  // - With `--voters`: the voter's row in that file contains the line's voter number or e-mail address. If
  //   the line has neither, the row must contain the line's name.
  // - Without `--voters`: the register contains the voter's private credential, or it agrees with every voter
  //   number and e-mail address that the line gives.
  const isUnconfirmed =
    options.voters === undefined
      ? !voter.isSecret && marks.some((key) => !cellsOf({ ...voter, others: [] }).includes(key))
      : voter.listed === undefined || !isInRow(voter.listed, line.name, marks)
  // Only another registrar's `missing.csv` says that no namesake has the line's number.
  const hasOtherId = line.id && voter.id && nameKey(line.id) !== nameKey(voter.id)
  if (isUnconfirmed && hasOtherId && options.voters === undefined) return REASONS.differs

  const others = (voter.others ?? []).map((line) => line.credentialOf())
  return {
    name: line.name,
    credential: voter.credentialOf(),
    label: labelOf(voter.listed ?? voter),
    ...(others.length > 0 && { others }),
    ...((!isNamed || isUnconfirmed) && { registered: labelOf(voter) }),
    ...(isUnconfirmed && { isUnconfirmed }),
  }
}

/** Whether a voter's row has one of a line's marks, or else the name of a line without marks. */
function isInRow(listed: ListedVoter, name: string, marks: readonly string[]): boolean {
  const cells = cellsOf(listed)
  if (marks.length > 0) return includesAny(cells, marks)
  return cells.includes(nameKey(name)) || unorderedKey(name) === unorderedKey(listed.name)
}

/** Returns a function that gives the voter with a credential. Its table is slow to build, so the first call does that. */
function createCredentialLookup(people: readonly RegisteredVoter[]): (credential: Uint8Array) => PaperVoter {
  let holders: ReadonlyMap<string, ListedPerson> | undefined
  return (credential) => {
    holders ??= indexBy(
      people.flatMap((person) => [person, ...(person.others ?? [])]),
      (line) => toHex(line.credentialOf()),
    )
    const name = toHex(credential)
    const holder = holders.get(name)
    return holder ? { name, credential, registered: labelOf(holder) } : { name, credential, isNameless: true }
  }
}

/** Joins the first few errors into one text, and says how many more there are. */
export function joinErrors(faults: readonly string[]): string {
  const more = faults.length > PAPER_ERRORS_MAX ? `; and ${faults.length - PAPER_ERRORS_MAX} more` : ''
  return `${faults.slice(0, PAPER_ERRORS_MAX).join('; ')}${more}`
}

/** A voter in one or more registers. */
interface RegisteredVoter extends RegisterEntry {
  /** The same person's lines in the registers that were read after this one. */
  readonly others?: readonly RegisterEntry[]
}

/**
 * Reads all registers. Lines in different registers count as the same person if their name, voter number and
 * e-mail address are equal. Lines with only a name are never merged.
 */
async function loadRegisters(
  uuid: string,
  files: readonly string[],
  { added = [], readRegister = readRegisterFile }: PaperOptions,
): Promise<readonly RegisteredVoter[]> {
  const people: RegisteredVoter[] = [...added]
  const known = new Map<string, number>()
  for (const [i, file] of files.entries()) {
    const from = people.length
    for (const person of (await readRegister(uuid, file)).people) {
      const at = known.size === 0 ? undefined : known.get(keyOf(person))
      if (at === undefined) people.push(person)
      else people[at] = { ...people[at]!, others: [...(people[at]!.others ?? []), person] }
    }
    if (i === files.length - 1) break

    for (const [at, person] of people.entries())
      if (at >= from && (person.id || person.email) && !known.has(keyOf(person))) known.set(keyOf(person), at)
  }
  return people
}

function keyOf({ name, id = '', email = '' }: RegisterEntry): string {
  return JSON.stringify([name, id, email])
}
