/** Reads a peer's response for as long as its chunks keep coming. */
import { NetworkError, type NetworkErrorCode } from '../../network/network-error.ts'
import type { PeerName, Protocol } from '../../network/types.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import { createLinkedAbortController } from '../system/linked-abort.ts'

/** The chunks that have come, and the error that has ended the response early. */
export interface PartialResponse {
  readonly chunks: readonly Uint8Array[]
  readonly error?: NetworkErrorCode
}

/** Reads up to `limits.chunks` chunks, and waits `limits.idleMs` for each. */
export async function collectResponse(
  peer: PeerName,
  { protocol, request }: { readonly protocol: Protocol; readonly request: Uint8Array },
  limits: { readonly chunks: number; readonly idleMs: number },
  { transport, clock }: Pick<CommonDependencies, 'transport' | 'clock'>,
  signal: AbortSignal,
): Promise<PartialResponse> {
  const requestEnd = createLinkedAbortController(signal)
  let timer = clock.setTimer(limits.idleMs, requestEnd.abort)
  const chunks: Uint8Array[] = []
  try {
    for await (const chunk of transport.request(peer, protocol, request, requestEnd.signal)) {
      if (chunks.push(chunk) >= limits.chunks) break
      timer.cancel()
      timer = clock.setTimer(limits.idleMs, requestEnd.abort)
    }
    return { chunks }
  } catch (error) {
    if (error instanceof NetworkError) return { chunks, error: error.code }
    throw error
  } finally {
    timer.cancel()
    requestEnd.letGo()
  }
}
