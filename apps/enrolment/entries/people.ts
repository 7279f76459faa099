/**
 * Matches a log-in to a person on the list of voters. The settings say which claims of the log-in (such as
 * `email`) correspond to which columns of the list. Each of these claims must equal the person's value in
 * that column, ignoring case and spacing. There is no fuzzy matching: if nobody matches, or several people
 * do, a human must decide.
 *
 * `assignsAddresses` also applies to stored entries, once the server has restarted and exported them again.
 */

import { appendTo } from '../../../core/base/collections.ts'
import { compact, countWhere, sortBy } from '../../../core/base/lists.ts'
import { headingKey } from '../../office/importing/tables/headings.ts'
import { cleanName } from '../../office/importing/voters/names.ts'
import type { ListedVoter, VoterList } from '../../office/importing/voters/voter-list.ts'
import { CLAIM_LENGTH_MAX } from '../limits.ts'

/** The identity provider's statements about a person, such as `name` and `email`. */
export type IdentityClaims = Readonly<Record<string, unknown>>

/**
 * Maps each claim to the column that it is compared with. A column is given by its heading, or as `name`,
 * `id` or `email`.
 */
export type PersonRule = Readonly<Record<string, string>>

/** A voter with their index in the list, from 0. */
export interface IndexedVoter extends ListedVoter {
  readonly place: number
}

/** Returns the text in one column of the voter at index `index`. */
type Reader = (voter: ListedVoter, index: number) => string

/** People on the list who cannot be matched to a log-in, or cannot be told apart. */
export interface UnmatchedPeople {
  readonly lines: readonly number[]
  readonly names: readonly string[]
  readonly reason: 'same' | 'empty'
}

const GROUPED_NUMBER = /^\d[\d ./-]*$/

export class VoterIndex {
  readonly all: readonly IndexedVoter[]
  /** The list's column headings, except those for the name, weight, voter number and e-mail address. */
  readonly headings: readonly string[]
  readonly #claims: readonly string[]
  readonly #assignsAddresses: boolean
  readonly #dateOf: (date: string) => string
  readonly #lines: readonly number[]
  readonly #found = new Map<string, IndexedVoter[]>()
  readonly #empty: IndexedVoter[] = []

