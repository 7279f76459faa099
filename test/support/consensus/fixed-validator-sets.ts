/** The validator sets of a network whose validators never change, for tests without a chain. */
import { publicKeyOf } from '../../../core/crypto/signatures.ts'
import { genesisState } from '../../../core/ledger/kinds/release.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import { ValidatorSets } from '../../../node/chain/validators/validator-sets.ts'

/**
 * Returns the validator sets as seen by the node with the private key `key`, or by an observer without a key.
 */
export function fixedValidatorSets(genesis: Genesis, key?: Uint8Array): ValidatorSets {
  // With this height, the state is certain about the validator set of every height that tests use.
  const { head, ...state } = genesisState(genesis, new Uint8Array(32))
  const settled = { ...state, head: { ...head, height: Number.MAX_SAFE_INTEGER - 9 } }
  const ownKeys = key === undefined ? [] : [publicKeyOf(key)]
  return new ValidatorSets({ state: () => settled }, { listValidatorKeys: () => ownKeys })
}
