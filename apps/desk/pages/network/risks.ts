/** Warns the clerk of the risks of an older protocol version, and advises an upgrade. */

import { NEWEST_VERSION } from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, risksOf, versionIn } from '../../../office/base/index.ts'
import type { NetworkCache } from '../../model/network-cache.ts'
import { heading, largePanel, list, paragraph } from '../frame/components.ts'

/**
 * Draws the warning about the risks. Returns undefined if there are no risks, or if the network has not
 * answered.
 */
export async function drawRisks(texts: Texts, network: NetworkCache): Promise<Html | undefined> {
  const t = texts.network
  const { value } = await network.governance()
  if (value === undefined) return undefined

  const version = versionIn(value)
  const risks = risksOf(version).map((risk) => t.risks[risk])
  if (risks.length === 0) return undefined

  return largePanel([
    heading(t.oldRules({ version })),
    paragraph(t.untilUpgraded),
    list(risks),
    paragraph(t.askForUpgrade({ version: NEWEST_VERSION })),
  ])
}
