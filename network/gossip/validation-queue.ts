/**
 * A bounded queue for the messages that wait to be validated by a topic's subscriber. Messages that do not
 * fit are ignored, so that a flood costs its sender more than it costs this node.
 *
 * There is a limited number of validation *slots*, and each message needs one. Each peer has its own queue (a
 * `PeerQueue`), and the peers take turns for the slots. Once a message has a slot, it waits for its peer's
 * turn on the main thread (`fair-scheduler.ts`).
 *
 * Equal shares for all peers would not be enough, because anyone can create many peer ids. So *persistent
 * peers* have priority: these are the peers that the host stays connected to, such as validators. They get
 * every second slot that becomes free, and some slots are reserved for them. Their messages can also evict
 * other peers' messages when the queue is full.
 */
import { assert } from '../../core/base/assert.ts'
import { awaitUnlessAborted, type CreateDeadline } from '../deadline.ts'
import { VALIDATION_TIMEOUT_MS } from '../limits.ts'
import type { TopicLimits } from '../topic-limits.ts'
import type { GossipHandler, IsPersistentPeer, PeerName, ValidationResult } from '../types.ts'

export interface ValidationQueue {
  /**
   * Passes a message to the subscriber for validation, and resolves to the validation result. The result is
   * `ignore` if the queue is full, or if the subscriber throws or takes too long. Never rejects.
   */
  validate(from: PeerName, payload: Uint8Array): Promise<ValidationResult>
}

interface QueuedMessage {
  readonly from: PeerName
  readonly payload: Uint8Array
  readonly resolve: (result: ValidationResult) => void
}

/** Counts the messages that are waiting or being validated, for one peer or for the whole queue. */
interface Load {
  messages: number
  bytes: number
  running: number
}

interface PeerQueue extends Load {
  readonly from: PeerName
  readonly isPersistent: boolean
  readonly waiting: QueuedMessage[]
  /**
   * Whether one of this peer's messages holds a validation slot and is waiting for its turn on the main
   * thread. Only one message per peer may do so, so that a slow peer cannot occupy all the slots.
   */
  awaitsTurn: boolean
}

/**
 * Creates a queue. `onOverflow` is called with the sender of each message that does not fit or is evicted. By
 * default, deadlines use the system's timers, and the queue has its own scheduler for turns on the main
 * thread.
 */
export function createValidationQueue(
  handler: GossipHandler,
  limits: TopicLimits,
  onOverflow: (from: PeerName) => void,
  startDeadline: CreateDeadline,
  isPersistent: IsPersistentPeer,
  takeTurn: (from: PeerName) => Promise<void>,
): ValidationQueue {
  const queues = new PeerQueues(limits, isPersistent, ({ from, resolve }) => {
    onOverflow(from)
    resolve('ignore')
  })

  const validateInTurn = async (message: QueuedMessage): Promise<void> => {
    await takeTurn(message.from)
    queues.noteMainThreadTurnBegun(message)
    const validating = validateGossipWithDeadline(handler, message, startDeadline)
    fillSlots()

    const result = await validating
    queues.releaseSlot(message)
    message.resolve(result)
    fillSlots()
  }
  const fillSlots = (): void => {
    for (let next = queues.takeNext(); next !== undefined; next = queues.takeNext()) void validateInTurn(next)
  }

  return {
    validate: (from, payload) => {
      if (payload.length > limits.payloadBytes) return Promise.resolve('reject')
      return new Promise<ValidationResult>((resolve) => {
        if (queues.add({ from, payload, resolve })) fillSlots()
      })
    },
  }
}

class PeerQueues {
  readonly #limits: TopicLimits
  readonly #isPersistent: IsPersistentPeer
  readonly #drop: (message: QueuedMessage) => void
  /** The queue of each peer that has messages, in the order in which the peers are served. */
  readonly #byPeer = new Map<PeerName, PeerQueue>()
  readonly #total: Load = { messages: 0, bytes: 0, running: 0 }
  #isTurnOfPersistent = true

  constructor(limits: TopicLimits, isPersistent: IsPersistentPeer, drop: (message: QueuedMessage) => void) {
    this.#limits = limits
    this.#isPersistent = isPersistent
    this.#drop = drop
  }

