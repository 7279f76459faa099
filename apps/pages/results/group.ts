/**
 * Draws the page on which observers follow an election group. A plain election is a group of one. The page says
 * the state, the date that matters, the main figure and one next step. Rules and proofs are folded.
 */
import { hasTurnout, stateText } from '../../../client/changes/index.ts'
import {
  type CertifiedGenesis,
  currentRecords,
  type ElectionFigures,
  type GroupMember,
  type GroupResult,
  gapOf,
  pollFigures,
  recordFigures,
} from '../../../client/index.ts'
import { exchangeIn } from '../../../core/election/internal.ts'
import {
  companionOf,
  type ElectionRecord,
  isRoster,
  statusOf,
  takesBallots,
} from '../../../core/ledger/index.ts'
import { type ElementChild, element, userText } from '../parts/element.ts'
import type { PageScreen } from '../parts/frame.ts'
import { setTranslations } from '../parts/original.ts'
import { prose } from '../parts/prose.ts'
import { drawOrigin } from './changes.ts'
import { drawHistory, drawQuestions } from './details.ts'
import { blockLink } from './keepers/link.ts'
import { fold, linkTo, type ObserverLocale, section, votingAddress, ways } from './parts.ts'
import { describeDates, describeShortages, listDangers, listNotes, listStates, votesIn } from './standing.ts'
import { drawTranslations } from './translations.ts'
import { drawQuorum, drawTurnout, drawTurnoutBar } from './turnout.ts'
import type { ObservedPaper } from './verdict/drawer.ts'
import { drawLater } from './verdict/lazy-drawer.ts'

export interface GroupScreen extends PageScreen {
  /** The state and main figure of a vote, if `body` begins with them. A warning above then gets only one line. */
  readonly overview?: readonly ElementChild[] | undefined
}

/** The members whose votes give one verdict: an election, a ballot paper, a motion, or all electorates. */
interface Contest {
  /** The only member, or the first electorate. */
  readonly member: GroupMember
  /** Those of a poll have a result only if its electorates have a sum. */
  readonly figures: ElectionFigures
}

interface GroupView {
  readonly locale: ObserverLocale
  readonly group: GroupResult
  readonly contests: readonly Contest[]
  readonly states: readonly string[]
  /** The record of a group of one. */
  readonly only: ElectionRecord | undefined
  readonly isCounted: boolean
}

/** Draws the page of a group. */
export function drawGroup(
  locale: ObserverLocale,
  group: GroupResult,
  genesis: CertifiedGenesis,
): GroupScreen {
  // One member's translations must not apply to the texts of another.
  if (group.series !== undefined) setTranslations({})
  const view = createView(locale, group)
  const { contests, states, only } = view

  const isOpen = currentRecords(group).some(takesBallots) && !isExchange(view)
  const shortages = describeShortages(locale, group)
  const overview = [
    element('p', { class: 'strap' }, states.join(' · ')),
    ...describeDates(locale, group).map((line) => element('p', { class: 'when' }, line)),
    // Every vote begins with too few ballots, so they are a warning only after the closing.
    shortages.length > 0 &&
      element('div', { class: isOpen ? 'shortage' : 'panel shortage' }, ...drawParagraphs(shortages)),
    drawMainFigure(view),
  ]

  const [description, ...others] = new Set(contests.map(({ figures }) => figures.description))
  const votingId = group.kind === 'poll' ? undefined : (only?.draft.uuid ?? group.id)
  const body = [
    element('h1', {}, userText(group.name)),
    ...overview,
    isOpen ? drawButton(votingAddress(votingId), locale.texts.toVoting) : drawRecount(view),
    element(
      'div',
      { class: 'notes' },
      ...drawParagraphs([...explainPollSum(view), ...listNotes(locale, group, genesis)]),
      ...(only ? drawOrigin(locale, only) : []),
      !isExchange(view) && others.length === 0 && !!description && prose(description),
    ),
    group.kind === 'poll' && section(locale.texts.electoratesHeading, drawMembers(view)),
    drawFiguresFold(view),
    drawHistoryFold(view, genesis),
    element('div', { class: 'notes' }, ...drawParagraphs(listDangers(locale, group, genesis))),
    drawLinks(view),
    drawCertificate(view),
    ways(locale, votingId, isOpen),
  ]
  return { title: group.name, body, overview }
}

