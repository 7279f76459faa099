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
interface Running {
  readonly protocol: Protocol
  readonly chunks: AsyncIterator<Uint8Array>
  readonly stop: AbortController
}

/** The node's end of the bridge to one web thread. */
export interface BridgeServer {
  /** Handles a message from the web thread. */
  readonly take: (question: BridgeRequest) => void
  /** Cancels all running answers. Call it when the web thread has ended. */
  readonly stop: () => void
}

/** Creates the node's end of the bridge. `onFailure` is called for internal errors of the node. */
export function createBridgeServer(
  outbox: Pick<ThreadOutbox<BridgeResponse>, 'send'>,
  answer: HttpResponder,
  onFailure: (protocol: Protocol, error: unknown) => void,
): BridgeServer {
  const running = new Map<number, Running>()
  const sendMore = async (id: number): Promise<void> => {
    const one = running.get(id)
    if (one === undefined) return
    const found: Uint8Array[] = []
    let [bytes, end]: [number, BridgeResponse['end']] = [0, undefined]
    try {
      while (bytes < CROSSING_BYTES && end === undefined) {
        const next = await one.chunks.next()
        if (next.done === true) end = 'done'
        else bytes += found[found.push(next.value) - 1]!.length
      }
    } catch (error) {
      end = error instanceof NetworkError ? { refused: error.message } : 'failed'
      if (end === 'failed' && !one.stop.signal.aborted) onFailure(one.protocol, error)
    }
    if (one.stop.signal.aborted) return
    if (end !== undefined) running.delete(id)
    const all = concatAll(found)
    const lengths = found.map(({ length }) => length)
    outbox.send({ kind: 'piece', id, bytes: all, lengths, end }, all)
  }
  const giveUp = (id: number): void => {
    const one = running.get(id)
    running.delete(id)
    one?.stop.abort()
    void one?.chunks.return?.().catch(() => undefined)
  }
  const take = (question: BridgeRequest): void => {
    const { id } = question
    if (question.kind === 'ask') {
      const { protocol, from, body } = question
      const stop = new AbortController()
      running.set(id, { protocol, chunks: answered(answer, protocol, from, body, stop.signal), stop })
      void sendMore(id)
    } else if (question.kind === 'more') void sendMore(id)
    else giveUp(id)
  }
  return {
    take,
    stop: () => {
      for (const id of running.keys()) giveUp(id)
    },
  }
}

/** Calls `answer` inside a generator, so that a synchronous exception becomes a rejected promise. */
async function* answered(
  answer: HttpResponder,
  ...question: Parameters<HttpResponder>
): AsyncGenerator<Uint8Array> {
  yield* answer(...question)
}

/** The web thread's end of the bridge. */
export interface BridgeClient {
  /** Asks the node. The response fails with a `NetworkError` if the node refuses. */
  readonly ask: HttpResponder
  /** Asks the node for a response that is kept in memory. This costs much less than `ask`. */
  readonly askWhole: (protocol: Protocol, from: string, request: Uint8Array) => BridgeCall
  /** Handles a chunk of a response from the node. */
  readonly take: (piece: BridgeResponse) => void
}

export interface BridgeCall {
  /** Never rejects. */
  readonly answer: Promise<WholeResponse>
  /** Ends the query, unless it has ended. The response then has an error. */
  readonly cancel: () => void
}

/** The queries of which a crowd makes one for each voter. */
const GATHERED: ReadonlySet<Protocol> = new Set<Protocol>(['voter', 'cast', 'watch'])
const CANCELLED = new NetworkError('aborted', 'the client has left')

/** Creates the web thread's end of the bridge. */
export function createBridgeClient(
  outbox: Pick<ThreadOutbox<BridgeRequest>, 'send' | 'gather'>,
): BridgeClient {
  /** For each running query, the function that takes its next chunk, or undefined if it is cancelled. */
  const running = new Map<number, (piece: BridgeResponse | undefined) => void>()
  let count = 0
  const begin = (protocol: Protocol, from: string, request: Uint8Array): number => {
    const [id, body] = [count++, new Uint8Array(request)]
    outbox[GATHERED.has(protocol) ? 'gather' : 'send']({ kind: 'ask', id, protocol, from, body }, body)
    return id
  }
  const cancel = (id: number): void => {
    const take = running.get(id)
    if (take === undefined) return
    running.delete(id)
    outbox.gather({ kind: 'cancel', id })
    take(undefined)
  }
  async function* ask(
    ...[protocol, from, request, signal]: Parameters<HttpResponder>
  ): AsyncGenerator<Uint8Array> {
    signal.throwIfAborted()
    const id = begin(protocol, from, request)
    const giveUp = (): void => cancel(id)
    signal.addEventListener('abort', giveUp, { once: true })
    try {
      for (;;) {
        const piece = await new Promise<BridgeResponse | undefined>((resolve) => running.set(id, resolve))
        if (piece === undefined) throw signal.reason
        yield* chunksIn(piece)
        if (piece.end === 'done') return
        if (piece.end !== undefined) throw errorOf(piece.end)
        signal.throwIfAborted()
        outbox.send({ kind: 'more', id })
      }
    } finally {
      signal.removeEventListener('abort', giveUp)
      giveUp()
    }
  }
  const askWhole: BridgeClient['askWhole'] = (protocol, from, request) => {
    const id = begin(protocol, from, request)
    const limits = PROTOCOL_LIMITS[protocol]
    const chunks: Uint8Array[] = []
    let bytes = 0
    const answer = new Promise<WholeResponse>((resolve) =>
      running.set(id, (piece) => {
        if (piece === undefined) return resolve({ chunks, error: CANCELLED })
        chunks.push(...chunksIn(piece))
        bytes += piece.bytes.length
        const { end } = piece
        if (end !== undefined) return resolve(end === 'done' ? { chunks } : { chunks, error: errorOf(end) })
        if (bytes <= limits.responseBytes && chunks.length <= limits.chunks)
          return outbox.send({ kind: 'more', id })
        resolve({ chunks })
        cancel(id)
      }),
    )
    return { answer, cancel: () => cancel(id) }
  }
  return {
    ask,
    askWhole,
    take: (piece) => {
      // The query may have been cancelled in the meantime.
      const take = running.get(piece.id)
      if (piece.end !== undefined) running.delete(piece.id)
      take?.(piece)
    },
  }
}

function chunksIn({ bytes, lengths }: BridgeResponse): readonly Uint8Array[] {
  let at = 0
  const chunks = lengths.map((length) => {
    at += length
    return bytes.subarray(at - length, at)
  })
  assert(at === bytes.length, 'a piece is whole')
  return chunks
}

function errorOf(end: 'failed' | { readonly refused: string }): Error {
  return end === 'failed' ? new Error('the node failed to answer') : new NetworkError('refused', end.refused)
}
