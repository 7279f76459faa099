/**
 * Draws the last step of enrolling: the voter makes a copy of the key, and shows that copy to the page.
 * Browsers do not tell a page whether a file was saved or printed, so a pressed button proves nothing.
 */
import {
  button,
  element,
  exactLine,
  fieldLabel,
  form,
  h1,
  mistakeLine,
  paragraph,
  styled,
} from '../../../parts/element.ts'
import type { FieldError } from '../../../parts/errors.ts'
import type { PageScreen } from '../../../parts/frame.ts'
import { drawCodeField } from '../../screens/code.ts'
import { drawRulesFold } from '../../screens/custody.ts'
import { actions, drawFormActions, drawFormScreen, folded, pageAddress } from '../../screens/parts.ts'
import { emptyMemory } from '../../session.ts'
import { plainCode } from '../../typing.ts'
import { findKeyInFile } from '../key-file.ts'
import type { VoterKey } from '../keys.ts'
import { type EnrolmentState, keyOf } from '../state.ts'
import { drawCopyControls, drawEnrolledAs, drawLetterNotices } from './key.ts'

const FILE = 'key-file'
const CODE = 'code'

/** Offers three ways to copy the key. Writing it down also works in apps that can neither save nor print. */
export function drawSaveStep(state: EnrolmentState, key: VoterKey): PageScreen {
  const { session } = state
  const texts = state.texts()
  const next = (): void => {
    session.memory = emptyMemory()
    session.go({ name: 'enrolment', view: 'check' })
  }

  return {
    title: texts.saveStep,
    body: [
      styled('h1', 'unprinted', texts.saveStep),
      styled('p', 'unprinted', texts.forgets),
      drawCopyControls(state, key),
      folded(
        texts.writeDown,
        paragraph(texts.writeDownHelp),
        // The code cannot be selected, because a copy in the clipboard would pass the check and then get lost.
        element('p', { class: 'exact lead unselectable', dir: 'ltr', translate: 'no' }, key.code),
        exactLine(pageAddress()),
      ),
      // Show the name now, because a telephone may reload the page while the voter looks for the file.
      drawEnrolledAs(state, key, texts.keyOf),
      drawLetterNotices(state, key),
      actions(button(session.texts().next, next, { id: 'to-check' })),
      key.letter && drawRulesFold(session),
      folded(session.texts().shared, paragraph(texts.saveHelp), !key.letter && paragraph(texts.logOut)),
    ],
  }
}

/** Asks for the saved file or for the code on the paper. The screen does not show the key. */
export function drawCopyCheck(state: EnrolmentState, key: VoterKey, mistake?: () => FieldError): PageScreen {
  const { session } = state
  const texts = state.texts()
  const wrong = mistake?.()
  const take = async (): Promise<void> =>
    compareCopy(state, FILE, await findKeyInFile(file.files?.[0], key.election))
  const file = element('input', { id: FILE, type: 'file', onchange: () => void take() })

  return drawFormScreen(session, texts.checkCopy, wrong, [
    h1(texts.checkCopy),
    fieldLabel(FILE, texts.chooseCopy),
    wrong?.field === FILE && mistakeLine(wrong.text),
    paragraph(file),
    form(
      () => compareCopy(state, CODE, session.memory.typed),
      drawCodeField(
        session,
        fieldLabel(CODE, texts.typeCopy),
        texts.typeCopyHint,
        wrong?.field === CODE ? wrong.text : undefined,
      ),
      drawFormActions(session),
    ),
  ])
}

/** Finishes the step if the copy has the stored key. Otherwise says what is wrong with the copy. */
function compareCopy(state: EnrolmentState, field: string, copied: string | undefined): void {
  const { session, keys, texts } = state
  // Read the key again, because another tab may have replaced it.
  const key = keyOf(state)
  if (key === undefined) session.replace({ name: 'start' })
  else if (plainCode(copied ?? '') === plainCode(key.code)) {
    keys.keep({ ...key, isCopied: true })
    session.memory = emptyMemory()
    session.replace({ name: 'enrolment', view: 'key' })
  } else {
    const text = (): string => (field === FILE ? texts().wrongFile : texts().wrongCode)
    session.frame.show(() => drawCopyCheck(state, key, () => ({ field, text: text() })))
  }
}
