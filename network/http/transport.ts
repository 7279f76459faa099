/**
 * The transport for a client that reaches nodes over HTTP, so that a web page does not need libp2p. A peer's
 * name is its base address. TLS protects the requests in transit, and the responses carry proofs. The client
 * serves no requests and takes no part in gossip.
 */

import { createDeadline, type RestartableDeadline, toAbortError } from '../deadline.ts'
import type { ExplainedFault } from '../errors.ts'
import { NetworkError } from '../network-error.ts'
import { buildProtocolUrlPath } from '../protocol-ids.ts'
import { PROTOCOL_LIMITS } from '../protocol-limits.ts'
import { maxFrameBytes, readResponse } from '../rpc/response-frames.ts'
import type { Protocol, Transport } from '../types.ts'
import { splitFrames } from './frames.ts'
import { buildPostOptions, type Fetch, normaliseWebAddress } from './requests.ts'

/** The HTTP status of an overloaded node. */
const TOO_BUSY = 503
/** The HTTP status returned by a server that is not a psephos node, or belongs to another network. */
const NOT_FOUND = 404

/** Whether an HTTP status says that the node, or a firewall before it, has too many requests. */
export function isBusyStatus(status: number): boolean {
  return status === TOO_BUSY || status === 429
}

export type ExplainFailure = (error: unknown, otherwise?: string) => ExplainedFault

/** The methods of a transport that only sends requests: it neither listens nor gossips. */
export const CLIENT_ONLY: Pick<
  Transport,
  'addresses' | 'start' | 'subscribe' | 'publish' | 'handle' | 'penalise'
> = {
  addresses: () => [],
  start: async () => undefined,
  subscribe: () => undefined,
  publish: async () => {
    throw new NetworkError('refused', 'no gossip')
  },
  handle: () => undefined,
  penalise: () => undefined,
}

/** Browsers hide the cause, so pages do not load the table of `errors.ts`. */
const omitCause: ExplainFailure = () => ['unreachable', 'no connection to the server']

/** Creates a transport that reaches the peers at web addresses. */
export function createHttpTransport(
  networkId: Uint8Array,
  send: Fetch = fetch,
  explain: ExplainFailure = omitCause,
): Transport {
  const dialledPeers = new Set<string>()
  /**
   * Holds an abort function for each running request. A shared AbortSignal would have so many listeners that
   * Node.js would warn of a leak.
   */
  const underWay = new Set<(error: NetworkError) => void>()
  let isStopped = false

  return {
    ...CLIENT_ONLY,
    self: 'a web page',
    stop: async () => {
      isStopped = true
      for (const end of underWay) end(new NetworkError('stopped', 'the host stops'))
    },
    peers: () => [...dialledPeers].map((id) => ({ id, addresses: [id] })),
    // Dialling only records the address. The first request opens the connection.
    dial: async (address) => {
      const peer = normaliseWebAddress(address)
      if (peer === undefined) throw new NetworkError('malformed', `${address}: not a web address`)
      dialledPeers.add(peer)
      return peer
    },

    request: async function* (peer, protocol, request, signal) {
      if (isStopped) throw new NetworkError('stopped', 'the host stops')
      const deadline = createDeadline(PROTOCOL_LIMITS[protocol].idleMs, protocol, signal)
      underWay.add(deadline.end)
      try {
        yield* readHttpResponseChunks(
          send(peer + buildProtocolUrlPath(networkId, protocol), {
            ...buildPostOptions(request),
            signal: deadline.signal,
          }),
          protocol,
          deadline,
          explain,
        )
      } finally {
        underWay.delete(deadline.end)
        // Abort the response, in case the caller stopped reading before its end.
        deadline.end(toAbortError(deadline.signal, protocol))
        deadline.stop()
      }
    },
  }
}

/** Yields the chunks of a response. Throws only NetworkErrors. */
async function* readHttpResponseChunks(
  answer: Promise<Response>,
  protocol: Protocol,
  deadline: RestartableDeadline,
  explain: ExplainFailure,
): AsyncGenerator<Uint8Array> {
  const limits = PROTOCOL_LIMITS[protocol]
  const { signal } = deadline
  try {
    const response = await answer
    const { status } = response
    if (isBusyStatus(status))
      throw new NetworkError(
        'refused',
        `${protocol}: busy, the server has too many visitors`,
        undefined,
        'busy',
      )
    if (status === NOT_FOUND)
      throw new NetworkError(
        'refused',
        `${protocol}: this server answers no such question about this network (HTTP status 404)`,
        undefined,
        'unsupported',
      )
    if (!response.ok || response.body === null)
      // A status above 500 comes from a gateway that does not reach its node. Parked domains send some, too.
      throw new NetworkError(
        status > 500 ? 'unreachable' : 'refused',
        `${protocol}: the server answers with HTTP status ${status}`,
        undefined,
        status === 502 || status === 504 ? 'away' : undefined,
      )

    const reader = response.body.getReader()
    yield* readResponse(splitFrames(readBodyChunks(reader), maxFrameBytes(limits)), limits, deadline)
    // Read the end of the body, which follows the last frame, so that the connection stays open for the next
    // request.
    deadline.restart()
    await reader.read()
  } catch (error) {
    if (error instanceof NetworkError) throw error
    if (signal.aborted) throw toAbortError(signal, protocol)
    const [code, reason] = explain(error)
    throw new NetworkError(code, `${protocol}: ${reason}`, error)
  }
}

/** Yields the chunks of a body. It uses a reader because Safari's streams are not async iterable. */
async function* readBodyChunks(reader: ReadableStreamDefaultReader<Uint8Array>): AsyncGenerator<Uint8Array> {
  for (;;) {
    const { done, value } = await reader.read()
    if (done) return
    yield value
  }
}
