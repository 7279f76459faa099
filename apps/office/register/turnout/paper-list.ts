/**
 * Matches each row of a polling station's list to a voter. Both the command line and the clerk's desk use
 * this module.
 *
 * A wrong match strikes off the wrong person, and an overlooked row lets a voter vote twice. So each row that
 * might refer to a voter is either matched to exactly one voter or reported as doubtful. Many lists number
 * their rows, so a number never overrules a name unless the clerk has named its column.
 */

import { fromHex } from '../../../../core/base/bytes.ts'
import { setOf } from '../../../../core/base/collections.ts'
import { countWhere, includesAny, sortBy, unique, without } from '../../../../core/base/lists.ts'
import { memoize } from '../../../../core/base/memoize.ts'
import { mayNumberRows } from '../../importing/tables/headings.ts'
import type { TableRow } from '../../importing/tables/table.ts'
import { joinName } from '../../importing/voters/columns.ts'
import type { ListedPerson } from '../../importing/voters/directory.ts'
import { nameKey, numberKey, unorderedKey } from '../../importing/voters/names.ts'
import type { ListedVoter, VoterList } from '../../importing/voters/voter-list.ts'
import { finderOf } from '../codes/compare.ts'
import { CREDENTIAL_BYTES } from '../codes/register.ts'
import { createKeySearch } from './key-search.ts'

/** A person in a register. `listed` is the same person's row in the list of voters, if it was found. */
export interface RegisteredPerson extends ListedPerson {
  readonly listed?: ListedVoter
}

/**
 * Everyone who may vote on paper. `people` are the people in the registers. If the election required
 * enrolment, voters who did not enrol are in no register.
 */
export interface PaperElectorate<T extends RegisteredPerson> {
  readonly people: readonly T[]
  /** The people who are in the list of voters but in no register. */
  readonly absent: readonly ListedVoter[]
}

/** Builds a `PaperElectorate` by matching the people in the registers with the list of voters. */
export function electorateOf<T extends ListedPerson>(
  registered: readonly T[],
  list: readonly ListedVoter[],
): PaperElectorate<T & RegisteredPerson> {
  const find = finderOf(list)
  const people = registered.map((person): T & RegisteredPerson => {
    const listed = find(person)
    return listed ? { ...person, listed } : person
  })
  const matchedVoters = setOf(people, ({ listed }) => listed)
  return { people, absent: without(list, matchedVoters) }
}

/**
 * Builds a `PaperElectorate` from the people in the registers and the voters who did not enrol
 * (`missing.csv`). No registrar has checked `missing.csv` against the roll, so details from that file are
 * never added to a person in a register. A voter in `missing.csv` goes into `absent`, unless a register shows
 * that the voter got a credential later.
 */
export function electorateWithMissing<T extends ListedPerson>(
  registered: readonly T[],
  missing: readonly ListedVoter[],
): PaperElectorate<T & RegisteredPerson> {
  if (missing.length === 0) return { people: registered, absent: [] }

  const find = finderOf(missing)
  // Treat two records as one person only if both the voter number and the e-mail address are equal. If a
  // missing voter later gets a credential by letter, the new register copies both values from `missing.csv`,
  // so they do match. A looser test is unsafe: two people with the same name can share an address, or differ
  // only in their voter number.
  const marksOf = ({ id, email }: ListedPerson): string => keysOf([id, email]).join('\n')
  const matchedVoters = setOf(registered, (person) => {
    const voter = find(person)
    return voter && marksOf(person) === marksOf(voter) ? voter : undefined
  })
  return { people: registered, absent: without(missing, matchedVoters) }
}

/**
 * Why a row was not matched with a voter:
 * - `unknown`: no voter fits the row.
 * - `several`: more than one voter fits the row.
 * - `numbered`: only a number tells the voter from others, and it may be the number of the row.
 * - `differs`: the voter with the row's name has a different voter number or e-mail address.
 * - `absent`: the voter is in no register.
 * - `note`: the row looks like a title, heading or total, but also names a voter.
 */
export type UnmatchedReason = 'unknown' | 'several' | 'numbered' | 'differs' | 'absent' | 'note'

/**
 * The voter that a row refers to, or the reason why the row was not matched. `owner` is the person who has
 * the row's number or e-mail address, but not its name. `absent` is the entry of the electorate's `absent`.
 */
type Meaning<T> =
  | { readonly voter: T }
  | { readonly doubt: UnmatchedReason; readonly owner?: ListedPerson; readonly absent?: ListedPerson }

