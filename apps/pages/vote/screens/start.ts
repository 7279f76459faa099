/**
 * The first screens: the list of elections, and the start screen of an election, of several ballot papers or of
 * a meeting. It says the state with its date, then the turnout, then the next step.
 */

import { joinSentences } from '../../../../client/format/format.ts'
import type { Election } from '../../../../client/pages.ts'
import { hasEnded, isBeforeClosing, statusOf, takesBallots } from '../../../../core/ledger/record/status.ts'
import {
  button,
  type ElementChild,
  h1,
  lead,
  li,
  link,
  PLAIN,
  paragraph,
  styled,
  userText,
  waitingLine,
} from '../../parts/element.ts'
import { errorDetails, errorText } from '../../parts/errors.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { notice } from '../../parts/notices.ts'
import { prose } from '../../parts/prose.ts'
import { drawAsOf, drawState } from '../answer.ts'
import { drawResuming } from '../outage.ts'
import { type OwnBallot, UNKNOWN_OWNER } from '../receipts.ts'
import { electionOf, isOneBallot, ownBallot, promptOtherCode, type VoterSession } from '../session.ts'
import { plainCode } from '../typing.ts'
import { admit, drawCheckingCode } from './code.ts'
import { drawRules, drawRulesFold } from './custody.ts'
import {
  actions,
  drawReason,
  drawResultButton,
  drawTurnout,
  drawWarning,
  plainButtonLine,
  resultsAddress,
  retryButton,
  strong,
} from './parts.ts'

/**
 * Returns the screen that is shown while the client loads. It already asks for the letter, unless the site
 * has enrolment servers, because voters who log in have no letter.
 */
export function drawOpening({ texts, enrolments }: VoterSession): PageScreen {
  const { title, needLetter, opening } = texts()
  return {
    title,
    body: [enrolments?.hasServers !== true && lead(needLetter), waitingLine(opening)],
  }
}

/** Shows an error that occurred before the voter could begin. */
export function drawFailure(session: VoterSession, error: unknown, again: () => unknown): PageScreen {
  const { texts, begin } = session
  return {
    title: texts().failed,
    body: [
      lead(errorText(error)),
      drawResuming(session, error, again),
      actions(
        retryButton(again),
        button(texts().toStart, () => begin(), PLAIN),
      ),
      errorDetails(error),
    ],
  }
}

/** Lets the voter choose among several elections, or says that there is none. */
export function drawList(session: VoterSession): PageScreen {
  const { elections, texts } = session
  const row = ({ uuid, name, translations = {} }: (typeof elections)[number]): HTMLElement =>
    li(button(userText(name, { translations }), () => openElection(session, uuid), PLAIN))

  const [title, content] =
    elections.length === 0
      ? [texts().noVote, lead(texts().noVoteHelp)]
      : [texts().chooseVote, styled('ul', 'rows', elections.map(row))]
  return { title, body: [content, drawOtherLinks(session)] }
}

/** Opens an election, or else looks for the current ones. */
function openElection(session: VoterSession, uuid?: string): Promise<void> {
  // Duplicate the history entry. The next start screen replaces the copy, so that Back leads to this screen.
  history.pushState(history.state, '')
  return session.begin(uuid)
}

/** Shows the start screen, in any status. One election of a series speaks for all of them. */
export function drawStart(session: VoterSession): PageScreen {
  const { enrolment, notices, guide } = session
  const election = guide?.leading ?? electionOf(session)
  const { name } = guide ?? election
  const { description } = election

  const ownState = guide?.drawMeeting() ?? (hasOtherLink(session) ? undefined : enrolment?.start())
  // A correction concerns only the voters of its ballot paper, so the overview of a series reports it.
  const again = !guide && ownBallot(session)?.arrived === undefined && notices?.voteAgain(election)
  const isCounting = !ownState && !isBeforeClosing(election) && !hasEnded(election)

  return {
    title: name,
    // The description can have any length, so it follows the main button.
    body: [
      h1(userText(name, { translations: guide && electionOf(session).translations })),
      again && notice('act', again),
      ownState ?? drawStatus(session, election),
      election.disposal && session.disposal?.(election),
      isCounting && actions(drawCheckButton(session)),
      description !== '' && prose(description),
      enrolment?.end(),
      drawRulesFold(session, [session], drawRules(session, election)),
      drawOtherLinks(session, !isCounting),
    ],
  }
}

function drawStatus(session: VoterSession, election: Election): readonly ElementChild[] {
  const texts = session.texts()
  const { uuid, name, opensAt, closesAt, cancelled } = election
  const turnout = drawTurnout(session, election, session.guide && name)

  const [waiting, ...reasons] = session.notices?.waiting(election) ?? []
  if (waiting) return [waiting, turnout, reasons]

  const ended = lead(texts.endedAt({ time: session.time(closesAt) }))
  switch (statusOf(election)) {
    case 'draft':
    case 'frozen':
      return [
        lead(texts.notOpenYet),
        paragraph(joinSentences([texts.opensAt({ time: session.time(opensAt) }), texts.keepCode])),
        turnout,
      ]
    case 'open':
      return drawOpenState(session, election, turnout)
    case 'abandoned':
      return [lead(texts.abandoned), paragraph(texts.abandonedHelp), session.count?.(election)]
    case 'cancelled':
      return [lead(texts.cancelled), paragraph(texts.cancelledHelp), drawReason(session, cancelled?.reason)]
    case 'failed':
      return [ended, session.count?.(election), paragraph(texts.cancelledHelp)]
    case 'tallied':
    case 'declared':
      return [
        ended,
        turnout,
        session.count?.(election),
        drawResultButton(session, session.guide?.id ?? uuid),
        // A reload does not lead to the current elections, because the tab keeps its election.
        plainButtonLine(texts.otherVote, () => openElection(session)),
      ]
    case 'on-hold':
    case 'closed':
    case 'sorting':
    case 'decrypting':
      return [ended, turnout, session.count?.(election) ?? paragraph(texts.resultLater)]
  }
}

