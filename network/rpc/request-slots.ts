/**
 * A node serves only a limited number of requests at once. This file divides those *slots*
 * among the hosts that send the requests. A limit for each peer is not enough, because anyone can create many
 * peer ids, and a peer that reads slowly holds on to its slot.
 */
import { assert } from '../../core/base/assert.ts'
import { getOrInsert } from '../../core/base/collections.ts'
import { NetworkError } from '../network-error.ts'

/** A request that occupies one of the slots for concurrent requests. */
export interface SlotHolder {
  readonly host: string
  /** Ends the request, to make room for another host's request. */
  readonly end: (reason: NetworkError) => void
}

/** The requests that occupy slots, by host. Finding the busiest host needs no search. */
export class RequestSlots<T extends SlotHolder = SlotHolder> {
  /** Each host's requests, the newest last. */
  readonly #byHost = new Map<string, T[]>()
  /** The hosts with one request, those with two, and so on, up to the busiest host. */
  readonly #hostsByCount: Set<string>[] = []
  #size = 0

  get size(): number {
    return this.#size
  }

  add(holder: T): void {
    const ofHost = getOrInsert(this.#byHost, holder.host, () => [])
    this.#hostsByCount[ofHost.length - 1]?.delete(holder.host)
    this.#hostsByCount[ofHost.length] = (this.#hostsByCount[ofHost.length] ?? new Set()).add(holder.host)
    ofHost.push(holder)
    this.#size++
  }

  delete(holder: T): void {
    const ofHost = this.#byHost.get(holder.host) ?? []
    const index = ofHost.indexOf(holder)
    if (index < 0) return

    ofHost.splice(index, 1)
    this.#hostsByCount[ofHost.length]?.delete(holder.host)
    this.#hostsByCount[ofHost.length - 1]?.add(holder.host)
    if (this.#hostsByCount.at(-1)?.size === 0) this.#hostsByCount.pop()
    if (ofHost.length === 0) this.#byHost.delete(holder.host)
    this.#size--
  }

  /**
   * Makes room for a request from `host` when all slots are taken. Finds the host with the most requests,
   * ends its newest request, and returns that request. If the busiest host has at most one request more than
   * `host`, ends nothing and returns undefined. So a host never loses its only request.
   */
  evictRequestOfBusiestHost(host: string): T | undefined {
    if (this.#hostsByCount.length <= (this.#byHost.get(host)?.length ?? 0) + 1) return undefined

    const [busiest] = this.#hostsByCount.at(-1) ?? []
    const newest = busiest === undefined ? undefined : this.#byHost.get(busiest)?.at(-1)
    assert(newest !== undefined, 'the busiest host has a request')
    newest.end(new NetworkError('refused', 'busy: others need this place, try again later'))
    return newest
  }
}

/** Like {@link RequestSlots.evictRequestOfBusiestHost}, for a few requests that are kept elsewhere. */
export function evictRequestOfBusiestHost<T extends SlotHolder>(
  holders: Iterable<T>,
  host: string,
): T | undefined {
  const slots = new RequestSlots<T>()
  for (const holder of holders) slots.add(holder)
  return slots.evictRequestOfBusiestHost(host)
}
