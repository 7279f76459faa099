/**
 * Finds a second process with this validator's key, even while the network rests and nobody votes.
 *
 * Twins share a peer id, and a node sends its requests for that id over the oldest connection. So a starting
 * node asks each peer to pass a `reached` request on to the starting node's own id. It never answers the nonce of
 * that request itself. A signature of its key over the nonce therefore proves that a twin runs now, and no peer
 * can forge or replay it.
 *
 * Remaining risks: a peer of an earlier release passes nothing on, and a twin that is catching up does not answer.
 */
import { decodeCertificate } from '../../consensus/certificate.ts'
import { NONCE_BYTES, reachedBytes } from '../../consensus/height-attestation.ts'
import { equalBytes } from '../../core/base/bytes.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import type { Random } from '../../core/crypto/random.ts'
import { verifySignature } from '../../core/crypto/signatures.ts'
import { decodeReached, decodeRelayed, encodeAroundRequest } from '../../network/messages/blocks.ts'
import { NetworkError } from '../../network/network-error.ts'
import type { PeerName, Transport } from '../../network/types.ts'
import { MAX_KNOWN_PEERS } from '../block-sync/limits.ts'
import type { ConsensusOptions } from '../chain/validators/validator-sets.ts'

interface Dependencies {
  readonly transport: Transport
  readonly random: Random
}

export class TwinProbe {
  readonly #options: ConsensusOptions
  readonly #dependencies: Dependencies
  readonly #asked = new LruMap<true>(MAX_KNOWN_PEERS)
  #nonce: Uint8Array | undefined

  constructor(options: ConsensusOptions, dependencies: Dependencies) {
    this.#options = options
    this.#dependencies = dependencies
  }

  /** Whether this node must leave a `reached` request unanswered, because it comes from its own probe. */
  isOwnNonce(nonce: Uint8Array): boolean {
    return this.#nonce !== undefined && equalBytes(nonce, this.#nonce)
  }

  /** Returns whether a twin answers through this peer. Asks each peer until it has answered or refused. */
  async findTwinThrough(peer: PeerName, signal: AbortSignal): Promise<boolean> {
    const { transport, random } = this.#dependencies
    const validator = this.#options.validatorSets.currentKey
    if (validator === undefined || this.#asked.has(peer)) return false
    this.#asked.set(peer, true)
    this.#nonce ??= random(NONCE_BYTES)

    const nonce = this.#nonce
    const request = encodeAroundRequest({ nonce, validator, hops: 0 })
    try {
      for await (const chunk of transport.request(peer, 'around', request, signal))
        return this.#isSignedByTwin(nonce, chunk)
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error
      if (error.code !== 'refused') this.#asked.delete(peer)
    }
    return false
  }

  #isSignedByTwin(nonce: Uint8Array, chunk: Uint8Array): boolean {
    const relayed = decodeRelayed(chunk)
    const answer = relayed.ok ? decodeReached(relayed.value.reached) : undefined
    if (!answer?.ok) return false

    // A twin without blocks sends no certificate.
    const certificate = decodeCertificate(answer.value.certificate)
    const bytes = reachedBytes(this.#options.networkId, nonce, certificate.ok ? certificate.value.height : 0)
    // The answer names its own height, so only the keys that have not lost their seats count.
    return this.#options.validatorSets
      .listGuardedKeysAt(Number.POSITIVE_INFINITY)
      .some((publicKey) => verifySignature(bytes, answer.value.signature, publicKey))
  }
}
