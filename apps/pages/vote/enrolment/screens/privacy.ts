/** Says what others can find out about a voter. docs/security/risks.md has the whole list. */

import { background } from '../../screens/parts.ts'
import type { EnrolmentState } from '../state.ts'

/**
 * Draws that background. `hides` is true if an exchange prevents the registrars from learning who owns the
 * key. `logIn` is false if the voter used a letter.
 */
export function drawPrivacyNotes(
  { texts }: Pick<EnrolmentState, 'texts'>,
  { hides, logIn = true }: { readonly hides: boolean; readonly logIn?: boolean },
): HTMLElement {
  const { hidden, seen, remainsLogIn, remainsAddress, remainsPage } = texts()
  return background(hides ? hidden : seen, logIn && remainsLogIn, hides && remainsAddress, remainsPage)
}
