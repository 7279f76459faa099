import { unique } from '../lists.ts'

/** Shortens the names in a column of a table, so that the table fits in a terminal. */

/** Maximum length of a shortened name. Answers can be whole sentences. */
const NAME_WIDTH = 32

/** How many of its first characters a name keeps if its middle is left out. */
const START_WIDTH = 12

/**
 * Shortens long names so that different names still differ. A name loses its end or, if it would then look
 * like another one, its middle. It stays whole if neither tells it apart.
 */
export function shortenNames(names: readonly string[]): readonly string[] {
  const different = unique(names)
  const forms = different.map((name) => [shorten(name, NAME_WIDTH - 1), shorten(name, START_WIDTH)])
  const uses = new Map<string, number>()
  for (const nameForms of forms)
    for (const key of new Set(nameForms.map(keyOf))) uses.set(key, (uses.get(key) ?? 0) + 1)

  const chosen = new Map(
    different.map((name, i) => [name, forms[i]!.find((form) => uses.get(keyOf(form)) === 1)]),
  )
  return names.map((name) => chosen.get(name) ?? name)
}

/** Drops a number before a name, because the number of a row does not tell the reader which answer it is. */
function keyOf(form: string): string {
  return form.replace(/^\d+ /, '')
}

function shorten(name: string, startWidth: number): string {
  const letters = [...name]
  if (letters.length <= NAME_WIDTH) return name
  letters.splice(startWidth, letters.length - NAME_WIDTH + 1, '…')
  return letters.join('')
}
