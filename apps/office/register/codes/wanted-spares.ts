/** Says how many spare codes a draft asks for. */
import { MAX_SPARES } from '../../../../core/election/rules/limits.ts'
import type { AccompaniedDraft } from '../../../../core/ledger/record/companion.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'

/** A number of spares to make. `usual` leaves it to the size of the list. */
export type WantedSpares = number | 'usual'

/** Returns the spares to make for a draft's `spares`. The default of that field is only the ledger's limit. */
export function wantedSpares(allowed = 0): WantedSpares {
  return allowed === MAX_SPARES ? 'usual' : allowed
}

/** A draft that an administrator has just published. */
export type NewDraft = AccompaniedDraft

/** Returns what a new draft asks of the registrar who makes its codes. */
export function codeTermsOf(draft: NewDraft): {
  readonly spares: WantedSpares
  readonly returnCodes: boolean
} {
  const { spares, returnCodes = false } = provisionsOf({ ...draft, draft })
  return { spares: wantedSpares(spares), returnCodes }
}
