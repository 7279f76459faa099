/**
 * Shows a registrar the name, questions, author and times that the network has for an election, before it
 * signs.
 */
import { readDescription } from '../../../client/index.ts'
import type { ElectionDraft } from '../../../core/ledger/index.ts'
import type { Texts } from '../../locales/compiled/desk.ts'
import { foreign, type Html, html } from '../../office/html.ts'
import { isShortElection } from '../../office/records/terms.ts'
import { questionsHtml } from '../draft/preview.ts'
import { formatOf } from '../format.ts'
import { facts } from '../frame/parts.ts'

/** `administrator` is the certified name of the key that signed the draft. */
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
  return html`<h2>${t.title}</h2><div class="sheet"><h2>${foreign(name)}</h2>
${description === '' ? undefined : html`<p class="lines">${foreign(description)}</p>`}
${questionsHtml(texts, questions)}</div>
${facts([
  [texts.keys.offices.administrator, foreign(administrator)],
  [texts.elections.id, draft.uuid],
  [t.opens, formatOf(texts).timeInZone(opensAt, timeZone)],
  [
    t.closes,
    html`${formatOf(texts).timeInZone(closesAt, timeZone)}<br>${formatOf(texts).duration(closesAt - opensAt)}`,
  ],
])}
<p>${texts.elections.compareTerms}</p>
${hasTranslations ? html`<p class="panel">${texts.elections.readTranslations} ${place}</p>` : undefined}
${isShortElection(draft) ? html`<p class="panel">${t.warnings.short}</p>` : undefined}`
}
