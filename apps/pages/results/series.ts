/** Draws the page of a series: the state and result of each ballot paper, or of each motion of a meeting. */
import { type CertifiedSeries, recordFigures, type SeriesMember } from '../../../client/index.ts'
import { closingOf, isVoid } from '../../../core/ledger/index.ts'
import { type Child, element, foreign } from '../parts/element.ts'
import type { Screen } from '../parts/frame.ts'
import { setTranslations } from '../parts/original.ts'
import { hasTurnout, originParts, standingParts } from './changes.ts'
import { drawnLater } from './verdict/place.ts'
import { linkTo, type Words, ways } from './words.ts'

export function seriesScreen(words: Words, certified: CertifiedSeries): Screen {
  const { id, series, members } = certified
  // One member's translations must not apply to the texts of another.
  setTranslations({})
  const parts =
    series.kind === 'meeting' ? meetingParts(words, certified) : paperParts(words, series.papers, members)
  return { title: series.name, body: [element('h1', {}, foreign(series.name)), ...parts, ways(words, id)] }
}

function meetingParts(
  words: Words,
  { id, members: [roster, ...motions] }: CertifiedSeries,
): readonly Child[] {
  const { series: t, hall } = words.texts
  const { record } = roster!.read
  const isOver = isVoid(record)
  return [
    (isOver || motions.length === 0) && element('p', {}, isOver ? hall.over : hall.none),
    element('p', { class: 'actions' }, linkTo(`${id}/hall`, t.hall), linkTo(record.draft.uuid, t.roster)),
    ...motions.map((motion) => memberSection(words, motion)),
  ]
}

function paperParts(
  words: Words,
  names: readonly string[],
  members: readonly SeriesMember[],
): readonly Child[] {
  const t = words.texts.series
  const sections = names.map((name, number) => {
    const member = members.find((one) => one.number === number)
    if (member !== undefined) return memberSection(words, member)
    return element('section', {}, element('h2', {}, foreign(name)), element('p', {}, t.missing))
  })
  return [element('p', {}, t.story), ...sections]
}

function memberSection(words: Words, { read: { record }, corrected }: SeriesMember): HTMLElement {
  const { uuid, name } = record.draft
  const figures = recordFigures(record)
  // A motion is meant to close by hand, so only its own page describes that as a change.
  const isDecidedMotion = record.course?.openedAt !== undefined && figures.result && !figures.paper
  const ended = words.texts.votingEnded({ time: words.format.timeWithZone(closingOf(record)) })
  return element(
    'section',
    {},
    element('h2', {}, linkTo(uuid, foreign(name))),
    ...(corrected.length > 0 ? originParts(words, record) : []),
    ...(isDecidedMotion ? [element('p', {}, ended)] : standingParts(words, record)),
    figures.result && drawnLater(words, (drawer) => drawer.result(figures)),
    hasTurnout(record) && drawnLater(words, (drawer) => drawer.turnout(figures)),
  )
}
