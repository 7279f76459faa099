/**
 * Shows an election's terms to a registrar who is about to sign: its name, questions, administrator and
 * times. The terms are read from the network.
 */

import { readDescription } from '../../../client/index.ts'
import type { ElectionDraft } from '../../../core/ledger/index.ts'
import type { Texts } from '../../locales/compiled/desk.ts'
import { foreign, type Html, html } from '../../office/html.ts'
import { isShortElection } from '../../office/records/terms.ts'
import { questionsHtml } from '../draft/preview.ts'
import { formatOf } from '../format.ts'
import { facts, heading, panel, paragraph, sheet, stack } from '../frame/components.ts'

/**
 * Draws an election's terms. `administrator` is the certified name of the office whose key signed the draft.
 */
export function termsSection(
  texts: Texts,
  draft: ElectionDraft,
  administrator: string,
  timeZone: string,
): Html {
  const { name, description, questions, opensAt, closesAt } = draft
  const t = texts.draft
  const place = foreign(`(results.html#${draft.uuid})`)
  const hasTranslations = readDescription(description).file !== undefined
  return stack([
    heading(t.title),
    sheet([
      heading(foreign(name)),
      description !== '' && paragraph(foreign(description), { class: 'lines' }),
      questionsHtml(texts, questions),
    ]),
    facts([
      [texts.keys.offices.administrator, foreign(administrator)],
      [texts.elections.id, draft.uuid],
      [t.opens, formatOf(texts).timeInZone(opensAt, timeZone)],
      [
        t.closes,
        [
          formatOf(texts).timeInZone(closesAt, timeZone),
          html`<br>`,
          formatOf(texts).duration(closesAt - opensAt),
        ],
      ],
    ]),
    paragraph(texts.elections.compareTerms),
    hasTranslations && panel(html`${texts.elections.readTranslations} ${place}`),
    isShortElection(draft) && panel(t.warnings.short),
  ])
}
