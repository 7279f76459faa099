/**
 * Draws the start screen of an election whose voters log in. The screen says whether the voter can enrol, has
 * enrolled, or is on the roll.
 */

import { joinSentences } from '../../../../../client/format/format.ts'
import {
  isBeforeClosing,
  isBeforeCount,
  isDraft,
  statusOf,
  takesBallots,
} from '../../../../../core/ledger/record/status.ts'
import {
  button,
  disclosure,
  type ElementChild,
  element,
  lead,
  paragraph,
  paragraphs,
  userText,
  waitingLine,
} from '../../../parts/element.ts'
import { codeOf } from '../../../parts/errors.ts'
import { fileName, saveFile } from '../../../parts/files.ts'
import { notice } from '../../../parts/notices.ts'
import { drawCustodyWarning } from '../../screens/custody.ts'
import {
  actions,
  background,
  drawError,
  drawOpensAt,
  drawWarning,
  folded,
  retryButton,
  secondaryAction,
  strong,
} from '../../screens/parts.ts'
import { promptOtherCode } from '../../session.ts'
import type { VoterKey } from '../keys.ts'
import { isOpen, leaveForLogIn, opensLater, queryServers } from '../log-in.ts'
import { type EnrolmentState, findUsableKey, goTo, isEnrolled, keyOf, type ServersState } from '../state.ts'
import { choicesOf, drawChangeButton, drawChosen } from './choice.ts'
import { drawContact, drawCopyReminder, drawLetterNotices, drawRemoveButton, drawShowKey } from './key.ts'
import { drawLetterOffer } from './letter.ts'
import { drawPaperButton } from './paper.ts'
import { drawPrivacyNotes } from './privacy.ts'
import { chooseReadyText } from './voting.ts'

/** Returns the content of the start screen, or undefined if the page should show its usual content. */
export function drawEnrolmentStart(state: EnrolmentState): readonly ElementChild[] | undefined {
  const { election, status, exchange, desks } = state
  const key = keyOf(state)
  if (state.earlierKey !== undefined && isBeforeClosing(election) && !isDraft(election))
    return [
      drawEarlierOffer(state, state.earlierKey),
      isEnrolled(key) && folded(state.texts().notEarlierKey, drawRollStatus(state, key)),
      takesBallots(election) && drawOtherCode(state),
    ]

  switch (statusOf(election)) {
    case 'draft':
      if (isEnrolled(key) && state.isChanging !== true) return drawEnrolled(state, key)
      if (state.letters === undefined || (exchange === undefined && desks.kind !== 'none'))
        return withLinkNote(state, drawWaysToEnrol(state))
      // Offer the log-in too. Otherwise, a forged link that looks like one from a letter could hide the
      // log-in from the voter.
      return withLinkNote(state, [drawLetterOffer(state), mayLogIn(state) && drawServerState(state)])
    case 'frozen':
      return isEnrolled(key) ? drawRollStatus(state, key) : drawWithoutKey(state)
    case 'open':
      if (!isEnrolled(key) || status === undefined || isAdmitted(status)) return undefined
      return [drawRollStatus(state, key), drawOtherCode(state)]
    default:
      return undefined
  }
}

/** Adds a note for a voter who tries the link in a key's copy, and would otherwise only be asked to enrol. */
function withLinkNote(
  state: EnrolmentState,
  content: readonly ElementChild[] | undefined,
): readonly ElementChild[] | undefined {
  if (content === undefined || !state.session.memory.isFromLink || state.exchange !== undefined)
    return content
  return [notice('know', paragraph(state.texts().earlyLink)), content]
}

/**
 * Whether a log-in is possible now or later. Returns false if the network has ended enrolment, even if an
 * enrolment server claims to be open.
 */
function mayLogIn({ desks, prepared, failure }: EnrolmentState): boolean {
  if (desks.kind !== 'there') return false
  if (!isOpen(desks.notice)) return opensLater(desks.notice)
  return prepared !== undefined || (failure !== undefined && codeOf(failure) !== 'not-enrolling')
}

/**
 * Offers a key that this browser sent earlier. The voter must decide, because the page cannot know whose key
 * it is.
 */
function drawEarlierOffer(
  { session, election, keys, texts }: EnrolmentState,
  earlier: VoterKey,
): readonly ElementChild[] {
  const { earlierKey, earlierKeyHelp, useEarlierKey } = texts()
  const use = async (): Promise<void> => {
    keys.keep(earlier)
    await session.begin(election.uuid)
  }
  return [drawWarning('know', earlierKey, earlierKeyHelp), secondaryAction(useEarlierKey, use, 'earlier-key')]
}

