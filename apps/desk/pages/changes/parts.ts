/** Prepares the texts about an election's changes. */

import type { ChangeLocale } from '../../../../client/changes/texts.ts'
import type { Member } from '../../../../client/group/member.ts'
import { loadTexts } from '../../../locales/compiled/changes.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { wordCourse } from '../../../office/acts/requests/overview.ts'
import { reasonError } from '../../../office/acts/requests/requests.ts'
import { zoneOfElection } from '../../../office/acts/view.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { isolated } from '../../../office/documents/report/locale.ts'
import { stack } from '../frame/components.ts'
import { errorText } from '../frame/errors.ts'
import { previewFormatOf } from '../frame/format.ts'
import { isolatedParagraphs } from '../frame/patterns.ts'
import type { DeskPageRequest } from '../page.ts'

export async function loadChangeLocale(
  texts: Texts,
  election: Parameters<typeof zoneOfElection>[0],
): Promise<ChangeLocale> {
  return {
    changes: await loadTexts(texts.tag),
    format: previewFormatOf(texts),
    name: isolated,
    timeZone: zoneOfElection(election),
  }
}

/** Says whether an election is cancelled, has failed, has another closing, or why its count waits. */
export async function courseHtml({ texts }: DeskPageRequest, member: Member): Promise<Html> {
  const lines = wordCourse(member, await loadChangeLocale(texts, member)).state
  return stack(isolatedParagraphs(lines))
}

/** Says what is wrong with a typed reason; undefined if nothing is. */
export function wordReasonError(texts: Texts, reason: string): string | undefined {
  const refusal = reasonError(reason)
  return refusal && errorText(texts, refusal)
}
