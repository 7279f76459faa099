/** Draws the page of several ballot papers, or of a meeting's motions: their table, and a fold for each. */
import { hasTurnout, stateText } from '../../../client/changes/index.ts'
import {
  type CertifiedSeries,
  type ElectionFigures,
  recordFigures,
  type SeriesMember,
} from '../../../client/index.ts'
import { closingOf, companionOf, isVoid, takesBallots } from '../../../core/ledger/index.ts'
import { type ElementChild, element, userText } from '../parts/element.ts'
import { setTranslations } from '../parts/original.ts'
import { originParts, statusParts } from './changes.ts'
import { type NightScreen, nightParts } from './night.ts'
import { fold, linkTo, type ObserverLocale, section, ways } from './parts.ts'
import type { ObservedPaper } from './verdict/drawer.ts'
import { drawnLater } from './verdict/lazy-drawer.ts'

type Member = SeriesMember & { readonly figures: ElectionFigures }

export function seriesScreen(locale: ObserverLocale, certified: CertifiedSeries): NightScreen {
  const { id, series } = certified
  // One member's translations must not apply to the texts of another.
  setTranslations({})
  const votes = votesIn(certified)
  const overview = seriesTable(locale, certified, votes)
  const body = [
    element('h1', {}, userText(series.name)),
    ...overview,
    ...(series.kind === 'meeting' ? meetingParts(locale, certified) : []),
    section(locale.texts.folds.figures, ...votes.map((member) => memberFold(locale, member))),
    ways(locale, id),
  ]
  return { title: series.name, body, overview: votes.length > 0 ? overview : undefined }
}

/** Returns the members without a meeting's roster. */
function votesIn({ series, members }: CertifiedSeries): readonly Member[] {
  const votes = series.kind === 'meeting' ? members.slice(1) : members
  return votes.map((member) => ({ ...member, figures: recordFigures(member.read.record) }))
}

/** Draws the table of a series. A ballot paper that is not published has a row, too. */
function seriesTable(
  locale: ObserverLocale,
  certified: CertifiedSeries,
  votes: readonly Member[],
): readonly ElementChild[] {
  const { series } = certified
  const paperAt = (name: string, number: number): ObservedPaper => {
    const member = votes.find((one) => one.number === number)
    return member ? paperOf(locale, member) : { name, state: locale.texts.series.missing }
  }
  const papers =
    series.kind === 'papers' ? series.papers.map(paperAt) : votes.map((one) => paperOf(locale, one))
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
  { id, members: [roster, ...motions] }: CertifiedSeries,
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