/**
 * A row of a polling station's list: the person as written there, and either the matching voter or the reason
 * why there is no match.
 */
export type PaperRow<T> = {
  readonly line: number
  readonly written: ListedPerson
} & Meaning<T>

/**
 * Maximum number of row-to-person comparisons for one list. A row needs many comparisons if many voters have
 * the same name, or the same value in another column. Once the limit is reached, such rows are reported as
 * doubtful.
 */
const LOOKS_MAX = 10_000_000
const FEW_PEOPLE = 30

export interface MatchOptions {
  /** Whether the electorate has every voter. A unique name then matches despite an unknown voter number. */
  readonly isWhole?: boolean
  /** The columns that the clerk has named. They identify a voter even if no voter has the row's name. */
  readonly stated?: readonly ('name' | 'id' | 'email')[]
}

/**
 * Looks up the voter for each row of a polling station's list, and returns the rows in order. Titles,
 * headings and totals are left out unless they name a voter.
 */
export function matchPaperList<T extends RegisteredPerson>(
  list: VoterList,
  electorate: PaperElectorate<T>,
  options: MatchOptions = {},
): readonly PaperRow<T>[] {
  const index = cachedIndexOf(electorate) as Index<T>
  let left = LOOKS_MAX
  const mayLook = (people: number): boolean => {
    if (people > FEW_PEOPLE) left -= people
    return people <= FEW_PEOPLE || left >= 0
  }

  const { voters, nameHeading } = namedRows(list, index)
  const unnumbered = withoutRowNumbers(voters, index, options)
  // A desk's file has no row numbers, and its other columns are in no register.
  const rivals = list.otherColumns.includes('credential')
    ? []
    : findRivalNames(voters, nameHeading, index, options)

  const rows = voters.map((written, i): PaperRow<T> => {
    const row = { line: list.lines[i]!, written, ...matchRow(written, index, options, mayLook) }
    if (!('voter' in row)) return row

    // A row's number can equal the voter number of one of two namesakes by chance.
    if (unnumbered && !('voter' in matchRow(unnumbered[i]!, index, options, mayLook)))
      return { line: row.line, written, doubt: 'numbered' }
    const names = rivals[i] ?? []
    const confirms = (text: string): boolean =>
      [index.byAny(text), index.byCell(text), index.byNamePart(text)].some(
        (group) => mayLook(group.length) && group.some(({ voter }) => voter === row.voter),
      )
    if (names.length > 0 && ![...names, names.join(' ')].some(confirms))
      return { line: row.line, written, doubt: 'unknown', owner: row.voter }
    return row
  })

  const matchedVoters = setOf(rows, (row) => 'voter' in row && row.voter)
  const isLost = ({ voter }: Candidate<T>): boolean => voter !== undefined && !matchedVoters.has(voter)
  const { sheet, heading } = list.layout
  const leftOut = new Set([heading?.number, ...list.leftOut.map(({ line }) => line)])
  const notes = sheet.rows
    .filter(({ number }) => leftOut.has(number))
    .flatMap((row): PaperRow<T>[] => {
      const name = findVoterText(row, list, index, isLost)
      return name === undefined ? [] : [{ line: row.number, written: { name }, doubt: 'note' }]
    })
  return sortBy([...rows, ...notes], ({ line }) => line)
}

/** Whether another voter has this voter's name. */
export function hasNamesake({ name }: ListedPerson, electorate: PaperElectorate<RegisteredPerson>): boolean {
  return cachedIndexOf(electorate).byName(name).length > 1
}

/** Returns a list's rows. If a guessed column of names has no voter's name, the numbers take its place. */
function namedRows<T>(
  { voters, layout: { doubts, columns, headings, nameByWords } }: VoterList,
  { byName }: Index<T>,
): { readonly voters: readonly ListedVoter[]; readonly nameHeading: string } {
  const { id = -1 } = columns
  const isGuessed = nameByWords?.includes(id) && doubts.some(({ code }) => code === 'name-guessed')
  if (!isGuessed || voters.some((row) => !row.id || byName(row.name).length > 0))
    return { voters, nameHeading: headings[columns.name[0]!] ?? '' }

  const numbered = (row: ListedVoter): ListedVoter => ({
    ...row,
    name: row.id ?? row.name,
    others: [row.name, ...(row.others ?? [])],
  })
  return { voters: voters.map(numbered), nameHeading: headings[id]! }
}

/**
 * Empties the columns that may only number the rows; undefined if there are none. The rows with unique names
 * show it: half of them contradict the column, or one does and it counts up. Without such rows, it counts from 1.
 */
