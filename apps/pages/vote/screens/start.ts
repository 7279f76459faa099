/**
 * The first screens: the list of elections, and an election's start screen, which says when and how to vote.
 */

import { joinSentences } from '../../../../client/format/index.ts'
import type { Election, ListedElection } from '../../../../client/pages.ts'
import { statusOf, takesBallots } from '../../../../core/ledger/record/status.ts'
import { button, type ElementChild, element, userText } from '../../parts/element.ts'
import { errorDetails, errorText } from '../../parts/errors.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { notice } from '../../parts/notices.ts'
import { prose } from '../../parts/prose.ts'
import { type OwnBallot, UNKNOWN_OWNER } from '../receipts.ts'
import {
  electionOf,
  emptyMemory,
  isOneBallot,
  ownBallot,
  promptOtherCode,
  type VoterSession,
} from '../session.ts'
import { plainCode } from '../typing.ts'
import { admit } from './code.ts'
import { rulesAndSecurity } from './custody.ts'
import { actions, lead, paragraph, reasonLine, resultsOf, strong } from './parts.ts'

/**
 * Returns the screen that is shown while the client loads. It already asks for the letter, unless the site
 * has enrolment servers, because voters who log in have no letter.
 */
export function openingScreen({ texts, enrolments }: VoterSession): PageScreen {
  const { title, needLetter, opening } = texts()
  return {
    title,
    body: [enrolments?.hasServers !== true && lead(needLetter), element('p', { class: 'waiting' }, opening)],
  }
}

/** Shows an error that occurred before the voter could begin. */
export function failureScreen(
  { texts, common, begin }: VoterSession,
  error: unknown,
  again: () => unknown,
): PageScreen {
  return {
    title: texts().failed,
    body: [
      lead(errorText(error, common())),
      actions(
        button(common().tryAgain, again),
        button(texts().toStart, () => begin(), { class: 'plain' }),
      ),
      errorDetails(error, common()),
    ],
  }
}

/** Lets the voter choose among several elections, or says that there is none. */
export function listScreen(session: VoterSession): PageScreen {
  const { elections, texts } = session
  const open = (uuid: string): Promise<void> => {
    // Duplicate the history entry. The election's start screen replaces the copy, so that Back leads to the
    // list.
    history.pushState(history.state, '')
    return session.begin(uuid)
  }
  const row = ({ uuid, name }: ListedElection): HTMLElement =>
    element(
      'li',
      {},
      button(name, () => open(uuid), { class: 'plain', dir: 'auto', translate: 'no' }),
    )
  return elections.length === 0
    ? {
        title: texts().noVote,
        body: [lead(texts().noVoteHelp), otherLinks(session)],
      }
    : {
        title: texts().chooseVote,
        body: [element('ul', { class: 'rows' }, ...elections.map(row)), otherLinks(session)],
      }
}

/** Shows the start screen of one election, in any status. */
export function startScreen(session: VoterSession): PageScreen {
  const election = electionOf(session)
  const { name, description } = election
  const about = description !== '' && prose(description)
  const heading = element('h1', {}, userText(name))
  const { enrolment, notices } = session
  const isEnrolling = !hasOtherLink(session)
  const state =
    (isEnrolling ? enrolment?.start() : undefined) ?? notices?.waiting(election) ?? stateOf(session, election)
  const again = ownBallot(session)?.arrived === undefined && notices?.voteAgain(election)
  return {
    title: name,
    // The description can have any length, so it follows the main button.
    body: [
      heading,
      again && notice('act', again),
      ...state,
      about,
      enrolment?.end(),
      rulesAndSecurity(session),
      otherLinks(session),
    ],
  }
}

