/**
 * Finds people on a list by their name, voter number or e-mail address. Ignores case, spacing and similar
 * differences (see `nameKey`).
 */
import { nameKey } from './names.ts'

/** A person on a list. */
export interface Person {
  readonly name: string
  readonly id?: string
  readonly email?: string
}

export class Directory<T extends Person> {
  readonly #people = new Map<string, T | 'several'>()

  constructor(people: Iterable<T>) {
    for (const person of people)
      for (const key of new Set([person.name, person.id ?? '', person.email ?? ''].map(nameKey)))
        if (key !== '') this.#people.set(key, this.#people.has(key) ? 'several' : person)
  }

  /**
   * Finds a person, or returns `several` if more than one person matches. A voter number or e-mail address
   * takes priority over the name.
   */
  find({ name, id = '', email = '' }: Person): T | 'several' | undefined {
    const found = [id, email, name]
      .filter((text) => text !== '')
      .map((text) => this.#people.get(nameKey(text)))
    return (
      found.find((one) => one !== undefined && one !== 'several') ?? found.find((one) => one !== undefined)
    )
  }
}

/** Returns a key for comparing people by name, number and e-mail address, each normalised with `nameKey`. */
export function personKey({ name, id = '', email = '' }: Person): string {
  return [name, id, email].map(nameKey).join('\n')
}
