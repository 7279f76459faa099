/**
 * Finds people on a list by their name, voter number or e-mail address. Ignores case, spacing and similar
 * differences (see `nameKey`).
 */
import { nameKey } from './names.ts'

/** A person on a list. */
export interface ListedPerson {
  readonly name: string
  readonly id?: string
  readonly email?: string
  /** The other texts by which files may name this person. Only the reader of a list gives an alias. */
  readonly alias?: ListedPerson
}

export class PersonDirectory<T extends ListedPerson> {
  readonly #people = new Map<string, T | 'several'>()
  readonly #aliases = new Map<string, T | 'several'>()

  constructor(people: Iterable<T>) {
    for (const person of people) {
      enter(this.#people, person, person)
      if (person.alias !== undefined) enter(this.#aliases, person.alias, person)
    }
  }

  /**
   * Finds a person, or returns `several` if more than one person matches. A voter number or e-mail address
   * takes priority over the name.
   */
  find({ name, id = '', email = '' }: ListedPerson): T | 'several' | undefined {
    const found = [id, email, name].filter((text) => text !== '').map((text) => this.#ownerOf(nameKey(text)))
    return (
      found.find((one) => one !== undefined && one !== 'several') ?? found.find((one) => one !== undefined)
    )
  }

  /** Returns `several` also if the key is the alias of one person, and the list shows it for another. */
  #ownerOf(key: string): T | 'several' | undefined {
    const shown = this.#people.get(key)
    const alias = this.#aliases.get(key)
    if (typeof shown !== 'object' || typeof alias !== 'object') return shown ?? alias
    return shown === alias || shown.alias === undefined ? shown : 'several'
  }
}

function enter<T>(
  index: Map<string, T | 'several'>,
  { name, id = '', email = '' }: ListedPerson,
  person: T,
): void {
  for (const key of new Set([name, id, email].map(nameKey)))
    if (key !== '') index.set(key, index.has(key) ? 'several' : person)
}

/** Returns the forms in which files can name a person: as the list shows them, and by their alias. */
export function readingsOf(person: ListedPerson): readonly ListedPerson[] {
  return person.alias === undefined ? [person] : [person, person.alias]
}

/** Indexes people by a key of each of their readings. If two people share a key, the shown reading wins. */
export function byReadings<T extends ListedPerson>(
  people: readonly T[],
  keyOf: (one: ListedPerson) => string,
): Map<string, T> {
  const aliases = people.flatMap((one) => (one.alias ? [[keyOf(one.alias), one] as const] : []))
  return new Map([...aliases, ...people.map((one) => [keyOf(one), one] as const)])
}

/** Returns a key for comparing people by name, number and e-mail address, each normalised with `nameKey`. */
export function personKey({ name, id = '', email = '' }: ListedPerson): string {
  return [name, id, email].map(nameKey).join('\n')
}