function stateOf(session: VoterSession, election: Election): readonly ElementChild[] {
  const texts = session.texts()
  const { uuid, opensAt, closesAt, cancelled } = election
  const more = (text: string): HTMLElement =>
    actions(element('a', { class: 'button', href: resultsOf(uuid) }, text))
  switch (statusOf(election)) {
    case 'draft':
    case 'frozen':
      return [
        lead(texts.notOpenYet),
        paragraph(texts.opensAt({ time: session.time(opensAt) })),
        paragraph(texts.keepCode),
      ]
    case 'open':
      return openState(session, session.time(closesAt))
    case 'abandoned':
      return [lead(texts.abandoned), paragraph(texts.abandonedHelp), session.count?.(election)]
    case 'cancelled':
      return [lead(texts.cancelled), paragraph(texts.cancelledHelp), reasonLine(session, cancelled?.reason)]
    case 'failed':
      return [lead(texts.ended), session.count?.(election), paragraph(texts.cancelledHelp)]
    case 'tallied':
    case 'declared':
      return [
        lead(texts.ended),
        paragraph(texts.endedAt({ time: session.time(closesAt) })),
        session.count?.(election),
        more(texts.toResult),
        otherVote(session),
      ]
    case 'on-hold':
    case 'closed':
    case 'sorting':
    case 'decrypting':
      return [
        lead(texts.ended),
        paragraph(texts.endedAt({ time: session.time(closesAt) })),
        session.count?.(election) ?? paragraph(texts.resultLater),
        more(texts.toTurnout),
      ]
  }
}

/** Leads to the current elections. A reload does not, because the tab keeps its election. */
function otherVote(session: VoterSession): HTMLElement {
  const leave = (): Promise<void> => {
    session.memory = emptyMemory()
    session.owner = undefined
    history.pushState(history.state, '')
    return session.begin()
  }
  return paragraph(button(session.texts().otherVote, leave, { class: 'plain' }))
}

function openState(session: VoterSession, until: string): readonly ElementChild[] {
  const texts = session.texts()
  const { need, code, more } = (hasOtherLink(session) ? undefined : session.enrolment?.voting()) ?? {}
  // Show stored ballots as the voter's own only if the link from a letter identifies the voter. Otherwise
  // they may belong to someone who used the device earlier.
  const own = session.memory.isFromLink ? ownBallot(session) : undefined
  const hasVoted = own?.arrived !== undefined
  const begin = (): unknown => (code === undefined ? session.go({ name: 'code' }) : admit(session, code))
  return [
    hasOtherLink(session) && keyInstead(session),
    ...(own === undefined ? unclaimedPanels(session) : ownPanels(session, own)),
    session.memory.isInterrupted === true &&
      ownBallot(session)?.sent === undefined &&
      notice(
        'act',
        ownBallot(session)?.arrived === undefined && strong(texts.notYet),
        paragraph(texts.interrupted),
      ),
    paragraph(joinSentences([texts.until({ time: until }), session.notices?.deadline(electionOf(session))])),
    need && paragraph(need),
    code !== undefined &&
      element('p', { id: 'progress', class: 'waiting', hidden: true }, texts.checkingCode),
    actions(
      hasVoted && button(texts.showReceipt, () => session.go({ name: 'done' })),
      !(hasVoted && isOneBallot(session)) &&
        button(hasVoted ? texts.change : texts.start, begin, {
          id: 'start',
          class: hasVoted && 'secondary',
        }),
      (hasVoted || code !== undefined) &&
        button(texts.otherCode, () => promptOtherCode(session), { class: 'plain' }),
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
function keyInstead(session: VoterSession): HTMLElement {
  const { otherLink, useKey } = session.texts()
  const forgetLink = (): Promise<void> => {
    session.memory = emptyMemory()
    session.owner = undefined
    return session.begin(electionOf(session).uuid)
  }
  return notice('act', paragraph(otherLink), paragraph(button(useKey, forgetLink, { id: 'own-key' })))
}

/** Shows the state of the ballots that this voter cast on this device. */
function ownPanels({ texts, digits }: VoterSession, { sent, arrived }: OwnBallot): readonly ElementChild[] {
  const { notArrived, notArrivedHelp, votedHere } = texts()
  return [
    sent !== undefined && notice('act', element('h2', {}, notArrived), paragraph(notArrivedHelp)),
    arrived !== undefined && notice('know', paragraph(votedHere)),
    arrived !== undefined && digits?.reminder(),
  ]
}

/** Shows the state of ballots on this device that may belong to another voter. */
function unclaimedPanels(session: VoterSession): readonly ElementChild[] {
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
      notice('know', paragraph(somebodyVoted), paragraph(button(thatWasMe, claim, { class: 'plain' }))),
  ]
}

export function otherLinks(session: VoterSession): HTMLElement {
  const { texts } = session
  return element(
    'ul',
    { class: 'links' },
    element(
      'li',
      {},
      button(texts().check, () => session.go({ name: 'receipt' }), { class: 'plain' }),
    ),
    element('li', {}, element('a', { href: resultsOf() }, texts().results)),
  )
}
