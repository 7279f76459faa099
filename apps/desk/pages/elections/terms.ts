/** Draws the terms of a draft or a published election: its ballots, times and powers. */

import { readDescription } from '../../../../client/index.ts'
import { groupBy } from '../../../../core/base/index.ts'
import { MAX_SPARES, type PaperSeries } from '../../../../core/election/rules/index.ts'
import {
  closingOf,
  companionOf,
  isRoster,
  lacksCompanion,
  maxWaitBeforeCountMsOf,
  provisionsOf,
  type WithCompanion,
} from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { isShortElection, mayBeElectorate } from '../../../office/acts/index.ts'
import { type Html, html, userText } from '../../../office/base/index.ts'
import type { DeskAppearance } from '../appearance/shown.ts'
import { type DraftLocale, drawBallotTitle, drawQuestionPreviews } from '../draft/preview.ts'
import {
  facts,
  heading,
  type LabelledValue,
  list,
  type PageContent,
  paragraph,
  sheet,
  stack,
  strong,
  subheading,
} from '../frame/components.ts'
import { type LocalTexts, previewFormatOf } from '../frame/format.ts'
import { linkLine } from '../frame/patterns.ts'
import { audienceHtml } from '../series/parts.ts'

export interface ShownBallot {
  readonly election: WithCompanion
  readonly look: DeskAppearance
}

export function ballotHtml(words: DraftLocale, election: WithCompanion, look: DeskAppearance = {}): Html {
  return ballotsHtml(words, [{ election, look }])
}

/** Draws what voters will read. The head and the translations that all ballot papers share stand once. */
export function ballotsHtml(words: DraftLocale, ballots: readonly ShownBallot[], series?: PaperSeries): Html {
  const { texts } = words
  const drawTitle = ({ election, look }: ShownBallot, name = election.draft.name): Html =>
    drawBallotTitle(name, readDescription(election.draft.description).text, look)
  const drawQuestions = ({ election, look }: ShownBallot): PageContent =>
    !isRoster(election) &&
    drawQuestionPreviews(words, election.draft.questions, companionOf(election).rules, look)

  const first = ballots[0]!
  if (series === undefined)
    return sheet([drawTitle(first), drawQuestions(first), translationsHtml(texts, listTranslations(first))])

  const isHeadShared = ballots.every((ballot) => drawTitle(ballot, '').text === drawTitle(first, '').text)
  const translations = ballots.map(listTranslations)
  const known = translations.map((rows) => new Set(rows.map((row) => JSON.stringify(row))))
  const isShared = (row: TranslatedText): boolean => known.every((rows) => rows.has(JSON.stringify(row)))

  return sheet([
    isHeadShared && drawTitle(first, series.name),
    translationsHtml(texts, translations[0]!.filter(isShared)),
    ballots.map((ballot, i) =>
      stack([
        isHeadShared ? heading(userText(ballot.election.draft.name)) : drawTitle(ballot),
        paragraph(html`${texts.papers.audience}: ${strong(audienceHtml(texts, series, i))}`),
        drawQuestions(ballot),
        translationsHtml(
          texts,
          translations[i]!.filter((row) => !isShared(row)),
        ),
      ]),
    ),
  ])
}

type TranslatedText = readonly [language: string, original: string, text: string]

function listTranslations({ election, look }: ShownBallot): readonly TranslatedText[] {
  return [companionOf(election).translations, look.booklet?.translations]
    .flatMap((one) => Object.entries(one ?? {}))
    .flatMap(([language, pairs]) => Object.entries(pairs).map((pair) => [language, ...pair] as const))
}

function translationsHtml(texts: Texts, rows: readonly TranslatedText[]): PageContent {
  return [...groupBy(rows, ([language]) => language)].map(([language, own]) => [
    subheading(texts.decision.translations({ language })),
    list(own.map(([, original, text]) => html`${userText(original)}<br>${strong(userText(text))}`)),
  ])
}

/** Draws the times, and each power of the registrars in one line. */
export function termsHtml(
  texts: LocalTexts,
  election: WithCompanion,
  first: readonly (LabelledValue | false)[] = [],
): Html {
  const { publish: t, provisions } = texts
  const { time, duration } = previewFormatOf(texts)
  const { draft } = election
  const closesAt = closingOf(election)
  const { closing, spares, withdrawals, oneBallot, returnCodes } = provisionsOf(election)
  const { paper, release, reconcile, leastBallots } = provisionsOf(election)
  const { earliest = draft.closesAt, latest = draft.closesAt, reopenMs = 0, leastVoters = 0 } = closing ?? {}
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
      earliest < draft.closesAt &&
        !isRoster(election) && [
          t.earliest,
          html`${userText(time(earliest))}<br>${texts.meeting.tooFew({ count: leastVoters })}`,
        ],
      reopenMs > 0 && [t.reopen, duration(reopenMs)],
      spares !== undefined && [t.spares, spares < MAX_SPARES ? spares : texts.draft.yesNo[0]],
      paper !== undefined && !isRoster(election) && [t.paper, texts.draft.yesNo[paper ? 0 : 1]],
      leastBallots !== undefined && !isRoster(election) && [t.leastBallots, leastBallots],
      release === true && !reconcile && [t.release, duration(maxWaitBeforeCountMsOf(election))],
      [t.registrars, userText(`${draft.registrarThreshold}/${draft.registrars.length}`)],
    ]),
    options.some(Boolean) && list(options),
  ])
}

/** Tells a registrar what the terms of a published election do not show at a glance. */
export function termsWarningsHtml(texts: Texts, record: WithCompanion, isElectorate = false): Html {
  const { draft } = record
  const place = userText(`(results.html#${draft.uuid})`)
  return stack([
    companionOf(record).rules &&
      (isElectorate || mayBeElectorate(draft.uuid)) &&
      paragraph(texts.elections.rulesOfPoll),
    lacksCompanion(record) && paragraph(texts.decision.lacksRules),
    readDescription(draft.description).file && paragraph(html`${texts.elections.readTranslations} ${place}`),
    isShortElection(draft) && !isRoster(record) && paragraph(texts.draft.warnings.short),
  ])
}

export function rulesLink(texts: Texts, election: string): Html {
  return linkLine('rules', election, texts.publish.rules)
}
