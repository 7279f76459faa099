/**
 * Passes queries about the chain from the web server's thread to the node, and passes the answers back. The
 * thread requests the next piece of an answer only when the client is ready for it, so that a slow reader
 * costs the node nothing. Bytes are copied into buffers of their own, because sending a typed array to
 * another thread would send its whole underlying buffer.
 */
import { assert, concatAll } from '../../core/base/index.ts'
import { type Answerer, NetworkError, type Protocol } from '../../network/index.ts'
import { CROSSING_BYTES } from './limits.ts'

/** A message from the thread: a query, a request for the answer's next piece, or a cancellation. */
export type Question =
  | {
      readonly kind: 'ask'
      readonly id: number
      readonly protocol: Protocol
      /** A pseudonym of the client's host. */
      readonly from: string
      readonly body: Uint8Array
    }
  | { readonly kind: 'more' | 'cancel'; readonly id: number }

/** A message from the node: chunks of an answer, concatenated in `bytes`. */
export interface Piece {
  readonly kind: 'piece'
  readonly id: number
  readonly bytes: Uint8Array
  readonly lengths: readonly number[]
  /**
   * How the answer ends. Missing if more pieces follow. `refused` has a message for the client. `failed` is
   * an internal error of the node, and the client gets no details.
   */
  readonly end?: 'done' | 'failed' | { readonly refused: string }
}

/** Sends a message to the other thread, and transfers the buffers. */
type Send<T> = (message: T, buffers: readonly ArrayBuffer[]) => void

/** An answer that is being sent. */
interface Running {
  readonly protocol: Protocol
  readonly chunks: AsyncIterator<Uint8Array>
  readonly stop: AbortController
}

/** The node's end of the bridge to one web thread. */
export interface Answering {
  /** Handles a message from the web thread. */
  readonly take: (question: Question) => void
  /** Cancels all running answers. Call it when the web thread has ended. */
  readonly stop: () => void
}

/** Creates the node's end of the bridge. `onFailure` is called for internal errors of the node. */
export function answerThread(
  send: Send<Piece>,
  answer: Answerer,
  onFailure: (protocol: Protocol, error: unknown) => void,
): Answering {
  const running = new Map<number, Running>()
  const sendMore = async (id: number): Promise<void> => {
    const one = running.get(id)
    if (one === undefined) return
    const found: Uint8Array[] = []
    let [bytes, end]: [number, Piece['end']] = [0, undefined]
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
    send({ kind: 'piece', id, bytes: all, lengths, ...(end && { end }) }, [all.buffer as ArrayBuffer])
  }
  const giveUp = (id: number): void => {
    const one = running.get(id)
    running.delete(id)
    one?.stop.abort()
    void one?.chunks.return?.().catch(() => undefined)
  }
  const take = (question: Question): void => {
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
async function* answered(answer: Answerer, ...question: Parameters<Answerer>): AsyncGenerator<Uint8Array> {
  yield* answer(...question)
}

/** The web thread's end of the bridge. */
export interface Asker {
  /** Asks the node. The answer fails with a `NetworkError` if the node refuses. */
  readonly ask: Answerer
  /** Handles a piece of an answer from the node. */
  readonly take: (piece: Piece) => void
}

/** The functions that settle the promise for a requested piece. */
interface Coming {
  readonly resolve: (piece: Piece) => void
  readonly reject: (reason: unknown) => void
}

/** Creates the web thread's end of the bridge. */
export function createAsker(send: Send<Question>): Asker {
  const waiting = new Map<number, Coming>()
  let count = 0
  async function* ask(
    ...[protocol, from, request, signal]: Parameters<Answerer>
  ): AsyncGenerator<Uint8Array> {
    const id = count++
    const next = async (question: Question, buffers: readonly ArrayBuffer[] = []): Promise<Piece> => {
      signal.throwIfAborted()
      return new Promise((resolve, reject) => {
        waiting.set(id, { resolve, reject })
        send(question, buffers)
      })
    }
    const giveUp = (): void => waiting.get(id)?.reject(signal.reason)
    let isEnded = false
    try {
      signal.addEventListener('abort', giveUp, { once: true })
      const body = request.slice()
      let piece = await next({ kind: 'ask', id, protocol, from, body }, [body.buffer as ArrayBuffer])
      for (;;) {
        const { bytes, lengths, end } = piece
        isEnded = end !== undefined
        let at = 0
        for (const length of lengths) {
          yield bytes.subarray(at, at + length)
          at += length
        }
        if (end === 'done') return
        if (end === 'failed') throw new Error('the node failed to answer')
        if (end !== undefined) throw new NetworkError('refused', end.refused)
        piece = await next({ kind: 'more', id })
      }
    } finally {
      signal.removeEventListener('abort', giveUp)
      waiting.delete(id)
      if (!isEnded) send({ kind: 'cancel', id }, [])
    }
  }
  return {
    ask,
    take: (piece) => {
      const coming = waiting.get(piece.id)
      // The query may have been cancelled in the meantime.
      if (coming === undefined) return
      assert(
        piece.lengths.reduce((sum, length) => sum + length, 0) === piece.bytes.length,
        'a piece is whole',
      )
      waiting.delete(piece.id)
      coming.resolve(piece)
    },
  }
}
