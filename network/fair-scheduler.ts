/**
 * Shares the node's main thread fairly among its peers and web visitors, based on how much time each has used
 * (start-time fair queueing: Goyal, Vin and Cheng, 1996). A caller asks for a *turn* before it runs a chunk
 * of work. Work never waits while the thread is free.
 *
 * The scheduler never refuses a turn, so each caller must limit how many of its turns are waiting. If the
 * caller's limit counts only requests that have not ended, the caller must pass the request's abort signal.
 * The scheduler then removes the waiting turn when the request ends.
 *
 * Each peer has a queue for each kind of work. The queue that has used the least time goes
 * next, so costly work delays only its own queue. Anyone can create many peer ids, so half of the time goes
 * to *persistent* peers: those that the node stays connected to, such as validators. All other peers share
 * the other half.
 *
 * A turn lasts until the microtask queue is empty. So a turn covers everything that the work does before it
 * waits for a socket, the disk or another thread. Costly work after such a wait must take another turn.
 */
import { assert } from '../core/base/assert.ts'
import { LruMap } from '../core/base/lru-map.ts'
import { toAbortError } from './deadline.ts'
import { MAX_CHARGE_MS, MAX_SCHEDULER_QUEUES, MAX_SLICE_MS, MIN_SLICE_MS } from './limits.ts'
import { monotonicNowMs } from './tuning.ts'
import type { FairScheduler, IsPersistentPeer } from './types.ts'

interface WorkQueue {
  /**
   * The thread time that this queue has used, in milliseconds. Comparable only with queues of the same group.
   */
  used: number
  readonly waiting: Set<() => void>
}

/**
 * A group of work queues. One group is for persistent peers (see `IsPersistentPeer`), and one is for all
 * other peers.
 */
class QueueGroup {
  /** The queues that have waiting or running work, in the order of their last turns. */
  readonly busy = new Map<string, WorkQueue>()
  readonly #usedByIdle = new LruMap<number>(MAX_SCHEDULER_QUEUES)
  /**
   * The thread time that a queue would have used if it had always been busy. When an idle queue gets work
   * again, its `used` is raised to at least this level.
   */
  #level = 0
  #running: WorkQueue | undefined

  addWaitingTurn(key: string, begin: () => void): void {
    const queue = this.busy.get(key) ?? {
      used: Math.max(this.#level, this.#usedByIdle.get(key) ?? 0),
      waiting: new Set(),
    }
    queue.waiting.add(begin)
    this.busy.set(key, queue)
  }

  /** Removes a turn that has not begun. The queue's used time is remembered. */
  removeWaitingTurn(key: string, begin: () => void): void {
    const queue = this.#busyQueueOf(key)
    queue.waiting.delete(begin)
    if (queue.waiting.size > 0 || queue === this.#running) return
    this.busy.delete(key)
    this.#usedByIdle.set(key, queue.used)
  }

  /** Begins the next turn, and returns the key of its queue. */
  beginTurnOfLeastUsedQueue(): string {
    let next: readonly [string, WorkQueue] | undefined
    for (const entry of this.busy) if (next === undefined || entry[1].used < next[1].used) next = entry
    assert(next !== undefined, 'only a group with work begins a turn')
    const [key, queue] = next
    this.#level = Math.max(this.#level, queue.used)

    const [begin] = queue.waiting
    assert(begin !== undefined, 'between turns, each busy queue has a waiting turn')
    queue.waiting.delete(begin)
    this.#running = queue
    begin()
    return key
  }

  endTurnAndChargeTime(key: string, tookMs: number): void {
    const queue = this.#busyQueueOf(key)
    queue.used += tookMs
    // Raise the level. Otherwise each new peer id would start with less used time than a queue that has had a
    // turn, and a series of new ids could starve that queue.
    this.#level += tookMs / this.busy.size

    this.#running = undefined
    this.busy.delete(key)
    if (queue.waiting.size > 0) this.busy.set(key, queue)
    else this.#usedByIdle.set(key, queue.used)
  }

  #busyQueueOf(key: string): WorkQueue {
    const queue = this.busy.get(key)
    assert(queue !== undefined, 'a queue is busy until its last turn has ended')
    return queue
  }
}

/**
 * Creates the scheduler for one host. The clock `now` must never run backwards. If the clock stands still,
 * the queues simply take turns.
 */
export function createFairCpuScheduler(
  isPersistent: IsPersistentPeer,
  now: () => number = monotonicNowMs,
): FairScheduler {
  const persistent = new QueueGroup()
  const others = new QueueGroup()
  /**
   * How much more thread time the `persistent` group has used than the `others` group. Reset to 0 whenever
   * one of the groups has no work.
   */
  let leadMs = 0
  /** How much longer turns may run before the scheduler must yield to the event loop. */
  let sliceMs = MIN_SLICE_MS
  let isRunning = false

  const runTurns = async (): Promise<void> => {
    isRunning = true
    await waitForMicrotasks()
    while (persistent.busy.size + others.busy.size > 0) {
      if (persistent.busy.size === 0 || others.busy.size === 0) leadMs = 0
      const group = persistent.busy.size > 0 && leadMs <= 0 ? persistent : others

      const begunAt = now()
      const key = group.beginTurnOfLeastUsedQueue()
      await waitForMicrotasks()
      const endedAt = now()

      const chargeMs = Math.min(endedAt - begunAt, MAX_CHARGE_MS)
      group.endTurnAndChargeTime(key, chargeMs)
      leadMs += group === persistent ? chargeMs : -chargeMs

      sliceMs -= endedAt - begunAt
      if (sliceMs > 0) continue
      await new Promise((resolve) => setImmediate(resolve))
      // Give peers' work as much time as the event loop just spent on other work, so that a busy node still
      // reads its messages.
      sliceMs = Math.min(Math.max(now() - endedAt, MIN_SLICE_MS), MAX_SLICE_MS)
    }
    isRunning = false
  }

  return (peer, work, signal) =>
    new Promise((resolve, reject) => {
      if (signal?.aborted) return reject(toAbortError(signal, work))
      const group = isPersistent(peer) ? persistent : others
      const key = `${work} ${peer}`
      const begin = (): void => {
        signal?.removeEventListener('abort', giveUp)
        resolve()
      }
      const giveUp = (): void => {
        group.removeWaitingTurn(key, begin)
        reject(toAbortError(signal, work))
      }

      signal?.addEventListener('abort', giveUp, { once: true })
      group.addWaitingTurn(key, begin)
      if (!isRunning) void runTurns()
    })
}

/**
 * Resolves when the microtask queue is empty. Node.js runs a `nextTick` callback only after all microtasks.
 */
function waitForMicrotasks(): Promise<void> {
  // Node.js' `queueMicrotask` would cost several times as much as this promise.
  return new Promise((resolve) => void Promise.resolve().then(() => process.nextTick(resolve)))
}