/** Offers to remove the key once voting is over. */
export function drawEnrolmentEnd(state: EnrolmentState): ElementChild {
  const isOver = !isBeforeCount(state.election)
  if (!isOver || keyOf(state) === undefined) return undefined
  return notice('know', paragraph(state.texts().useless), drawRemoveButton(state))
}

const isAdmitted = ({ isOnRoll, isStruckOff }: NonNullable<EnrolmentState['status']>): boolean =>
  isOnRoll && !isStruckOff

/**
 * Returns the button for typing a voting code instead of using the stored key. The stored key might not be
 * valid for voting, and in that case it must not block a voter who has a letter.
 */
function drawOtherCode({ session }: EnrolmentState): HTMLElement {
  return secondaryAction(session.texts().otherCode, () => promptOtherCode(session), 'other-code')
}

/**
 * Shows the ways to enrol. Exchanging a letter needs no enrolment server, so it is offered even if the
 * servers are closed or do not answer.
 */
function drawWaysToEnrol(state: EnrolmentState): readonly ElementChild[] | undefined {
  const serverPart = drawServerState(state)
  if (serverPart === undefined) return state.letters && drawLetterOffer(state)
  return [serverPart, drawLetterFold(state, () => drawLetterOffer(state))]
}

function drawServerState(state: EnrolmentState): readonly ElementChild[] | undefined {
  const { desks, session } = state
  const texts = state.texts()

  switch (desks.kind) {
    case 'none':
      return undefined
    case 'asking':
      return [
        lead(session.texts().notOpenYet),
        drawOpensAt(session, state.election),
        waitingLine(texts.asking),
      ]
    case 'away':
      return [lead(texts.away), paragraph(texts.awayHelp), actions(drawAskAgain(state))]
    case 'there': {
      const { opensAt, closesAt } = desks.notice
      if (opensLater(desks.notice))
        return [lead(texts.opensAt({ time: session.time(opensAt) })), paragraph(texts.why)]
      return isOpen(desks.notice)
        ? drawLogIn(state, desks, session.time(closesAt))
        : [lead(texts.over), drawOverHelp(state)]
    }
  }
}

function drawAskAgain(state: EnrolmentState): HTMLElement {
  return retryButton(() => queryServers(state), { id: 'ask' })
}

/** Returns the explanation and the button for logging in. */
function drawLogIn(
  state: EnrolmentState,
  { notice: { provider, contact } }: Extract<ServersState, { readonly kind: 'there' }>,
  until: string,
): readonly ElementChild[] {
  const { session, prepared, failure } = state
  const texts = state.texts()
  const hasChoice = choicesOf(state).length > 0
  if (prepared === undefined && !hasChoice)
    return failure === undefined ? [waitingLine(texts.asking)] : drawError(failure, drawAskAgain(state))

  const go = async (): Promise<void> => {
    if (await leaveForLogIn(state)) return
    document.getElementById('not-stored')?.removeAttribute('hidden')
    session.frame.say(texts.notStored)
  }

  const hides = prepared?.hidesWhoVotes === true
  return [
    state.isChanging !== true &&
      (findUsableKey(state) !== undefined || keyOf(state)?.isUnanswered === true) &&
      drawWarning('know', texts.unfinished),
    lead(texts.until({ time: until })),
    paragraph(joinSentences([texts.why, texts.usualBrowser])),
    background(texts.whichBrowser, texts.logOut),
    drawCustodyWarning([session]),
    paragraph(texts.provider, ': ', userText(provider)),
    element('p', { id: 'not-stored', class: 'mistake', hidden: true }, texts.notStored),
    actions(
      button(hasChoice ? texts.choice.title : texts.logIn, hasChoice ? goTo(state, 'choice') : go, {
        id: 'log-in',
      }),
    ),
    drawContact(state, contact),
    folded(texts.lostDevice, paragraph(texts.lostDeviceHelp)),
    drawPrivacyNotes(state, { hides }),
  ]
}

/** Returns a collapsed section for the few voters who have a letter instead of a log-in. */
function drawLetterFold(
  { letters, texts }: EnrolmentState,
  content: () => readonly ElementChild[],
): ElementChild {
  if (letters === undefined || !['early', 'open', 'unknown'].includes(letters.kind)) return undefined
  return folded(texts().haveLetter, content())
}

