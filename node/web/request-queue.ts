/**
 * The queue in which questions wait for the node. Hosts take turns, so that a host with many questions mostly
 * delays itself. A question that cannot be answered soon is refused, because the browser can ask another
 * node.
 */
import { assert } from '../../core/base/index.ts'
import { displace, type Holder } from '../../network/index.ts'
import { PATIENCE_MS } from './limits.ts'

export interface QueueLimits {
  /** Maximum number of questions that are answered at the same time. */
  readonly atOnce: number
  /** Maximum number of one host's questions that are answered at the same time. */
  readonly atOncePerHost: number
  readonly waiting: number
  readonly waitingPerHost: number
}

/** Frees a question's place for the next question. */
export type Leave = () => void

type Turn = (hasPlace: boolean) => void

/** A queue that admits a limited number of questions at once. */
export class RequestQueue {
  readonly #limits: QueueLimits
  readonly #patienceMs: number
  /** The waiting questions of each host. The most recently served host is at the end of the map. */
  readonly #hosts = new Map<string, Set<Turn>>()
  /** The number of each host's questions that are being answered. */
  readonly #served = new Map<string, number>()
  /** All waiting questions, the newest last. */
  readonly #waiting = new Set<Holder>()
  /** The questions that are being answered and that another host's question may displace. */
  readonly #endable = new Set<Holder>()
  #answered = 0

  constructor(limits: QueueLimits, patienceMs: number = PATIENCE_MS) {
    assert(limits.waitingPerHost <= limits.waiting, 'a host waits within the line')
    this.#limits = limits
    this.#patienceMs = patienceMs
  }

  /** Number of questions that wait. */
  get length(): number {
    return this.#waiting.size
  }

  /**
   * Resolves when it is this question's turn. Resolves to undefined if the wait is too long, the signal is
   * aborted, or the queue is full and no other host has clearly more waiting questions than this host. Pass
   * `end` if the client controls how long the answer takes. Then another host may displace the question, and
   * `end` is called.
   */
  enter(host: string, signal?: AbortSignal, end?: () => void): Promise<Leave | undefined> {
    const { atOncePerHost, waiting, waitingPerHost } = this.#limits
    const ofHost = this.#hosts.get(host) ?? new Set<Turn>()
    if (signal?.aborted) return Promise.resolve(undefined)
    const isWithinShare = (this.#served.get(host) ?? 0) < atOncePerHost
    if (this.#hasPlace(host) || (isWithinShare && displace(this.#endable, host) !== undefined))
      return Promise.resolve(this.#place(host, end))
    if (ofHost.size >= waitingPerHost) return Promise.resolve(undefined)
    if (this.length >= waiting && displace(this.#waiting, host) === undefined)
      return Promise.resolve(undefined)
    return new Promise((resolve) => {
      const giveUp = (): void => turn(false)
      const holder = { host, end: giveUp }
      const timer = setTimeout(giveUp, this.#patienceMs)
      const turn: Turn = (hasPlace) => {
        clearTimeout(timer)
        signal?.removeEventListener('abort', giveUp)
        ofHost.delete(turn)
        if (ofHost.size === 0) this.#hosts.delete(host)
        this.#waiting.delete(holder)
        resolve(hasPlace ? this.#place(host, end) : undefined)
      }
      signal?.addEventListener('abort', giveUp, { once: true })
      this.#hosts.set(host, ofHost.add(turn))
      this.#waiting.add(holder)
    })
  }

  #hasPlace(host: string): boolean {
    const { atOnce, atOncePerHost } = this.#limits
    return this.#answered < atOnce && (this.#served.get(host) ?? 0) < atOncePerHost
  }

  #place(host: string, end: (() => void) | undefined): Leave {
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

  /** Gives the free place to the first host that is below its limit. */
  #next(): void {
    for (const [host, turns] of this.#hosts) {
      if (!this.#hasPlace(host)) continue
      // Move the host to the end of the map, so that hosts take turns.
      this.#hosts.delete(host)
      this.#hosts.set(host, turns)
      const [turn] = turns
      turn?.(true)
      return
    }
  }
}

/** The requests of one host with their bytes, the newest last. */
interface Share {
  readonly requests: Map<Held, number>
  bytes: number
}

/** A request in memory. */
export interface Held {
  readonly host: string
  /** Ends the request, because another host needs its memory. */
  readonly end: () => void
}

/** Counts the bytes of requests in memory, in total and for each host. */
export class Room {
  readonly #most: number
  readonly #mostPerHost: number
  readonly #hosts = new Map<string, Share>()
  #bytes = 0

  constructor(most: number, mostPerHost: number) {
    this.#most = most
    this.#mostPerHost = mostPerHost
  }

  /**
   * Reserves more bytes for a request. If too few bytes are free, ends the newest request of the host that
   * uses the most bytes. Returns false if the requesting host would itself use the most bytes, or exceed its
   * limit.
   */
  take(request: Held, bytes: number): boolean {
    const share = this.#hosts.get(request.host) ?? { requests: new Map<Held, number>(), bytes: 0 }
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
  give(request: Held): void {
    const share = this.#hosts.get(request.host)
    const bytes = share?.requests.get(request)
    if (share === undefined || bytes === undefined) return
    share.requests.delete(request)
    share.bytes -= bytes
    this.#bytes -= bytes
    if (share.requests.size === 0) this.#hosts.delete(request.host)
  }
}
