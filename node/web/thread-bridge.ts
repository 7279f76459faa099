/**
 * Passes queries about the chain from the web server's thread to the node, and passes the responses back. The
 * thread requests the next chunk of a response only when the client is ready for it, so that a slow reader
 * costs the node nothing. Bytes are copied into buffers of their own, because sending a typed array to
 * another thread would send its whole underlying buffer.
 */
import { assert, concatAll } from '../../core/base/index.ts'
import {
  type HttpResponder,
  NetworkError,
  PROTOCOL_LIMITS,
  type Protocol,
  type WholeResponse,
} from '../../network/index.ts'
import { CROSSING_BYTES } from './limits.ts'
import type { ThreadOutbox } from './thread-outbox.ts'

/** A message from the thread: a query, a request for the response's next chunk, or a cancellation. */
export type BridgeRequest =
  | {
      readonly kind: 'ask'
      readonly id: number
      readonly protocol: Protocol
      /** A pseudonym of the client's host. */
      readonly from: string
      readonly body: Uint8Array
    }
  | { readonly kind: 'more' | 'cancel'; readonly id: number }

/** A message from the node: chunks of a response, concatenated in `bytes`. */
export interface BridgeResponse {
  readonly kind: 'piece'
  readonly id: number
  readonly bytes: Uint8Array
  readonly lengths: readonly number[]
  /**
   * How the response ends. Missing if more chunks follow. `refused` has a message for the client. `failed` is
   * an internal error of the node, and the client gets no details.
   */
  readonly end?: 'done' | 'failed' | { readonly refused: string } | undefined
}

/** A response that is being sent. */
interface RunningResponse {
  readonly protocol: Protocol
  readonly chunks: AsyncIterator<Uint8Array>
  readonly controller: AbortController
}

/** The node's end of the bridge to one web thread. */
export interface BridgeServer {
  readonly handleRequest: (request: BridgeRequest) => void
  /** Cancels all running answers. Call it when the web thread has ended. */
  readonly stop: () => void
}

/** Creates the node's end of the bridge. `onFailure` is called for internal errors of the node. */
export function createBridgeServer(
  outbox: Pick<ThreadOutbox<BridgeResponse>, 'send'>,
  answer: HttpResponder,
  onFailure: (protocol: Protocol, error: unknown) => void,
): BridgeServer {
  const running = new Map<number, RunningResponse>()

  const sendNextPiece = async (id: number): Promise<void> => {
    const response = running.get(id)
    if (response === undefined) return

    const chunks: Uint8Array[] = []
    let length = 0
    let end: BridgeResponse['end']
    try {
      while (length < CROSSING_BYTES) {
        const next = await response.chunks.next()
        if (next.done === true) {
          end = 'done'
          break
        }
        chunks.push(next.value)
        length += next.value.length
      }
    } catch (error) {
      end = error instanceof NetworkError ? { refused: error.message } : 'failed'
      if (end === 'failed' && !response.controller.signal.aborted) onFailure(response.protocol, error)
    }
    if (response.controller.signal.aborted) return

    if (end !== undefined) running.delete(id)
    const bytes = concatAll(chunks)
    const lengths = chunks.map((chunk) => chunk.length)
    outbox.send({ kind: 'piece', id, bytes, lengths, end }, bytes)
  }

  const cancelResponse = (id: number): void => {
    const response = running.get(id)
    if (response === undefined) return

    running.delete(id)
    response.controller.abort()
    void response.chunks.return?.().catch(() => undefined)
  }

  const handleRequest = (request: BridgeRequest): void => {
    const { id } = request
    if (request.kind === 'cancel') return void cancelResponse(id)

    if (request.kind === 'ask') {
      const { protocol, from, body } = request
      const controller = new AbortController()
      const chunks = callResponderInGenerator(answer, protocol, from, body, controller.signal)
      running.set(id, { protocol, chunks, controller })
    }
    void sendNextPiece(id)
  }

  return {
    handleRequest,
    stop: () => {
      for (const id of running.keys()) cancelResponse(id)
    },
  }
}

/** Calls `answer` inside a generator, so that a synchronous exception becomes a rejected promise. */
async function* callResponderInGenerator(
  answer: HttpResponder,
  ...query: Parameters<HttpResponder>
): AsyncGenerator<Uint8Array> {
  yield* answer(...query)
}

/** The web thread's end of the bridge. */
export interface BridgeClient {
  /** Asks the node. The response fails with a `NetworkError` if the node refuses. */
  readonly ask: HttpResponder
  /** Asks the node for a response that is kept in memory. This costs much less than `ask`. */
  readonly askWhole: (protocol: Protocol, from: string, request: Uint8Array) => BridgeCall
  readonly handlePiece: (piece: BridgeResponse) => void
}

