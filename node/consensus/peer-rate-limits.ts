/**
 * Limits the rate of each peer's consensus messages. A peer that is a validator has a second rate limit for
 * its own votes, so that the messages it forwards for other validators cannot crowd out those votes.
 */

import { decodeMessage } from '../../consensus/message.ts'
import { toHex } from '../../core/base/bytes.ts'
import { RateLimiter } from '../../core/base/rate-limiter.ts'
import { decodeEnvelope } from '../../network/messages/blocks.ts'
import type { PeerName } from '../../network/types.ts'
import { isPeerOfValidator } from '../chain/validators/validator-peers.ts'
import type { ValidatorSets } from '../chain/validators/validator-sets.ts'
import { MAX_PEER_RATE_LIMITERS } from '../system/limits.ts'
import type { Clock } from '../system/time/clock.ts'
import { PEER_MESSAGES_BURST, PEER_MESSAGES_PER_SECOND } from './limits.ts'

const LIMITS = {
  perSecond: PEER_MESSAGES_PER_SECOND,
  burst: PEER_MESSAGES_BURST,
  keys: MAX_PEER_RATE_LIMITERS,
}

/**
 * Returns a function that charges a peer's rate limit for a message. It returns false if the peer has sent too
 * many messages.
 */
export function createPeerRateLimiter(
  validatorSets: Pick<ValidatorSets, 'currentAmendedGenesis' | 'signerKeyOf'>,
  clock: Pick<Clock, 'monotonic'>,
): (from: PeerName, payload: Uint8Array) => boolean {
  const generalLimiter = new RateLimiter(LIMITS)
  const ownVoteLimiter = new RateLimiter(LIMITS)

  /** Whether a message claims to be the sending validator's own vote. The signature is checked later. */
  function isSendersOwnVote(from: PeerName, payload: Uint8Array): boolean {
    const { validators } = validatorSets.currentAmendedGenesis()
    const validatorsAtPeer = validators.filter((validator) => isPeerOfValidator(validator, from))
    if (validatorsAtPeer.length === 0) return false

    const envelope = decodeEnvelope(payload)
    const message = envelope.ok ? decodeMessage(envelope.value.message) : envelope
    if (!message.ok) return false

    const signer = validatorSets.signerKeyOf(message.value.signed)
    return validatorsAtPeer.some(({ publicKey }) => toHex(publicKey) === signer)
  }

  return (from, payload) => {
    const now = clock.monotonic()
    return (
      generalLimiter.consume(from, 1, now) ||
      (isSendersOwnVote(from, payload) && ownVoteLimiter.consume(from, 1, now))
    )
  }
}
