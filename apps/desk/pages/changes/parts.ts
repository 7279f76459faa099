/** Prepares the texts about an election's changes. */
import { type ChangeWords, originLines, provisionLines } from '../../../../client/changes/index.ts'
import { companionOf, provisionsOf, type WithCompanion } from '../../../../core/ledger/index.ts'
import { loadTexts } from '../../../locales/compiled/changes.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/html.ts'
import { canShowTimesIn, machineTimeZone } from '../../../office/local-time.ts'
import { lineHtml } from '../../../office/report/custody.ts'
import { isolated } from '../../../office/report/words.ts'
import { heading, list, paragraph, stack } from '../frame/components.ts'
import { formatOf } from '../frame/format.ts'

/** Returns the zone in which the desk shows and reads an election's changed times. */
export function zoneOf(election: WithCompanion): string {
  const { timeZone } = companionOf(election)
  return timeZone !== undefined && canShowTimesIn(timeZone) ? timeZone : machineTimeZone()
}

export async function changeWords(texts: Texts, election: WithCompanion): Promise<ChangeWords> {
  return {
    changes: await loadTexts(texts.tag),
    format: formatOf(texts),
    name: isolated,
    timeZone: zoneOf(election),
  }
}

/** Says what will and will not be possible in an election of protocol version 4. */
export async function provisionsHtml(texts: Texts, election: WithCompanion): Promise<Html> {
  const t = texts.provisions
  const words = await changeWords(texts, election)
  const { closing, spares, withdrawals } = provisionsOf(election)
  // The first ballot paper stands for all of them here, so its number would mislead.
  const origin = companionOf(election).series?.kind === 'papers' ? [] : originLines(election, words)
  return stack([
    origin.map((line) => paragraph(lineHtml(line))),
    heading(t.title),
    list([
      t.cancel,
      ...provisionLines(election, words),
      (closing?.latest ?? 0) <= election.draft.closesAt && t.not.latest,
      spares === undefined && t.not.spares,
      withdrawals === undefined && t.not.withdrawals,
    ]),
  ])
}
