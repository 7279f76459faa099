/**
 * Detects when another process signs with this validator's key (T31).
 *
 * The node saves its last-signed record to disk before it sends a statement. So no statement sent from this
 * home directory is later than the recorded one. Suppose a statement has our valid signature, but is later
 * than the recorded one or contradicts it. Then either another process is using our key, or this home was
 * restored from a backup that is older than the statement. In both cases the validator would equivocate if it
 * continued. Before its first signature it recovers (`safety.ts`), and later it stops.
 *
 * The record reserves a round's commit before it is signed, so it cannot tell whether it was. The WAL can: it has a
 * quorum of prepares before each commit.
 *
 * The node checks every statement that is signed with its key and appears in gossip or in a certificate.
 * Before it signs its first statement, it also asks its peers for the last statement that they have received
 * from this validator. A peer cannot invent a statement, because that would take our signature. A peer can
 * withhold a statement, though, so the node asks all peers.
 *
 * If two nodes start from copies of the same home at the same moment, they may equivocate before they hear
 * from each other. Only an operator can prevent that.
 */

import { MAX_ROUND } from '../../consensus/limits.ts'
import { decodeSigned } from '../../consensus/message.ts'
import { statementBytes } from '../../consensus/statement.ts'
import type { Evidence, Signed, Statement } from '../../consensus/types.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import { verifySignature } from '../../core/crypto/signatures.ts'
import { encodeStatementRequest } from '../../network/messages/blocks.ts'
import { NetworkError } from '../../network/network-error.ts'
import type { PeerName, Transport } from '../../network/types.ts'
import { compareSlots } from '../../storage/last-signed.ts'
import type { SigningSlot } from '../../storage/types.ts'
import { MAX_KNOWN_PEERS } from '../block-sync/limits.ts'
import { PENALTY_BAD_STATEMENT } from '../chain/limits.ts'
import type { ConsensusOptions } from '../chain/validators/validator-sets.ts'
import { createTwinError } from '../home/marks.ts'
import type { KeyHolder } from '../keys/key-holder.ts'
import { signingSlotOf } from '../keys/signing-rules.ts'
import type { NodeError } from '../system/error.ts'
import type { Logger } from '../system/log/logger.ts'

export interface TwinDetectorDependencies {
  readonly keyHolder: Pick<KeyHolder, 'lastSlot' | 'mayHaveSigned'>
  /** Whether this validator votes at the slot's height, and has not been prepared in its round or later [R9]. */
  readonly isUnprepared: (slot: SigningSlot) => boolean
  readonly transport: Transport
  readonly logger: Logger
  /** Begins a recovery because of an unknown statement, and returns whether that was still possible. */
  readonly tryRecoverFrom: (slot: SigningSlot) => boolean
  /** Called with a fatal error. The function must stop the node immediately. */
  readonly onFailure: (error: NodeError) => void
}

/** Stops the node if another process signs with its validator key. Does nothing on a node without a key. */
export class TwinDetector {
  readonly #options: ConsensusOptions
  readonly #dependencies: TwinDetectorDependencies
  readonly #answeredPeers = new LruMap<true>(MAX_KNOWN_PEERS)
  #highestHeard: Statement | undefined

  constructor(options: ConsensusOptions, dependencies: TwinDetectorDependencies) {
    this.#options = options
    this.#dependencies = dependencies
  }

  /**
   * Whether a statement would show that another process uses our key, assuming that its signature is valid.
   */
  isSuspectedTwinStatement(signed: Signed): boolean {
    return this.#hasOurValidatorIndex(signed) && this.#isUnrecorded(signed.statement)
  }

