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
  /**
   * The person as release 0.5 read them from a workbook, if that differs (`importing/tables/legacy-cells.ts`).
   */
  readonly earlier?: ListedPerson
}

export class PersonDirectory<T extends ListedPerson> {
  readonly #people = new Map<string, T | 'several'>()
  readonly #earlier = new Map<string, T | 'several'>()

  constructor(people: Iterable<T>) {
    for (const person of people) {
      enter(this.#people, person, person)
      if (person.earlier !== undefined) enter(this.#earlier, person.earlier, person)
    }
  }

  /**
   * Finds a person, or returns `several` if more than one person matches. A voter number or e-mail address
   * takes priority over the name.
   */
  find({ name, id = '', email = '' }: ListedPerson): T | 'several' | undefined {
    const owners = [id, email, name].filter((text) => text !== '').map((text) => this.#ownerOf(nameKey(text)))
    return (
      owners.find((owner) => owner !== undefined && owner !== 'several') ??
      owners.find((owner) => owner !== undefined)
    )
  }

  /** Returns `several` also if the key meant one person in release 0.5, and means another now. */
  #ownerOf(key: string): T | 'several' | undefined {
    const shown = this.#people.get(key)
    const earlier = this.#earlier.get(key)
    if (typeof shown !== 'object' || typeof earlier !== 'object') return shown ?? earlier
    return shown === earlier || shown.earlier === undefined ? shown : 'several'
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

/** Returns the forms in which files can name a person: as the list shows them, and as release 0.5 read it. */
export function readingsOf(person: ListedPerson): readonly ListedPerson[] {
  return person.earlier === undefined ? [person] : [person, person.earlier]
}

/** Indexes people by a key of each of their readings. If two people share a key, the shown reading wins. */
export function indexByReadings<T extends ListedPerson>(
  people: readonly T[],
  keyOf: (person: ListedPerson) => string,
): Map<string, T> {
  const earlier = people.flatMap((person) =>
    person.earlier ? [[keyOf(person.earlier), person] as const] : [],
  )
  return new Map([...earlier, ...people.map((person) => [keyOf(person), person] as const)])
}

/** Returns a key for comparing people by name, number and e-mail address, each normalised with `nameKey`. */
export function personKey({ name, id = '', email = '' }: ListedPerson): string {
  return [name, id, email].map(nameKey).join('\n')
}
