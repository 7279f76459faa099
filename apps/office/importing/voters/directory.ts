/**
 * Finds people on a list by their name, voter number or e-mail address. Ignores case, spacing and similar
 * differences (see `nameKey`).
 */

import { setOf } from '../../../../core/base/collections.ts'
import { nameKey } from './names.ts'

/** A person on a list. */
export interface ListedPerson {
  readonly name: string
  readonly id?: string
  readonly email?: string
}

export class PersonDirectory<T extends ListedPerson> {
  readonly #people = new Map<string, T | 'several'>()

  constructor(people: Iterable<T>) {
    for (const person of people)
      for (const key of setOf([person.name, person.id ?? '', person.email ?? ''], nameKey))
        if (key !== '') this.#people.set(key, this.#people.has(key) ? 'several' : person)
  }

  /**
   * Finds a person, or returns `several` if more than one person matches. A voter number or e-mail address
   * takes priority over the name.
   */
  find({ name, id = '', email = '' }: ListedPerson): T | 'several' | undefined {
    const owners = [id, email, name].filter(Boolean).map((text) => this.#people.get(nameKey(text)))
    return owners.find((owner) => typeof owner === 'object') ?? owners.find(Boolean)
  }
}

/** Returns a key for comparing people by name, number and e-mail address, each normalised with `nameKey`. */
export function personKey({ name, id = '', email = '' }: ListedPerson): string {
  return [name, id, email].map(nameKey).join('\n')
}
