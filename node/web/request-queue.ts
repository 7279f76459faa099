/**
 * Implements the queue in which queries wait for the node. Client hosts (IP addresses) take turns, so that a
 * host with many queries mostly delays itself. A query that cannot be answered soon is refused, because the
 * browser can ask another node.
 */
import { assert } from '../../core/base/index.ts'
import { RequestSlots } from '../../network/index.ts'
import { PATIENCE_MS } from './limits.ts'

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

type Waiter = (hasPlace: boolean) => void

/** A queue that admits a limited number of queries at once. */
export class RequestQueue {
  readonly #limits: QueueLimits
  readonly #patienceMs: number
  /** The waiting queries of each host. The most recently served host is at the end of the map. */
  readonly #hosts = new Map<string, Set<Waiter>>()
  /** For each host, the number of queries that are being answered. */
  readonly #served = new Map<string, number>()
  /** All waiting queries, the newest last. */
  readonly #waiting = new RequestSlots()
  /** The running queries that may be cancelled to make room for another host's query. */
  readonly #endable = new RequestSlots()
  #answered = 0

  constructor(limits: QueueLimits, patienceMs: number = PATIENCE_MS) {
    assert(limits.waitingPerHost <= limits.waiting, 'a host waits within the line')
    this.#limits = limits
    this.#patienceMs = patienceMs
  }

  /** Number of waiting queries. */
  get length(): number {
    return this.#waiting.size
  }

  /**
   * Like {@link enter}, if a slot is free or can be made free. Otherwise returns undefined, and does not
   * wait.
   */
  enterNow(host: string, end?: () => void): ReleaseSlot | undefined {
    const isWithinShare = (this.#served.get(host) ?? 0) < this.#limits.atOncePerHost
    const hasPlace = this.#hasPlace(host) || (isWithinShare && this.#endable.displace(host) !== undefined)
    return hasPlace ? this.#place(host, end) : undefined
  }

  /**
   * Waits for a query's turn, and resolves to a function that frees its slot. Resolves to undefined (a
   * refusal) if the wait is too long or the signal is aborted. If the queue is full, the query is also
   * refused, unless another host has significantly more waiting queries than this host.
   *
   * Pass `end` if the client controls how long the response takes. The queue may then call `end` to cancel
   * the query and give its slot to another host.
   */
  enter(host: string, signal?: AbortSignal, end?: () => void): Promise<ReleaseSlot | undefined> {
    const { waiting, waitingPerHost } = this.#limits
    const ofHost = this.#hosts.get(host) ?? new Set<Waiter>()
    if (signal?.aborted) return Promise.resolve(undefined)
    const leave = this.enterNow(host, end)
    if (leave !== undefined) return Promise.resolve(leave)
    if (ofHost.size >= waitingPerHost) return Promise.resolve(undefined)
    if (this.length >= waiting && !this.#waiting.displace(host)) return Promise.resolve(undefined)
    return new Promise((resolve) => {
      const giveUp = (): void => waiter(false)
      const holder = { host, end: giveUp }
      const timer = setTimeout(giveUp, this.#patienceMs)
      const waiter: Waiter = (hasPlace) => {
        clearTimeout(timer)
        signal?.removeEventListener('abort', giveUp)
        ofHost.delete(waiter)
        if (ofHost.size === 0) this.#hosts.delete(host)
        this.#waiting.delete(holder)
        resolve(hasPlace ? this.#place(host, end) : undefined)
      }
      signal?.addEventListener('abort', giveUp, { once: true })
      this.#hosts.set(host, ofHost.add(waiter))
      this.#waiting.add(holder)
    })
  }

  #hasPlace(host: string): boolean {
    const { atOnce, atOncePerHost } = this.#limits
    return this.#answered < atOnce && (this.#served.get(host) ?? 0) < atOncePerHost
  }

  #place(host: string, end: (() => void) | undefined): ReleaseSlot {
    this.#answered++
    this.#served.set(host, (this.#served.get(host) ?? 0) + 1)
    let isLeft = false
    const free = (): void => {
      isLeft = true
      this.#endable.delete(holder)
      this.#answered--
      const left = this.#served.get(host)! - 1
      if (left === 0) this.#served.delete(host)
      else this.#served.set(host, left)
    }
    const lose = (): void => {
      free()
      end?.()
    }
    const holder = { host, end: lose }
    if (end !== undefined) this.#endable.add(holder)
    return () => {
      if (isLeft) return
      free()
      this.#next()
    }
  }

  /** Gives the free slot to the first host that is below its limit. */
  #next(): void {
    for (const [host, turns] of this.#hosts) {
      if (!this.#hasPlace(host)) continue
      // Move the host to the end of the map, so that hosts take turns.
      this.#hosts.delete(host)
      this.#hosts.set(host, turns)
      const [waiter] = turns
      waiter?.(true)
      return
    }
  }
}

/** The requests of one client host that are held in memory, oldest first, each with its size in bytes. */
interface Share {
  readonly requests: Map<HeldBytes, number>
  bytes: number
}

/** A request or response whose bytes count towards a `MemoryQuota`. */
export interface HeldBytes {
  readonly host: string
  /** Cancels the request. Called when another client host needs the memory. */
  readonly end: () => void
}

/** Limits the bytes of requests in memory, in total and for each client host. */
export class MemoryQuota {
  readonly #most: number
  readonly #mostPerHost: number
  readonly #hosts = new Map<string, Share>()
  #bytes = 0

  constructor(most: number, mostPerHost: number) {
    this.#most = most
    this.#mostPerHost = mostPerHost
  }

  /**
   * Reserves more bytes for a request. If too few bytes are free, cancels the newest request of the host that
   * uses the most bytes. Returns false in two cases:
   * - The requesting host would exceed its limit.
   * - Too few bytes are free, and the requesting host would use at least as many bytes as any other host.
   */
  take(request: HeldBytes, bytes: number): boolean {
    const share = this.#hosts.get(request.host) ?? { requests: new Map<HeldBytes, number>(), bytes: 0 }
    if (share.bytes + bytes > this.#mostPerHost) return false
    while (this.#bytes + bytes > this.#most) {
      let largest = share
      for (const other of this.#hosts.values()) if (other.bytes > largest.bytes) largest = other
      if (largest.bytes <= share.bytes + bytes) return false
      const newest = [...largest.requests.keys()].at(-1)!
      this.give(newest)
      newest.end()
    }
    share.requests.set(request, (share.requests.get(request) ?? 0) + bytes)
    share.bytes += bytes
    this.#hosts.set(request.host, share)
    this.#bytes += bytes
    return true
  }

  /** Frees all bytes that a request has reserved. */
  give(request: HeldBytes): void {
    const share = this.#hosts.get(request.host)
    const bytes = share?.requests.get(request)
    if (share === undefined || bytes === undefined) return
    share.requests.delete(request)
    share.bytes -= bytes
    this.#bytes -= bytes
    if (share.requests.size === 0) this.#hosts.delete(request.host)
  }
}
