import { addTo, setOf } from '../../../../core/base/collections.ts'
import { unique } from '../../../../core/base/lists.ts'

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
  const forms = different.map((name) => [shorten(name, NAME_WIDTH), shorten(name, NAME_WIDTH, START_WIDTH)])
  const uses = new Map<string, number>()
  for (const nameForms of forms) for (const key of setOf(nameForms, keyOf)) addTo(uses, key)

  const chosen = new Map(
    different.map((name, i) => [name, forms[i]!.find((form) => uses.get(keyOf(form)) === 1)]),
  )
  return names.map((name) => chosen.get(name) ?? name)
}

/** Drops a number before a name, because the number of a row does not tell the reader which answer it is. */
function keyOf(form: string): string {
  return form.replace(/^\d+ /, '')
}

/** Cuts a text to `width` characters. An ellipsis follows the first `startWidth` of them. */
export function shorten(text: string, width: number, startWidth: number = width - 1): string {
  const letters = [...text]
  if (letters.length > width) letters.splice(startWidth, letters.length - width + 1, '…')
  return letters.join('')
}
