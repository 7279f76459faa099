/** Shares the memory for requests among client hosts. */

import { assert } from '../../core/base/assert.ts'
import { addTo } from '../../core/base/collections.ts'

/** The requests of one client host that are held in memory, oldest first, each with its size in bytes. */
interface HostUsage {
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
  readonly #maxBytes: number
  readonly #maxHostBytes: number
  readonly #hosts = new Map<string, HostUsage>()
  #bytes = 0

  constructor(maxBytes: number, maxHostBytes: number) {
    this.#maxBytes = maxBytes
    this.#maxHostBytes = maxHostBytes
  }

  /**
   * Reserves more bytes for a request. If too few bytes are free, cancels the newest request of the host that
   * uses the most bytes. Returns false in two cases:
   * - The requesting host would exceed its limit.
   * - Too few bytes are free, and the requesting host would use at least as many bytes as any other host.
   */
  tryReserve(request: HeldBytes, bytes: number): boolean {
    const usage = this.#hosts.get(request.host) ?? { requests: new Map<HeldBytes, number>(), bytes: 0 }
    if (usage.bytes + bytes > this.#maxHostBytes) return false

    while (this.#bytes + bytes > this.#maxBytes) {
      let largest = usage
      for (const other of this.#hosts.values()) if (other.bytes > largest.bytes) largest = other
      if (largest.bytes <= usage.bytes + bytes) return false

      const newest = [...largest.requests.keys()].at(-1)
      assert(newest !== undefined, 'a host that uses bytes has a request')
      this.release(newest)
      newest.end()
    }

    addTo(usage.requests, request, bytes)
    usage.bytes += bytes
    this.#hosts.set(request.host, usage)
    this.#bytes += bytes
    return true
  }

  /** Frees all bytes that a request has reserved. */
  release(request: HeldBytes): void {
    const usage = this.#hosts.get(request.host)
    const bytes = usage?.requests.get(request)
    if (usage === undefined || bytes === undefined) return

    usage.requests.delete(request)
    usage.bytes -= bytes
    this.#bytes -= bytes
    if (usage.requests.size === 0) this.#hosts.delete(request.host)
  }
}
