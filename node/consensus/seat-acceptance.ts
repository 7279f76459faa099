/**
 * Automatically accepts a seat in the validator set when the other validators have decided to offer one to
 * this node (core/ledger/governance/acceptance.ts). As soon as the node has caught up with the chain, it
 * submits an acceptance transaction. It submits the transaction again after each block, until the transaction
 * is final.
 */
import { toHex } from '../../core/base/index.ts'
import { publicKeyOf } from '../../core/crypto/index.ts'
import { awaitedSeat, encodeTransaction, SETTLED_AHEAD, signTransaction } from '../../core/ledger/index.ts'
import type { EvidenceSubmitterDependencies } from './evidence.ts'

export class SeatAcceptance {
  readonly #networkId: Uint8Array
  readonly #key: Uint8Array
  readonly #publicKey: Uint8Array
  readonly #dependencies: EvidenceSubmitterDependencies
  /** Height of the latest decision for which this node has submitted an acceptance. */
  #lastAcceptedDecision = 0

  constructor(networkId: Uint8Array, key: Uint8Array, dependencies: EvidenceSubmitterDependencies) {
    this.#networkId = networkId
    this.#key = key
    this.#publicKey = publicKeyOf(key)
    this.#dependencies = dependencies
  }

  /**
   * Submits an acceptance if the validators have offered this validator a seat. Call this method only when
   * the node has caught up and could vote.
   */
  submitIfSeatOffered(): void {
    const { chain, mempool, logger, onFailure } = this.#dependencies
    const state = chain.state()
    const validator = this.#publicKey
    const awaited = awaitedSeat(state, validator)
    if (awaited === undefined || awaited.measure.from <= state.head.height + SETTLED_AHEAD) return

    const { decided, measure } = awaited
    const acceptance = signTransaction(this.#networkId, { kind: 'acceptance', validator, decided }, this.#key)
    const isFirstAttempt = this.#lastAcceptedDecision !== decided
    this.#lastAcceptedDecision = decided

    mempool.add(encodeTransaction(acceptance), undefined, true).then(({ code, detail }) => {
      if (code !== 'accepted' && code !== 'known')
        logger.debug('the mempool refuses the acceptance of a seat for now', { code, detail })
      else if (isFirstAttempt)
        logger.info('this validator accepts its seat', { from: measure.from, publicKey: toHex(validator) })
    }, onFailure)
  }
}