  #hasOurValidatorIndex({ validator, statement }: Signed): boolean {
    return this.#options.validatorSets.ownSeatAt(statement.height)?.index === validator
  }

  /**
   * Given a statement signed with our key, returns true if it cannot have come from this node's home
   * directory.
   */
  #isUnrecorded(statement: Statement): boolean {
    const { keyHolder, isUnprepared } = this.#dependencies
    if (!keyHolder.mayHaveSigned(statement)) return true

    const [slot, last] = [signingSlotOf(statement), keyHolder.lastSlot()]
    return (
      statement.kind === 'commit' &&
      last !== undefined &&
      compareSlots(slot, last) === 0 &&
      isUnprepared(slot)
    )
  }

  get highestOwnVoteHeard(): Statement | undefined {
    return this.#highestHeard
  }

  #checkOwnStatement(statement: Statement): void {
    const slot = signingSlotOf(statement)
    const highest = this.#highestHeard
    if (highest === undefined || compareSlots(slot, signingSlotOf(highest)) > 0)
      this.#highestHeard = statement

    if (this.#isUnrecorded(statement) && !this.#dependencies.tryRecoverFrom(slot)) this.#stopNode(slot)
  }

  /**
   * Stops the node if a verified statement is signed with our key but did not come from this node's home
   * directory.
   */
  checkStatement(signed: Signed): void {
    if (this.#hasOurValidatorIndex(signed)) this.#checkOwnStatement(signed.statement)
  }

  /**
   * Stops the node if the evidence is against this validator. Ignores the evidence if `psephos repair` has
   * already blocked signing at the evidence's height, because that means an operator has dealt with the
   * cause.
   */
  checkOwnEvidence({ first }: Evidence): void {
    if (!this.#hasOurValidatorIndex(first)) return

    const last = this.#dependencies.keyHolder.lastSlot()
    const slot = signingSlotOf(first.statement)
    const isDealtWith = last?.round === MAX_ROUND && last.height >= slot.height
    if (!isDealtWith) this.#stopNode(slot)
  }

  /**
   * Asks a peer for the last statement that it has received from this validator, unless the peer has answered
   * before and `isAgain` is false. Returns whether it has an answer. Gives up when the signal is aborted.
   */
  async fetchOwnLastVote(peer: PeerName, signal: AbortSignal, isAgain = false): Promise<boolean> {
    const { transport, logger } = this.#dependencies
    if (this.#answeredPeers.has(peer) && !isAgain) return true

    try {
      // An old disk does not know which of its keys has signed last.
      for (const validator of this.#options.validatorSets.ownKeys) {
        const request = encodeStatementRequest({ validator })
        for await (const chunk of transport.request(peer, 'statement', request, signal)) {
          if (!this.checkEncodedStatement(chunk))
            transport.penalise(peer, PENALTY_BAD_STATEMENT, 'a false statement of ours')
        }
      }
      this.#answeredPeers.set(peer, true)
      return true
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error
      logger.debug('a peer did not tell our last vote', { peer, code: error.code })
      return false
    }
  }

  /**
   * Judges a statement if one of our keys signed it, and returns whether it did. Does not check the validator index,
   * because this node may not know the validator set of that height yet.
   */
  checkEncodedStatement(bytes: Uint8Array): boolean {
    const { networkId, validatorSets } = this.#options
    const signed = decodeSigned(bytes)
    if (!signed.ok) return false

    const { statement, signature } = signed.value
    const message = statementBytes(networkId, statement)
    const key = validatorSets.ownKeys.find((publicKey) => verifySignature(message, signature, publicKey))
    if (key === undefined) return false
    if (validatorSets.listGuardedKeysAt(statement.height).includes(key)) this.#checkOwnStatement(statement)
    return true
  }

  #stopNode(slot: SigningSlot): void {
    const { logger, keyHolder, onFailure } = this.#dependencies
    const last = keyHolder.lastSlot()
    const fields = {
      height: slot.height,
      heard: describeSigningSlot(slot),
      recorded: describeSigningSlot(last),
    }
    logger.error('another process signs with the key of this validator', fields)

    const heard = `the key of this validator has signed ${describeSigningSlot(slot)}`
    onFailure(createTwinError(`${heard}, and the last that this home signed is ${describeSigningSlot(last)}`))
  }
}

function describeSigningSlot(slot: SigningSlot | undefined): string {
  return slot === undefined ? 'nothing' : `height ${slot.height}, round ${slot.round}, step ${slot.step}`
}
