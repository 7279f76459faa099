/**
 * Draws the page of a poll with several electorates. The page shows the combined result, and each
 * electorate's phase and turnout.
 */
import { courseLines, hasTurnout, withdrawalLines } from '../../../client/changes/index.ts'
import { loneRegistrarLines } from '../../../client/custody/index.ts'
import {
  type CertifiedGenesis,
  type CertifiedPoll,
  custodyOf,
  gapOf,
  pollFigures,
  recordFigures,
  summariseTurnout,
} from '../../../client/index.ts'
import { madeChanges, statusOf } from '../../../core/ledger/index.ts'
import { element, userText } from '../parts/element.ts'
import { prose } from '../parts/prose.ts'
import { statusText } from './changes.ts'
import { questionsSection } from './election.ts'
import { type NightScreen, nightParts } from './night.ts'
import { fold, linkTo, type ObserverLocale, section, table, ways } from './parts.ts'
import { quorumPart, turnoutParts } from './turnout.ts'
import { drawnLater } from './verdict/lazy-drawer.ts'

/** Draws the page of a poll. */
export function pollScreen(
  locale: ObserverLocale,
  poll: CertifiedPoll,
  genesis: CertifiedGenesis,
): NightScreen {
  const { texts, format } = locale
  const { name, electorates, isComplete, otherDescriptions, otherQuestions } = poll
  const { record } = electorates[0]!.read
  const first = recordFigures(record)
  const sum = pollFigures(poll)
  const noSum = otherQuestions ? texts.otherQuestions({ names: format.all(otherQuestions) }) : texts.noSumYet
  const missing = electorates.filter(gapOf)
  const rows = electorates.map(({ name, read }) => {
    const { draft, roll } = read.record
    const { electronic, paper, voters } = summariseTurnout(read.record)
    const isKnown = roll !== undefined && hasTurnout(read.record)
    return [
      element('a', { href: `#${draft.uuid}` }, userText(name)),
      statusText(locale, read.record),
      isKnown
        ? texts.numberOf({
            number: format.number(electronic + paper),
            all: format.number(voters),
          })
        : '',
    ]
  })
  const records = electorates.map(({ read }) => read.record)
  const unlike = otherDescriptions && texts.otherDescriptions({ names: format.all(otherDescriptions) })
  const doubts = [
    ...(isComplete ? [] : [texts.withoutSome({ names: format.all(missing.map((one) => one.name)) })]),
    ...(unlike ? [unlike] : []),
  ]
  const overview = sum && nightParts(locale, records, [{ figures: sum, notes: doubts }])
  const custodies = electorates.map(({ name, read }) => ({ name, custody: custodyOf(read, genesis) }))
  return {
    title: name,
    overview,
    body: [
      ...(overview ?? []),
      first.description !== '' && prose(first.description),
      !otherQuestions && element('p', {}, texts.pollStory({ count: format.number(electorates.length) })),
      !sum && unlike && element('p', { class: 'panel' }, element('strong', {}, unlike)),
      ...loneRegistrarLines(custodies, locale.custody).map((line) => element('p', {}, line)),
      sum === undefined
        ? element('p', {}, element('strong', {}, noSum))
        : fold(
            `figures-${poll.id}`,
            texts.folds.figures,
            section(
              isComplete ? texts.pollResult : texts.partialResult,
              drawnLater(locale, (drawer) => drawer.result(sum)),
            ),
            section(texts.turnout, ...turnoutParts(locale, sum, true)),
          ),
      !sum && !otherQuestions && section(texts.turnout, quorumPart(locale, first)),
      section(texts.electoratesHeading, table([texts.electorate, texts.phase, texts.turnout], rows)),
      changesSection(locale, poll),
      sum === undefined && !otherQuestions && questionsSection(locale, first),
      ways(locale),
    ],
  }
}

/** Links to each electorate that has changes, waits for its count or has failed, and says so. */
function changesSection({ plans }: ObserverLocale, { electorates }: CertifiedPoll): HTMLElement | undefined {
  const parts = electorates.flatMap(({ name, read: { record } }) => {
    if (madeChanges(record).length === 0 && !['closed', 'failed'].includes(statusOf(record))) return []
    const lines = [...courseLines(record, plans), ...withdrawalLines(record, plans)]
    const heading = element('h3', {}, linkTo(record.draft.uuid, userText(name)))
    return [heading, ...lines.map((line) => element('p', {}, line))]
  })
  return section(plans.changes.headings.history, ...parts)
}
