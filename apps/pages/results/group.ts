/**
 * Draws the page on which observers follow an election group. A plain election is a group of one. The page says
 * the state, the date that matters, the main figure and one next step. Rules and proofs are folded.
 */
import { hasTurnout } from '../../../client/changes/status.ts'
import type { GroupModel } from '../../../client/group/model.ts'
import type { GroupResult } from '../../../client/queries/group-result.ts'
import type { CertifiedGenesis } from '../../../client/types.ts'
import { setOf } from '../../../core/base/collections.ts'
import {
  actionsLine,
  div,
  type ElementChild,
  element,
  h1,
  h3,
  li,
  paragraphs,
  styled,
  ul,
  userText,
} from '../parts/element.ts'
import type { PageScreen } from '../parts/frame.ts'
import { setTranslations } from '../parts/original.ts'
import { prose } from '../parts/prose.ts'
import { drawHistory, drawOrigin, drawQuestions, drawTranslations } from './details.ts'
import { drawDisposal } from './disposal.ts'
import {
  createView,
  drawCertificate,
  drawMembers,
  drawName,
  drawProgress,
  drawStanding,
  explainPollSum,
  type GroupView,
  listPapers,
} from './overview.ts'
import { fold, linkTo, type ObserverLocale, screenAddress, section, votingAddress, ways } from './parts.ts'
import { listAwaitedSteps, listDangers, listNotes } from './standing.ts'
import { drawQuorum, drawTurnout } from './turnout.ts'
import { drawLater } from './verdict/lazy-drawer.ts'

export interface GroupScreen extends PageScreen {
  /** The state and main figure of a vote, if `body` begins with them. A warning above then gets only one line. */
  readonly overview?: readonly ElementChild[] | undefined
}

/** Draws the page of a group. */
export function drawGroup(
  locale: ObserverLocale,
  counted: GroupResult,
  genesis: CertifiedGenesis,
): GroupScreen {
  // One member's translations must not apply to the texts of another.
  if (counted.series !== undefined) setTranslations({})
  const view = createView(locale, counted)
  const { group, contests, isOpen } = view
  const { only, addsUp } = group
  const overview = [drawStanding(view), drawMainFigure(view)]

  const [description, ...others] = setOf(contests, ({ figures }) => figures.description)
  const votingId = addsUp ? undefined : (only?.uuid ?? group.id)
  const body = [
    h1(drawName(group)),
    overview,
    drawDisposal(locale, group.members[0]!.record, genesis),
    isOpen ? drawButton(votingAddress(votingId), locale.texts.toVoting) : drawRecount(view),
    styled(
      'div',
      'notes',
      paragraphs([
        ...explainPollSum(view),
        ...listNotes(locale, group, (read) => listAwaitedSteps(locale, read, genesis)),
      ]),
      only && drawOrigin(locale, only),
      !view.isExchange && others.length === 0 && !!description && prose(description),
    ),
    addsUp && section(locale.texts.electoratesHeading, drawMembers(view)),
    drawFiguresFold(view),
    drawHistoryFold(view, genesis),
    styled('div', 'notes', paragraphs(listDangers(locale, group, genesis))),
    drawLinks(view),
    drawCertificate(view),
    ways(locale, votingId, isOpen),
  ]
  return { title: group.name, body, overview }
}

/** Draws the result if there is one, and else the turnout. */
function drawMainFigure(view: GroupView): ElementChild {
  const { locale, contests, isCounted } = view
  const figures = contests[0]?.figures
  if (figures !== undefined && view.isExchange)
    return drawLater(locale, (drawer) =>
      isCounted ? drawer.result(figures) : figures.questions.flatMap((question) => drawer.rule(question)),
    )
  return isCounted ? drawLater(locale, (drawer) => drawer.overview(listPapers(view))) : drawProgress(view)
}

function drawButton(href: string, text: string): HTMLElement {
  return styled('p', 'actions next', element('a', { class: 'button', href }, text))
}

/** Draws the button for a recount. Each member is recounted by itself, so a group's button unfolds a choice. */
function drawRecount({ locale: { texts }, group }: GroupView): ElementChild {
  const counted = group.members.filter(({ isCounted }) => isCounted)
  const [first] = counted
  if (first === undefined) return undefined
  if (first.isDisposed) return drawButton(screenAddress('recount'), texts.recount.fileHeading)
  if (group.only) return drawButton(screenAddress(first.uuid, 'recount'), texts.recount.here)

  const items = counted.map(({ name, uuid }) =>
    li(linkTo(uuid, texts.recount.titleOf({ election: name }), 'recount')),
  )
  const choice = fold(`recount-${group.id}`, texts.recount.here, ul(items))
  choice.className = 'next'
  return choice
}

/** Folds each contest's result with its figures, or else its questions with their rules. */
function drawFiguresFold(view: GroupView): ElementChild {
  const { locale, group, contests, isCounted } = view
  const { texts } = locale
  if (contests.length === 0 || view.isExchange || group.otherQuestions || group.only?.isVotedOn === false)
    return undefined

  const sections = contests.map(({ member: { name, record }, figures }) => {
    const { result } = figures
    const heading = result === undefined ? texts.questions : texts.result
    const turnout =
      group.addsUp && result === undefined
        ? [drawQuorum(locale, figures)]
        : drawTurnout(locale, figures, result !== undefined || hasTurnout(record))
    return section(
      group.series === undefined ? heading : userText(name),
      result === undefined
        ? drawQuestions(locale, figures)
        : drawLater(locale, (drawer) => drawer.result(figures)),
      turnout.some(Boolean) && h3(texts.turnout),
      turnout,
    )
  })
  const summary = isCounted ? texts.folds.figures : texts.folds.rules
  return fold(
    `figures-${group.id}`,
    summary,
    sections,
    group.only && drawTranslations(locale, group.only.record),
  )
}

/** Folds the dates, changes and safeguards. Those of a larger group are on the pages of its members. */
function drawHistoryFold({ locale, group }: GroupView, genesis: CertifiedGenesis): HTMLElement {
  const { texts } = locale
  const { only, roster, votes }: GroupModel = group
  const items = votes.map(({ name, uuid, corrected }) => {
    const original = corrected.at(-1)?.uuid
    return li(
      linkTo(uuid, userText(name), 'details'),
      original && div(linkTo(original, texts.corrected, 'details')),
    )
  })
  const parts = only
    ? drawHistory(locale, only, genesis)
    : ul(roster && li(linkTo(roster.uuid, texts.series.roster)), items)
  return fold(`history-${group.id}`, texts.folds.history, parts)
}

function drawLinks({ locale: { texts }, group: { id, only, roster } }: GroupView): ElementChild {
  if (only === undefined) return roster && actionsLine(linkTo(id, texts.series.hall, 'hall'))

  const { uuid } = only
  const hasBallots = only.hasBoard && !only.isCounted && only.status !== 'sorting' && !only.isDisposed
  return actionsLine(
    hasBallots && linkTo(uuid, texts.recount.soFar, 'recount'),
    linkTo(uuid, texts.records.see, 'records'),
  )
}
