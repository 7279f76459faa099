/**
 * Implements the queue in which queries wait for the node. Client hosts (IP addresses) take turns, so that a
 * host with many queries mostly delays itself. A query that cannot be answered soon is refused, because the
 * browser can ask another node.
 */
import { assert } from '../../core/base/assert.ts'
import { RequestSlots } from '../../network/rpc/request-slots.ts'
import { QUEUE_PATIENCE_MS } from './limits.ts'

export interface QueueLimits {
  /** Maximum number of queries that are answered at the same time. */
  readonly atOnce: number
  /** Maximum number of one host's queries that are answered at the same time. */
  readonly atOncePerHost: number
  readonly waiting: number
  readonly waitingPerHost: number
}

/** Frees a query's slot for the next query. */
export type ReleaseSlot = () => void

/** Ends a query's wait, with a slot or with a refusal. */
type Waiter = (getsSlot: boolean) => void

/** A queue that admits a limited number of queries at once. */
export class RequestQueue {
  readonly #limits: QueueLimits
  readonly #patienceMs: number
  /** The most recently served host is at the end of the map. */
  readonly #waitersByHost = new Map<string, Set<Waiter>>()
  /** All waiting queries, the newest last. */
  readonly #waiting = new RequestSlots()
  /** The running queries that may be cancelled to make room for another host's query. */
  readonly #cancellable = new RequestSlots()
  readonly #runningByHost = new Map<string, number>()
  #running = 0

  constructor(limits: QueueLimits, patienceMs: number = QUEUE_PATIENCE_MS) {
    assert(limits.waitingPerHost <= limits.waiting, 'a host waits within the line')
    this.#limits = limits
    this.#patienceMs = patienceMs
  }

  /** Number of waiting queries. */
  get length(): number {
    return this.#waiting.size
  }

  /**
   * Like {@link acquireSlot}, if a slot is free or can be made free. Otherwise returns undefined, and does not
   * wait.
   */
  tryAcquireSlot(host: string, cancel?: () => void): ReleaseSlot | undefined {
    if (!this.#isBelowHostLimit(host)) return undefined
    const hasSlot = this.#hasFreeSlot() || this.#cancellable.evictRequestOfBusiestHost(host) !== undefined
    return hasSlot ? this.#occupySlot(host, cancel) : undefined
  }

  /**
   * Waits for a query's turn, and resolves to a function that frees its slot. Resolves to undefined (a
   * refusal) if the wait is too long or the signal is aborted. If the queue is full, the query is also
   * refused, unless another host has significantly more waiting queries than this host.
   *
   * Pass `cancel` if the client controls how long the response takes. The queue may then call it, and give
   * the query's slot to another host.
   */
  acquireSlot(host: string, signal?: AbortSignal, cancel?: () => void): Promise<ReleaseSlot | undefined> {
    const { waiting, waitingPerHost } = this.#limits
    const waiters = this.#waitersByHost.get(host) ?? new Set<Waiter>()
    if (signal?.aborted) return Promise.resolve(undefined)
    const release = this.tryAcquireSlot(host, cancel)
    if (release !== undefined) return Promise.resolve(release)

    if (waiters.size >= waitingPerHost) return Promise.resolve(undefined)
    if (this.length >= waiting && !this.#waiting.evictRequestOfBusiestHost(host))
      return Promise.resolve(undefined)

    return new Promise((resolve) => {
      const giveUp = (): void => waiter(false)
      const holder = { host, end: giveUp }
      const timer = setTimeout(giveUp, this.#patienceMs)
      const waiter: Waiter = (getsSlot) => {
        clearTimeout(timer)
        signal?.removeEventListener('abort', giveUp)
        waiters.delete(waiter)
        if (waiters.size === 0) this.#waitersByHost.delete(host)
        this.#waiting.delete(holder)
        resolve(getsSlot ? this.#occupySlot(host, cancel) : undefined)
      }

      signal?.addEventListener('abort', giveUp, { once: true })
      this.#waitersByHost.set(host, waiters.add(waiter))
      this.#waiting.add(holder)
    })
  }

  #hasFreeSlot(): boolean {
    return this.#running < this.#limits.atOnce
  }

  #isBelowHostLimit(host: string): boolean {
    return (this.#runningByHost.get(host) ?? 0) < this.#limits.atOncePerHost
  }

  #occupySlot(host: string, cancel: (() => void) | undefined): ReleaseSlot {
    this.#adjustRunningCount(host, 1)

    let isFreed = false
    const freeSlot = (): void => {
      isFreed = true
      this.#cancellable.delete(holder)
      this.#adjustRunningCount(host, -1)
    }
    const loseSlot = (): void => {
      freeSlot()
      cancel?.()
    }
    const holder = { host, end: loseSlot }
    if (cancel !== undefined) this.#cancellable.add(holder)

    return () => {
      if (isFreed) return
      freeSlot()
      this.#admitNextWaiter()
    }
  }

  #adjustRunningCount(host: string, change: number): void {
    this.#running += change
    const count = (this.#runningByHost.get(host) ?? 0) + change
    if (count === 0) this.#runningByHost.delete(host)
    else this.#runningByHost.set(host, count)
  }

  /** Gives the free slot to the first host that is below its limit. */
  #admitNextWaiter(): void {
    for (const [host, waiters] of this.#waitersByHost) {
      if (!this.#hasFreeSlot() || !this.#isBelowHostLimit(host)) continue

      // Move the host to the end of the map, so that hosts take turns.
      this.#waitersByHost.delete(host)
      this.#waitersByHost.set(host, waiters)
      const [waiter] = waiters
      waiter?.(true)
      return
    }
  }
}