  /**
   * `list` must have the columns that `rule` names; check this with {@link findMissingColumn}. Set
   * `assignsAddresses` if people cannot choose their own e-mail addresses at the identity provider.
   */
  constructor(list: VoterList, rule: PersonRule, assignsAddresses = false) {
    this.#assignsAddresses = assignsAddresses
    this.all = list.voters.map((voter, index) => ({ ...voter, place: index }))
    this.headings = list.otherColumns
    this.#lines = list.lines
    this.#claims = Object.keys(rule)
    this.#dateOf = createDateWriter(birthDatesIn(list, rule))

    const cells = Object.entries(rule).map(
      ([claim, column]) =>
        createNamePartReader(list, claim, column) ?? createCellReader(list, column) ?? (() => ''),
    )

    const formatted = new Set(list.layout.rows.flatMap(({ number, stored }) => (stored ? number : [])))
    for (const voter of this.all) {
      const texts = cells.map((cellOf) => cellOf(voter, voter.place))
      const key = this.#keyOf(texts)
      if (key === undefined) {
        this.#empty.push(voter)
        continue
      }

      // A workbook can show the number 1042 as 10-42.
      const digits = (text: string, i: number): string =>
        this.#claims[i] !== 'birthdate' && GROUPED_NUMBER.test(text) ? text.replace(/\D/g, '') : text
      const plain = formatted.has(list.lines[voter.place]!) ? this.#keyOf(texts.map(digits))! : key
      for (const form of new Set([key, plain])) appendTo(this.#found, form, voter)
    }
  }

  /** Returns the person who matches all claims. */
  find(claims: IdentityClaims): IndexedVoter | 'several' | undefined {
    if (this.isUnverified(claims)) return undefined
    const key = this.#keyOf(this.#claims.map((claim) => readClaim(claims, claim)))
    if (key === undefined) return undefined

    const [person, another] = this.#found.get(key) ?? []
    return another === undefined ? person : 'several'
  }

  /**
   * Whether the log-in's e-mail address is needed for matching but has not been verified by the identity
   * provider.
   */
  isUnverified({ email_verified: verified }: IdentityClaims): boolean {
    if (this.#assignsAddresses || !this.#claims.includes('email')) return false
    // Some providers send `email_verified` as a string.
    return verified !== true && verified !== 'true'
  }

  /** Returns the people who can never be matched to a log-in. */
  unfindable(): readonly UnmatchedPeople[] {
    const describe = (
      voters: readonly IndexedVoter[],
      reason: UnmatchedPeople['reason'],
    ): UnmatchedPeople => ({
      lines: voters.map(({ place: index }) => this.#lines[index]!),
      names: voters.map(({ name }) => name),
      reason,
    })

    return compact([
      ...[...this.#found.values()].filter(({ length }) => length > 1).map((group) => describe(group, 'same')),
      this.#empty.length > 0 && describe(this.#empty, 'empty'),
    ])
  }

  /**
   * Joins the texts for the claims into a comparison key. Returns undefined if any text is empty, because an
   * empty cell must never match.
   */
  #keyOf(texts: readonly string[]): string | undefined {
    const keys = texts.map((text, i) =>
      (this.#claims[i] === 'birthdate' ? this.#dateOf(text) : cleanName(text)).toLowerCase(),
    )
    return keys.includes('') ? undefined : keys.join('\n')
  }
}

/** Returns the first column that `rule` names but the list lacks. */
export function findMissingColumn(list: VoterList, rule: PersonRule): string | undefined {
  return Object.values(rule).find((column) => createCellReader(list, column) === undefined)
}

/** Returns the lines of the list whose birth date cannot be compared with the claim `birthdate`. */
export function findUnusualDates(list: VoterList, rule: PersonRule): readonly number[] {
  const dates = birthDatesIn(list, rule)
  return dates
    .map(createDateWriter(dates))
    .flatMap((date, index) => (date === '' || CLAIM_DATE.test(date) ? [] : [list.lines[index]!]))
}

function birthDatesIn(list: VoterList, { birthdate }: PersonRule): readonly string[] {
  const cellOf = birthdate === undefined ? undefined : createCellReader(list, birthdate)
  return cellOf === undefined ? [] : list.voters.map(cellOf)
}

/** Reads a first or last name from its own column, if the claim has only that part of a name. */
function createNamePartReader(
  { layout, lines }: VoterList,
  claim: string,
  column: string,
): Reader | undefined {
  const { columns, heading, sheet } = layout
  if (columns.name.length < 2 || !['given_name', 'family_name'].includes(claim)) return undefined

  const columnIndex = columns.name.find((i) => headingKey(heading?.cells[i] ?? '') === headingKey(column))
  if (columnIndex === undefined) return undefined

  const parts = new Map(sheet.rows.map(({ number, cells }) => [number, cells[columnIndex]]))
  return (_, index) => parts.get(lines[index]!) ?? ''
}

function createCellReader({ layout, otherColumns }: VoterList, column: string): Reader | undefined {
  const key = headingKey(column)
  const cells = layout.heading?.cells ?? []
  const isKnown = (kind: 'id' | 'email'): boolean => {
    const columnIndex = layout.columns[kind]
    return columnIndex !== undefined && (column === kind || headingKey(cells[columnIndex] ?? '') === key)
  }

  if (isKnown('id')) return ({ id }) => id ?? ''
  if (isKnown('email')) return ({ email }) => email ?? ''

  const columnIndex = otherColumns.findIndex((heading) => headingKey(heading) === key)
  if (columnIndex >= 0) return ({ others }) => others?.[columnIndex] ?? ''

  const isName = column === 'name' || layout.columns.name.some((i) => headingKey(cells[i] ?? '') === key)
  return isName ? ({ name }) => name : undefined
}

/**
 * The claims that hold a person's name. Only these claims may contain characters that match `FOLDED`. Other
 * claims might identify an account, and two account names that look alike can belong to different people.
 */
const NAME_CLAIMS: ReadonlySet<string> = new Set(['name', 'given_name', 'middle_name', 'family_name'])

/**
 * Matches characters that make different texts compare as equal. The comparison drops invisible marks, and
 * turns the signs for kelvin, angstrom and ohm into ordinary letters.
 */
const FOLDED = /[\p{Cf}\u212a\u212b\u2126]/u

function readClaim(claims: IdentityClaims, claim: string): string {
  const value = claims[claim]
  const single: unknown = Array.isArray(value) && value.length === 1 ? value[0] : value
  const text = typeof single === 'string' || typeof single === 'number' ? String(single) : ''

  const isLookAlike = !NAME_CLAIMS.has(claim) && FOLDED.test(text)
  return text.length > CLAIM_LENGTH_MAX || isLookAlike ? '' : text
}

const YEAR_FIRST = /^(\d{4})[-/](\d\d?)[-/](\d\d?)(?: 00:00(?::00)?)?$/
const DOTTED = /^(\d\d?)\. ?(\d\d?)\. ?(\d{4})$/
const MONTHS = 12

/**
 * Returns a function that writes 1990/5/2 and 2.5.1990 as 1990-05-02, for a list with these dates. Other
 * texts stay, because 02/05/1990 has two meanings. Dates with dots also stay if the list has more like
 * 5.13.1990 than like 13.5.1990, because it then puts the month first.
 */
function createDateWriter(dates: readonly string[]): (date: string) => string {
  const dotted = dates.map((date) => DOTTED.exec(cleanName(date)))
  const daysAt = (index: number): number => countWhere(dotted, (parts) => Number(parts?.[index]) > MONTHS)
  const isDayFirst = daysAt(1) >= daysAt(2)

  return (date) => {
    const text = cleanName(date)
    const parts =
      YEAR_FIRST.exec(text)?.slice(1) ?? (isDayFirst ? DOTTED.exec(text)?.slice(1).reverse() : undefined)
    return parts?.map((part) => part.padStart(2, '0')).join('-') ?? text
  }
}

/** The dates that a provider can send: a year, or a date with 00 for an unknown month or day. */
const CLAIM_DATE = /^\d{4}(-(0\d|1[0-2])-([0-2]\d|3[01]))?$/

/** Returns the names of people in the order of the list of voters. */
export function namesInListOrder(people: Iterable<IndexedVoter>): readonly string[] {
  return sortBy(people, ({ place }) => place).map(({ name }) => name)
}
