/**
 * Answers the queries (`RpcRequest`) that clients send over HTTP (`network/http/`). If many clients send the
 * same query at once, the node is asked only once. Short queries, ballots, envelopes and queries with long
 * responses wait in separate queues, so that no kind delays another.
 */

import { toHex } from '../../core/base/bytes.ts'
import { sumOf } from '../../core/base/collections.ts'
import { RESPONSE_TYPE } from '../../network/http/form.ts'
import {
  encodeInMemoryHttpBody,
  encodeStreamedHttpBody,
  type HttpResponder,
} from '../../network/http/responses.ts'
import { MAX_HOLD_MS } from '../../network/limits.ts'
import { encodeIds } from '../../network/messages/transactions.ts'
import { NetworkError } from '../../network/network-error.ts'
import { PROTOCOL_LIMITS } from '../../network/protocol-limits.ts'
import type { WholeResponse } from '../../network/rpc/response-frames.ts'
import type { Protocol } from '../../network/types.ts'
import { MemoryQuota } from '../system/memory-quota.ts'
import { type ReleaseSlot, RequestQueue } from '../system/request-queue.ts'
import {
  MAX_HELD_BYTES,
  QUEUE_BY_PROTOCOL,
  type QueueName,
  READING_MS,
  RPC_QUEUES,
} from '../web-link/limits.ts'
import { EVERYBODY, type REQUEST_OUTCOMES } from '../web-link/messages.ts'
import type { BridgeClient } from './bridge.ts'
import type { HttpCall } from './connections/call.ts'
import { DATA_HEADERS } from './headers.ts'
import { MAX_HELD_HOST_BYTES, MAX_SHARED_BYTES, RETRY_AFTER_S, SHARED_MS } from './limits.ts'
import { readRpcBody } from './request-body.ts'
import { ResponseCache } from './response-cache.ts'
import { UnreadResponses } from './unread-responses.ts'

/** How a request ended, for metrics. */
export type RpcOutcome = (typeof REQUEST_OUTCOMES)[number]

/**
 * The protocols whose answers all clients share until the next block. The `acts` protocol, which lists
 * the blocks that contain an election's transactions, is not among them. Its response does not say at which
 * height it was computed, so a stale answer would look as if this node had hidden a transaction.
 */
const SHARED_PROTOCOLS: ReadonlySet<Protocol> = new Set<Protocol>([
  'elections',
  'election',
  'summary',
  'growth',
  'validators',
  'governance',
  'light',
  'records',
  'count-end',
])
/** A page's last query on the connection of its files, and on its other one. */
const LAST_PROTOCOLS: ReadonlySet<Protocol> = new Set<Protocol>(['election', 'elections', 'cast'])
const ONE_ID_BYTES = encodeIds([new Uint8Array(32)]).length
const HEADERS = { ...DATA_HEADERS, 'content-type': RESPONSE_TYPE, 'cache-control': 'no-store, no-transform' }