function createView(locale: ObserverLocale, group: GroupResult): GroupView {
  const members = group.kind === 'poll' ? group.members.slice(0, 1) : votesIn(group)
  const contests = members.map((member): Contest => {
    const figures = recordFigures(member.read.record)
    if (group.kind !== 'poll') return { member, figures }
    const { result: _, ...uncounted } = figures
    return { member, figures: pollFigures(group) ?? uncounted }
  })

  return {
    locale,
    group,
    contests,
    states: listStates(locale, group),
    only: group.kind === 'election' ? currentRecords(group)[0] : undefined,
    isCounted: contests.some(({ figures }) => figures.result !== undefined),
  }
}

function isExchange({ only }: GroupView): boolean {
  return only !== undefined && exchangeIn(only.draft.questions) !== undefined
}

function drawParagraphs(lines: readonly string[]): readonly HTMLElement[] {
  return lines.map((line) => element('p', {}, line))
}

/** Draws the result if there is one, and else the turnout. Ballot papers share their voters, and have no sum. */
function drawMainFigure(view: GroupView): ElementChild {
  const { locale, group, contests, isCounted } = view
  const figures = contests[0]?.figures
  if (figures !== undefined && isExchange(view))
    return drawLater(locale, (drawer) =>
      isCounted ? drawer.result(figures) : figures.questions.flatMap((question) => drawer.rule(question)),
    )

  if (isCounted) return drawLater(locale, (drawer) => drawer.overview(listPapers(view)))
  if (group.series !== undefined) return contests.length > 0 && drawMembers(view)
  const bar = drawTurnoutBar(locale, currentRecords(group))
  return bar.length > 0 && element('p', { class: 'turnout' }, ...bar)
}

/** Returns the rows of the table of results. A ballot paper that is not published has a row, too. */
function listPapers({
  locale: { texts, format, plans },
  group,
  contests,
}: GroupView): readonly ObservedPaper[] {
  if (group.series === undefined) {
    const names = group.kind === 'poll' ? group.members.filter(gapOf).map(({ name }) => name) : []
    const notes = names.length > 0 ? [texts.withoutSome({ names: format.all(names) })] : []
    return contests.map(({ figures }) => ({ figures, notes }))
  }

  const papers = contests.map(({ member: { name, read }, figures }) => ({
    name,
    href: `#${read.record.draft.uuid}/details`,
    state: stateText(read.record, plans),
    figures: hasTurnout(read.record) ? figures : undefined,
    // Registrars approve the translations with the roll.
    translations: (read.record.roll && companionOf(read.record).translations) ?? {},
  }))
  return [...papers, ...group.missing.map((name) => ({ name, state: texts.series.missing }))]
}

/** Lists the members with their turnouts. A member has a state only if the group's does not say it. */
function drawMembers({ locale, group, states }: GroupView): HTMLElement {
  const note = (text: string): HTMLElement => element('span', { class: 'quiet' }, text)
  const items = votesIn(group).map(({ name, read: { record } }) => {
    const state = stateText(record, locale.plans)
    const translations = (record.roll && companionOf(record).translations) ?? {}
    return element(
      'li',
      {},
      linkTo(`${record.draft.uuid}/details`, userText(name, { translations })),
      states.join() !== state && note(state),
      ...drawTurnoutBar(locale, [record]),
    )
  })
  const missing = group.missing.map((name) =>
    element('li', {}, userText(name), note(locale.texts.series.missing)),
  )
  return element('ul', { class: 'turnouts' }, ...items, ...missing)
}

/** Says why the electorates of a poll have no sum, or why their sum may mislead. */
function explainPollSum({ locale: { texts, format }, group }: GroupView): readonly string[] {
  const { otherQuestions, otherDescriptions } = group
  if (otherQuestions !== undefined) return [texts.otherQuestions({ names: format.all(otherQuestions) })]
  return otherDescriptions === undefined
    ? []
    : [texts.otherDescriptions({ names: format.all(otherDescriptions) })]
}

