/**
 * Determines where a validator may vote again if it does not know what it has signed, as after a restore. Until
 * then, its WAL and last-signed record (the "guards") are locked (`restored-home.ts`).
 *
 * **By proof.** A quorum of the other validators have reported their heights, and H is the highest. The
 * validator then signs nothing up to H + 2, which covers all that the old home signed:
 *
 * - Let s be the last height at which the old home signed. By then, a quorum had committed to block s - 1.
 *   Each honest member of that quorum had first stored that height durably in its last-signed record.
 * - A validator reports its height only while its last-signed record is at most one height above its last
 *   block (`mayReportHeight`). So each of those validators reports s - 2 or more, or does not answer.
 * - Any quorum of the others includes one of them [R1], so H is at least s - 2. Each answer has a certificate,
 *   so no validator can claim a height that the chain has not reached.
 * - The validator set may have changed since height s. If this node knows of the change, its own chain has
 *   passed s, and its own height counts, too. It ignores a height whose validator set it does not know yet.
 *
 * The validator also stays silent at H + 3. Any statement of its key there comes from the old home, which
 * therefore still runs, and stops this node (`./twin-detection.ts`).
 *
 * **By consent.** If the others are no quorum, no block comes and no proof exists. The operators then compare
 * their last block H, and confirm it one after another (`../home/consent.ts`). A confirmed validator votes at H + 1,
 * after the last round in which a peer has heard it. No height gets a second final block if:
 *
 * - A1: no block after H was ever final,
 * - A2: no old machine of a restored validator runs, and
 * - A3: every other validator is connected and has a right clock, unless it is lost for good.
 *
 * By A1, the old homes signed nothing after H + 1. Their votes at H + 1 could still complete a quorum in a
 * node that has kept them. By A3, such a node shows them, and takes part in the new rounds.
 *
 * A1 fails unnoticed if the lost machines finalised H + 1 in their last moment. That block still wins if one
 * of its signers runs with its disk. A confirmed validator reports its height, and the proof goes before the
 * consent. So only as many vote at H + 1 as make exactly a quorum, and every decision needs that signer, which
 * names the block in its round changes [R6]. This assumes that it is honest, that a relay hides nothing, and
 * that no validator is confirmed during its silence after a proof.
 *
 * Of two validators, every quorum has both. So one answer replaces the consent there.
 */

import { decodeCertificate, verifyCertificate } from '../../consensus/certificate.ts'
import { NONCE_BYTES, verifyReached } from '../../consensus/height-attestation.ts'
import { MAX_ROUND } from '../../consensus/limits.ts'
import { quorum } from '../../consensus/quorum.ts'
import { assert } from '../../core/base/assert.ts'
import { toHex } from '../../core/base/bytes.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import type { Random } from '../../core/crypto/random.ts'
import { MAX_RELAY_HOPS } from '../../network/limits.ts'
import {
  decodeReached,
  decodeRelayed,
  encodeAroundRequest,
  encodeReachedRequest,
} from '../../network/messages/blocks.ts'
import { NetworkError } from '../../network/network-error.ts'
import type { PeerName, Transport } from '../../network/types.ts'
import type { SigningSlot } from '../../storage/types.ts'
import { MAX_KNOWN_PEERS } from '../block-sync/limits.ts'
import { PENALTY_BAD_STATEMENT } from '../chain/limits.ts'
import type { ConsensusOptions } from '../chain/validators/validator-sets.ts'
import type { Logger } from '../system/log/logger.ts'
import { planSkippedHeight, type VotingStart } from './restored-home.ts'
import { createSigningBarrier } from './signed-slots.ts'

/** Whether the others of n validators are a quorum without this one. */
export function canOthersFormQuorum(n: number): boolean {
  return n - 1 >= quorum(n)
}

/** Returns the start at the height after a block, above the rounds of the slots that are known to be signed. */
export function planVotingAfterBlock(block: number, signed: readonly SigningSlot[]): VotingStart {
  const height = block + 1
  const rounds = signed.flatMap((slot) =>
    slot.height === height && slot.round < MAX_ROUND ? slot.round : [],
  )
  if (rounds.length === 0) return { recorded: createSigningBarrier(block), height, isSilent: false }

  // The validator may have signed further statements in the last round, which no peer has received.
  const slot = { height, round: Math.max(...rounds) + 1, step: 0 }
  return { recorded: { slot, hash: new Uint8Array(32) }, height, isSilent: false }
}

