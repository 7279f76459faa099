/** Draws the terms of a draft or a published election: its ballot, times and powers, and a copy's differences. */

import { readDescription } from '../../../../client/index.ts'
import {
  closingOf,
  companionOf,
  type ElectionRecord,
  isRoster,
  lacksCompanion,
  pollIdIn,
  provisionsOf,
  releaseMsOf,
  type WithCompanion,
} from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, html, userText } from '../../../office/html.ts'
import { isShortElection } from '../../../office/plans/drafts/terms.ts'
import {
  type Difference,
  differencesOf,
  differenceValues,
  pathText,
} from '../../../office/reading/drafts/differences.ts'
import type { Look } from '../appearance/shown.ts'
import { type DraftWords, questionsHtml, titleHtml } from '../draft/preview.ts'
import {
  type Content,
  type Fact,
  facts,
  heading,
  link,
  list,
  paragraph,
  sheet,
  stack,
  subheading,
} from '../frame/components.ts'
import { type LocalTexts, previewFormatOf } from '../frame/format.ts'
import { linkTo } from '../page.ts'

/** Draws what voters will read. */
export function ballotHtml(words: DraftWords, election: WithCompanion, look: Look = {}): Html {
  const { name, description, questions } = election.draft
  const { rules, translations = {} } = companionOf(election)
  const languages = [translations, look.booklet?.translations ?? {}].flatMap((one) => Object.entries(one))
  return sheet([
    titleHtml(name, readDescription(description).text, look),
    !isRoster(election) && questionsHtml(words, questions, rules, look),
    languages.map(([language, pairs]) => [
      subheading(words.texts.decision.translations({ language })),
      list(
        Object.entries(pairs).map(
          ([original, text]) => html`${userText(original)}<br><strong>${userText(text)}</strong>`,
        ),
      ),
    ]),
  ])
}

/** Draws the times, and each power of the registrars in one line. */
export function termsHtml(
  texts: LocalTexts,
  election: WithCompanion,
  first: readonly (Fact | false)[] = [],
): Html {
  const { publish: t, provisions } = texts
  const { time, duration } = previewFormatOf(texts)
  const { draft } = election
  const closesAt = closingOf(election)
  const { closing, spares, withdrawals, oneBallot, returnCodes } = provisionsOf(election)
  const { paper, release, reconcile, leastBallots } = provisionsOf(election)
  const { earliest = draft.closesAt, latest = draft.closesAt, reopenMs = 0 } = closing ?? {}
  const options = [
    withdrawals && provisions.options.withdrawals,
    oneBallot && provisions.options.oneBallot,
    returnCodes && t.returnCodes,
  ]
  return stack([
    facts([
      ...first,
      [texts.draft.opens, userText(time(draft.opensAt))],
      [texts.draft.closes, html`${userText(time(closesAt))}<br>${duration(closesAt - draft.opensAt)}`],
      latest > draft.closesAt && [t.latest, userText(time(latest))],
      earliest < draft.closesAt && !isRoster(election) && [t.earliest, userText(time(earliest))],
      reopenMs > 0 && [t.reopen, duration(reopenMs)],
      spares !== undefined && [t.spares, spares],
      paper !== undefined && !isRoster(election) && [t.paper, texts.draft.yesNo[paper ? 0 : 1]],
      leastBallots !== undefined && !isRoster(election) && [t.leastBallots, leastBallots],
      release === true && !reconcile && [t.release, duration(releaseMsOf(election))],
      [t.registrars, userText(`${draft.registrarThreshold}/${draft.registrars.length}`)],
    ]),
    options.some(Boolean) && list(options),
  ])
}

/** Tells a registrar what the terms of a published election do not show at a glance. */
export function doubtsHtml(texts: Texts, record: WithCompanion): Html {
  const { draft } = record
  const place = userText(`(results.html#${draft.uuid})`)
  return stack([
    companionOf(record).rules && pollIdIn(draft.uuid) !== undefined && paragraph(texts.elections.rulesOfPoll),
    lacksCompanion(record) && paragraph(texts.decision.lacksRules),
    readDescription(draft.description).file && paragraph(html`${texts.elections.readTranslations} ${place}`),
    isShortElection(draft) && !isRoster(record) && paragraph(texts.draft.warnings.short),
  ])
}

/** Draws how a copy differs. `isPlain`: only texts and times are replaced, so the rows need no context. */
export function differencesHtml(
  texts: LocalTexts,
  original: ElectionRecord,
  copy: WithCompanion,
): { readonly content: Content; readonly isPlain: boolean } {
  const differences = differencesOf(original, copy)
  const rows = differences.map((one): Fact => {
    const [before, after] = differenceValues(one, previewFormatOf(texts).time).map(userText)
    return [
      labelOf(texts, one) ?? userText(pathText(one.path)),
      html`<del>${before}</del><br><ins>${after}</ins>`,
    ]
  })
  return {
    content: [heading(texts.publish.differences({ count: rows.length })), rows.length > 0 && facts(rows)],
    isPlain: differences.every((one) => labelOf(texts, one) && one.before && one.after),
  }
}

function labelOf({ draft, publish }: Texts, { path }: Difference): string | undefined {
  if (path[0] === 'questions' && (path[2] === 'question' || path[2] === 'answers'))
    return draft.questionOf({ number: Number(path[1]) + 1 })
  const labels: Readonly<Record<string, string>> = {
    name: draft.name,
    description: draft.description,
    opensAt: draft.opens,
    closesAt: draft.closes,
    'provisions.closing.earliest': publish.earliest,
    'provisions.closing.latest': publish.latest,
    'provisions.spares': publish.spares,
    'provisions.paper': publish.paper,
    'provisions.leastBallots': publish.leastBallots,
  }
  return labels[path.join('.')]
}

export function rulesLink(texts: Texts, election: string): Html {
  return paragraph(link(linkTo('rules', { election }), texts.publish.rules))
}
