/** Tells the clerk what is at risk in a network with an older protocol version, and what to do. */
import { NEWEST_VERSION } from '../../../core/ledger/index.ts'
import type { Texts } from '../../locales/compiled/desk.ts'
import { type Html, html } from '../../office/html.ts'
import { risksOf, versionIn } from '../../office/risks.ts'
import type { NetworkCache } from './network-cache.ts'

/** Shows the risks; nothing if there are none, or if the network has not answered. */
export async function risksHtml({ network: t }: Texts, town: NetworkCache): Promise<Html | undefined> {
  const { value } = await town.governance()
  if (value === undefined) return undefined
  const version = versionIn(value)
  const risks = risksOf(version).map((risk) => html`<li>${t.risks[risk]}</li>`)
  if (risks.length === 0) return undefined
  return html`<div class="panel"><h2>${t.oldRules({ version })}</h2><p>${t.untilUpgraded}</p>
<ul>${risks}</ul><p>${t.askForUpgrade({ version: NEWEST_VERSION })}</p></div>`
}