function drawOpenState(
  session: VoterSession,
  election: Election,
  turnout: ElementChild,
): readonly ElementChild[] {
  const texts = session.texts()
  const { guide, memory } = session
  const { need, code, more } = (hasOtherLink(session) ? undefined : session.enrolment?.voting()) ?? {}
  // Show stored ballots as the voter's own only if the link from a letter identifies the voter. Otherwise
  // they may belong to someone who used the device earlier.
  const stored = guide ? undefined : ownBallot(session)
  const own = memory.isFromLink ? stored : undefined
  const hasVoted = own?.arrived !== undefined
  const begin = (): unknown => (code === undefined ? session.go({ name: 'code' }) : admit(session, code))
  const until = texts.until({ time: session.time(election.closesAt) })

  return [
    hasOtherLink(session) && drawKeyOffer(session),
    guide?.drawPanels() ?? (own === undefined ? drawUnclaimedPanels(session) : drawOwnPanels(session, own)),
    memory.isInterrupted === true &&
      stored?.sent === undefined &&
      notice(
        'act',
        !guide && stored?.arrived === undefined && strong(texts.notYet),
        paragraph(texts.interrupted),
      ),
    lead(joinSentences([until, session.notices?.deadline(election)])),
    turnout,
    need && paragraph(need),
    code !== undefined && drawCheckingCode(session),
    actions(
      hasVoted && button(texts.showReceipt, () => session.go({ name: 'done' })),
      !(hasVoted && isOneBallot(session)) &&
        button(hasVoted ? texts.change : texts.start, begin, {
          id: 'start',
          class: hasVoted && 'secondary',
        }),
      (hasVoted || code !== undefined) && button(texts.otherCode, () => promptOtherCode(session), PLAIN),
    ),
    need === undefined && !hasOtherLink(session) && !hasVoted && paragraph(texts.needLetter),
    more,
  ]
}

/** Whether the voter's link contains a voting code that differs from the key stored on this device. */
function hasOtherLink({ election, enrolment, memory }: VoterSession): boolean {
  if (!takesBallots(election) || !memory.isFromLink) return false
  const key = enrolment?.voting().code
  return key !== undefined && plainCode(key) !== plainCode(memory.typed)
}

/**
 * Offers to use the key on this device instead of the link's code. Anybody can make a link, so a link must
 * not hide the stored key.
 */
function drawKeyOffer(session: VoterSession): HTMLElement {
  const { otherLink, useKey } = session.texts()
  const forgetLink = (): Promise<void> => session.begin(electionOf(session).uuid)
  return notice('act', paragraph(otherLink), paragraph(button(useKey, forgetLink, { id: 'own-key' })))
}

/** Shows the state of the ballots that this voter cast on this device. */
function drawOwnPanels(session: VoterSession, { sent, arrived }: OwnBallot): readonly ElementChild[] {
  const { notArrived, notArrivedHelp, votedHere } = session.texts()
  const { own } = session.memory
  // Another tab may have cast a ballot since the page asked.
  const lines = own &&
    own.tracker === arrived?.tracker && [drawState(session, own), drawAsOf(session, { time: own.time })]
  return [
    sent !== undefined && drawWarning('act', notArrived, notArrivedHelp),
    arrived && [
      notice(own?.state === 'counts' ? 'know' : 'act', paragraph(votedHere), lines),
      session.digits?.reminder(),
    ],
  ]
}

/** Shows the state of ballots on this device that may belong to another voter. */
function drawUnclaimedPanels(session: VoterSession): readonly ElementChild[] {
  const { notArrivedHere, somebodyVoted, thatWasMe } = session.texts()
  const { uuid } = electionOf(session)
  const { ownBallots, owner } = session
  const stored = ownBallots.of(uuid, owner) ?? ownBallots.of(uuid, UNKNOWN_OWNER)
  const claim = (): void => {
    session.owner = stored?.owner ?? UNKNOWN_OWNER
    session.go({ name: 'done' })
  }
  return [
    stored?.sent !== undefined && notice('act', paragraph(notArrivedHere)),
    stored?.arrived !== undefined &&
      notice('know', paragraph(somebodyVoted), plainButtonLine(thatWasMe, claim)),
  ]
}

function drawCheckButton(session: VoterSession, style?: 'plain'): HTMLElement {
  return button(session.texts().check, () => session.go({ name: 'receipt' }), { class: style })
}

function drawOtherLinks(session: VoterSession, hasCheck = true): HTMLElement {
  return styled(
    'ul',
    'links',
    hasCheck && li(drawCheckButton(session, 'plain')),
    li(link(resultsAddress(), session.texts().results)),
  )
}
