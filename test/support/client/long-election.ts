/** An election that is open for a day, for voters on a slow network. */
import type { Provisions } from '../../../core/election/rules/provisions.ts'
import { atSecond } from '../ledger/changes.ts'
import { aChain, aGenesis, type TestChain } from '../ledger/ledger-builders.ts'
import { ADA, openWithCodes } from './voters-with-codes.ts'

export interface LongElection {
  readonly chain: TestChain
  /** Ada's order, for `lookUp`, `prepare` and `cast`. */
  readonly vote: { readonly election: string; readonly credential: string; readonly answers: number[][] }
}

/** Opens the election. It closes `openS` seconds later. */
export function aLongElection(provisions: Provisions = { spares: 1 }, openS = 86_400): LongElection {
  const chain = aChain(aGenesis({ validators: 4 }))
  const election = openWithCodes(chain, { provisions }, { closesAt: atSecond(10 + openS) })
  return { chain, vote: { election, credential: ADA, answers: [[1, 0]] } }
}
