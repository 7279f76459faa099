/**
 * A node serves only a limited number of requests at once. This file divides those *slots*
 * among the hosts that send the requests. A limit for each peer is not enough, because anyone can create many
 * peer ids, and a peer that reads slowly holds on to its slot.
 */
import { NetworkError } from '../types.ts'

/** A request that occupies one of the slots for concurrent requests. */
export interface SlotHolder {
  readonly host: string
  /** Ends the request, to make room for another host's request. */
  readonly end: (reason: NetworkError) => void
}

/** The requests that occupy slots, by host. Finding the busiest host needs no search. */
export class RequestSlots<T extends SlotHolder = SlotHolder> {
  /** Each host's requests, the newest last. */
  readonly #ofHosts = new Map<string, T[]>()
  /** The hosts with one request, those with two, and so on, up to the busiest host. */
  readonly #ranks: Set<string>[] = []
  #size = 0

  get size(): number {
    return this.#size
  }

  add(holder: T): void {
    const own = this.#ofHosts.get(holder.host) ?? []
    this.#ofHosts.set(holder.host, own)
    this.#ranks[own.length - 1]?.delete(holder.host)
    this.#ranks[own.length] = (this.#ranks[own.length] ?? new Set()).add(holder.host)
    own.push(holder)
    this.#size++
  }

  delete(holder: T): void {
    const own = this.#ofHosts.get(holder.host) ?? []
    const at = own.indexOf(holder)
    if (at < 0) return
    own.splice(at, 1)
    this.#ranks[own.length]!.delete(holder.host)
    this.#ranks[own.length - 1]?.add(holder.host)
    if (this.#ranks.at(-1)!.size === 0) this.#ranks.pop()
    if (own.length === 0) this.#ofHosts.delete(holder.host)
    this.#size--
  }

  /**
   * Makes room for a request from `host` when all slots are taken. Finds the host with the most requests,
   * ends its newest request, and returns that request. If the busiest host has at most one request more than
   * `host`, ends nothing and returns undefined. So a host never loses its only request.
   */
  displace(host: string): T | undefined {
    if (this.#ranks.length <= (this.#ofHosts.get(host)?.length ?? 0) + 1) return undefined
    const [busiest] = this.#ranks.at(-1)!
    const newest = this.#ofHosts.get(busiest!)!.at(-1)!
    newest.end(new NetworkError('refused', 'busy: others need this place, try again later'))
    return newest
  }
}

/** Like {@link Holders.displace}, for a few requests that are kept elsewhere. */
export function displace<T extends SlotHolder>(holders: Iterable<T>, host: string): T | undefined {
  const all = new RequestSlots<T>()
  for (const holder of holders) all.add(holder)
  return all.displace(host)
}
