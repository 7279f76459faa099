/** Draws the screens that follow a log-in. They say that the entry is being sent, or that it was refused. */

import { button, lead, waitingLead } from '../../../parts/element.ts'
import { errorDetails } from '../../../parts/errors.ts'
import type { PageScreen } from '../../../parts/frame.ts'
import { actions, retryButton } from '../../screens/parts.ts'
import { handIn } from '../log-in.ts'
import { type EnrolmentState, keyOf, type LogInReturn } from '../state.ts'
import { drawContact } from './key.ts'

/** Shows that the entry is being sent, or why it was refused. */
export function drawLogInResult(state: EnrolmentState, arrival: LogInReturn): PageScreen {
  const { session } = state
  const texts = state.texts()
  if (arrival.kind === 'under-way')
    return {
      title: texts.entering,
      body: [waitingLead(texts.entryUnderWay)],
    }

  const { code, message, token } = arrival
  // Use `hasOwn`, because an enrolment server can send any error code, even `constructor`.
  const isKnown = Object.hasOwn(texts.refusals, code)
  // The error code comes from the page's URL, so show it only if it is a short word. Otherwise an attacker
  // could craft a link that makes the page show any text or telephone number.
  const name = /^[a-z-]{1,24}$/.test(code) ? code : 'unknown'

  return {
    title: code === 'unconfirmed' ? texts.unfinished : texts.refused,
    body: [
      lead(texts.refusals[isKnown ? code : 'malformed']),
      drawContact(state, keyOf(state)?.contact),
      actions(
        token !== undefined && retryButton(() => handIn(state, { token })),
        button(session.texts().toStart, () => session.begin(state.election.uuid), {
          class: token === undefined ? false : 'plain',
        }),
      ),
      errorDetails(new Error(`${name}: ${message}`)),
    ],
  }
}
