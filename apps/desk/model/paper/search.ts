/** Searches for voters by name, voter number or address. */

import { collect, indexesWhere, unique } from '../../../../core/base/lists.ts'
import { memoize } from '../../../../core/base/memoize.ts'
import { headingsOf } from '../../../office/importing/voters/addresses/address.ts'
import { ADDRESS_PARTS, STREET_PARTS } from '../../../office/importing/voters/addresses/address-roles.ts'
import { nameKey } from '../../../office/importing/voters/names.ts'
import type { ListedVoter, VoterList } from '../../../office/importing/voters/voter-list.ts'
import type { RegisteredPerson } from '../../../office/register/turnout/paper-list.ts'
import type { KnownVoter } from '../../store/paper.ts'

/** A voter in the register of this desk. */
export interface RegisteredVoter extends KnownVoter, RegisteredPerson {
  /** Set if registrars have revoked the code of the register. */
  readonly revoked?: 'replaced' | 'removed'
  /** Whether the voter has logged in only for a corrected ballot paper. */
  readonly isLatecomer?: boolean
}

/**
 * Maximum number of details, such as the voter number and the address, that are shown to distinguish people
 * with the same name.
 */
const CELLS_SHOWN = 3

type Details = Pick<ListedVoter, 'id' | 'email' | 'others'>

/** Returns the indexes, among a voter's other cells, of the home address, or else of the mailing address. */
export function addressIndexes({ address, otherColumns }: VoterList): readonly number[] {
  const hasHome = STREET_PARTS.some((part) => address[part]?.length) || address.line?.length
  const headings = hasHome ? collect(ADDRESS_PARTS, (part) => address[part]) : headingsOf(address)
  return indexesWhere(otherColumns, (heading) => headings.includes(heading))
}

/** Returns the details that tell namesakes apart: the voter number, the whole address, and what else fits. */
export function aboutOf({ id = '', email = '', others = [] }: Details, address: readonly number[]): string {
  const home = address
    .map((i) => others[i] ?? '')
    .join(' ')
    .replace(/\s+/g, ' ')
    .trim()
  return unique([id, home, ...others.filter((_, i) => !address.includes(i)), email])
    .filter(Boolean)
    .slice(0, CELLS_SHOWN)
    .join(', ')
}

/** Returns a text's `nameKey` without accents, so that "muller" finds "Müller". */
export function searchKey(text: string): string {
  return nameKey(text)
    .normalize('NFD')
    .replace(/[\u0300-\u036f]/g, '')
}

/** Splits a search text into words, each as its `searchKey`. */
export function searchWords(text: string): readonly string[] {
  return text
    .split(/[\s,;]+/u)
    .map(searchKey)
    .filter(Boolean)
}

/** Finds the people whose name or details contain every word of `text`. */
export function findPeople<T extends Pick<KnownVoter, 'name' | 'about'>>(
  people: readonly T[],
  text: string,
): readonly T[] {
  const words = searchWords(text)
  if (words.length === 0) return []
  const keys = searchKeysOf(people)
  return people.filter((_, i) => words.every((word) => keys[i]!.includes(word)))
}

const searchKeysOf = memoize((people: readonly Pick<KnownVoter, 'name' | 'about'>[]) =>
  people.map(({ name, about }) => `${searchKey(name)} ${searchKey(about)}`),
)

/** Matches the first two groups of a voting code, or a whole code without hyphens. */
const CODE = /^[1-9A-HJ-NP-Za-km-z]{5}[-\s][1-9A-HJ-NP-Za-km-z]{6}(?=[-\s]|$)|^[1-9A-HJ-NP-Za-km-z]{22}$/

/**
 * Whether a search text looks like a voting code. A clerk must never type in a voting code. To tell a code
 * from a name, this looks for a digit, or for a capital letter directly after a lower-case letter.
 */
export function looksLikeCode(text: string): boolean {
  return /\d|[a-z][A-Z]/.test(CODE.exec(text.trim())?.[0] ?? '')
}
