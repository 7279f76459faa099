/**
 * Answers requests that reach a node over HTTP. Lists the protocols that browsers may use, and builds the
 * response body.
 */

import { createDeadline } from '../deadline.ts'
import { PROTOCOL_LIMITS } from '../protocols.ts'
import { answerFrames, END, inTurns } from '../requests/answers.ts'
import type { Protocol, RequestHandler, Transport } from '../types.ts'
import { PREFIX_BYTES, withLengths } from './frames.ts'

/** The protocols that clients may use over HTTP. All other protocols are only for nodes. */
export const WEB_PROTOCOLS: readonly Protocol[] = [
  ...(['submit', 'elections', 'election', 'summary', 'growth', 'validators', 'governance'] as const),
  ...(['ballot', 'envelopes', 'transactions', 'archive', 'left-out', 'acts', 'blocks', 'light'] as const),
  ...(['voter', 'cast', 'watch'] as const),
]

/** Answers one HTTP request with the same handler that answers libp2p peers. */
export type Answerer = (
  protocol: Protocol,
  ...request: Parameters<RequestHandler>
) => ReturnType<RequestHandler>

/**
 * Makes a transport's handlers callable for requests that arrive over HTTP. HTTP requests wait for their turn
 * on the main thread, just as peers' requests do.
 */
export function withAnswerer<T extends Transport>(
  transport: T,
): { readonly transport: T; readonly answer: Answerer } {
  const handlers = new Map<Protocol, RequestHandler>()
  const handle = transport.handle.bind(transport)
  transport.handle = (protocol, handler) => {
    handlers.set(protocol, handler)
    handle(protocol, handler)
  }
  const answer: Answerer = (protocol, from, request, signal) => {
    const handler = handlers.get(protocol)
    if (handler === undefined) throw new Error(`nothing answers ${protocol} yet`)
    // Give submissions their own work queue, so that a client's other requests do not wait behind hundreds of
    // its submissions.
    const work = protocol === 'submit' || protocol === 'cast' ? 'transactions' : 'requests'
    return inTurns(
      () => handler(from, request, signal),
      async () => transport.takeTurn?.(from, work, signal),
    )
  }
  return { transport, answer }
}

/**
 * Yields the body of a response, within the protocol's limits. `onFailure` receives this node's internal
 * errors, whose details are hidden from the client.
 */
export async function* answerBody(
  protocol: Protocol,
  chunks: (signal: AbortSignal) => AsyncIterable<Uint8Array>,
  { signal, onFailure }: { readonly signal: AbortSignal; readonly onFailure: (error: unknown) => void },
): AsyncGenerator<Uint8Array> {
  const limits = PROTOCOL_LIMITS[protocol]
  const deadline = createDeadline(limits.idleMs, protocol, signal)
  try {
    yield* withLengths(answerFrames(chunks(deadline.signal), limits, deadline, onFailure))
  } finally {
    deadline.stop()
  }
}

/**
 * Whether a part yielded by {@link answerBody} is the end marker of a complete answer, rather than a chunk or
 * a refusal.
 */
export function endsAnswer(part: Uint8Array): boolean {
  return part[PREFIX_BYTES] === END[0]
}