/** Returns the start that needs no consent, if there is one. */
export function planVotingAfterProof(node: {
  readonly height: number
  readonly signed: readonly SigningSlot[]
  readonly others: readonly { readonly height: number | undefined }[]
}): VotingStart | undefined {
  const n = node.others.length + 1
  const heights = node.others.flatMap(({ height }) => height ?? [])
  const highest = Math.max(node.height, ...heights)
  if (heights.length >= quorum(n)) return planSkippedHeight(createSigningBarrier(highest + 2))

  const isEnough = n === 2 && heights.length === 1
  const isAhead = node.signed.some(({ height, round }) => height + Number(round === MAX_ROUND) > highest + 1)
  return isEnough && !isAhead ? planVotingAfterBlock(highest, node.signed) : undefined
}

interface Dependencies {
  readonly transport: Transport
  readonly random: Random
  readonly logger: Logger
  /** Called with this key's last statement at a validator that was asked through a relay. */
  readonly onOwnVote: (bytes: Uint8Array) => void
}

/** Asks the other validators for their heights. */
export class SigningRecovery {
  readonly #options: Pick<ConsensusOptions, 'networkId' | 'validatorSets'>
  readonly #dependencies: Dependencies
  /** The highest height that each validator has reported, by the validator's public key in hexadecimal. */
  readonly #heights = new Map<string, number>()
  readonly #asked = new LruMap<true>(MAX_KNOWN_PEERS)

  constructor(options: Pick<ConsensusOptions, 'networkId' | 'validatorSets'>, dependencies: Dependencies) {
    this.#options = options
    this.#dependencies = dependencies
  }

  heightOf(publicKey: Uint8Array): number | undefined {
    return this.#heights.get(toHex(publicKey))
  }

  async fetchPeerHeight(peer: PeerName, signal: AbortSignal): Promise<void> {
    const { transport, random, logger } = this.#dependencies
    const nonce = random(NONCE_BYTES)
    try {
      for await (const chunk of transport.request(peer, 'reached', encodeReachedRequest({ nonce }), signal)) {
        if (!this.#verifyAndRecordHeight(chunk, nonce))
          transport.penalise(peer, PENALTY_BAD_STATEMENT, 'a false height')
      }

      const { validators } = this.#options.validatorSets.currentAmendedGenesis()
      const answered = validators.filter(({ publicKey }) => this.heightOf(publicKey) !== undefined)
      if (this.#asked.has(peer) && answered.length < quorum(validators.length))
        await this.#fetchHeightsThroughRelay(peer, nonce, signal)
      this.#asked.set(peer, true)
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error
      logger.debug('a peer did not tell its height', { peer, code: error.code })
    }
  }

  /** Asks through a peer for validators that this node cannot reach. A false answer may not be its fault. */
  async #fetchHeightsThroughRelay(peer: PeerName, nonce: Uint8Array, signal: AbortSignal): Promise<void> {
    const { transport, onOwnVote } = this.#dependencies
    const validator = this.#options.validatorSets.currentKey
    assert(validator !== undefined, 'only a validator recovers')
    const request = encodeAroundRequest({ nonce, validator, hops: MAX_RELAY_HOPS })

    for await (const chunk of transport.request(peer, 'around', request, signal)) {
      await transport.takeTurn?.(peer, 'answers', signal)
      const relayed = decodeRelayed(chunk)
      if (relayed.ok && this.#verifyAndRecordHeight(relayed.value.reached, nonce))
        onOwnVote(relayed.value.statement)
    }
  }

  #verifyAndRecordHeight(bytes: Uint8Array, nonce: Uint8Array): boolean {
    const { networkId, validatorSets } = this.#options
    const answer = decodeReached(bytes)
    if (!answer.ok) return false

    const { validator, signature, certificate: encoded } = answer.value
    const certificate = encoded.length === 0 ? undefined : decodeCertificate(encoded)
    if (certificate?.ok === false) return false

    // An answer without a certificate means that the validator has no blocks yet.
    const height = certificate?.value.height ?? 0
    // Ignore the answer for now if this node does not know the validators of that height yet. The peer is
    // asked again after the blocks below that height have arrived.
    if (!validatorSets.isSettledAt(height + 1)) return true

    if (
      certificate !== undefined &&
      !verifyCertificate(certificate.value, validatorSets.at(height), networkId).ok
    )
      return false

    const validators = validatorSets.at(height + 1)
    if (validatorSets.ownSeatAt(height + 1)?.index === validator) return false
    if (!verifyReached({ validator, height, signature }, nonce, validators, networkId)) return false

    const publicKey = validators.keys[validator]
    assert(publicKey !== undefined, 'a verified answer is of a known validator')
    const key = toHex(publicKey)
    this.#heights.set(key, Math.max(height, this.#heights.get(key) ?? 0))
    return true
  }
}
