/** Prepares the texts about an election's changes. */
import type { ChangeWords } from '../../../../client/changes/index.ts'
import { companionOf, type WithCompanion } from '../../../../core/ledger/index.ts'
import { loadTexts } from '../../../locales/compiled/changes.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { canShowTimesIn, machineTimeZone } from '../../../office/local-time.ts'
import { isolated } from '../../../office/output/report/words.ts'
import { previewFormatOf } from '../frame/format.ts'

/** Returns the zone in which the desk shows and reads an election's changed times. */
export function zoneOf(election: WithCompanion): string {
  const { timeZone } = companionOf(election)
  return timeZone !== undefined && canShowTimesIn(timeZone) ? timeZone : machineTimeZone()
}

export async function changeWords(texts: Texts, election: WithCompanion): Promise<ChangeWords> {
  return {
    changes: await loadTexts(texts.tag),
    format: previewFormatOf(texts),
    name: isolated,
    timeZone: zoneOf(election),
  }
}
