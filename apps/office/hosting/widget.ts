/** Writes the two lines of HTML that put a vote on any web page. */

import { presentId } from '../../../client/light/present-id.ts'
import { allRecords, type ElectionGroup } from '../../../client/queries/group.ts'
import type { CertifiedGenesis, TrustRoot } from '../../../client/types.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { listValidatorPageUrls } from '../../../network/page-addresses.ts'
import { html } from '../base/format/html.ts'

/** Maximum number of nodes that the lines name. Each visitor asks all of them for the genesis file. */
const SITES_MAX = 4
/** Number of nodes from which the script can come. Each of them can run code on the page. */
const SCRIPTS = 2

/** Names the validators' pages, or else the `others`. Returns undefined if there is no web address. */
export function widgetLines(
  trust: TrustRoot,
  offices: CertifiedGenesis,
  group: ElectionGroup,
  others: readonly string[] = [],
): string | undefined {
  const pages = listValidatorPageUrls(offices.next.validators)
  const sites = (pages.length > 0 ? pages : others).slice(0, SITES_MAX)
  if (sites.length === 0) return undefined

  const scripts = sites
    .slice(0, SCRIPTS)
    .map((site) => html`<script async type="module" src="${site.replace(/\/?$/, '/')}widget.js"></script>`)
  const organiser = toHex(allRecords(group)[0]!.administrator)
  const network = [toHex(presentId(trust)), ...sites].join(' ')
  return html`${scripts}\n<psephos-result network="${network}" election="${group.id}" organiser="${organiser}"></psephos-result>`
    .text
}
