/** Says how many spare codes a draft asks for. */
import { MAX_SPARES } from '../../../../core/election/rules/limits.ts'

/** A number of spares to make. `usual` leaves it to the size of the list. */
export type WantedSpares = number | 'usual'

/** Returns the spares to make for a draft's `spares`. The default of that field is only the ledger's limit. */
export function wantedSpares(allowed = 0): WantedSpares {
  return allowed === MAX_SPARES ? 'usual' : allowed
}