export interface BridgeCall {
  /** Never rejects. */
  readonly answer: Promise<WholeResponse>
  /** Ends the query, unless it has ended. The response then has an error. */
  readonly cancel: () => void
}

/** The queries of which a crowd makes one for each voter, beside the ballot. */
const BATCHED_PROTOCOLS: ReadonlySet<Protocol> = new Set<Protocol>(['voter', 'watch'])
const CANCELLED = new NetworkError('aborted', 'the client has left')

/** Gets the next piece of a response, or undefined if the query is cancelled. */
type PieceReceiver = (piece: BridgeResponse | undefined) => void

/** Creates the web thread's end of the bridge. A ballot waits for a batch only if the node is busy. */
export function createThreadBridgeClient(
  outbox: Pick<ThreadOutbox<BridgeRequest>, 'send' | 'sendWithBatchDelay'>,
  isNodeBusy: () => boolean = () => true,
): BridgeClient {
  /** The receiver of each running query. */
  const receivers = new Map<number, PieceReceiver>()
  let nextId = 0

  const sendQuery = (protocol: Protocol, from: string, request: Uint8Array): number => {
    const id = nextId++
    const body = new Uint8Array(request)
    const message: BridgeRequest = { kind: 'ask', id, protocol, from, body }
    const mayWait = protocol === 'cast' ? isNodeBusy() : BATCHED_PROTOCOLS.has(protocol)
    if (mayWait) outbox.sendWithBatchDelay(message, body)
    else outbox.send(message, body)
    return id
  }

  const cancelQuery = (id: number): void => {
    const receive = receivers.get(id)
    if (receive === undefined) return

    receivers.delete(id)
    outbox.sendWithBatchDelay({ kind: 'cancel', id })
    receive(undefined)
  }

  async function* ask(
    ...[protocol, from, request, signal]: Parameters<HttpResponder>
  ): AsyncGenerator<Uint8Array> {
    signal.throwIfAborted()
    const id = sendQuery(protocol, from, request)
    const cancel = (): void => cancelQuery(id)
    signal.addEventListener('abort', cancel, { once: true })

    try {
      for (;;) {
        const piece = await new Promise<BridgeResponse | undefined>((resolve) => receivers.set(id, resolve))
        if (piece === undefined) throw signal.reason
        yield* unpackResponseChunks(piece)
        if (piece.end === 'done') return
        if (piece.end !== undefined) throw toBridgeError(piece.end)

        signal.throwIfAborted()
        outbox.send({ kind: 'more', id })
      }
    } finally {
      signal.removeEventListener('abort', cancel)
      cancel()
    }
  }

  const askWhole: BridgeClient['askWhole'] = (protocol, from, request) => {
    const id = sendQuery(protocol, from, request)
    const limits = PROTOCOL_LIMITS[protocol]
    const chunks: Uint8Array[] = []
    let length = 0

    const answer = new Promise<WholeResponse>((resolve) =>
      receivers.set(id, (piece) => {
        if (piece === undefined) return resolve({ chunks, error: CANCELLED })
        chunks.push(...unpackResponseChunks(piece))
        length += piece.bytes.length
        if (piece.end === 'done') return resolve({ chunks })
        if (piece.end !== undefined) return resolve({ chunks, error: toBridgeError(piece.end) })

        const isWithinLimits = length <= limits.responseBytes && chunks.length <= limits.chunks
        if (isWithinLimits) return outbox.send({ kind: 'more', id })
        resolve({ chunks })
        cancelQuery(id)
      }),
    )
    return { answer, cancel: () => cancelQuery(id) }
  }

  const handlePiece = (piece: BridgeResponse): void => {
    // The query may have been cancelled in the meantime.
    const receive = receivers.get(piece.id)
    if (piece.end !== undefined) receivers.delete(piece.id)
    receive?.(piece)
  }

  return { ask, askWhole, handlePiece }
}

function unpackResponseChunks({ bytes, lengths }: BridgeResponse): readonly Uint8Array[] {
  let offset = 0
  const chunks = lengths.map((length) => {
    offset += length
    return bytes.subarray(offset - length, offset)
  })
  assert(offset === bytes.length, 'a piece is whole')
  return chunks
}

function toBridgeError(end: 'failed' | { readonly refused: string }): Error {
  return end === 'failed' ? new Error('the node failed to answer') : new NetworkError('refused', end.refused)
}