function withoutRowNumbers<T>(
  rows: readonly ListedVoter[],
  { byName }: Index<T>,
  { stated = [] }: MatchOptions,
): readonly ListedVoter[] | undefined {
  const numbersRows = (cellOf: (row: ListedVoter) => string | undefined): boolean => {
    const cells = rows.map((row) => nameKey(cellOf(row) ?? ''))
    const isRunning = cells.every((cell, i) => Number(cell) === Number(cells[0]) + i)
    const fits = rows.flatMap(({ name }, i) => {
      const [candidate, namesake] = ROW_NUMBER.test(cells[i]!) ? byName(name) : []
      return candidate && !namesake ? [[...candidate.ids, ...candidate.cells].includes(cells[i]!)] : []
    })
    if (fits.length === 0) return Number(cells[0]) === 1 && mostlyCountUp(cells)
    return countWhere(fits, (fit) => !fit) >= (isRunning ? 1 : fits.length / 2)
  }

  const isId = !stated.includes('id') && numbersRows(({ id }) => id)
  const areOthers = (rows[0]?.others ?? []).map((_, at) => numbersRows(({ others }) => others?.[at]))
  if (!isId && !areOthers.includes(true)) return undefined
  return rows.map((row) => ({
    ...row,
    ...(isId && { id: '' }),
    others: (row.others ?? []).filter((_, at) => !areOthers[at]),
  }))
}

const ROW_NUMBER = /^\d+\.?$/

/** Whether at least half of the numbers follow the one before. Clerks delete rows, and begin again on a new page. */
function mostlyCountUp(cells: readonly string[]): boolean {
  const steps = cells.filter((cell, i) => Number(cell) === Number(cells[i - 1]) + 1).length
  return cells.length === 1 ? Number(cells[0]) === 1 : 2 * steps >= cells.length - 1
}

/**
 * If the numbers of the rows may have been taken for the names, returns each row's cells that can name its voter
 * instead. Unlike a station or a tick, they differ in most rows. If the heading says whose numbers they
 * are and they do not count up, only a part of a voter's name is such a cell.
 */
function findRivalNames<T>(
  rows: readonly ListedVoter[],
  heading: string,
  { byNamePart }: Index<T>,
  { stated = [] }: MatchOptions,
): readonly (readonly string[])[] {
  const isStated = stated.includes('name') || (stated.includes('id') && rows.some(({ id }) => id))
  const numbers = rows.map(({ name }) => nameKey(name))
  const countsUp = mostlyCountUp(numbers)
  if (isStated || !(countsUp || numbers.every((number) => ROW_NUMBER.test(number)))) return []

  const mayBeRows = countsUp || mayNumberRows(heading)
  const canName = (cell: string): boolean =>
    mayBeRows ? /^\d+$|\p{L}./u.test(cell) && !/\d:\d\d/.test(cell) : byNamePart(cell).length > 0
  const table = rows.map(({ email = '', others = [] }) => [email, ...others])
  const differ = (table[0] ?? []).map(
    (_, at) => 2 * new Set(table.map((cells) => cells[at] ?? '').filter(canName)).size > rows.length,
  )
  return table.map((cells) => cells.filter((cell, at) => differ[at] && cell !== ''))
}

/** A person and their details from the register and the list of voters, normalised with `nameKey`. */
interface Candidate<T> {
  readonly person: ListedPerson
  /** Undefined if the person is in no register. */
  readonly voter: T | undefined
  readonly names: readonly string[]
  /** The `unorderedKey` of each name. */
  readonly unordered: readonly string[]
  readonly ids: readonly string[]
  readonly emails: readonly string[]
  readonly cells: readonly string[]
  readonly digits: string | undefined
}

type Lookup<T> = (text: string) => readonly Candidate<T>[]

interface Index<T> {
  readonly byName: Lookup<T>
  /** Looks people up by one word of their name, such as the surname. */
  readonly byNamePart: Lookup<T>
  /** Looks people up by name, voter number or e-mail address. */
  readonly byAny: Lookup<T>
  /** Looks people up by the other columns of the list of voters. */
  readonly byCell: Lookup<T>
  /** Looks people up by their voter number without its format. */
  readonly byNumber: Lookup<T>
}

/** A list is matched again after each answer about its columns. */
const cachedIndexOf = memoize(buildIndex<RegisteredPerson>)

