/**
 * Draws the page of a poll or series. A poll shows its sum, and each electorate's phase and turnout. Ballot papers
 * and motions have a table, and a fold for each.
 */
import { courseLines, hasTurnout, stateText, withdrawalLines } from '../../../client/changes/index.ts'
import { loneRegistrarLines } from '../../../client/custody/index.ts'
import {
  type CertifiedGenesis,
  custodyOf,
  type ElectionFigures,
  type ElectionGroup,
  type GroupMember,
  type GroupResult,
  gapOf,
  pollFigures,
  recordFigures,
  summariseTurnout,
} from '../../../client/index.ts'
import {
  closingOf,
  companionOf,
  isVoid,
  madeChanges,
  statusOf,
  takesBallots,
} from '../../../core/ledger/index.ts'
import { type ElementChild, element, userText } from '../parts/element.ts'
import { setTranslations } from '../parts/original.ts'
import { prose } from '../parts/prose.ts'
import { originParts, statusParts, statusText } from './changes.ts'
import { questionsSection } from './election.ts'
import { type NightScreen, nightParts } from './night.ts'
import { fold, linkTo, type ObserverLocale, section, table, ways } from './parts.ts'
import { quorumPart, turnoutParts } from './turnout.ts'
import type { ObservedPaper } from './verdict/drawer.ts'
import { drawnLater } from './verdict/lazy-drawer.ts'

type Member = GroupMember & { readonly figures: ElectionFigures }

/** Draws the page of a group that is no plain election. */
export function groupScreen(
  locale: ObserverLocale,
  group: GroupResult,
  genesis: CertifiedGenesis,
): NightScreen {
  return group.kind === 'poll' ? pollScreen(locale, group, genesis) : seriesScreen(locale, group)
}

function pollScreen(locale: ObserverLocale, poll: GroupResult, genesis: CertifiedGenesis): NightScreen {
  const { texts, format } = locale
  const { name, members: electorates, isComplete, otherDescriptions, otherQuestions } = poll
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
function changesSection({ plans }: ObserverLocale, { members }: GroupResult): HTMLElement | undefined {
  const parts = members.flatMap(({ name, read: { record } }) => {
    if (madeChanges(record).length === 0 && !['closed', 'failed'].includes(statusOf(record))) return []
    const lines = [...courseLines(record, plans), ...withdrawalLines(record, plans)]
    const heading = element('h3', {}, linkTo(record.draft.uuid, userText(name)))
    return [heading, ...lines.map((line) => element('p', {}, line))]
  })
  return section(plans.changes.headings.history, ...parts)
}

function seriesScreen(locale: ObserverLocale, group: ElectionGroup): NightScreen {
  const { id, name, kind } = group
  // One member's translations must not apply to the texts of another.
  setTranslations({})
  const votes = votesIn(group)
  const overview = seriesTable(locale, group, votes)
  const body = [
    element('h1', {}, userText(name)),
    ...overview,
    ...(kind === 'meeting' ? meetingParts(locale, group) : []),
    section(locale.texts.folds.figures, ...votes.map((member) => memberFold(locale, member))),
    ways(locale, id),
  ]
  return { title: name, body, overview: votes.length > 0 ? overview : undefined }
}

/** Returns the members without a meeting's roster. */
function votesIn({ kind, members }: ElectionGroup): readonly Member[] {
  const votes = kind === 'meeting' ? members.slice(1) : members
  return votes.map((member) => ({ ...member, figures: recordFigures(member.read.record) }))
}

/** Draws the table of a series. A ballot paper that is not published has a row, too. */
function seriesTable(
  locale: ObserverLocale,
  group: ElectionGroup,
  votes: readonly Member[],
): readonly ElementChild[] {
  const { series } = group
  const paperAt = (name: string, number: number): ObservedPaper => {
    const member = votes.find((one) => one.number === number)
    return member ? paperOf(locale, member) : { name, state: locale.texts.series.missing }
  }
  const papers =
    series?.kind === 'papers' ? series.papers.map(paperAt) : votes.map((one) => paperOf(locale, one))
  const records = votes.map(({ read }) => read.record)
  return papers.length === 0 ? [] : nightParts(locale, records, papers)
}

function paperOf(
  { texts, plans }: ObserverLocale,
  { read: { record }, corrected, figures }: Member,
): ObservedPaper {
  const mustVoteAgain = takesBallots(record) && corrected.some((one) => one.record.ballots > 0)
  return {
    name: record.draft.name,
    href: `#${record.draft.uuid}/details`,
    state: stateText(record, plans),
    figures: hasTurnout(record) ? figures : undefined,
    // Registrars approve the translations with the roll.
    translations: (record.roll && companionOf(record).translations) ?? {},
    notes: mustVoteAgain ? [texts.corrected] : [],
  }
}

function meetingParts(
  locale: ObserverLocale,
  { id, members: [roster, ...motions] }: ElectionGroup,
): readonly ElementChild[] {
  const { series: t, hall } = locale.texts
  const { record } = roster!.read
  const isOver = isVoid(record)
  return [
    (isOver || motions.length === 0) && element('p', {}, isOver ? hall.over : hall.none),
    element('p', { class: 'actions' }, linkTo(`${id}/hall`, t.hall), linkTo(record.draft.uuid, t.roster)),
  ]
}

function memberFold(locale: ObserverLocale, { read: { record }, corrected, figures }: Member): HTMLElement {
  const { texts, format } = locale
  const { uuid, name } = record.draft
  // A motion is meant to close by hand, so only its own page describes that as a change.
  const isDecidedMotion = record.course?.openedAt !== undefined && figures.result && !figures.paper
  const ended = texts.votingEnded({ time: format.timeWithZone(closingOf(record)) })
  return fold(
    uuid,
    userText(name),
    ...(corrected.length > 0 ? originParts(locale, record) : []),
    ...(isDecidedMotion ? [element('p', {}, ended)] : statusParts(locale, record)),
    figures.result && drawnLater(locale, (drawer) => drawer.result(figures)),
    hasTurnout(record) && drawnLater(locale, (drawer) => drawer.turnout(figures)),
    element(
      'p',
      { class: 'actions' },
      figures.result && linkTo(`${uuid}/recount`, texts.recount.here),
      linkTo(`${uuid}/details`, texts.folds.history),
    ),
  )
}