export class WebRpc {
  /** Limits the bytes of responses that clients have not read yet, including files and `api/` responses. */
  readonly unread: UnreadResponses = new UnreadResponses()
  readonly #bridge: BridgeClient
  readonly #queues = Object.fromEntries(
    Object.entries(RPC_QUEUES).map(([name, limits]) => [name, new RequestQueue(limits)]),
  ) as Readonly<Record<QueueName, RequestQueue>>
  readonly #requestMemory = new MemoryQuota(MAX_HELD_BYTES, MAX_HELD_HOST_BYTES)
  readonly #sharedResponses = new ResponseCache<Uint8Array | undefined>(
    SHARED_MS,
    MAX_SHARED_BYTES,
    (response) => response?.length ?? Number.POSITIVE_INFINITY,
  )

  constructor(bridge: BridgeClient) {
    this.#bridge = bridge
  }

  /** Call it when a further block is final. */
  clearSharedResponses(): void {
    this.#sharedResponses.clear()
  }

  /** Number of queries that are waiting in the queues. */
  get waitingQueryCount(): number {
    return sumOf(Object.values(this.#queues), (queue) => queue.length)
  }

  /** Answers a request. `host` is a pseudonym of the client's address. */
  async serve(protocol: Protocol, host: string, call: HttpCall): Promise<RpcOutcome> {
    if (call.method !== 'POST') {
      call.send(405, { ...HEADERS, allow: 'POST' })
      return 'invalid'
    }
    call.isWatch = protocol === 'watch'

    let isDisplaced = false
    const displace = (): void => {
      isDisplaced = true
      call.abort()
    }
    const held = { host, end: displace }
    const reserve = (bytes: number): boolean => !isDisplaced && this.#requestMemory.tryReserve(held, bytes)

    try {
      const body = await readRpcBody(call, PROTOCOL_LIMITS[protocol].requestBytes, reserve)
      if (body === 'too-long' || body === 'malformed') {
        call.send(body === 'too-long' ? 413 : 400, HEADERS)
        return 'invalid'
      }
      if (body === 'no-room') return sendBusyResponse(call)

      const outcome = this.#answerQuery({ protocol, host, body, call })
      // The node ends a watch in time by itself. If it is late, a refusal would make its clients poll.
      return await (call.isWatch ? outcome : awaitInTime(call, outcome))
    } catch (error) {
      if (isDisplaced) return 'busy'
      throw error
    } finally {
      this.#requestMemory.release(held)
    }
  }

  /** Sends a query to the node on the server's own behalf, for `api/`. These queries have their own queue. */
  async *queryNodeForApi(
    ...[protocol, from, request, signal]: Parameters<HttpResponder>
  ): AsyncGenerator<Uint8Array> {
    const releaseSlot = await this.#queues.own.acquireSlot(from, signal)
    if (releaseSlot === undefined) throw new NetworkError('refused', 'busy: too many others ask this node')

    try {
      yield* this.#bridge.ask(protocol, from, request, signal)
    } finally {
      releaseSlot()
    }
  }

  /** Sends the response, or refuses if the queue is too long or clients have left too many bytes unread. */
  async #answerQuery(query: RpcRequest): Promise<RpcOutcome> {
    const { protocol, host, call } = query
    if (QUEUE_BY_PROTOCOL[protocol] === 'long' && !isSingleTransactionQuery(query))
      return this.#streamResponse(query)

    const response = await this.#fetchWholeResponse(query)
    if (response === undefined || !this.unread.tryReserveMemory(host, response.length, call))
      return sendBusyResponse(call)
    call.send(200, HEADERS, response)
    return 'done'
  }

  #streamResponse(query: RpcRequest): Promise<RpcOutcome> {
    const { protocol, call } = query
    // Ignore failures here, because the node logs them.
    return this.serveLongResponse(query, (ask, signal) =>
      call.stream(HEADERS, encodeStreamedHttpBody(protocol, ask, { signal, onFailure: () => undefined })),
    )
  }

  /**
   * Waits in the queue for long responses, and then lets `send` ask the node. Its signal aborts with the
   * call.
   */
  async serveLongResponse(
    { protocol, host, body, call }: RpcRequest,
    send: (ask: (signal: AbortSignal) => AsyncIterable<Uint8Array>, signal: AbortSignal) => Promise<void>,
  ): Promise<RpcOutcome> {
    const closeSignal = createCloseSignal(call)
    const releaseSlot = await this.#queues.long.acquireSlot(host, closeSignal, call.abort)
    if (releaseSlot === undefined) return sendBusyResponse(call)

    // Archives get no time limit here, because the node itself enforces a minimum download speed for them
    // (`../rpc/archive.ts`).
    const timer = protocol === 'archive' ? undefined : setTimeout(call.abort, READING_MS)
    try {
      await send((signal) => this.#bridge.ask(protocol, host, body, signal), closeSignal)
      return 'done'
    } finally {
      clearTimeout(timer)
      releaseSlot()
    }
  }

  /** Returns the response in frames, ready to send, or undefined if the queue is too long. */
  async #fetchWholeResponse(query: RpcRequest): Promise<Uint8Array | undefined> {
    const { protocol, host, body, call } = query
    call.isLast = LAST_PROTOCOLS.has(protocol)

    const isShared = SHARED_PROTOCOLS.has(protocol) || isSingleTransactionQuery(query)
    const cacheKey = isShared ? `${protocol} ${toHex(body)}` : undefined
    const cached = cacheKey === undefined ? undefined : this.#sharedResponses.get(cacheKey)
    if (cached !== undefined) return cached

    const releaseSlot = await this.#acquireQueueSlot(query)
    if (releaseSlot === undefined) return undefined

    try {
      if (cacheKey !== undefined) {
        const shared = await this.#sharedResponses.getOrLoad(cacheKey, () =>
          this.#fetchShareableResponse(query),
        )
        if (shared !== undefined) return shared
      }
      if (call.isClosed) return undefined

      const { answer, cancel } = this.#bridge.askWhole(protocol, host, body)
      call.onClose(cancel)
      call.hasBallot = QUEUE_BY_PROTOCOL[protocol] === 'ballots'
      return encodeBufferedRpcResponse(protocol, await answer)
    } finally {
      call.hasBallot = false
      releaseSlot()
    }
  }

  #acquireQueueSlot(query: RpcRequest): ReleaseSlot | Promise<ReleaseSlot | undefined> {
    const { protocol, host, call } = query
    const name = isSingleTransactionQuery(query) ? 'short' : (QUEUE_BY_PROTOCOL[protocol] ?? 'short')
    const queue = this.#queues[name]
    // The sender controls how long these take. So the queue may cancel them to make room for another host.
    const cancel = name === 'ballots' || name === 'watch' ? call.abort : undefined
    // Signals are costly, so only waiting queries have one.
    return queue.tryAcquireSlot(host, cancel) ?? queue.acquireSlot(host, createCloseSignal(call), cancel)
  }

  /**
   * Asks in the name of all clients, so the query goes on if this client leaves. Returns undefined for a
   * refusal, which is not shared because it may be untrue a moment later.
   */
  async #fetchShareableResponse(query: RpcRequest): Promise<Uint8Array | undefined> {
    const { protocol, body } = query
    const response = await this.#bridge.askWhole(protocol, EVERYBODY, body).answer
    const isMissing = isSingleTransactionQuery(query) && response.chunks.length === 0
    return response.error === undefined && !isMissing
      ? encodeBufferedRpcResponse(protocol, response)
      : undefined
  }
}

