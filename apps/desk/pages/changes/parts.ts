/** Prepares the texts about an election's changes. */

import { type ChangeLocale, courseLines } from '../../../../client/changes/index.ts'
import type { ElectionRecord, WithCompanion } from '../../../../core/ledger/index.ts'
import { loadTexts } from '../../../locales/compiled/changes.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { zoneOfElection } from '../../../office/acts/index.ts'
import type { Html } from '../../../office/base/index.ts'
import { isolated } from '../../../office/documents/index.ts'
import { stack } from '../frame/components.ts'
import { previewFormatOf } from '../frame/format.ts'
import { isolatedParagraphs } from '../frame/patterns.ts'
import type { DeskPageRequest } from '../page.ts'

export async function loadChangeLocale(texts: Texts, election: WithCompanion): Promise<ChangeLocale> {
  return {
    changes: await loadTexts(texts.tag),
    format: previewFormatOf(texts),
    name: isolated,
    timeZone: zoneOfElection(election),
  }
}

/** Says whether an election is cancelled, has failed, has another closing, or why its count waits. */
export async function courseHtml({ texts }: DeskPageRequest, record: ElectionRecord): Promise<Html> {
  const lines = courseLines(record, await loadChangeLocale(texts, record))
  return stack(isolatedParagraphs(lines))
}