/** Makes a candidate only when a row asks for it, because a station's list has few of the voters. */
function buildIndex<T extends RegisteredPerson>({ people, absent }: PaperElectorate<T>): Index<T> {
  const createCandidate = (at: number): Candidate<T> => {
    const voter = people[at]
    const person = voter ?? absent[at - people.length]!
    const listed = voter ? voter.listed : absent[at - people.length]
    return {
      person,
      voter,
      names: keysOf([person.name, listed?.name]),
      unordered: keysOf([person.name, listed?.name], unorderedKey),
      ids: keysOf([person.id, listed?.id]),
      emails: keysOf([person.email, listed?.email]),
      cells: keysOf(listed?.others ?? []),
      digits: listed?.digits,
    }
  }
  const candidates: Candidate<T>[] = new Array(people.length + absent.length)

  type Keys = (candidate: Candidate<T>) => readonly string[]
  const searchBy = (keys: Keys) => createKeySearch(candidates.length, (at) => keys(createCandidate(at)))
  const lookupBy = (keys: Keys, keyOf = nameKey, search = searchBy(keys)): Lookup<T> => {
    // A key must always give the same array, because `either` caches by it.
    const groups = new Map<string, readonly Candidate<T>[]>()
    return (text) =>
      groups.getOrInsertComputed(keyOf(text), (key) =>
        search(key)
          .map((at) => (candidates[at] ??= createCandidate(at)))
          .filter((candidate) => keys(candidate).includes(key))
          .slice(),
      )
  }

  // Every list needs these lookups, so they share one search.
  const search = searchBy((one) => [...one.names, ...one.unordered, ...one.ids, ...one.emails, ...one.cells])
  const byWords = lookupBy(({ unordered }) => unordered, unorderedKey, search)
  return {
    byName: either(
      lookupBy(({ names }) => names, nameKey, search),
      byWords,
    ),
    byAny: either(
      lookupBy(({ names, ids, emails }) => [...names, ...ids, ...emails], nameKey, search),
      byWords,
    ),
    byNamePart: lookupBy(({ unordered }) => unordered.join(' ').match(/(?<!\S)\p{L}\S+/gu) ?? []),
    byCell: lookupBy(({ cells }) => cells, nameKey, search),
    byNumber: lookupBy(({ names, ids, digits }) => [
      ...[...names, ...ids].filter((key) => !/^\d+$|\p{L}/u.test(key)).map(numberKey),
      ...keysOf([digits]),
    ]),
  }
}

/** Joins two lookups. Joins each pair of groups only once, because thousands of voters can share a name. */
function either<T>(first: Lookup<T>, second: Lookup<T>): Lookup<T> {
  type Group = ReturnType<Lookup<T>>
  const joined = memoize((a: Group) => memoize((b: Group) => unique([...a, ...b])))
  return (text) => {
    const a = first(text)
    const b = second(text)
    if (a.length === 0 || b.length === 0) return a.length === 0 ? b : a
    return a.length + b.length === 2 && a[0] === b[0] ? a : joined(a)(b)
  }
}

function keysOf(texts: readonly (string | undefined)[], keyOf = nameKey): readonly string[] {
  let keys: readonly string[] = NO_KEYS
  for (const text of texts) {
    const key = text ? keyOf(text) : ''
    // An array that grows by `push` has room for 17 keys, which adds up in an index.
    if (key !== '') keys = keys.length === 0 ? [key] : keys.concat(key)
  }
  return keys
}

const NO_KEYS: readonly string[] = []

const membersOf = memoize((group: readonly unknown[]) => new Set(group))

/** Like `group.includes(member)`, but uses a cached `Set` if the group is large. */
function has<T>(group: readonly T[], member: T): boolean {
  return group.length <= FEW_PEOPLE ? group.includes(member) : membersOf(group).has(member)
}

