/**
 * Sends queries about the chain to the node (`../web-host/responder.ts`). The next piece of a response is
 * requested only when the client is ready for it.
 */
import { assert } from '../../core/base/assert.ts'
import type { HttpResponder } from '../../network/http/responses.ts'
import { NetworkError } from '../../network/network-error.ts'
import { PROTOCOL_LIMITS } from '../../network/protocol-limits.ts'
import type { WholeResponse } from '../../network/rpc/response-frames.ts'
import type { Protocol } from '../../network/types.ts'
import type { FrameWriter } from '../web-link/frames.ts'
import type { BridgeRequest, BridgeResponse } from '../web-link/messages.ts'

/** Chunks of a response, concatenated in `bytes`. */
interface Piece extends BridgeResponse {
  readonly bytes: Uint8Array
}

export interface BridgeClient {
  /** Asks the node. The response fails with a `NetworkError` if the node refuses. */
  readonly ask: HttpResponder
  /** Asks the node for a response that is kept in memory. This costs much less than `ask`. */
  readonly askWhole: (protocol: Protocol, from: string, request: Uint8Array) => BridgeCall
  readonly handlePiece: (piece: BridgeResponse, bytes: Uint8Array) => void
}

export interface BridgeCall {
  /** Never rejects. */
  readonly answer: Promise<WholeResponse>
  /** Ends the query, unless it has ended. The response then has an error. */
  readonly cancel: () => void
}

/** The queries of which a crowd makes one for each voter. */
const BATCHED_PROTOCOLS: ReadonlySet<Protocol> = new Set<Protocol>(['voter', 'cast', 'watch'])
const CANCELLED = new NetworkError('aborted', 'the client has left')

/** Gets the next piece of a response, or undefined if the query is cancelled. */
type PieceReceiver = (piece: Piece | undefined) => void

/** Creates the server's end of the bridge. */
export function createBridgeClient(
  outbox: Pick<FrameWriter<BridgeRequest>, 'send' | 'sendWithBatchDelay'>,
): BridgeClient {
  /** The receiver of each running query. */
  const receivers = new Map<number, PieceReceiver>()
  let nextId = 0

  const sendQuery = (protocol: Protocol, from: string, request: Uint8Array): number => {
    // The node would kill a server that sends more.
    assert(request.length <= PROTOCOL_LIMITS[protocol].requestBytes, 'a request is within its limit')
    const id = nextId++
    const message: BridgeRequest = { kind: 'ask', id, protocol, from }
    if (BATCHED_PROTOCOLS.has(protocol)) outbox.sendWithBatchDelay(message, [request])
    else outbox.send(message, [request])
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
        const piece = await new Promise<Piece | undefined>((resolve) => receivers.set(id, resolve))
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

  const handlePiece = (piece: BridgeResponse, bytes: Uint8Array): void => {
    // The query may have been cancelled in the meantime.
    const receive = receivers.get(piece.id)
    if (piece.end !== undefined) receivers.delete(piece.id)
    receive?.({ ...piece, bytes })
  }

  return { ask, askWhole, handlePiece }
}

function unpackResponseChunks({ bytes, lengths }: Piece): readonly Uint8Array[] {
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
