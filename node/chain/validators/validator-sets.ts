/**
 * Looks up the validator set of each height, and this node's index in that set. The validators can decide to
 * change the set from a certain height on (core/ledger/state/amendments.ts). So every lookup takes a
 * height, and a validator is identified by its key, never by its index.
 *
 * A node that rotates its keys has several (`keys/files/key-sets.ts`). It signs each height with the one that has the
 * seat there. So one last-signed record and one WAL guard all of them.
 */

import type { Signed, ValidatorSet } from '../../../consensus/types.ts'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { memoize } from '../../../core/base/memoize.ts'
import { genesisAt, SETTLED_AHEAD, validatorsAt } from '../../../core/ledger/state/amendments.ts'
import type { State } from '../../../core/ledger/state/state.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import { judgeKey } from '../../home/key-standing.ts'
import type { KeyHolder } from '../../keys/key-holder.ts'
import type { CheckpointPin } from '../chain.ts'

export interface OwnSeat {
  readonly index: number
  readonly publicKey: Uint8Array
}

/** Caches one set for each list of keys, so that the same list always gives the same object. */
const setOf = memoize((keys: readonly Uint8Array[]): ValidatorSet => ({ keys }))

export class ValidatorSets {
  readonly #chain: { readonly state: () => State }
  readonly #keyHolder: Pick<KeyHolder, 'listValidatorKeys'> | undefined

  constructor(chain: { readonly state: () => State }, keyHolder?: Pick<KeyHolder, 'listValidatorKeys'>) {
    this.#chain = chain
    this.#keyHolder = keyHolder
  }

  /** This node's public validator keys, the oldest first. An observer has none. */
  get ownKeys(): readonly Uint8Array[] {
    return this.#keyHolder?.listValidatorKeys() ?? []
  }

  /** Our key that has a seat at the next height. If none has, it is our newest key. */
  get currentKey(): Uint8Array | undefined {
    return this.ownSeatAt(this.#chain.state().head.height + 1)?.publicKey ?? this.ownKeys.at(-1)
  }

  /**
   * Lists our keys whose signatures at a height can show a twin or an old disk. A key that has lost its seat shows
   * nothing at later heights. Otherwise its thief could still stop this node.
   */
  listGuardedKeysAt(height: number): readonly Uint8Array[] {
    const state = this.#chain.state()
    const seated = this.ownSeatAt(height)?.publicKey
    return this.ownKeys.filter(
      (key) => key === seated || judgeKey(key, state, state.head.height).is !== 'former',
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
    for (const publicKey of this.ownKeys) {
      const index = this.at(height).keys.findIndex((key) => equalBytes(key, publicKey))
      if (index >= 0) return { index, publicKey }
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
