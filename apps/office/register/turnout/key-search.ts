/** Finds people by their keys, such as names. It stores only hashes, because a register can have a million people. */
import { randomInt } from 'node:crypto'
import { assert } from '../../../../core/base/assert.ts'

/** Maximum number of people. A person's index fills the low bits of an entry, and a key's hash the others. */
const MAX_PEOPLE = 2 ** 24

/**
 * Returns a function that lists, in ascending order, the indexes of all people who have a key. It may list a few
 * others, too. The table is built at the first call.
 */
export function createKeySearch(
  people: number,
  keysAt: (index: number) => readonly string[],
): (key: string) => readonly number[] {
  assert(people <= MAX_PEOPLE, 'an index fits into an entry')
  // Voters can choose their names, so FNV-1a starts from a value that they do not know.
  const seed = randomInt(2 ** 31)
  const firstEntryOf = (key: string): number => {
    let hash = seed
    for (let i = 0; i < key.length; i++) hash = Math.imul(hash ^ key.charCodeAt(i), 0x01000193)
    return (hash >>> 3) * MAX_PEOPLE
  }

  const sortEntries = (): Float64Array => {
    const entries: number[] = []
    for (let index = 0; index < people; index++)
      for (const key of keysAt(index)) entries.push(firstEntryOf(key) + index)
    return new Float64Array(entries).sort()
  }

  let entries: Float64Array | undefined
  return (key) => {
    entries ??= sortEntries()
    const first = firstEntryOf(key)
    let at = 0
    for (let end = entries.length; at < end;) {
      const middle = (at + end) >>> 1
      if (entries[middle]! < first) at = middle + 1
      else end = middle
    }

    const indexes: number[] = []
    for (; at < entries.length && entries[at]! < first + MAX_PEOPLE; at++)
      if (entries[at] !== entries[at - 1]) indexes.push(entries[at]! - first)
    return indexes
  }
}
