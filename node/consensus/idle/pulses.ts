/**
 * Signs and checks pulses. A pulse shows that a validator is alive while there is nothing to vote on, and may
 * ask for blocks. It is not a vote, so it needs no WAL.
 *
 * A pulse counts only at its height, and only if it is newer than its author's last one. So a peer cannot
 * make a dead validator look alive by sending a known pulse again. The receiver's wall clock plays no part.
 */
import { concatAll, RateLimiter, toHex, utf8 } from '../../../core/base/index.ts'
import { SIGNATURE_BYTES, verifySignature } from '../../../core/crypto/index.ts'
import {
  decodePulse,
  encodePulse,
  type PeerName,
  type Pulse,
  type ValidationResult,
} from '../../../network/index.ts'
import type { BlockSync } from '../../block-sync/block-sync.ts'
import type { CommonDependencies } from '../../chain/chain.ts'
import type { Publish } from '../../chain/validators/consensus-message.ts'
import type { ConsensusOptions, OwnSeat } from '../../chain/validators/validator-sets.ts'
import { MAX_PEER_RATE_LIMITERS } from '../../system/limits.ts'
import { MIN_PULSE_GAP_MS, PEER_PULSES_PER_SECOND } from './limits.ts'

export interface PulsesDependencies extends Pick<CommonDependencies, 'clock' | 'chain'> {
  readonly publish: Publish
  readonly sync: Pick<BlockSync, 'notePeerHeight'>
}

const DOMAIN = utf8('psephos/pulse/1'.padEnd(32, '\0'))
const RATE_LIMIT = {
  perSecond: PEER_PULSES_PER_SECOND,
  burst: PEER_PULSES_PER_SECOND,
  keys: MAX_PEER_RATE_LIMITERS,
}

/** Returns the bytes to sign: domain tag, network id, and the pulse with a signature of zeros. */
export function encodePulseForSigning(networkId: Uint8Array, pulse: Omit<Pulse, 'signature'>): Uint8Array {
  return concatAll([DOMAIN, networkId, encodePulse({ ...pulse, signature: new Uint8Array(SIGNATURE_BYTES) })])
}

export class Pulses {
  readonly #options: ConsensusOptions
  readonly #dependencies: PulsesDependencies
  readonly #rateLimiter = new RateLimiter(RATE_LIMIT)
  /** Each validator's last pulse and its arrival on the monotonic clock, by public key in hexadecimal. */
  readonly #lastPulses = new Map<string, Pick<Pulse, 'height' | 'sequence'> & { readonly at: number }>()
  #sequence = 0

  constructor(options: ConsensusOptions, dependencies: PulsesDependencies) {
    this.#options = options
    this.#dependencies = dependencies
  }

  send({ index, signer }: OwnSeat, awakeUntil: number): void {
    const { chain, clock, publish } = this.#dependencies
    // The wall clock makes the number grow across restarts.
    this.#sequence = Math.max(this.#sequence + 1, Math.floor(clock.now()))
    const pulse = { validator: index, height: chain.height(), awakeUntil, sequence: this.#sequence }
    const signature = signer.sign(encodePulseForSigning(this.#options.networkId, pulse))
    publish('pulses', encodePulse({ ...pulse, signature }))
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
    if (height !== chain.height()) return 'ignore'

    const key = validatorSets.at(height + 1).keys[pulse.validator]
    if (key === undefined) return 'reject'
    const author = toHex(key)

    const at = clock.monotonic()
    const last = this.#lastPulses.get(author)
    const isNews = last?.height !== height || (sequence > last.sequence && at - last.at >= MIN_PULSE_GAP_MS)
    if (!(isNews || isUrgent(pulse)) || !this.#rateLimiter.consume(from, 1, at)) return 'ignore'

    if (!verifySignature(encodePulseForSigning(networkId, pulse), pulse.signature, key)) return 'reject'
    this.#lastPulses.set(author, { height, sequence, at })
    return { ...pulse, author }
  }
}