function matchRow<T>(
  { name, id = '', email = '', others = [] }: Omit<ListedVoter, 'weight'>,
  index: Index<T>,
  { isWhole, stated = [] }: MatchOptions,
  mayLook: (people: number) => boolean,
): Meaning<T> {
  const named = [index.byAny(name), index.byCell(name)].find((group) => group.length > 0)
  const owners = [index.byAny(id), index.byAny(email)].filter((group) => group.length > 0)
  const group = named ?? owners.find(({ length }) => length === 1) ?? owners[0]
  if (group === undefined) return { doubt: 'unknown' }
  const [fewest, ...larger] = sortBy([group, ...owners], ({ length }) => length)
  if (!mayLook(fewest!.length)) return { doubt: 'several' }

  const [idKey, emailKey] = [id, email].map((text) => (text === '' ? undefined : nameKey(text)))
  const allows = (keys: readonly string[], key: string | undefined): boolean =>
    key === undefined || keys.length === 0 || keys.includes(key)
  const possible = fewest!.filter(
    (candidate) =>
      allows(candidate.ids, idKey) &&
      allows(candidate.emails, emailKey) &&
      larger.every((holders) => has(holders, candidate)),
  )
  if (group.length === 1 && possible.length === 0) {
    const { voter } = group[0]!
    if (isWhole && owners.length === 0 && voter !== undefined) return { voter }
    const owner = owners.find((holders) => !has(holders, group[0]!))?.[0]?.person
    return { doubt: 'differs', ...(owner && { owner }) }
  }

  // If several voters share the name, choose one only if another cell of the row positively identifies that
  // voter. It is not enough that no cell contradicts the choice.
  const rowKeys = new Set(keysOf([id, email, ...others]))
  const isInRow = ({ ids, emails, cells }: Candidate<T>): boolean =>
    ids.some((key) => (stated.includes('id') ? key === idKey : rowKeys.has(key))) ||
    [emails, cells].some((keys) => includesAny(rowKeys, keys))
  const isClear = group.length === 1 || (owners.length > 0 && possible.length === 1)
  const [only, second] = isClear ? possible : possible.filter(isInRow)
  if (only === undefined || second !== undefined) return { doubt: 'several' }

  // Voter numbers may have changed since the register was made. So report a doubt if another cell of the row
  // points to a different voter with the same name.
  const foreignCells = new Set(without(keysOf(others), only.cells))
  if (group.length > 1 && foreignCells.size > 0) {
    const isMeant = ({ cells }: Candidate<T>): boolean => includesAny(foreignCells, cells)
    if (!mayLook(group.length) || group.some(isMeant)) return { doubt: 'several' }
  }

  // 42 can be this person's house number, but also the voter M42.
  const isByCell = named !== undefined && owners.length === 0 && index.byAny(name).length === 0
  if (isByCell && index.byNumber(name).some((candidate) => candidate !== only)) return { doubt: 'several' }
  if (!isIdentified(only, { name, id, email, others }, index, stated))
    return { doubt: 'unknown', owner: only.person }
  return only.voter === undefined ? { doubt: 'absent', absent: only.person } : { voter: only.voter }
}

/** Whether a row means the one person who fits it. If it has another name, only a stated column decides. */
function isIdentified<T>(
  candidate: Candidate<T>,
  row: Required<Pick<ListedVoter, 'name' | 'id' | 'email' | 'others'>>,
  { byName, byAny, byCell }: Index<T>,
  stated: NonNullable<MatchOptions['stated']>,
): boolean {
  if (stated.some((column) => has(byAny(row[column]), candidate))) return true
  // A register can have addresses in place of names.
  if (has(byName(row.email), candidate)) return true
  if (!has(byAny(row.name), candidate) && !has(byCell(row.name), candidate)) return false

  if (/\p{L}/u.test(row.name)) return true
  // A column of numbers can have been taken for the names.
  const named = row.others.filter((cell) => /\p{L}/u.test(cell) && byName(cell).length > 0)
  return (
    named.length === 0 || named.some((cell) => has(byName(cell), candidate) || has(byCell(cell), candidate))
  )
}

/**
 * Searches a title, heading or total for text that names a voter. Returns that text, or undefined if there is
 * none. Ignores voters who are already named in another row (`isLost` is false for them).
 */
function findVoterText<T>(
  { cells }: TableRow,
  { layout: { columns }, voters }: VoterList,
  { byName, byAny }: Index<T>,
  isLost: (candidate: Candidate<T>) => boolean,
): string | undefined {
  const name = joinName(cells, columns)
  if (byAny(name).some(isLost) || fromHex(name, CREDENTIAL_BYTES) !== undefined) return name
  const worded = [...cells, cells.join(' ')].find((text) => /\p{L}/u.test(text) && byAny(text).some(isLost))
  if (worded !== undefined) return worded

  // A total can equal a voter number by chance. So a number identifies a voter here only if the register uses
  // that number as the voter's name.
  const id = columns.id === undefined ? '' : (cells[columns.id] ?? '')
  const isNameless = (candidate: Candidate<T>): boolean =>
    isLost(candidate) && new Set(candidate.names).size === 1
  return id !== `${voters.length}` && byName(id).some(isNameless) ? id : undefined
}