/** Returns the help text that is shown after enrolment has ended, if this device has no key. */
function drawOverHelp({ texts }: EnrolmentState): ElementChild {
  return paragraphs([texts().overHelp, texts().overLost])
}

function drawWithoutKey(state: EnrolmentState): readonly ElementChild[] | undefined {
  const { session, election, desks, hasExchange, exchange } = state
  if (desks.kind !== 'there' && !hasExchange) return undefined

  // Assume that voters log in even if the enrolment servers do not answer, because the servers might have
  // been shut down after enrolment.
  const isForLogIns = desks.kind !== 'none' && exchange === undefined
  const { letterOver, letterOverHelp } = state.texts()
  const opening = session.texts().opensAt({ time: session.time(election.opensAt) })
  return isForLogIns
    ? [lead(opening), drawOverHelp(state)]
    : [lead(letterOver), paragraph(letterOverHelp), paragraph(opening)]
}

/**
 * Says that somebody has enrolled on this device. Shown while the election is a draft. The text says
 * "somebody", because the reader may be a different person.
 */
function drawEnrolled(state: EnrolmentState, key: VoterKey): readonly ElementChild[] {
  const { session, election, isVoid, exchange } = state
  const texts = state.texts()

  const { letter } = key

  if (isVoid === true) {
    if (letter !== undefined)
      return [drawWarning('act', texts.void, texts.letterVoidKey), drawLetterOffer(state)]
    const again = drawWaysToEnrol(state)
    if (again === undefined) return [drawWarning('act', texts.void, texts.voidHelp)]
    return [drawWarning('act', texts.void), background(texts.voidHelp), again]
  }
  if (letter !== undefined && letter.receipt === undefined)
    return [drawWarning('act', texts.notExchanged, texts.exchangeAgain), drawLetterOffer(state)]

  // A device stores one key per election, so exchanging a letter would overwrite the current key.
  const removeKeyOffer = (): readonly ElementChild[] => [
    strong(texts.onlyCopy),
    paragraph(drawRemoveButton(state)),
  ]
  return [
    lead(texts.somebodyEnrolled),
    drawCopyReminder(state, key),
    paragraph(texts.ifYou({ time: session.time(election.opensAt) })),
    paragraph(texts.lookLater),
    drawChosen(state, key),
    drawChangeButton(state, key),
    drawPrivacyNotes(state, { hides: key.hidesWhoVotes, logIn: letter === undefined }),
    drawLetterNotices(state, key),
    drawShowKey(state),
    // Open the section if a letter was just scanned, because that letter probably belongs to the next person.
    disclosure(texts.notYou, [paragraph(texts.notYouHelp), removeKeyOffer()], {
      open: exchange !== undefined && session.memory.isFromLink,
    }),
    letter === undefined && drawLetterFold(state, removeKeyOffer),
  ]
}

/** Says whether the key is on the roll, and what to do if it is not. */
function drawRollStatus(state: EnrolmentState, key: VoterKey): readonly ElementChild[] {
  const { session, election, status, failure } = state
  const texts = state.texts()
  const opening = drawOpensAt(session, election)
  if (status === undefined)
    return [opening, failure === undefined ? waitingLine(texts.lookingUp) : drawError(failure)]
  if (status.isStruckOff) return [lead(texts.struckOff)]
  if (status.isOnRoll)
    return [
      lead(texts.onRoll),
      opening,
      paragraph(chooseReadyText(state, key, texts.forgets)),
      drawCopyReminder(state, key),
      drawShowKey(state),
      drawPaperButton(state),
    ]

  const { election: uuid, entry, receipts, contact, letter } = key
  if (letter !== undefined && letter.receipt === undefined)
    return [lead(texts.notOnRoll), paragraphs([texts.letterOver, texts.letterOverHelp])]
  const proof = letter && { exchange: letter.exchange, receipt: letter.receipt }
  const content = { election: uuid, ...(proof ?? { entry: JSON.parse(entry), receipts }) }
  const receipt = JSON.stringify(content, undefined, 2)
  const save = (): void => saveFile(fileName(election.name, `-${texts.receiptFile}.json`), receipt)

  return [
    drawWarning('know', texts.notOnRoll, texts.complain),
    actions(button(session.texts().saveReceipt, save)),
    drawContact(state, contact),
    paragraph(letter === undefined ? texts.notOnRollOther : texts.letterOther),
  ]
}
