/**
 * Automatically accepts a seat in the validator set when the other validators have decided to offer one to
 * this node (core/ledger/governance/acceptance.ts). As soon as the node has caught up with the chain, it
 * submits an acceptance transaction. It submits the transaction again after each block, until the transaction
 * is final.
 */
import { equalBytes, toHex } from '../../core/base/index.ts'
import { awaitedSeat, encodeTransaction, SETTLED_AHEAD, signTransaction } from '../../core/ledger/index.ts'
import type { ConsensusOptions, OwnKey } from '../chain/validators/validator-sets.ts'
import type { EvidenceSubmitterDependencies } from './evidence.ts'

export class SeatAcceptance {
  readonly #options: ConsensusOptions
  readonly #dependencies: EvidenceSubmitterDependencies
  /** Height of the latest decision for which this node has submitted an acceptance. */
  #lastAcceptedDecision = 0

  constructor(options: ConsensusOptions, dependencies: EvidenceSubmitterDependencies) {
    this.#options = options
    this.#dependencies = dependencies
  }

  /**
   * Submits an acceptance if the validators have offered this validator a seat. Call this method only when
   * the node has caught up and could vote.
   */
  submitIfSeatOffered(): void {
    for (const key of this.#options.validatorSets.ownKeys) this.#submitFor(key)
  }

  #submitFor({ publicKey: validator, privateKey }: OwnKey): void {
    const { networkId, validatorSets } = this.#options
    const { chain, mempool, logger, onFailure } = this.#dependencies
    const state = chain.state()
    const awaited = awaitedSeat(state, validator)
    if (awaited === undefined || awaited.measure.from <= state.head.height + SETTLED_AHEAD) return

    const { decided, measure } = awaited
    // A node signs for one seat only, so a second seat would be silent.
    const held = validatorSets.ownSeatAt(measure.from)?.signer.publicKey
    const changes = measure.kind === 'offices' ? measure.changes : []
    if (held && !changes.some(({ leaving }) => leaving && equalBytes(leaving, held))) return

    const acceptance = signTransaction(networkId, { kind: 'acceptance', validator, decided }, privateKey)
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
