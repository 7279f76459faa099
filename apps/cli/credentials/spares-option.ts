/** Advises the number of spare codes for an election. */

import { codeTermsOf, type NewDraft } from '../../office/register/codes/wanted-spares.ts'

/** Returns the option that `credentials generate` needs if an election has other spares than the default. */
export function sparesArgs(draft: NewDraft): readonly string[] {
  const { spares } = codeTermsOf(draft)
  return spares === 'usual' ? [] : ['--spares', `${spares}`]
}
