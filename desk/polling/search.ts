/** Finds voters by what callers, clerks and polling stations write. */
import { nameKey } from '../../office/voters/names.ts'
import type { Voter } from '../../office/voters/voter-list.ts'

/** A voter whose public credential is known. */
export interface KnownVoter {
  readonly name: string
  /** What tells the voter from others of this name: number, address and the like. */
  readonly about: string
  /** The public credential in hexadecimal. Nobody can vote with it. */
  readonly credential: string
  /**
   * The verified code with which a voter who is in no register gave up the credential. `about` is then the polling
   * station.
   */
  readonly code?: string | undefined
  /** The file of another registrar from which the voter was imported. Undefined if this desk ticked the voter off. */
  readonly source?: string | undefined
  /** Whether `credential` is a ticket from the register of an exchange. A code never stands for a ticket. */
  readonly isTicket?: boolean
}

/** A voter in the register of this desk. */
export interface RegisteredVoter extends KnownVoter {
  /** All cells of the lists but the name. */
  readonly cells: readonly string[]
}

/** Finds people by parts of their names, numbers or addresses, in any order and spelling. */
export function findPeople<T extends Pick<KnownVoter, 'name' | 'about'>>(
  people: readonly T[],
  text: string,
): readonly T[] {
  const words = text
    .split(/[\s,;]+/u)
    .map(nameKey)
    .filter((word) => word !== '')
  if (words.length === 0) return []
  return people.filter(({ name, about }) => {
    const key = `${nameKey(name)} ${nameKey(about)}`
    return words.every((word) => key.includes(word))
  })
}

/** Finds the voter that a line of a list means. Other cells tell people of one name apart. A line can also have a number or an e-mail address instead of the name. */
export function matcherOf<T extends Pick<RegisteredVoter, 'name' | 'cells'>>(
  people: readonly T[],
): (line: Pick<Voter, 'name' | 'id' | 'email' | 'others'>) => T | 'several' | undefined {
  const named = groupsOf(people, ({ name }) => [name])
  const numbered = groupsOf(people, ({ cells }) => cells)
  return ({ name, id = '', email = '', others = [] }) => {
    const key = nameKey(name)
    const found = named.get(key) ?? numbered.get(key) ?? []
    if (found.length < 2) return found[0]
    const told = new Set([id, email, ...others].map(nameKey).filter((cell) => cell !== ''))
    const fitting = found.filter(({ cells }) => cells.some((cell) => told.has(nameKey(cell))))
    return fitting.length === 1 ? fitting[0] : 'several'
  }
}

/** People by each of their texts, in any spelling. */
function groupsOf<T>(
  people: readonly T[],
  textsOf: (person: T) => readonly string[],
): ReadonlyMap<string, readonly T[]> {
  const groups = new Map<string, T[]>()
  for (const person of people)
    for (const key of new Set(textsOf(person).map(nameKey))) {
      const group = groups.get(key)
      if (group === undefined) groups.set(key, [person])
      else group.push(person)
    }
  return groups
}

/** The first two groups of a voting code, or a whole one without hyphens. */
const CODE = /^[1-9A-HJ-NP-Za-km-z]{5}[-\s][1-9A-HJ-NP-Za-km-z]{6}(?=[-\s]|$)|^[1-9A-HJ-NP-Za-km-z]{22}$/

/** Whether a text looks like a voting code, which nobody must type here. A name has no digits, and capital letters only at the beginning of its parts. */
export function looksLikeCode(text: string): boolean {
  return /\d|[a-z][A-Z]/.test(CODE.exec(text.trim())?.[0] ?? '')
}
