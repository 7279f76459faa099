/**
 * Holds back the transaction batches for one peer, so that votes can overtake them. Batches and votes share
 * one TCP connection, and a vote cannot overtake bytes that the operating system has already accepted. So the
 * outbox writes only as many batches as the connection can deliver in a short time, and queues the rest.
 *
 * The response to a ping acknowledges all bytes that were sent before the ping. The *window* is the limit on
 * unacknowledged bytes. It grows while pings are answered quickly and shrinks when they are answered late.
 * This is similar to LEDBAT (RFC 6817), but here the window changes only once per round trip.
 *
 * Consensus messages have no connection of their own, because a proposed block would then arrive long before
 * the ballots that it names.
 */
import type { DeadlineTimer } from '../deadline.ts'
import * as limits from '../limits.ts'

export interface OutboxMessage {
  readonly bytes: number
  /** Sends the batch. Returns false and sends nothing if the peer has said that it has the batch. */
  send(): boolean
}

export interface GossipOutboxDependencies {
  /**
   * Resolves when the peer has received everything sent so far. If the connection has ended, the promise may
   * reject or never settle.
   */
  readonly ping: () => Promise<unknown>
  /** Returns the time in milliseconds from a monotonic clock. */
  readonly now: () => number
  readonly setTimer: DeadlineTimer
}

interface QueuedBatch {
  readonly batch: OutboxMessage
  readonly since: number
}

/**
 * The response to one ping can grow the window (the limit on unacknowledged bytes) by at most a factor of
 * GROWTH, or shrink it by at most a factor of SHRINKING.
 */
const GROWTH = 4
const SHRINKING = 2
/** Maximum amount by which the response to one ping raises the estimate of the shortest round trip. */
const LENGTHENING_MS = 50

export class GossipOutbox {
  readonly #dependencies: GossipOutboxDependencies
  readonly #published: QueuedBatch[] = []
  readonly #forwarded: QueuedBatch[] = []
  #waitingBytes = 0
  #unconfirmedBytes = 0
  #windowBytes = limits.FIRST_WINDOW_BYTES
  #isPinging = false
  /**
   * The shortest round trip so far. `#usualMs` is a moving average of round trips, in which the newest has a
   * weight of one half.
   */
  #shortestMs = Number.POSITIVE_INFINITY
  #usualMs = 0
  #timer: ReturnType<DeadlineTimer> | undefined

  /** Measures the round trip at once, before queued batches slow the connection. */
  constructor(dependencies: GossipOutboxDependencies) {
    this.#dependencies = dependencies
    this.#ping()
  }

  /**
   * Adds a batch that this node created. Such batches keep their order, and are sent before forwarded
   * batches.
   */
  enqueuePublishedBatch(batch: OutboxMessage): void {
    this.#enqueue(this.#published, batch)
  }

  /**
   * Adds a batch that another node created. The peer probably gets the batch directly from its author, so
   * forwarding waits a moment in case the peer reports that it has the batch.
   */
  enqueueForwardedBatch(batch: OutboxMessage): void {
    this.#enqueue(this.#forwarded, batch)
  }

  #enqueue(queue: QueuedBatch[], batch: OutboxMessage): void {
    if (this.#waitingBytes + batch.bytes <= limits.MAX_GOSSIP_OUTBOUND_BYTES) {
      queue.push({ batch, since: this.#dependencies.now() })
      this.#waitingBytes += batch.bytes
    }
    this.#sendBatchesWithinWindow()
  }

  #sendBatchesWithinWindow(): void {
    const now = this.#dependencies.now()
    this.#dropBefore(this.#published, now - limits.OWN_BATCH_LIFETIME_MS)
    this.#dropBefore(this.#forwarded, now - limits.FORWARDED_BATCH_LIFETIME_MS)

    while (this.#unconfirmedBytes < this.#windowBytes) {
      const batch = this.#takeOldest(this.#published) ?? this.#takeForwardedBatchIfDue(now)
      if (batch === undefined) break
      if (batch.send()) this.#unconfirmedBytes += batch.bytes
    }
    if (this.#unconfirmedBytes >= limits.MIN_WINDOW_BYTES && !this.#isPinging) this.#ping()
  }

  #dropBefore(queue: QueuedBatch[], time: number): void {
    while (queue[0] !== undefined && queue[0].since < time) this.#takeOldest(queue)
  }

  #takeOldest(queue: QueuedBatch[]): OutboxMessage | undefined {
    const batch = queue.shift()?.batch
    this.#waitingBytes -= batch?.bytes ?? 0
    return batch
  }

  /**
   * Takes the oldest forwarded batch if it has waited long enough. Otherwise sets a timer for when the batch
   * is due.
   */
  #takeForwardedBatchIfDue(now: number): OutboxMessage | undefined {
    const [first] = this.#forwarded
    if (first === undefined) return undefined

    // Cap the delay. After a stall, the average round trip stays too high until the next ping. That ping
    // comes only after a batch is sent, so without a cap forwarded batches could expire unsent.
    const delayMs = Math.min(
      limits.FORWARD_ROUND_TRIPS * this.#usualMs,
      limits.FORWARDED_BATCH_LIFETIME_MS / 2,
    )
    const waitMs = first.since + delayMs - now
    if (waitMs <= 0) return this.#takeOldest(this.#forwarded)

    this.#timer ??= this.#dependencies.setTimer(waitMs, () => {
      this.#timer = undefined
      this.#sendBatchesWithinWindow()
    })
    return undefined
  }

  #ping(): void {
    const { ping, now } = this.#dependencies
    const [bytes, sentAt] = [this.#unconfirmedBytes, now()]
    this.#isPinging = true
    ping().then(
      () => {
        this.#isPinging = false
        this.#resizeWindow(bytes, now() - sentAt)
        this.#sendBatchesWithinWindow()
      },
      // The connection has ended. Nothing needs to be reset, because the next connection gets a new outbox.
      () => undefined,
    )
  }

  /** Confirms the bytes that a ping has acknowledged, and adapts the window to that ping's round trip. */
  #resizeWindow(bytes: number, tookMs: number): void {
    this.#unconfirmedBytes -= bytes

    // If pings are answered late even with the smallest window, the route may have become longer, so raise
    // the estimate of the shortest round trip.
    if (this.#windowBytes === limits.MIN_WINDOW_BYTES) this.#shortestMs += LENGTHENING_MS
    this.#shortestMs = Math.min(this.#shortestMs, tookMs)
    this.#usualMs = (this.#usualMs + tookMs) / 2

    const ratio = (2 * this.#shortestMs + limits.QUEUE_DELAY_MS) / Math.max(1, tookMs)
    const window =
      ratio >= 1
        ? Math.max(this.#windowBytes, bytes * Math.min(ratio, GROWTH))
        : this.#windowBytes * Math.max(ratio, 1 / SHRINKING)
    this.#windowBytes = Math.max(limits.MIN_WINDOW_BYTES, Math.min(window, limits.STREAM_WINDOW_BYTES))
  }
}