function drawButton(href: string, text: string): HTMLElement {
  return element('p', { class: 'actions next' }, element('a', { class: 'button', href }, text))
}

/** Draws the button for a recount. Each member is recounted by itself, so a group's button unfolds a choice. */
function drawRecount({ locale: { texts }, group }: GroupView): ElementChild {
  const counted = group.members.filter(({ read }) => read.record.result !== undefined)
  const [first] = counted
  if (first === undefined) return undefined
  if (group.kind === 'election')
    return drawButton(`#${first.read.record.draft.uuid}/recount`, texts.recount.here)

  const items = counted.map(({ name, read }) =>
    element('li', {}, linkTo(`${read.record.draft.uuid}/recount`, texts.recount.titleOf({ election: name }))),
  )
  const choice = fold(`recount-${group.id}`, texts.recount.here, element('ul', {}, ...items))
  choice.className = 'next'
  return choice
}

/** Folds each contest's result with its figures, or else its questions with their rules. */
function drawFiguresFold(view: GroupView): ElementChild {
  const { locale, group, contests, only, isCounted } = view
  const { texts } = locale
  if (contests.length === 0 || isExchange(view) || group.otherQuestions || (only && isRoster(only)))
    return undefined

  const sections = contests.map(({ member: { name, read }, figures }) => {
    const { result } = figures
    const heading = result === undefined ? texts.questions : texts.result
    const turnout =
      group.kind === 'poll' && result === undefined
        ? [drawQuorum(locale, figures)]
        : drawTurnout(locale, figures, result !== undefined || hasTurnout(read.record))
    return section(
      group.series === undefined ? heading : userText(name),
      ...(result === undefined
        ? drawQuestions(locale, figures)
        : [drawLater(locale, (drawer) => drawer.result(figures))]),
      turnout.some(Boolean) && element('h3', {}, texts.turnout),
      ...turnout,
    )
  })
  const summary = isCounted ? texts.folds.figures : texts.folds.rules
  return fold(`figures-${group.id}`, summary, ...sections, only && drawTranslations(locale, only))
}

/** Folds the dates, changes and safeguards. Those of a larger group are on the pages of its members. */
function drawHistoryFold({ locale, group, only }: GroupView, genesis: CertifiedGenesis): HTMLElement {
  const { texts } = locale
  const items = votesIn(group).map(({ name, read: { record }, corrected }) => {
    const original = corrected.at(-1)?.record.draft.uuid
    const origin = original && element('div', {}, linkTo(`${original}/details`, texts.corrected))
    return element('li', {}, linkTo(`${record.draft.uuid}/details`, userText(name)), origin)
  })
  const roster = group.kind === 'meeting' ? currentRecords(group)[0] : undefined
  const parts = only
    ? group.members.flatMap(({ read }) => drawHistory(locale, read, genesis))
    : [
        element(
          'ul',
          {},
          roster && element('li', {}, linkTo(roster.draft.uuid, texts.series.roster)),
          ...items,
        ),
      ]
  return fold(`history-${group.id}`, texts.folds.history, ...parts)
}

function drawLinks({ locale: { texts }, group, only }: GroupView): ElementChild {
  if (group.kind === 'meeting')
    return element('p', { class: 'actions' }, linkTo(`${group.id}/hall`, texts.series.hall))
  if (only === undefined) return undefined

  const { uuid } = only.draft
  const hasBallots = only.board !== undefined && only.result === undefined && statusOf(only) !== 'sorting'
  return element(
    'p',
    { class: 'actions' },
    hasBallots && linkTo(`${uuid}/recount`, texts.recount.soFar),
    linkTo(`${uuid}/records`, texts.records.see),
  )
}

/** Names the oldest of the blocks at which the members were read. */
function drawCertificate({ locale: { texts, format }, group }: GroupView): HTMLElement {
  const reads = group.members.map(({ read }) => read)
  const { height, time } = reads.reduce((oldest, read) => (read.height < oldest.height ? read : oldest))
  const [before, after] = texts.certified({ height: '\0', time: format.timeWithZone(time) }).split('\0')
  return element('p', { class: 'notes quiet' }, before, blockLink(height, format.number(height)), after)
}
