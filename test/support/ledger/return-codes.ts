/** Builds elections with return codes on a chain. Two of three trustees can decrypt. */
import { utf8 } from '../../../core/base/bytes.ts'
import { deriveScalar } from '../../../core/crypto/hash.ts'
import type { Provisions } from '../../../core/election/rules/provisions.ts'
import type { RollEntry } from '../../../core/election/types.ts'
import { returnKeyBody } from '../../../core/ledger/drafts/return-key.ts'
import type { AccompaniedDraft } from '../../../core/ledger/record/companion.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import type { Transaction, TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { playTo } from './ceremony-stage.ts'
import { aVote, frozenWith } from './changes.ts'
import { aDraftWith } from './companions.ts'
import {
  aChain,
  aDecryption,
  aPreparation,
  aStrike,
  closeElection,
  extend,
  keyOf,
  recordOf,
  seededRandom,
  signed,
  type TestChain,
  thresholdTrustees,
} from './ledger-builders.ts'

/** The printer's secret in all test elections. */
export const RETURN_SECRET: bigint = deriveScalar(utf8('printer'), 'test')

export function aDraftWithReturnCodes(
  changes: Partial<ElectionDraft> = {},
  provisions: Provisions = {},
): AccompaniedDraft {
  return aDraftWith(
    { provisions: { ...provisions, oneBallot: true, returnCodes: true } },
    { ...thresholdTrustees(3, 2), ...changes },
  )
}

type Key = TransactionOf<'returnKey'>['key']

/** Creates the printer's key for an election whose ceremony is done. */
export function aReturnKey(chain: TestChain, uuid: string, seed = 'return key'): Key {
  const election = { record: recordOf(chain, uuid), ceremony: electionCeremony(chain.state, uuid)! }
  return returnKeyBody(chain.networkId, election, RETURN_SECRET, seededRandom(seed)).key
}

export function returnKeyBy(
  { networkId }: TestChain,
  uuid: string,
  key: Key,
  name = 'registrar 1',
): Transaction {
  return signed(networkId, { kind: 'returnKey', uuid, registrar: keyOf(name), key }, name)
}

/** Drafts an election, and adds all that it needs to open. */
export function keyedElection(chain: TestChain, draft: AccompaniedDraft, roll: readonly RollEntry[]): void {
  const steps = aPreparation(chain.networkId, draft, roll)
  extend(chain, [steps.draft, ...steps.chunks, ...steps.signatures])
  playTo({ chain, draft }, 'done')
  extend(chain, [returnKeyBy(chain, draft.uuid, aReturnKey(chain, draft.uuid))])
}

/** Holds an election that ends with one Yes and one No. A third voter votes Yes, and then on paper. */
export function aCountedElectionWithReturnCodes(): { readonly chain: TestChain; readonly uuid: string } {
  const [chain, draft] = [aChain(), aDraftWithReturnCodes()]
  const uuid = frozenWith(chain, draft)
  extend(chain, [returnKeyBy(chain, uuid, aReturnKey(chain, uuid))])
  extend(chain, [], draft.opensAt)
  extend(chain, [aVote(chain, uuid, 0), aVote(chain, uuid, 1, 'No'), aVote(chain, uuid, 2)])
  extend(chain, [aStrike(chain, uuid, 'registrar 1', [2]), aStrike(chain, uuid, 'registrar 2', [2])])
  closeElection(chain, uuid)
  for (const name of ['trustee 1', 'trustee 3']) extend(chain, [aDecryption(chain, uuid, name)])
  return { chain, uuid }
}
