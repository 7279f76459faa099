/**
 * Peers of a light client, and a transport that reaches them. The transport has no limits, so only the client
 * can stop an endless answer. A peer is a function from a request to chunks, and its address is its name.
 */

import { toSentLightBlock } from '../../../client/light/light-block.ts'
import type { LightBlock } from '../../../client/types.ts'
import { unwrap } from '../../../core/base/result.ts'
import { MAX_LIGHT_BLOCKS } from '../../../network/limits.ts'
import { decodeLightRequest, encodeLightBlock, type LightRequest } from '../../../network/messages/blocks.ts'
import { NetworkError } from '../../../network/network-error.ts'
import type { PeerName, Transport } from '../../../network/types.ts'
import { createMemoryHub } from '../network/memory-hub.ts'
import type { LightChain } from './chain.ts'

/** Answers a request of a light client. */
export type LightPeer = (request: LightRequest) => AsyncIterable<Uint8Array>

/** A request of the client, and the peer that got it. */
export interface RecordedLightRequest {
  readonly peer: PeerName
  readonly request: LightRequest
}

/** Creates a transport to these peers. Each request is added to `asked`. */
export function aLightTransport(peers: Readonly<Record<PeerName, LightPeer>>): {
  readonly transport: Transport
  readonly asked: RecordedLightRequest[]
} {
  const asked: RecordedLightRequest[] = []
  const transport: Transport = {
    ...createMemoryHub().transport('client'),
    peers: () => Object.keys(peers).map((id) => ({ id, addresses: [id] })),
    dial: async (address) => address,
    request: async function* (peer, _protocol, bytes, signal) {
      const request = unwrap(decodeLightRequest(bytes))
      asked.push({ peer, request })
      for await (const chunk of peers[peer]!(request)) {
        signal?.throwIfAborted()
        yield chunk
      }
    },
  }
  return { transport, asked }
}

/** Returns the light blocks that an honest peer answers with. */
export function honestResponse(chain: LightChain, { from, to }: LightRequest): readonly LightBlock[] {
  const target = to === 0 ? chain.height : to
  if (target > chain.height) throw new NetworkError('refused', `no block ${target} yet`)
  const ends = chain.ends(from + 1, target - 1).slice(0, MAX_LIGHT_BLOCKS - 1)
  return [...ends, target].map((height) => chain.light(height))
}

/** Creates an honest peer. */
export function honest(chain: LightChain): LightPeer {
  return sending((request) => honestResponse(chain, request))
}

/** Creates a peer that answers with light blocks. */
export function sending(answer: (request: LightRequest) => Iterable<LightBlock>): LightPeer {
  return async function* (request) {
    for (const block of answer(request)) yield encodeLightBlock(toSentLightBlock(block))
  }
}
