/**
 * Defines the types of a *query*, and sends a query to one peer. A query is a request to peers,
 * together with a check that their responses must pass.
 */
import type { CodedError, Result } from '../../core/base/result.ts'
import type { PeerName, Protocol, Transport } from '../../network/types.ts'
import { RESPONSE_TIMEOUT_MS, SLOWEST_BYTES_PER_MS } from '../limits.ts'

interface QueryBase<T> {
  readonly protocol: Protocol
  readonly request: Uint8Array
  /** Called for each peer just before it is asked. */
  readonly onAsk?: ((peer: PeerName) => void) | undefined
  /**
   * Whether these responses are enough for the caller to stop waiting for late peers. By default, one
   * response is enough.
   */
  readonly settles?: ((values: readonly T[]) => boolean) | undefined
  /**
   * Whether the client waits for late peers despite `settles`, if no other peer is left to ask. It does not
   * wait for a peer whose last request has timed out.
   */
  readonly awaitsLate?: boolean | undefined
  /** If set, the client asks one peer first, and asks more only if this is false for that peer's response. */
  readonly suffices?: ((value: T, peer: PeerName) => boolean) | undefined
  /** If set, the client asks further peers until this is true for a response. No other response suffices. */
  readonly isCurrent?: ((value: T) => boolean) | undefined
  /** Peers to ask after all others, only if they are still needed. */
  readonly askedLast?: ReadonlySet<PeerName> | undefined
  /** Peers not to ask. */
  readonly except?: ReadonlySet<PeerName> | undefined
  readonly signal?: AbortSignal | undefined
}

/** The fields of a query that say how long to wait for late peers. */
export interface QueryWaitRules<T> {
  readonly settles: (values: readonly T[]) => boolean
  readonly awaitsLate: boolean
}

/**
 * A request, and the check that a response must pass. If the check returns a refusal, the peer has lied. If
 * the check throws, the peer is treated as if it had not answered.
 */
export interface PeerQuery<T> extends QueryBase<T> {
  readonly chunksMax: number
  readonly bytesMax: number
  /**
   * Checks a response. If the response's block is far ahead of the trusted block, the check may ask the same
   * peer for the blocks in between.
   */
  readonly check: (
    chunks: readonly Uint8Array[],
    peer: PeerName,
  ) => Result<T, CodedError> | Promise<Result<T, CodedError>>
  /**
   * How long one peer may take for its whole response. If this is not set, the time limit grows with the
   * number of bytes received.
   */
  readonly timeoutMs?: number | undefined
  /**
   * A response that has come already. Its peer counts as asked first, and its chunks are checked as usual.
   */
  readonly received?: UncheckedResponse | undefined
  /** Gets the same response with other requests if a node refuses, as it refuses `voter` for a large election. */
  readonly fallBack?: (peer: PeerName, signal: AbortSignal | undefined) => Promise<Result<T, CodedError>>
}

/** The chunks of one peer's response, not checked yet. */
export interface UncheckedResponse {
  readonly peer: PeerName
  readonly chunks: readonly Uint8Array[]
}

/** What a client has heard of a change in an election. */
export interface ChangeHint extends Pick<PeerQuery<unknown>, 'received' | 'askedLast'> {
  /** A response from below this height is never enough by itself. */
  readonly since?: number
}

/** A request whose whole response is kept in memory. */
export type BufferedQuery = Omit<
  PeerQuery<unknown>,
  'check' | 'settles' | 'suffices' | 'isCurrent' | 'fallBack' | 'received'
>

/**
 * A request whose response is too long to keep in memory. `read` checks the response while it arrives, and
 * must enforce its own time limit.
 */
export interface StreamingQuery<T> extends QueryBase<T> {
  readonly read: (chunks: AsyncIterator<Uint8Array>, peer: PeerName) => Promise<Result<T, CodedError>>
}

/** Collects all chunks of a response. Rejects if the response is missing, too slow or too long. */
export async function fetchResponseChunks(
  transport: Pick<Transport, 'request'>,
  peer: PeerName,
  { protocol, request, chunksMax, bytesMax, signal, timeoutMs }: BufferedQuery,
  now: () => number = monotonicNow,
): Promise<readonly Uint8Array[]> {
  const chunks: Uint8Array[] = []
  const since = now()
  let bytes = 0

  for await (const chunk of transport.request(
    peer,
    protocol,
    request,
    createTimeoutSignal(timeoutMs, signal),
  )) {
    chunks.push(chunk)
    bytes += chunk.length
    if (chunks.length > chunksMax || bytes > bytesMax)
      throw new Error(`sends a longer answer to ${protocol} than is allowed`)
    // This check runs only when a chunk arrives. The protocol's own timeout covers a peer that stays silent
    // between chunks.
    if (now() - since > RESPONSE_TIMEOUT_MS + bytes / SLOWEST_BYTES_PER_MS) throw new Error(TOO_SLOW)
  }

  return chunks
}

/** The default monotonic clock, in milliseconds. */
export const monotonicNow = (): number => performance.now()

export const TOO_SLOW = 'answers too slowly'

export async function fetchResponseIntoReader<T>(
  transport: Transport,
  peer: PeerName,
  { protocol, request, signal, read }: StreamingQuery<T>,
): Promise<Result<T, CodedError>> {
  const chunks = transport.request(peer, protocol, request, signal)[Symbol.asyncIterator]()
  try {
    return await read(chunks, peer)
  } finally {
    // Close the stream, because the rest of a refused response is not needed.
    await chunks.return?.()
  }
}

/** Returns a signal that aborts when `signal` does, or after `timeoutMs`. */
function createTimeoutSignal(timeoutMs: number | undefined, signal?: AbortSignal): AbortSignal | undefined {
  return timeoutMs === undefined ? signal : combineSignals(AbortSignal.timeout(timeoutMs), signal)
}

/** Replaces `AbortSignal.any`, which is missing in Safari before 17.4 and Chrome before 116. */
export function combineSignals(first: AbortSignal, second: AbortSignal | undefined): AbortSignal {
  if (second === undefined) return first
  const both = new AbortController()
  for (const signal of [second, first]) {
    if (signal.aborted) both.abort(signal.reason)
    signal.addEventListener('abort', () => both.abort(signal.reason), { once: true, signal: both.signal })
  }
  return both.signal
}
