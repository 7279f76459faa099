/**
 * Looks up the validator set of each height, and this node's index in that set. The validators can decide to
 * change the set from a certain height on (core/ledger/state/amendments.ts). So every lookup takes a
 * height, and a validator is identified by its key, never by its index.
 */

import type { Signed, ValidatorSet } from '../../../consensus/index.ts'
import { equalBytes, memoize, toHex } from '../../../core/base/index.ts'
import type { Signer } from '../../../core/crypto/index.ts'
import {
  type Genesis,
  genesisAt,
  SETTLED_AHEAD,
  type State,
  validatorsAt,
} from '../../../core/ledger/index.ts'
import type { CheckpointPin } from '../chain.ts'

export interface OwnSeat {
  readonly index: number
  readonly signer: Signer
}

/** Caches one set for each list of keys, so that the same list always gives the same object. */
const setOf = memoize((keys: readonly Uint8Array[]): ValidatorSet => ({ keys }))

export class ValidatorSets {
  /**
   * Signs with our validator key, even if the key is not in the current set. Undefined if this node has no
   * validator key.
   */
  readonly signer: Signer | undefined
  readonly #chain: { readonly state: () => State }

  constructor(signer: Signer | undefined, chain: { readonly state: () => State }) {
    this.signer = signer
    this.#chain = chain
  }

  /** Returns the validator set of a height. It may still change unless {@link isSettledAt} is true. */
  at(height: number): ValidatorSet {
    return setOf(validatorsAt(this.#chain.state(), height))
  }

  isSettledAt(height: number): boolean {
    return height <= this.#chain.state().head.height + SETTLED_AHEAD
  }

  ownSeatAt(height: number): OwnSeat | undefined {
    const { signer } = this
    if (signer === undefined) return undefined
    const index = this.at(height).keys.findIndex((key) => equalBytes(key, signer.publicKey))
    return index < 0 ? undefined : { index, signer }
  }

  /** Returns the genesis file with the amendments that apply to the next block. */
  currentAmendedGenesis(): Genesis {
    const state = this.#chain.state()
    return genesisAt(state, state.head.height + 1)
  }

  /** Returns the hexadecimal key of the validator that signed a statement. */
  signerKeyOf({ validator, statement }: Pick<Signed, 'validator' | 'statement'>): string | undefined {
    const key = this.at(statement.height).keys[validator]
    return key && toHex(key)
  }
}

export interface ConsensusOptions {
  readonly networkId: Uint8Array
  readonly validatorSets: ValidatorSets
  readonly pin?: CheckpointPin | undefined
}