  /** Adds a message to its sender's queue. If the message does not fit, drops it and returns false. */
  add(message: QueuedMessage): boolean {
    const { from, payload } = message
    const queue = this.#byPeer.get(from) ?? this.#createQueue(from)
    const { messages, queuedBytes } = this.#limits
    const isInShare = queue.messages < messages / 2 && queue.bytes + payload.length <= queuedBytes / 2
    const fits =
      isInShare &&
      this.#evictMessagesToFit(queue, 'messages', 1, messages) &&
      this.#evictMessagesToFit(queue, 'bytes', payload.length, queuedBytes)
    if (!fits) {
      this.#drop(message)
      return false
    }

    queue.waiting.push(message)
    this.#byPeer.set(from, queue)
    this.#adjustLoadCounters(queue, message, 1)
    return true
  }

  /**
   * Takes the next message to validate. The last quarter of the validation slots is reserved for persistent
   * peers (such as validators) that do not hold a slot yet.
   */
  takeNext(): QueuedMessage | undefined {
    const free = this.#limits.concurrency - this.#total.running
    if (free <= 0) return undefined
    const isReserve = free <= this.#limits.concurrency / 4

    let next: PeerQueue | undefined
    for (const queue of this.#byPeer.values()) {
      if (queue.waiting.length === 0 || queue.awaitsTurn) continue
      if (isReserve && (!queue.isPersistent || queue.running > 0)) continue
      if (next === undefined || queue.isPersistent === this.#isTurnOfPersistent) next = queue
      if (next.isPersistent === this.#isTurnOfPersistent) break
    }
    if (next === undefined) return undefined

    this.#isTurnOfPersistent = !next.isPersistent
    this.#byPeer.delete(next.from)
    this.#byPeer.set(next.from, next)
    for (const load of [next, this.#total]) load.running += 1
    next.awaitsTurn = true
    return next.waiting.shift()
  }

  noteMainThreadTurnBegun({ from }: QueuedMessage): void {
    this.#queueOf(from).awaitsTurn = false
  }

  releaseSlot(message: QueuedMessage): void {
    const queue = this.#queueOf(message.from)
    for (const load of [queue, this.#total]) load.running -= 1
    this.#adjustLoadCounters(queue, message, -1)
  }

  #queueOf(from: PeerName): PeerQueue {
    const queue = this.#byPeer.get(from)
    assert(queue !== undefined, 'a peer has a queue until its last message is validated')
    return queue
  }

  #createQueue(from: PeerName): PeerQueue {
    const isPersistent = this.#isPersistent(from)
    return { from, isPersistent, waiting: [], awaitsTurn: false, messages: 0, bytes: 0, running: 0 }
  }

  /**
   * Drops other peers' newest messages until `needed` more messages or bytes fit. Drops from the longest
   * queue first, and from the queues of persistent peers (such as validators) last.
   */
  #evictMessagesToFit(
    senderQueue: PeerQueue,
    unit: 'messages' | 'bytes',
    needed: number,
    limit: number,
  ): boolean {
    const rank = (queue: PeerQueue): number => queue[unit] + (queue.isPersistent ? 0 : limit)
    while (this.#total[unit] + needed > limit) {
      let longest = senderQueue
      for (const queue of this.#byPeer.values()) {
        if (queue.waiting.length > 0 && rank(queue) > rank(longest)) longest = queue
      }
      if (rank(longest) <= rank(senderQueue) + needed) return false

      const message = longest.waiting.pop()
      assert(message !== undefined, 'only a queue with waiting messages outranks that of the sender')
      this.#adjustLoadCounters(longest, message, -1)
      this.#drop(message)
    }
    return true
  }

  #adjustLoadCounters(queue: PeerQueue, { payload }: QueuedMessage, sign: 1 | -1): void {
    for (const load of [queue, this.#total]) {
      load.messages += sign
      load.bytes += sign * payload.length
    }
    if (queue.messages === 0) this.#byPeer.delete(queue.from)
  }
}

async function validateGossipWithDeadline(
  handler: GossipHandler,
  { from, payload }: QueuedMessage,
  startDeadline: CreateDeadline,
): Promise<ValidationResult> {
  const deadline = startDeadline(VALIDATION_TIMEOUT_MS, 'gossip')
  try {
    return await awaitUnlessAborted(handler(from, payload), deadline.signal)
  } catch {
    return 'ignore'
  } finally {
    deadline.stop()
  }
}
