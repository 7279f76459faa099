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

/**
 * Returns a function that submits an acceptance if the validators have offered this validator a seat. Call it
 * only when the node has caught up and could vote.
 */
export function createSeatAcceptor(
  { networkId, validatorSets }: ConsensusOptions,
  { chain, mempool, logger, onFailure }: EvidenceSubmitterDependencies,
): () => void {
  /** Height of the latest decision for which this node has submitted an acceptance. */
  let lastAcceptedDecision = 0

  function submitFor({ publicKey: validator, privateKey }: OwnKey): void {
    const state = chain.state()
    const awaited = awaitedSeat(state, validator)
    if (awaited === undefined || awaited.measure.from <= state.head.height + SETTLED_AHEAD) return

    const { decided, measure } = awaited
    // A node signs for one seat only, so a second seat would be silent.
    const held = validatorSets.ownSeatAt(measure.from)?.signer.publicKey
    const changes = measure.kind === 'offices' ? measure.changes : []
    if (held && !changes.some(({ leaving }) => leaving && equalBytes(leaving, held))) return

    const acceptance = signTransaction(networkId, { kind: 'acceptance', validator, decided }, privateKey)
    const isFirstAttempt = lastAcceptedDecision !== decided
    lastAcceptedDecision = decided

    mempool.add(encodeTransaction(acceptance), undefined, true).then(({ code, detail }) => {
      if (code !== 'accepted' && code !== 'known')
        logger.debug('the mempool refuses the acceptance of a seat for now', { code, detail })
      else if (isFirstAttempt)
        logger.info('this validator accepts its seat', { from: measure.from, publicKey: toHex(validator) })
    }, onFailure)
  }

  return () => validatorSets.ownKeys.forEach(submitFor)
}
