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
import { type CreateDeadline, createDeadline, orAborted } from '../deadline.ts'
import { createFairScheduler } from '../fair-scheduler.ts'
import { VALIDATION_TIMEOUT_MS } from '../limits.ts'
import type { TopicLimits } from '../protocol-limits.ts'
import type { GossipHandler, IsPersistentPeer, PeerName, ValidationResult } from '../types.ts'

export interface ValidationQueue {
  /**
   * Passes a message to the subscriber for validation, and resolves to the validation result. The result is
   * `ignore` if the queue is full, or if the subscriber throws or takes too long. Never rejects.
   */
  judge(from: PeerName, payload: Uint8Array): Promise<ValidationResult>
}

interface Waiting {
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
  readonly waiting: Waiting[]
  /**
   * Whether one of this peer's messages holds a validation slot and is waiting for its turn on the main
   * thread. Only one message per peer may do so, so that a slow peer cannot occupy all the slots.
   */
  isAtThread: boolean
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
  deadlines: CreateDeadline = createDeadline,
  isPersistent: IsPersistentPeer = () => false,
  turnOf: (from: PeerName) => Promise<void> = ownTurns(isPersistent),
): ValidationQueue {
  const lines = new PeerQueues(limits, isPersistent, ({ from, resolve }) => {
    onOverflow(from)
    resolve('ignore')
  })
  const run = async (message: Waiting): Promise<void> => {
    await turnOf(message.from)
    lines.leaveThread(message)
    const judging = runValidation(handler, message, deadlines)
    work()
    const result = await judging
    lines.end(message)
    message.resolve(result)
    work()
  }
  const work = (): void => {
    for (let next = lines.begin(); next !== undefined; next = lines.begin()) void run(next)
  }
  return {
    judge: (from, payload) => {
      if (payload.length > limits.payloadBytes) return Promise.resolve('reject')
      return new Promise<ValidationResult>((resolve) => {
        if (lines.add({ from, payload, resolve })) work()
      })
    },
  }
}

function ownTurns(isPersistent: IsPersistentPeer): (from: PeerName) => Promise<void> {
  const takeTurn = createFairScheduler(isPersistent)
  return (from) => takeTurn(from, 'consensus')
}

class PeerQueues {
  readonly #limits: TopicLimits
  readonly #isPersistent: IsPersistentPeer
  readonly #drop: (message: Waiting) => void
  /** The queue of each peer that has messages, in the order in which the peers are served. */
  readonly #lines = new Map<PeerName, PeerQueue>()
  readonly #all: Load = { messages: 0, bytes: 0, running: 0 }
  #isTurnOfKept = true

  constructor(limits: TopicLimits, isPersistent: IsPersistentPeer, drop: (message: Waiting) => void) {
    this.#limits = limits
    this.#isPersistent = isPersistent
    this.#drop = drop
  }

  /** Adds a message to its sender's queue. If the message does not fit, drops it and returns false. */
  add(message: Waiting): boolean {
    const { from, payload } = message
    const queue = this.#lines.get(from) ?? this.#newLine(from)
    const { messages, queuedBytes } = this.#limits
    const isInShare = queue.messages < messages / 2 && queue.bytes + payload.length <= queuedBytes / 2
    const fits =
      isInShare &&
      this.#makeSpace(queue, 'messages', 1, messages) &&
      this.#makeSpace(queue, 'bytes', payload.length, queuedBytes)
    if (!fits) {
      this.#drop(message)
      return false
    }
    queue.waiting.push(message)
    this.#lines.set(from, queue)
    this.#account(queue, message, 1)
    return true
  }

  /**
   * Takes the next message to validate. The last quarter of the validation slots is reserved for persistent
   * peers (such as validators) that do not hold a slot yet.
   */
  begin(): Waiting | undefined {
    const free = this.#limits.concurrency - this.#all.running
    if (free <= 0) return undefined
    const isReserve = free <= this.#limits.concurrency / 4
    let next: PeerQueue | undefined
    for (const queue of this.#lines.values()) {
      if (queue.waiting.length === 0 || queue.isAtThread) continue
      if (isReserve && (!queue.isPersistent || queue.running > 0)) continue
      if (next === undefined || queue.isPersistent === this.#isTurnOfKept) next = queue
      if (next.isPersistent === this.#isTurnOfKept) break
    }
    if (next === undefined) return undefined
    this.#isTurnOfKept = !next.isPersistent
    this.#lines.delete(next.from)
    this.#lines.set(next.from, next)
    for (const load of [next, this.#all]) load.running += 1
    next.isAtThread = true
    return next.waiting.shift()
  }

  leaveThread({ from }: Waiting): void {
    this.#lines.get(from)!.isAtThread = false
  }

  end(message: Waiting): void {
    const queue = this.#lines.get(message.from)!
    for (const load of [queue, this.#all]) load.running -= 1
    this.#account(queue, message, -1)
  }

  #newLine(from: PeerName): PeerQueue {
    const isPersistent = this.#isPersistent(from)
    return { from, isPersistent, waiting: [], isAtThread: false, messages: 0, bytes: 0, running: 0 }
  }

  /**
   * Drops other peers' newest messages until `needed` more messages or bytes fit. Drops from the longest
   * queue first, and from the queues of persistent peers (such as validators) last.
   */
  #makeSpace(own: PeerQueue, unit: 'messages' | 'bytes', needed: number, limit: number): boolean {
    const rank = (queue: PeerQueue): number => queue[unit] + (queue.isPersistent ? 0 : limit)
    while (this.#all[unit] + needed > limit) {
      let longest = own
      for (const queue of this.#lines.values()) {
        if (queue.waiting.length > 0 && rank(queue) > rank(longest)) longest = queue
      }
      if (rank(longest) <= rank(own) + needed) return false
      const message = longest.waiting.pop()!
      this.#account(longest, message, -1)
      this.#drop(message)
    }
    return true
  }

  #account(queue: PeerQueue, { payload }: Waiting, sign: 1 | -1): void {
    for (const load of [queue, this.#all]) {
      load.messages += sign
      load.bytes += sign * payload.length
    }
    if (queue.messages === 0) this.#lines.delete(queue.from)
  }
}

async function runValidation(
  handler: GossipHandler,
  { from, payload }: Waiting,
  deadlines: CreateDeadline,
): Promise<ValidationResult> {
  const deadline = deadlines(VALIDATION_TIMEOUT_MS, 'gossip')
  try {
    return await orAborted(handler(from, payload), deadline.signal)
  } catch {
    return 'ignore'
  } finally {
    deadline.stop()
  }
}
