/** Draws the search for a voter by name, for letters, e-mails and changes. */

import type { Html } from '../../../office/format/html.ts'
import type { ListedPerson } from '../../../office/reading/voters/directory.ts'
import { nameKey } from '../../../office/reading/voters/names.ts'
import { actions, list, type PageContent, paragraph, stack } from '../frame/components.ts'
import { button, field } from '../frame/fields.ts'
import type { LocalTexts } from '../frame/format.ts'
import type { FieldErrors } from '../page.ts'
import { FOUND_MAX } from '../polling/look-up.ts'

export function searchFields({ voting }: LocalTexts, errors: FieldErrors, value = ''): PageContent {
  return [
    field({ name: 'name', label: voting.name, type: 'search', value, more: { autocomplete: 'off' } }, errors),
    actions(button(voting.find, 'find', 'secondary')),
  ]
}

export function foundText({ voting }: LocalTexts, count: number): string {
  if (count === 0) return voting.nobody
  return count > FOUND_MAX ? voting.foundMany({ count, shown: FOUND_MAX }) : voting.found({ count })
}

/** Lists the first voters whose names contain `name`. */
export function foundHtml<T extends ListedPerson>(
  texts: LocalTexts,
  voters: readonly T[],
  name: string,
  rowOf: (voter: T) => Html,
): Html {
  const wanted = nameKey(name)
  const found = voters.filter((voter) => nameKey(voter.name).includes(wanted))
  return stack([
    paragraph(foundText(texts, found.length), { role: 'status' }),
    found.length > 0 && list(found.slice(0, FOUND_MAX).map(rowOf), 'rows'),
  ])
}
