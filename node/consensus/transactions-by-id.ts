/**
 * Asks a peer for transactions by their ids. With the `offered` protocol, it sends each ballot with its
 * *accelerator*: extra data that makes verification several times faster.
 */
import {
  decodeTransactionBatch,
  encodeIds,
  type OfferedTransaction,
} from '../../network/messages/transactions.ts'
import { NetworkError } from '../../network/network-error.ts'
import type { PeerName, Transport } from '../../network/types.ts'

/** Yields the transactions that the peer sends, without checking them. Throws a `NetworkError` on failure. */
export async function* fetchTransactions(
  transport: Transport,
  peer: PeerName,
  ids: readonly Uint8Array[],
  signal: AbortSignal,
): AsyncGenerator<OfferedTransaction> {
  const request = encodeIds(ids)
  try {
    for await (const chunk of transport.request(peer, 'offered', request, signal)) {
      const batch = decodeTransactionBatch(chunk)
      if (!batch.ok) return
      yield* batch.value
    }
  } catch (error) {
    if (!(error instanceof NetworkError) || error.code !== 'refused') throw error
    // A peer that is too busy for one protocol can still serve the other.
    for await (const bytes of transport.request(peer, 'transactions', request, signal)) yield { bytes }
  }
}
