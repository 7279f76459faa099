/**
 * Shows an election's terms to a registrar who is about to sign: its name, questions, rules, administrator
 * and times. The terms are read from the network.
 */

import { readDescription } from '../../../../client/index.ts'
import {
  closingOf,
  companionOf,
  isRoster,
  lacksCompanion,
  pollIdIn,
  type WithCompanion,
} from '../../../../core/ledger/index.ts'
import { type Html, html, userText } from '../../../office/html.ts'
import { isShortElection } from '../../../office/records/terms.ts'
import type { Look } from '../appearance/shown.ts'
import { type DraftWords, questionsHtml, titleHtml } from '../draft/preview.ts'
import {
  facts,
  heading,
  list,
  panel,
  paragraph,
  reminder,
  sheet,
  stack,
  subheading,
} from '../frame/components.ts'
import { formatOf } from '../frame/format.ts'

/**
 * Draws an election's terms. `administrator` is the certified name of the office whose key signed the draft.
 */
export function termsSection(
  words: DraftWords,
  record: WithCompanion,
  administrator: string,
  timeZone: string,
  look: Look = {},
): Html {
  const { texts } = words
  const { draft } = record
  const { name, questions, opensAt } = draft
  const closesAt = closingOf(record)
  const { text: description, file } = readDescription(draft.description)
  const { rules, translations = {} } = companionOf(record)
  const t = texts.draft
  const place = userText(`(results.html#${draft.uuid})`)
  return stack([
    heading(t.title),
    look.isIncomplete === true && reminder(texts.look.unseen),
    sheet([
      titleHtml(name, description, look),
      !isRoster(record) && questionsHtml(words, questions, rules, look),
      [translations, look.booklet?.translations ?? {}]
        .flatMap((one) => Object.entries(one))
        .map(([language, pairs]) => [
          subheading(texts.decision.translations({ language })),
          list(
            Object.entries(pairs).map(
              ([original, text]) => html`${userText(original)}<br><strong>${userText(text)}</strong>`,
            ),
          ),
        ]),
    ]),
    facts([
      [texts.keys.offices.administrator, userText(administrator)],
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
    rules !== undefined && pollIdIn(draft.uuid) !== undefined && panel(texts.elections.rulesOfPoll),
    lacksCompanion(record) && panel(texts.decision.lacksRules),
    file !== undefined && panel(html`${texts.elections.readTranslations} ${place}`),
    isShortElection(draft) && panel(t.warnings.short),
  ])
}
