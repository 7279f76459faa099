/**
 * Draws the screen that shows an enrolled voter's key. The screen explains where the key is stored, how to
 * make a copy, and how to remove the key.
 */

import { joinSentences } from '../../../../../client/format/format.ts'
import { isUpcoming } from '../../../../../core/ledger/record/status.ts'
import {
  AS_WRITTEN,
  button,
  type ElementChild,
  element,
  exactLine,
  h1,
  lead,
  paragraph,
  SECONDARY,
  styled,
  userText,
} from '../../../parts/element.ts'
import type { PageScreen } from '../../../parts/frame.ts'
import { notice } from '../../../parts/notices.ts'
import { drawRulesFold } from '../../screens/custody.ts'
import {
  actions,
  background,
  drawOpensAt,
  folded,
  pageAddress,
  plainButtonLine,
  secondaryAction,
} from '../../screens/parts.ts'
import { networkTime } from '../../session.ts'
import { linkOf, saveKey } from '../key-file.ts'
import type { VoterKey } from '../keys.ts'
import { enrolAgain } from '../log-in.ts'
import { drawQrCode } from '../qr.ts'
import { type EnrolmentState, goTo } from '../state.ts'
import { drawPrivacyNotes } from './privacy.ts'

/**
 * Shows the key. The heading says "enrolled" only right after the enrolment, because another person may use
 * the device later.
 */
export function drawKey(state: EnrolmentState, key: VoterKey): PageScreen {
  const { session, election } = state
  const texts = state.texts()
  const { opensAt } = election
  const isBefore = isUpcoming(election)
  const isFinished = state.hasJustEnrolled === true && key.isCopied === true
  const title = isFinished ? texts.enrolled : texts.deviceKey
  const lines =
    isFinished && isBefore
      ? [texts.enrolledHelp({ time: session.time(opensAt) }), texts.lookLater]
      : [texts.keyHere, key.isCopied === true && texts.copyChecked]
  const [buttons, printout] = drawCopyControls(state, key)

  return {
    title,
    body: [
      h1(title),
      drawEnrolledAs(state, key, texts.enrolledAs),
      isBefore && drawCopyReminder(state, key),
      styled('p', 'unprinted', joinSentences(lines)),
      drawLetterNotices(state, key),
      !isFinished && buttons,
      printout,
      folded(
        texts.move,
        paragraph(texts.moveHelp),
        drawQrCode(linkOf(key), texts.key),
        exactLine(key.code),
        isFinished && buttons,
      ),
      folded(session.texts().shared, paragraph(texts.removeHelp), paragraph(drawRemoveButton(state))),
      drawPrivacyNotes(state, { hides: key.hidesWhoVotes, logIn: key.letter === undefined }),
      drawRulesFold(session),
      plainButtonLine(session.texts().toStart, () => session.go({ name: 'start' })),
    ],
  }
}

/** Says in whose name the key was enrolled. Shows nothing unless the voter has just logged in. */
export function drawEnrolledAs(
  state: EnrolmentState,
  { nonce, paper }: VoterKey,
  nameLabel: string,
): ElementChild {
  const { named, hasJustEnrolled } = state
  if (hasJustEnrolled !== true || named?.nonce !== nonce || named.person === undefined) return false

  const { person } = named
  const texts = state.texts()
  const fact = (label: string, value: string): HTMLElement =>
    lead(label, ': ', element('strong', AS_WRITTEN, value))
  const lines =
    person === 'unconfirmed'
      ? [lead(texts.nameUnconfirmed)]
      : [
          element('p', AS_WRITTEN, state.election.name),
          fact(nameLabel, person.name),
          fact(texts.votes, person.votes),
          paper !== undefined && fact(texts.choice.chosen, paper),
          paragraph(texts.otherName),
        ]

  const again = button(texts.enrolAgain, () => enrolAgain(state, nonce), SECONDARY)
  return styled('div', 'unprinted', lines, paragraph(again))
}

/** Says where a voter gets help with the log-in. */
export function drawContact({ texts }: EnrolmentState, contact: string | undefined): ElementChild {
  return contact !== undefined && paragraph(texts().contact, ': ', userText(contact))
}

/** Returns the notices to show to a voter who has exchanged a letter for the key. */
export function drawLetterNotices(
  { session, texts }: EnrolmentState,
  { letter }: VoterKey,
): readonly ElementChild[] {
  if (letter === undefined) return []
  const { closesAt, wasExchanged, earlier } = letter
  return [
    wasExchanged && earlier.length === 0 && notice('act', texts().letterBefore),
    networkTime(session) < closesAt && background(texts().letterDone({ time: session.time(closesAt) })),
  ]
}

/** Returns the buttons that save and print the key, and the printout. */
export function drawCopyControls(state: EnrolmentState, key: VoterKey): readonly ElementChild[] {
  const texts = state.texts()
  return [
    actions(
      button(texts.saveKey, () => saveKey(state, key), SECONDARY),
      button(texts.printKey, () => window.print(), SECONDARY),
    ),
    drawPrintout(state, key),
  ]
}

/** Leads to the last step of enrolling, unless the voter has finished it. */
export function drawCopyReminder(state: EnrolmentState, { isCopied }: VoterKey): ElementChild {
  const { makeCopy, noCopy } = state.texts()
  return (
    !isCopied &&
    styled(
      'div',
      'unprinted',
      notice('act', paragraph(noCopy), button(makeCopy, goTo(state, 'save'), { id: 'make-copy' })),
    )
  )
}

/** Returns the section that appears only in print. */
function drawPrintout({ session, election, texts }: EnrolmentState, key: VoterKey): HTMLElement {
  const { paperHelp, address } = texts()
  return styled(
    'div',
    'printed',
    lead(userText(election.name)),
    drawOpensAt(session, election),
    paragraph(paperHelp),
    drawQrCode(linkOf(key), texts().key),
    paragraph(address, ': ', element('span', { dir: 'ltr' }, pageAddress())),
    paragraph(texts().code, ': ', element('span', { class: 'exact', dir: 'ltr' }, key.code)),
  )
}

/** Returns the button that opens the key's screen. */
export function drawShowKey(state: EnrolmentState): HTMLElement {
  const show = (): void => {
    state.hasJustEnrolled = false
    state.session.go({ name: 'enrolment', view: 'key' })
  }
  return secondaryAction(state.texts().showKey, show)
}

/** Returns the button that removes the key. */
export function drawRemoveButton({ session, election, keys, texts }: EnrolmentState): HTMLElement {
  const remove = async (): Promise<void> => {
    keys.remove(election.uuid)
    // The tab has a copy of the key if the voter has pressed Start.
    await session.begin(election.uuid)
    session.frame.say(texts().removed)
  }
  return button(texts().remove, remove, SECONDARY)
}
