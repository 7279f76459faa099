/**
 * Looks up the validator set of each height, and this node's index in that set. The validators can decide to
 * change the set from a certain height on (core/ledger/state/amendments.ts). So every lookup takes a
 * height, and a validator is identified by its key, never by its index.
 *
 * A node that rotates its keys has several (`keys/files/key-sets.ts`). It signs each height with the one that has the
 * seat there. So one last-signed record and one WAL guard all of them.
 */

import type { Signed, ValidatorSet } from '../../../consensus/index.ts'
import { equalBytes, memoize, toHex } from '../../../core/base/index.ts'
import { createSigner, type Signer } from '../../../core/crypto/index.ts'
import {
  type Genesis,
  genesisAt,
  SETTLED_AHEAD,
  type State,
  validatorsAt,
} from '../../../core/ledger/index.ts'
import { judgeKey } from '../../home/key-standing.ts'
import type { KeySet } from '../../keys/key-set.ts'
import type { CheckpointPin } from '../chain.ts'

export interface OwnKey extends Signer {
  readonly privateKey: Uint8Array
}

export interface OwnSeat {
  readonly index: number
  readonly signer: OwnKey
}

/** Caches one set for each list of keys, so that the same list always gives the same object. */
const setOf = memoize((keys: readonly Uint8Array[]): ValidatorSet => ({ keys }))

export class ValidatorSets {
  readonly #chain: { readonly state: () => State }
  #ownKeys: readonly OwnKey[] = []

  constructor(sets: readonly KeySet[], chain: { readonly state: () => State }) {
    this.#chain = chain
    this.setKeys(sets)
  }

  setKeys(sets: readonly KeySet[]): void {
    this.#ownKeys = sets.flatMap(({ validator: privateKey }) =>
      privateKey === undefined ? [] : { ...createSigner(privateKey), privateKey },
    )
  }

  /** This node's validator keys, the oldest first. An observer has none. */
  get ownKeys(): readonly OwnKey[] {
    return this.#ownKeys
  }

  /** Our key that has a seat at the next height. If none has, it is our newest key. */
  get signer(): OwnKey | undefined {
    return this.ownSeatAt(this.#chain.state().head.height + 1)?.signer ?? this.#ownKeys.at(-1)
  }

  /**
   * Lists our keys whose signatures at a height can show a twin or an old disk. A key that has lost its seat shows
   * nothing at later heights. Otherwise its thief could still stop this node.
   */
  listGuardedKeysAt(height: number): readonly OwnKey[] {
    const state = this.#chain.state()
    const seated = this.ownSeatAt(height)?.signer
    return this.#ownKeys.filter(
      (key) => key === seated || judgeKey(key.publicKey, state, state.head.height).is !== 'former',
    )
  }

  /** Returns the validator set of a height. It may still change unless {@link isSettledAt} is true. */
  at(height: number): ValidatorSet {
    return setOf(validatorsAt(this.#chain.state(), height))
  }

  isSettledAt(height: number): boolean {
    return height <= this.#chain.state().head.height + SETTLED_AHEAD
  }

  ownSeatAt(height: number): OwnSeat | undefined {
    for (const signer of this.#ownKeys) {
      const index = this.at(height).keys.findIndex((key) => equalBytes(key, signer.publicKey))
      if (index >= 0) return { index, signer }
    }
    return undefined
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
