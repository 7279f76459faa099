/** Searches for voters by name, voter number or address. */
import { nameKey } from '../../../office/reading/voters/names.ts'
import type { Voter } from '../../../office/reading/voters/voter-list.ts'
import type { Enrolled } from '../../../office/register/turnout/paper-list.ts'
import type { KnownVoter } from '../../store/paper.ts'

/** A voter in the register of this desk. */
export interface RegisteredVoter extends KnownVoter, Enrolled {
  /** Set if registrars have revoked the code of the register. */
  readonly revoked?: 'replaced' | 'removed'
}

/**
 * Maximum number of details, such as the voter number and the address, that are shown to distinguish people
 * with the same name.
 */
const CELLS_SHOWN = 3

/** Returns the details that distinguish a voter from other people with the same name. */
export function aboutOf({ id = '', email = '', others = [] }: Omit<Voter, 'weight'>): string {
  const cells = [id, ...others, email].filter((cell) => cell !== '')
  return cells.slice(0, CELLS_SHOWN).join(', ')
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
    .filter((word) => word !== '')
}

/** Finds the people whose name or details contain every word of `text`. */
export function findPeople<T extends Pick<KnownVoter, 'name' | 'about'>>(
  people: readonly T[],
  text: string,
): readonly T[] {
  const words = searchWords(text)
  if (words.length === 0) return []
  return people.filter(({ name, about }) => {
    const key = `${searchKey(name)} ${searchKey(about)}`
    return words.every((word) => key.includes(word))
  })
}

/** Matches the first two groups of a voting code, or a whole code without hyphens. */
const CODE = /^[1-9A-HJ-NP-Za-km-z]{5}[-\s][1-9A-HJ-NP-Za-km-z]{6}(?=[-\s]|$)|^[1-9A-HJ-NP-Za-km-z]{22}$/

/**
 * Whether a search text looks like a voting code. A clerk must never type in a voting code. To tell a code
 * from a name, this looks for a digit, or for a capital letter directly after a lower-case letter.
 */
export function looksLikeCode(text: string): boolean {
  return /\d|[a-z][A-Z]/.test(CODE.exec(text.trim())?.[0] ?? '')
}
