/** Requests a piece of a state from a peer. */

import type { Protocol } from '../../network/index.ts'
import {
  encodeSnapshotRequest,
  NetworkError,
  type PeerName,
  type SnapshotRequest,
} from '../../network/index.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import { createLinkedAbortController } from '../system/linked-abort.ts'
import { PIECE_TIMEOUT_MS } from './limits.ts'

type Dependencies = Pick<CommonDependencies, 'transport' | 'clock'>

/** Returns the unverified piece, or undefined if the peer refuses, stalls or is gone. */
export async function fetchSnapshotPiece(
  peer: PeerName,
  request: SnapshotRequest,
  dependencies: Dependencies,
  signal: AbortSignal,
): Promise<Uint8Array | undefined> {
  const query = {
    protocol: 'snapshot',
    request: encodeSnapshotRequest(request),
    timeoutMs: PIECE_TIMEOUT_MS,
  } as const
  return (await fetchResponse(peer, query, dependencies, signal))?.[0]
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
