/** Requests pieces of a state from a peer. */
import { encodeSnapshotRequest, type SnapshotRequest } from '../../core/ledger/snapshot/request.ts'
import { encodePiecesRequest } from '../../network/messages/snapshot.ts'
import { NetworkError } from '../../network/network-error.ts'
import type { PeerName, Protocol } from '../../network/types.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import { createLinkedAbortController } from '../system/linked-abort.ts'
import { PIECE_TIMEOUT_MS } from './limits.ts'

type Dependencies = Pick<CommonDependencies, 'transport' | 'clock'>

/**
 * Returns the first few of at most `MAX_PIECES_PER_REQUEST` pieces, unverified and in order. Returns none if the
 * peer refuses, stalls or is gone.
 */
export async function fetchSnapshotPieces(
  peer: PeerName,
  { height, pieces }: { readonly height: number; readonly pieces: readonly SnapshotRequest[] },
  dependencies: Dependencies,
  signal: AbortSignal,
): Promise<readonly Uint8Array[]> {
  const request = encodePiecesRequest({ height, pieces: pieces.map((piece) => encodeSnapshotRequest(piece)) })
  const query = { protocol: 'snapshot', request, timeoutMs: PIECE_TIMEOUT_MS } as const
  return (await fetchResponse(peer, query, dependencies, signal))?.slice(0, pieces.length) ?? []
}

/** Returns the chunks of a whole response, or undefined if the peer refuses, stalls or is gone. */
export async function fetchResponse(
  peer: PeerName,
  query: { readonly protocol: Protocol; readonly request: Uint8Array; readonly timeoutMs: number },
  { transport, clock }: Dependencies,
  signal: AbortSignal,
): Promise<readonly Uint8Array[] | undefined> {
  const requestEnd = createLinkedAbortController(signal)
  const timer = clock.setTimer(query.timeoutMs, requestEnd.abort)
  try {
    return await Array.fromAsync(transport.request(peer, query.protocol, query.request, requestEnd.signal))
  } catch (error) {
    if (error instanceof NetworkError) return undefined
    throw error
  } finally {
    timer.cancel()
    requestEnd.letGo()
  }
}
