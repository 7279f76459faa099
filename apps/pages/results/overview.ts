/** Draws the top of a group's page, which `<psephos-result>` also shows on other sites. */
import { hasTurnout, stateText } from '../../../client/changes/status.ts'
import { type GroupModel, type ModelMember, type ModelOf, modelOf } from '../../../client/group/model.ts'
import type { GroupResult } from '../../../client/queries/group-result.ts'
import { pollFigures, recordFigures } from '../../../client/queries/record-figures.ts'
import { gapOf } from '../../../client/queries/results.ts'
import type { Translations } from '../../../client/queries/translations.ts'
import type { ElectionFigures } from '../../../client/result/figures.ts'
import { sortBy } from '../../../core/base/lists.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { hasResult, statusOf, takesBallots } from '../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { type ElementChild, li, paragraphs, quietSpan, styled, userText } from '../parts/element.ts'
import { blockLink } from './keepers/link.ts'
import { linkTo, type ObserverLocale, screenAddress } from './parts.ts'
import { describeDates, describeShortages, listStates } from './standing.ts'
import { drawTurnoutBar } from './turnout.ts'
import type { ObservedPaper } from './verdict/drawer.ts'

/** The members whose votes give one verdict: an election, a ballot paper, a motion, or all electorates. */
interface Contest {
  /** The only member, or the first electorate. */
  readonly member: ModelMember
  /** Those of a poll have a result only if its electorates have a sum. */
  readonly figures: ElectionFigures
}

export type CountedGroup = ModelOf<GroupResult>

export interface GroupView {
  readonly locale: ObserverLocale
  readonly group: CountedGroup
  readonly contests: readonly Contest[]
  readonly states: readonly string[]
  readonly isExchange: boolean
  readonly isOpen: boolean
  readonly isCounted: boolean
}

/** Prepares a group for drawing. */
export function createView(locale: ObserverLocale, counted: GroupResult): GroupView {
  const group = modelOf(counted)
  const contests = (group.only ? [[group.only]] : group.contests).map((members): Contest => {
    const member = members[0]!
    const figures = recordFigures(member.record)
    if (!group.addsUp) return { member, figures }
    const { result: _, ...uncounted } = figures
    return { member, figures: pollFigures(group) ?? uncounted }
  })

  const isExchange = group.only?.isExchange ?? false
  return {
    locale,
    group,
    contests,
    states: listStates(locale, group),
    isExchange,
    isOpen: group.members.some(takesBallots) && !isExchange,
    isCounted: contests.some(({ figures }) => figures.result !== undefined),
  }
}

/** Draws the state, the date that matters, and any shortage of ballots. */
export function drawStanding({ locale, group, states, isOpen }: GroupView): readonly ElementChild[] {
  const shortages = describeShortages(locale, group)
  return [
    styled('p', 'strap', states.join(' · ')),
    describeDates(locale, group).map((line) => styled('p', 'when', line)),
    // Every vote begins with too few ballots, so they are a warning only after the closing.
    shortages.length > 0 && styled('div', isOpen ? 'shortage' : 'panel shortage', paragraphs(shortages)),
  ]
}

/** Draws the turnout. Ballot papers share their voters, and have no sum. */
export function drawProgress(view: GroupView): ElementChild {
  const { locale, group, contests } = view
  if (group.series !== undefined) return contests.length > 0 && drawMembers(view)
  const bar = drawTurnoutBar(locale, group.members)
  return bar.length > 0 && styled('p', 'turnout', bar)
}

/** Returns the rows of the table of results. A ballot paper that is not published has a row, too. */
export function listPapers({
  locale: { texts, format, plans },
  group,
  contests,
}: GroupView): readonly ObservedPaper[] {
  if (group.series === undefined) {
    const names = group.addsUp ? group.members.filter(gapOf).map(({ name }) => name) : []
    const notes = names.length > 0 ? [texts.withoutSome({ names: format.all(names) })] : []
    return contests.map(({ figures }) => ({ figures, notes }))
  }

  const papers = contests.map(({ member: { name, uuid, record }, figures }) => ({
    name,
    href: screenAddress(uuid, 'details'),
    state: stateText(record, plans),
    figures: hasTurnout(record) ? figures : undefined,
    translations: approvedTranslations(record),
  }))
  return [...papers, ...group.missing.map((name) => ({ name, state: texts.series.missing }))]
}

/** Returns an election's translations once the registrars have approved them by signing the roll. */
export function approvedTranslations(record: ElectionRecord): Translations {
  return (record.roll && companionOf(record).translations) ?? {}
}

/** Lists the members with their turnouts. A member has a state only if the group's does not say it. */
export function drawMembers({ locale, group, states }: GroupView): HTMLElement {
  const items = group.votes.map((member) => {
    const { name, uuid, record } = member
    const state = stateText(record, locale.plans)
    const translations = approvedTranslations(record)
    return li(
      linkTo(uuid, userText(name, { translations }), 'details'),
      states.join() !== state && quietSpan(state),
      drawTurnoutBar(locale, [member]),
    )
  })
  const missing = group.missing.map((name) => li(userText(name), quietSpan(locale.texts.series.missing)))
  return styled('ul', 'turnouts', items, missing)
}

/** Says why the electorates of a poll have no sum, or why their sum may mislead. */
export function explainPollSum({ locale: { texts, format }, group }: GroupView): readonly string[] {
  const { otherQuestions, otherDescriptions } = group
  const names = otherQuestions ?? otherDescriptions
  return names
    ? [(otherQuestions ? texts.otherQuestions : texts.otherDescriptions)({ names: format.all(names) })]
    : []
}

/** Names the oldest of the blocks at which the members were read. */
export function drawCertificate({ locale: { texts, format }, group }: GroupView): HTMLElement {
  const { height, time } = sortBy(group.members, (member) => member.height)[0]!
  const [before, after] = texts.certified({ height: '\0', time: format.timeWithZone(time) }).split('\0')
  return styled('p', 'notes quiet', before, blockLink(height, format.number(height)), after)
}

/** Whether a later block can change what a page shows of this group. */
export function canChange(counted: GroupResult): boolean {
  const { addsUp, only, members, isComplete } = modelOf(counted)
  if (addsUp) return !isComplete || members.some(({ record }) => record.ending && !isFinal(record))
  // An abandoned election can still get a corrected copy.
  return only === undefined || (!only.successor && !isFinal(only.record))
}

/** Whether a result is declared. Before protocol version 5, one without paper is taken to be final. */
function isFinal(record: ElectionRecord): boolean {
  if (record.ending !== undefined) return statusOf(record) === 'declared'
  return hasResult(record) && record.paper === undefined
}

/** Draws the name of a group. Each paper of a series translates it, except a corrected copy. */
export function drawName({ name, series, members }: GroupModel): HTMLElement {
  const signed = members.find((member) => member.roll && member.series)
  return userText(name, { translations: signed && series && companionOf(signed.record).translations })
}
