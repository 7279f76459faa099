/** Tells people where anybody can watch a network. */

/** Names the observers' page of the site at this address. Returns no line if there is no site. */
export function keepersLines(pages: string | undefined): readonly string[] {
  return pages === undefined
    ? []
    : [`Who keeps this record: ${pages.replace(/\/?$/, '/')}results.html#keepers`]
}
