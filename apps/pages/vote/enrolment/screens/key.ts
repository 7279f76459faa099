/**
 * Draws the screen that shows an enrolled voter's key. The screen explains where the key is stored, how to
 * make a copy, and how to remove the key.
 */
import { isUpcoming } from '../../../../../core/ledger/record/status.ts'
import { button, type Child, element, foreign } from '../../../parts/element.ts'
import type { Screen } from '../../../parts/frame.ts'
import { writeTime } from '../../../parts/times.ts'
import { actions, paragraph } from '../../screens/parts.ts'
import { emptyMemory } from '../../visit.ts'
import { linkOf, saveKey } from '../key-file.ts'
import type { Key } from '../keys.ts'
import { enrolAgain } from '../log-in.ts'
import { qrCode } from '../qr.ts'
import type { State } from '../state.ts'
import { remains } from './remains.ts'

/**
 * Shows the key. The heading says "enrolled" only right after the enrolment, because another person may use
 * the device later.
 */
export function keyScreen(state: State, key: Key): Screen {
  const { visit, election } = state
  const texts = state.texts()
  const { opensAt } = election
  const isBefore = isUpcoming(election)
  const isFinished = state.hasJustEnrolled === true && key.isCopied === true
  const [title, help] = isFinished ? [texts.enrolled, texts.enrolledHelp] : [texts.deviceKey, texts.ifYou]
  return {
    title,
    body: [
      element('h1', {}, title),
      enrolledAs(state, key, texts.enrolledAs),
      isBefore && copyReminder(state, key),
      isBefore && !isFinished && element('p', { class: 'lead unprinted' }, texts.somebodyEnrolled),
      isBefore &&
        element('p', { class: 'lead unprinted' }, help({ time: writeTime(visit.language(), opensAt) })),
      isBefore && element('p', { class: 'unprinted' }, texts.lookLater),
      element('p', { class: 'unprinted' }, key.hidesWhoVotes ? texts.hidden : texts.seen),
      ...usedLetter(state, key),
      element('h2', {}, texts.key),
      element('p', { class: 'unprinted' }, texts.keyHere),
      element('p', { class: 'unprinted' }, key.isCopied === true ? texts.copyChecked : texts.forgets),
      ...copyControls(state, key),
      element(
        'details',
        { class: 'unprinted' },
        element('summary', {}, texts.move),
        paragraph(texts.moveHelp),
        qrCode(linkOf(key), texts.key),
        code(key),
      ),
      element(
        'details',
        { class: 'unprinted' },
        element('summary', {}, texts.shared),
        paragraph(texts.removeHelp),
        element('p', {}, removeButton(state)),
      ),
      remains(state, { hides: key.hidesWhoVotes, logIn: key.letter === undefined }),
      element(
        'p',
        {},
        button(visit.texts().toStart, () => visit.go({ name: 'start' }), { class: 'plain' }),
      ),
    ],
  }
}

/** Says in whose name the key was enrolled. Shows nothing unless the voter has just logged in. */
export function enrolledAs(state: State, { nonce }: Key, nameLabel: string): Child {
  const { named, hasJustEnrolled } = state
  if (hasJustEnrolled !== true || named?.nonce !== nonce || named.person === undefined) return false
  const { person } = named
  const texts = state.texts()
  const fact = (label: string, value: string): HTMLElement =>
    element('p', { class: 'lead' }, label, ': ', element('strong', { dir: 'auto', translate: 'no' }, value))
  const lines =
    person === 'unconfirmed'
      ? [element('p', { class: 'lead' }, texts.nameUnconfirmed)]
      : [
          element('p', { dir: 'auto', translate: 'no' }, state.election.name),
          fact(nameLabel, person.name),
          fact(texts.votes, person.votes),
          element('p', {}, texts.otherName),
        ]
  const again = button(texts.enrolAgain, () => enrolAgain(state, nonce), { class: 'secondary' })
  return element('div', { class: 'unprinted' }, ...lines, element('p', {}, again))
}

/** Returns the notices to show to a voter who has exchanged a letter for the key. */
export function usedLetter({ visit, texts }: State, { letter }: Key): readonly Child[] {
  if (letter === undefined) return []
  const { closesAt, wasExchanged, earlier } = letter
  const paragraph = (text: string): HTMLElement => element('p', { class: 'unprinted' }, text)
  return [
    wasExchanged && earlier.length === 0 && paragraph(texts().letterBefore),
    Date.now() < closesAt && paragraph(texts().letterDone({ time: writeTime(visit.language(), closesAt) })),
  ]
}

/** Returns the buttons that save and print the key, and the printout. */
export function copyControls(state: State, key: Key): readonly Child[] {
  const texts = state.texts()
  return [
    actions(
      button(texts.saveKey, () => saveKey(state, key), { class: 'secondary' }),
      button(texts.printKey, () => window.print(), { class: 'secondary' }),
    ),
    printed(state, key),
  ]
}

/** Leads to the last step of enrolling, unless the voter has finished it. */
export function copyReminder({ visit, texts }: State, { isCopied }: Key): Child {
  if (isCopied === true) return false
  const go = (): void => visit.go({ name: 'enrolment', view: 'save' })
  return element(
    'div',
    { class: 'panel unprinted' },
    paragraph(texts().noCopy),
    paragraph(button(texts().makeCopy, go, { id: 'make-copy' })),
  )
}

/** Returns the section that appears only in print. */
function printed({ visit, election, texts }: State, key: Key): HTMLElement {
  const { paperHelp, address } = texts()
  return element(
    'div',
    { class: 'printed' },
    element('p', { class: 'lead' }, foreign(election.name)),
    element('p', {}, visit.texts().opensAt({ time: writeTime(visit.language(), election.opensAt) })),
    element('p', {}, paperHelp),
    qrCode(linkOf(key), texts().key),
    element('p', {}, address, ': ', element('span', { dir: 'ltr' }, location.origin + location.pathname)),
    element('p', {}, texts().code, ': ', element('span', { class: 'exact', dir: 'ltr' }, key.code)),
  )
}

function code(key: Key): HTMLElement {
  return element('p', { class: 'exact', dir: 'ltr', translate: 'no' }, key.code)
}

/** Returns the button that opens the key's screen. */
export function showKey(state: State): HTMLElement {
  const show = (): void => {
    state.hasJustEnrolled = false
    state.visit.go({ name: 'enrolment', view: 'key' })
  }
  return element('div', { class: 'actions' }, button(state.texts().showKey, show, { class: 'secondary' }))
}

/** Returns the button that removes the key. */
export function removeButton({ visit, election, keys, texts }: State): HTMLElement {
  const remove = async (): Promise<void> => {
    keys.remove(election.uuid)
    // The tab has a copy of the key if the voter has pressed Start.
    visit.memory = emptyMemory()
    await visit.begin(election.uuid)
    visit.frame.say(texts().removed)
  }
  return button(texts().remove, remove, { class: 'secondary' })
}
