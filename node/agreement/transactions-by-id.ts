/**
 * Asks peers for transactions by their ids. Peers send ballots together with their accelerators, which make
 * them several times as fast to verify. Nodes of release 0.4.0 do not know that protocol and are asked for
 * the transactions alone.
 */
import { RecentMap } from '../../core/base/index.ts'
import {
  decodeTransactionBatch,
  encodeIds,
  NetworkError,
  type OfferedTransaction,
  type PeerName,
  type Transport,
} from '../../network/index.ts'
import type { Clock } from '../clock.ts'
import { MAX_KNOWN_PEERS } from '../sync/limits.ts'
import { OLDER_PEER_MS } from './limits.ts'

export class TransactionsById {
  readonly #transport: Transport
  readonly #clock: Clock
  /** Until when each peer is treated as an older release, by the monotonic clock. */
  readonly #olderUntil = new RecentMap<number>(MAX_KNOWN_PEERS)

  constructor({ transport, clock }: { readonly transport: Transport; readonly clock: Clock }) {
    this.#transport = transport
    this.#clock = clock
  }

  /** Yields the peer's transactions, unchecked. Throws NetworkErrors. */
  async *ask(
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
        // After any other refusal, such as "busy", only this request takes the older protocol.
        if (error.message.endsWith('does not speak this protocol'))
          this.#olderUntil.set(peer, this.#clock.monotonic() + OLDER_PEER_MS)
      }
    }
    for await (const bytes of this.#transport.request(peer, 'transactions', request, signal)) yield { bytes }
  }
}
