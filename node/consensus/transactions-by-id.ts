/**
 * Asks peers for transactions by their ids. With the `offered` protocol, peers send each ballot with its
 * *accelerator*: extra data that makes verification several times faster. Nodes that run release 0.4.0 do not
 * support that protocol, so they are asked for the transactions without accelerators.
 */
import { LruMap } from '../../core/base/index.ts'
import {
  decodeTransactionBatch,
  encodeIds,
  NetworkError,
  type OfferedTransaction,
  type PeerName,
  type Transport,
} from '../../network/index.ts'
import { MAX_KNOWN_PEERS } from '../block-sync/limits.ts'
import type { Clock } from '../system/time/clock.ts'
import { OLDER_PEER_MS } from './limits.ts'

export class TransactionsById {
  readonly #transport: Transport
  readonly #clock: Clock
  /**
   * For each peer that is assumed to run an older release, the time on the monotonic clock at which that
   * assumption expires.
   */
  readonly #olderUntil = new LruMap<number>(MAX_KNOWN_PEERS)

  constructor({ transport, clock }: { readonly transport: Transport; readonly clock: Clock }) {
    this.#transport = transport
    this.#clock = clock
  }

  /**
   * Yields the transactions that the peer sends, without checking them. Throws a `NetworkError` on failure.
   */
  async *fetch(
    peer: PeerName,
    ids: readonly Uint8Array[],
    signal: AbortSignal,
  ): AsyncGenerator<OfferedTransaction> {
    const request = encodeIds(ids)
    if ((this.#olderUntil.get(peer) ?? 0) <= this.#clock.monotonic()) {
      try {
        for await (const chunk of this.#transport.request(peer, 'offered', request, signal)) {
          const batch = decodeTransactionBatch(chunk)
          if (!batch.ok) return
          yield* batch.value
        }
        return
      } catch (error) {
        if (!(error instanceof NetworkError) || error.code !== 'refused') throw error
        // Assume that the peer runs an older release only if it lacks the protocol. If it refused for a
        // different reason, such as "busy", only this one request falls back to the older protocol.
        if (error.why === 'unsupported') this.#olderUntil.set(peer, this.#clock.monotonic() + OLDER_PEER_MS)
      }
    }

    for await (const bytes of this.#transport.request(peer, 'transactions', request, signal)) yield { bytes }
  }
}
