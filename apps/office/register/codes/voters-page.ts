/**
 * Parses `--page`, which gives the addresses of the voters' page for use in letters and lists. All addresses
 * are printed, but links and QR codes use only the first.
 */

import { domainToUnicode } from 'node:url'
import { unique } from '../../../../core/base/lists.ts'
import { parsePageAddress } from '../../../../network/page-addresses.ts'
import { say } from '../../base/diagnostics/message.ts'
import { wrongSetting } from '../../base/diagnostics/refusal.ts'
import { PAGE_LENGTH_MAX, PAGES_MAX } from '../../base/limits.ts'

export interface VotersPages {
  /** The first address, from which {@link letterLink} builds links and QR codes. */
  readonly link: string
  /** The addresses as people read and type them, one for each institution. */
  readonly printed: readonly string[]
}

/** Parses the addresses of the voters' page. Throws a usage error if one is invalid. */
export function readPages(addresses: readonly string[]): VotersPages {
  const pages = addresses.map((text) => {
    const page = parsePageAddress(text)
    if (!page.ok) throw wrongSetting('page', say.letters.badPage({ reason: page.error.detail }))
    if (page.value.length > PAGE_LENGTH_MAX)
      throw wrongSetting(
        'page',
        say.letters.longPage({ page: page.value, count: page.value.length, most: PAGE_LENGTH_MAX }),
      )
    return page.value
  })

  const [link] = pages
  if (link === undefined || pages.length > PAGES_MAX)
    throw wrongSetting('page', say.letters.pageCount({ most: PAGES_MAX, count: pages.length }))
  return { link, printed: unique(pages.map(printedAddress)) }
}

/**
 * Formats an address for printing. The result keeps `https://`, because older browsers otherwise try http
 * first. A path keeps its trailing `/`, because some servers do not find the page without it.
 */
function printedAddress(page: string): string {
  const { protocol, hostname, port, pathname } = new URL(page)
  const name = domainToUnicode(hostname) || hostname
  const host = port === '' ? name : `${name}:${port}`
  const path = pathname === '/' ? '' : decodeURI(pathname)
  return `${protocol}//${host}${path}`
}
