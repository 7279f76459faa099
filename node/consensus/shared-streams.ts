/**
 * Limits the requests for a block's transactions that go to peers other than the block's sender. A faulty
 * sender can list transaction ids that do not exist, and so cause useless requests to other peers. Each peer
 * answers only a few requests at once, so the useless requests could crowd out useful ones.
 *
 * Therefore the requests to a peer that did not send the block share a few streams. The peer's remaining
 * streams stay free for requests about blocks that it did send. For any one sender's blocks, at most one
 * shared stream to each peer is in use. The senders take turns.
 */
import { assert } from '../../core/base/assert.ts'
import { PROTOCOL_LIMITS } from '../../network/protocol-limits.ts'
import type { PeerName } from '../../network/types.ts'

const SHARED_STREAMS = 2
for (const { streamsPerPeer } of [PROTOCOL_LIMITS.offered, PROTOCOL_LIMITS.transactions])
  assert(SHARED_STREAMS < streamsPerPeer, 'a peer has streams left for its own blocks')

interface Request {
  readonly peer: PeerName
  readonly sender: PeerName
  readonly begin: () => void
}

export class SharedStreams {
  /**
   * The waiting requests, the next one first. Their number is bounded by the limits in `block-assembly.ts`.
   */
  readonly #waiting = new Set<Request>()
  readonly #running = new Set<Request>()

  /** Calls `ask` when a shared stream to `peer` is free for `sender`, unless the signal is aborted first. */
  async runOnStream(
    peer: PeerName,
    sender: PeerName,
    signal: AbortSignal,
    ask: () => Promise<void>,
  ): Promise<void> {
    if (signal.aborted) return

    const { promise: turn, resolve } = Promise.withResolvers<void>()
    const begin: () => void = resolve
    const request: Request = { peer, sender, begin }

    signal.addEventListener('abort', begin)
    this.#waiting.add(request)
    this.#startQueuedRequests(peer)

    try {
      await turn
      if (!signal.aborted) await ask()
    } finally {
      signal.removeEventListener('abort', begin)
      this.#waiting.delete(request)
      if (this.#running.delete(request)) this.#requeueSender(peer, sender)
      this.#startQueuedRequests(peer)
    }
  }

  #requeueSender(peer: PeerName, sender: PeerName): void {
    for (const request of listRequestsTo(peer, this.#waiting))
      if (request.sender === sender && this.#waiting.delete(request)) this.#waiting.add(request)
  }

  #startQueuedRequests(peer: PeerName): void {
    const senders = new Set(listRequestsTo(peer, this.#running).map(({ sender }) => sender))
    for (const request of listRequestsTo(peer, this.#waiting)) {
      if (senders.size >= SHARED_STREAMS || senders.has(request.sender)) continue
      senders.add(request.sender)
      this.#waiting.delete(request)
      this.#running.add(request)
      request.begin()
    }
  }
}

function listRequestsTo(peer: PeerName, requests: ReadonlySet<Request>): readonly Request[] {
  return [...requests].filter((request) => request.peer === peer)
}