interface RpcRequest {
  readonly protocol: Protocol
  readonly host: string
  readonly body: Uint8Array
  readonly call: HttpCall
}

/** Whether a query names one transaction. Its response is shared, because all voters load the same files. */
function isSingleTransactionQuery({ protocol, body }: RpcRequest): boolean {
  return protocol === 'transactions' && body.length === ONE_ID_BYTES
}

function encodeBufferedRpcResponse(protocol: Protocol, response: WholeResponse): Uint8Array {
  return Buffer.concat(encodeInMemoryHttpBody(protocol, response))
}

function createCloseSignal(call: HttpCall): AbortSignal {
  const closed = new AbortController()
  call.onClose(() => closed.abort())
  return closed.signal
}

/** Tells a client to try again later. The client library of psephos then asks another node. */
export function sendBusyResponse(call: HttpCall): RpcOutcome {
  call.send(503, { ...HEADERS, 'retry-after': String(RETRY_AFTER_S) })
  return 'busy'
}

/** Waits for the work on a call, but refuses the call as busy if its response has not begun in time. */
export async function awaitInTime(call: HttpCall, work: Promise<RpcOutcome>): Promise<RpcOutcome> {
  let isLate = false
  const timer = setTimeout(() => {
    isLate = !call.hasResponseBegun
    sendBusyResponse(call)
  }, MAX_HOLD_MS)

  try {
    const outcome = await work
    return isLate ? 'busy' : outcome
  } finally {
    clearTimeout(timer)
  }
}
