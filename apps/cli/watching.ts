/** Tells people where anybody can watch a network. */

import { writeLink } from '../../client/links.ts'

/** Names the observers' page of the site at this address. Returns undefined if there is no site. */
export function keepersLine(pages: string | undefined): string | undefined {
  return (
    pages &&
    `Who keeps this record: ${writeLink({ page: 'results', id: 'keepers' }, pages.replace(/\/?$/, '/'))}`
  )
}
