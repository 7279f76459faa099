/**
 * Automatically accepts a seat in the validator set when the other validators have decided to offer one to
 * this node (core/ledger/governance/acceptance.ts). As soon as the node has caught up with the chain, it
 * submits an acceptance transaction. It submits the transaction again after each block, until the transaction
 * is final.
 */
import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { awaitedSeat, SETTLED_AHEAD } from '../../core/ledger/state/amendments.ts'
import { encodeTransaction } from '../../core/ledger/transactions/transaction-ssz.ts'
import type { ConsensusOptions } from '../chain/validators/validator-sets.ts'
import type { KeyHolder } from '../keys/key-holder.ts'
import type { EvidenceSubmitterDependencies } from './evidence.ts'

interface Dependencies extends EvidenceSubmitterDependencies {
  readonly keyHolder: Pick<KeyHolder, 'signAcceptance'>
}

/**
 * Returns a function that submits an acceptance if the validators have offered this validator a seat. It does
 * nothing unless `mayAct` says that the node has caught up and could vote.
 */
export function createSeatAcceptor(
  { validatorSets }: ConsensusOptions,
  { chain, mempool, keyHolder, logger, onFailure }: Dependencies,
  mayAct: () => boolean,
): () => void {
  /** Height of the latest decision for which this node has submitted an acceptance. */
  let lastAcceptedDecision = 0
  /** Whether the key holder has yet to answer. A slow one then gets no further request with each block. */
  let isSigning = false

  async function submitFor(validator: Uint8Array): Promise<void> {
    const state = chain.state()
    const awaited = awaitedSeat(state, validator)
    if (awaited === undefined || awaited.measure.from <= state.head.height + SETTLED_AHEAD) return

    const { decided, measure } = awaited
    // A node signs for one seat only, so a second seat would be silent.
    const held = validatorSets.ownSeatAt(measure.from)?.publicKey
    const changes = measure.kind === 'offices' ? measure.changes : []
    if (held && !changes.some(({ leaving }) => leaving && equalBytes(leaving, held))) return

    const acceptance = await keyHolder.signAcceptance(validator, { decided })
    if (!acceptance.ok || !mayAct()) return

    const isFirstAttempt = lastAcceptedDecision !== decided
    lastAcceptedDecision = decided

    mempool.add(encodeTransaction(acceptance.value), undefined, true).then(({ code, detail }) => {
      if (code !== 'accepted' && code !== 'known')
        logger.debug('the mempool refuses the acceptance of a seat for now', { code, detail })
      else if (isFirstAttempt)
        logger.info('this validator accepts its seat', { from: measure.from, publicKey: toHex(validator) })
    }, onFailure)
  }

  return () => {
    if (isSigning || !mayAct()) return
    isSigning = true
    Promise.all(validatorSets.ownKeys.map(submitFor)).then(() => {
      isSigning = false
    }, onFailure)
  }
}
