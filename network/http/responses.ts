/**
 * Answers requests that reach a node over HTTP. Lists the protocols that browsers may use, and builds the
 * response body.
 */

import { sumOf } from '../../core/base/collections.ts'
import { createDeadline } from '../deadline.ts'
import { PROTOCOL_LIMITS } from '../protocol-limits.ts'
import { encodeInMemoryResponse, encodeResponse, type WholeResponse } from '../rpc/response-frames.ts'
import type { Protocol, RequestHandler, Transport } from '../types.ts'
import { encodeLengthPrefix, prefixFramesWithLengths } from './frames.ts'

/** The protocols that clients may use over HTTP. All other protocols are only for nodes. */
export const WEB_PROTOCOLS: readonly Protocol[] = [
  ...(['submit', 'elections', 'election', 'summary', 'growth', 'validators', 'governance'] as const),
  ...(['ballot', 'envelopes', 'transactions', 'archive', 'left-out', 'acts', 'blocks', 'light'] as const),
  ...(['voter', 'voters', 'cast', 'watch', 'records', 'count-end'] as const),
]

/** The protocols of which only one chunk is costly, so that their responses need no further turns. */
const IN_ONE_TURN: ReadonlySet<Protocol> = new Set<Protocol>(['voter', 'cast', 'watch'])

/** Answers one HTTP request with the same handler that answers libp2p peers. */
export type HttpResponder = (
  protocol: Protocol,
  ...request: Parameters<RequestHandler>
) => ReturnType<RequestHandler>

/**
 * Makes a transport's handlers callable for requests that arrive over HTTP. HTTP requests wait for their turn
 * on the main thread, just as peers' requests do.
 */
export function withHttpResponder<T extends Transport>(
  transport: T,
): { readonly transport: T; readonly answer: HttpResponder } {
  const handlers = new Map<Protocol, RequestHandler>()
  const handle = transport.handle.bind(transport)
  transport.handle = (protocol, handler) => {
    handlers.set(protocol, handler)
    handle(protocol, handler)
  }

  async function* answerHttpRequest(
    ...[protocol, from, request, signal]: Parameters<HttpResponder>
  ): AsyncGenerator<Uint8Array> {
    const handler = handlers.get(protocol)
    if (handler === undefined) throw new Error(`nothing answers ${protocol} yet`)

    // Give submissions their own work queue, so that a client's other requests do not wait behind hundreds of
    // its submissions.
    const work = protocol === 'submit' || protocol === 'cast' ? 'transactions' : 'requests'
    await transport.takeTurn?.(from, work, signal)
    for await (const chunk of handler(from, request, signal)) {
      yield chunk
      // Sending needs no turn, because another process does it.
      if (!IN_ONE_TURN.has(protocol)) await transport.takeTurn?.(from, work, signal)
    }
  }
  return { transport, answer: answerHttpRequest }
}

/**
 * Yields the body of a response, within the protocol's limits. `onFailure` receives this node's internal
 * errors, whose details are hidden from the client.
 */
export async function* encodeStreamedHttpBody(
  protocol: Protocol,
  chunks: (signal: AbortSignal) => AsyncIterable<Uint8Array>,
  { signal, onFailure }: { readonly signal: AbortSignal; readonly onFailure: (error: unknown) => void },
): AsyncGenerator<Uint8Array> {
  const limits = PROTOCOL_LIMITS[protocol]
  const deadline = createDeadline(limits.idleMs, protocol, signal)
  try {
    yield* prefixFramesWithLengths(encodeResponse(chunks(deadline.signal), limits, deadline, onFailure))
  } finally {
    deadline.stop()
  }
}

/** Like {@link encodeStreamedHttpBody}, for a response in memory. Returns the parts that make up the body. */
export function encodeInMemoryHttpBody(protocol: Protocol, response: WholeResponse): readonly Uint8Array[] {
  return encodeInMemoryResponse(response, PROTOCOL_LIMITS[protocol]).flatMap((parts) => [
    encodeLengthPrefix(sumOf(parts, ({ length }) => length)),
    ...parts,
  ])
}
