/**
 * Answers the web server's queries about the chain. The server asks for the next piece of a response only when
 * its client is ready for it, so that a slow reader costs the node nothing. The node does not rely on the
 * server's queues: it refuses queries beyond its own quotas.
 */
import { addTo } from '../../core/base/collections.ts'
import type { HttpResponder } from '../../network/http/responses.ts'
import { NetworkError } from '../../network/network-error.ts'
import { PROTOCOL_LIMITS } from '../../network/protocol-limits.ts'
import type { Protocol } from '../../network/types.ts'
import { QUEUE_BY_PROTOCOL, type QueueName, RPC_QUEUES } from '../web-link/limits.ts'
import type { BridgeRequest, BridgeResponse } from '../web-link/messages.ts'
import {
  CROSSING_BYTES,
  MAX_IDLE_BEATS,
  MAX_QUERY_BYTES,
  QUERY_OVERHEAD_BYTES,
  QUOTA_FACTOR,
} from './limits.ts'

/** A response that is being sent. */
interface RunningResponse {
  readonly protocol: Protocol
  readonly queue: QueueName
  readonly bytes: number
  readonly chunks: AsyncIterator<Uint8Array>
  readonly controller: AbortController
  /** The heartbeats since its last piece. Undefined while the next piece is being made. */
  idleBeats: number | undefined
}

export interface ResponderPorts {
  readonly answer: HttpResponder
  send(piece: BridgeResponse, chunks?: readonly Uint8Array[]): void
  /** Returns a promise while the server has too many bytes to read. */
  awaitRoom(): Promise<void> | undefined
  /** Called for internal errors of the node. */
  onFailure(protocol: Protocol, error: unknown): void
  /** Called for a message that a sound server hardly ever sends. */
  onExcess(): void
}

/** Returns the maximum number of open queries of a queue. `api/` may add its own to each queue. */
export function quotaOf(queue: QueueName): number {
  return QUOTA_FACTOR * (RPC_QUEUES[queue].atOnce + RPC_QUEUES.own.atOnce)
}

export class QueryResponder {
  readonly #ports: ResponderPorts
  readonly #running = new Map<number, RunningResponse>()
  readonly #openByQueue = new Map<QueueName, number>()
  #heldBytes = 0
  #lastId = -1
  /** The number of queries that the server has not cancelled. */
  #cancellable = 0

  constructor(ports: ResponderPorts) {
    this.#ports = ports
  }

  /** Throws if the request breaks the rules. */
  handleRequest(request: BridgeRequest, body: Uint8Array): void {
    if (request.kind === 'ask') return void this.#beginResponse(request, body)

    const { id, kind } = request
    if (kind === 'cancel') {
      if (--this.#cancellable < 0) throw new Error('it cancels more queries than it has made')
      return void this.#cancelResponse(id)
    }

    const response = this.#running.get(id)
    if (response === undefined) {
      this.#ports.onExcess()
      return void this.#refuseQuery(id, 'the response was not read in time')
    }
    if (response.idleBeats === undefined) throw new Error('it asks for two pieces at once')
    void this.#sendNextPiece(id, response)
  }

  /** Ends the responses that the server does not continue, because peers need their slots. Call it each heartbeat. */
  expireIdleResponses(): void {
    for (const [id, response] of this.#running)
      if (response.idleBeats !== undefined && ++response.idleBeats > MAX_IDLE_BEATS) this.#cancelResponse(id)
  }

  /** Cancels all responses. */
  stop(): void {
    for (const id of this.#running.keys()) this.#cancelResponse(id)
  }

  #beginResponse({ id, protocol, from }: Extract<BridgeRequest, { kind: 'ask' }>, body: Uint8Array): void {
    if (id <= this.#lastId) throw new Error('it uses an id again')
    if (body.length > PROTOCOL_LIMITS[protocol].requestBytes)
      throw new Error(`a request for ${protocol} has ${body.length} bytes`)
    this.#lastId = id
    this.#cancellable++

    const queue = QUEUE_BY_PROTOCOL[protocol] ?? 'short'
    const bytes = body.length + QUERY_OVERHEAD_BYTES
    const isOverQuota = (this.#openByQueue.get(queue) ?? 0) >= quotaOf(queue)
    if (isOverQuota) this.#ports.onExcess()
    if (isOverQuota || this.#heldBytes + bytes > MAX_QUERY_BYTES)
      return void this.#refuseQuery(id, 'busy: too many others ask this node')

    const controller = new AbortController()
    const chunks = callInGenerator(this.#ports.answer, protocol, from, body, controller.signal)
    const response = { protocol, queue, bytes, chunks, controller, idleBeats: undefined }
    this.#running.set(id, response)
    addTo(this.#openByQueue, queue)
    this.#heldBytes += bytes
    void this.#sendNextPiece(id, response)
  }

  #refuseQuery(id: number, refused: string): void {
    this.#ports.send({ kind: 'piece', id, lengths: [], end: { refused } })
  }

  async #sendNextPiece(id: number, response: RunningResponse): Promise<void> {
    const { signal } = response.controller
    response.idleBeats = undefined
    const room = this.#ports.awaitRoom()
    if (room !== undefined) await room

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
      if (end === 'failed' && !signal.aborted) this.#ports.onFailure(response.protocol, error)
    }
    if (signal.aborted) return

    response.idleBeats = 0
    if (end !== undefined) {
      this.#freeSlot(id, response)
      this.#heldBytes -= response.bytes
    }
    this.#ports.send({ kind: 'piece', id, lengths: chunks.map((chunk) => chunk.length), end }, chunks)
  }

  #cancelResponse(id: number): void {
    const response = this.#running.get(id)
    if (response === undefined) return

    this.#freeSlot(id, response)
    response.controller.abort()
    // The bytes count until the handler has ended. Otherwise asking and cancelling would have no limit.
    const release = (): void => {
      this.#heldBytes -= response.bytes
    }
    void Promise.all([response.chunks.return?.().catch(() => undefined), this.#ports.awaitRoom()]).then(
      release,
    )
  }

  #freeSlot(id: number, { queue }: RunningResponse): void {
    this.#running.delete(id)
    addTo(this.#openByQueue, queue, -1)
  }
}

/** Calls `answer` inside a generator, so that a synchronous exception becomes a rejected promise. */
async function* callInGenerator(
  answer: HttpResponder,
  ...query: Parameters<HttpResponder>
): AsyncGenerator<Uint8Array> {
  yield* answer(...query)
}
