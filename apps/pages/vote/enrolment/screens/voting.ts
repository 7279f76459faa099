/**
 * The start screen of an open election for enrolled voters. They vote with the key on this device, or with a
 * copy of the key from a file or a printout.
 */

import { div, element, fieldLabel, paragraph } from '../../../parts/element.ts'
import { folded } from '../../screens/parts.ts'
import { emptyMemory } from '../../session.ts'
import { findKeyInFile } from '../key-file.ts'
import type { VoterKey } from '../keys.ts'
import type { EnrolledStart } from '../part.ts'
import { type EnrolmentState, isEnrolled, keyOf } from '../state.ts'
import { drawShowKey } from './key.ts'
import { drawPaperButton } from './paper.ts'

/**
 * Returns `usual`, which by default says that the voter can vote. If the key is on the roll but has too
 * few receipts, returns a warning instead: an enrolment server may have enrolled the key with another
 * person's log-in.
 */
export function chooseReadyText(
  { texts }: EnrolmentState,
  { isFound, letter }: VoterKey,
  usual: string = texts().ready,
): string {
  return isFound === true && letter === undefined ? texts().foundKey : usual
}

/**
 * Returns the content for an open election's start screen: the stored key, or a field to load a key from a
 * file.
 */
export function drawVotingStart(state: EnrolmentState): EnrolledStart {
  const { session, election } = state
  const texts = state.texts()
  const key = keyOf(state)
  if (isEnrolled(key))
    return {
      need: chooseReadyText(state, key),
      code: key.code,
      more: div(drawShowKey(state), drawPaperButton(state)),
      keyWarning: div(paragraph(texts.keyHere), drawShowKey(state)),
    }

  const take = async (): Promise<void> => {
    const code = await findKeyInFile(file.files?.[0], election.uuid)
    if (code === undefined) {
      document.getElementById('no-key')?.removeAttribute('hidden')
      session.frame.say(texts.noKey)
      return
    }
    session.memory = { ...emptyMemory(), typed: code }
    session.owner = undefined
    session.go({ name: 'code' })
  }

  const file = element('input', { id: 'key-file', type: 'file', onchange: () => void take() })
  const more = folded(
    texts.useFile,
    fieldLabel('key-file', texts.keyField),
    element('p', { id: 'no-key', class: 'mistake', hidden: true }, texts.noKey),
    file,
  )
  return {
    need: state.exchange === undefined ? texts.bring : texts.letterOverHelp,
    more,
    keyWarning: paragraph(texts.fileStays),
  }
}
