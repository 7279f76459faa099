/**
 * Signs and checks pulses. A pulse shows that a validator is alive although it has not voted, and may ask for
 * blocks. A *farewell* is the last pulse of a validator that stops. A pulse is not a vote, so it needs no WAL.
 *
 * A pulse counts only near its height, and only if it is newer than its author's last one. So a peer cannot
 * make a dead validator look alive, or a running one look stopped, by sending a known pulse again. The receiver's
 * wall clock plays no part.
 */

import { toHex } from '../../../core/base/bytes.ts'
import { RateLimiter } from '../../../core/base/rate-limiter.ts'
import { verifySignature } from '../../../core/crypto/signatures.ts'
import { decodePulse, encodePulse, type Pulse } from '../../../network/messages/pulse.ts'
import type { PeerName, ValidationResult } from '../../../network/types.ts'
import type { BlockSync } from '../../block-sync/block-sync.ts'
import type { CommonDependencies } from '../../chain/chain.ts'
import type { Publish } from '../../chain/validators/consensus-message.ts'
import type { ConsensusOptions, OwnSeat } from '../../chain/validators/validator-sets.ts'
import type { KeyHolder } from '../../keys/key-holder.ts'
import { encodePulseForSigning } from '../../keys/signing-rules.ts'
import { MAX_PEER_RATE_LIMITERS } from '../../system/limits.ts'
import { MAX_LIFE_LAG_BLOCKS } from '../limits.ts'
import { MAX_UNSENT_PULSES, MIN_PULSE_GAP_MS, PEER_PULSES_PER_SECOND } from './limits.ts'

export interface PulsesDependencies extends Pick<CommonDependencies, 'clock' | 'chain' | 'onFailure'> {
  readonly keyHolder: Pick<KeyHolder, 'signPulse'>
  readonly publish: Publish
  readonly sync: Pick<BlockSync, 'notePeerHeight'>
}

/** The `awakeUntil` of a farewell. A running validator has always asked for some block. */
export const FAREWELL = 0

/** A validator's last pulse. `at` is its arrival on the monotonic clock. */
export interface LastPulse extends Pick<Pulse, 'height' | 'sequence'> {
  readonly isFarewell: boolean
  readonly at: number
}

const RATE_LIMIT = {
  perSecond: PEER_PULSES_PER_SECOND,
  burst: PEER_PULSES_PER_SECOND,
  keys: MAX_PEER_RATE_LIMITERS,
}

export class Pulses {
  readonly #options: ConsensusOptions
  readonly #dependencies: PulsesDependencies
  readonly #rateLimiter = new RateLimiter(RATE_LIMIT)
  /** By public key in hexadecimal. */
  readonly #lastPulses = new Map<string, LastPulse>()
  #sequence = 0
  #unsent = 0
  #lastSending: Promise<void> = Promise.resolve()
  #hasLeft = false

  constructor(options: ConsensusOptions, dependencies: PulsesDependencies) {
    this.#options = options
    this.#dependencies = dependencies
  }

  lastOf(publicKey: string): LastPulse | undefined {
    return this.#lastPulses.get(publicKey)
  }

  /**
   * Sends a pulse after all earlier ones, if `maySend` still holds when its signature has come. Drops it after a
   * farewell, or if too many wait for the key holder. Never rejects.
   */
  async send({ index, publicKey }: OwnSeat, awakeUntil: number, maySend: () => boolean): Promise<void> {
    const { chain, clock, keyHolder, publish, onFailure } = this.#dependencies
    if (this.#hasLeft || this.#unsent >= MAX_UNSENT_PULSES) return

    // The wall clock makes the number grow across restarts.
    this.#sequence = Math.max(this.#sequence + 1, Math.floor(clock.now()))
    const pulse = { validator: index, height: chain.height(), awakeUntil, sequence: this.#sequence }
    this.#unsent += 1
    this.#lastSending = Promise.all([keyHolder.signPulse(publicKey, pulse), this.#lastSending])
      .then(([signature]) => {
        this.#unsent -= 1
        if (signature.ok && maySend())
          publish('pulses', encodePulse({ ...pulse, signature: signature.value }))
      })
      .catch(onFailure)
    return this.#lastSending
  }

  sendFarewell(seat: OwnSeat, maySend: () => boolean): Promise<void> {
    const sending = this.send(seat, FAREWELL, maySend)
    this.#hasLeft = true
    return sending
  }

  /** Returns a new, authentic pulse with its author's key. An urgent pulse may follow another at once. */
  decodeAndVerify(
    from: PeerName,
    payload: Uint8Array,
    isUrgent: (pulse: Pulse) => boolean,
  ): (Pulse & { readonly author: string }) | Exclude<ValidationResult, 'accept'> {
    const { chain, clock } = this.#dependencies
    const { networkId, validatorSets } = this.#options
    const decoded = decodePulse(payload)
    if (!decoded.ok) return 'reject'

    const pulse = decoded.value
    const { height, sequence } = pulse
    this.#dependencies.sync.notePeerHeight(from, height)
    if (height < chain.height() - MAX_LIFE_LAG_BLOCKS || !validatorSets.isSettledAt(height + 1))
      return 'ignore'

    const key = validatorSets.at(height + 1).keys[pulse.validator]
    if (key === undefined) return 'reject'
    const author = toHex(key)

    const next = { height, sequence, isFarewell: pulse.awakeUntil === FAREWELL, at: clock.monotonic() }
    const isWanted = isNewPulse(next, this.#lastPulses.get(author), chain.height()) || isUrgent(pulse)
    if (!isWanted || !this.#rateLimiter.consume(from, 1, next.at)) return 'ignore'

    if (!verifySignature(encodePulseForSigning(networkId, pulse), pulse.signature, key)) return 'reject'
    this.#lastPulses.set(author, next)
    return { ...pulse, author }
  }
}

/** A validator that is stuck below `head` repeats its pulse, but must not count as alive for that. */
function isNewPulse(next: LastPulse, last: LastPulse | undefined, head: number): boolean {
  if (last === undefined || next.height !== last.height) return next.height > (last?.height ?? -1)
  const isDue = next.height >= head && next.at - last.at >= MIN_PULSE_GAP_MS
  return next.sequence > last.sequence && (isDue || (next.isFarewell && !last.isFarewell))
}
