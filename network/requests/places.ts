/**
 * A node serves only a limited number of requests at once. This file divides those slots, called *places*,
 * among the hosts that send the requests. A limit for each peer is not enough, because anyone can create many
 * peer ids, and a peer that reads slowly holds on to its place.
 */
import { NetworkError } from '../types.ts'

/** A request that occupies one of the places for concurrent requests. */
export interface Holder {
  readonly host: string
  /** Ends the request, to make room for another host's request. */
  readonly end: (reason: NetworkError) => void
}

/**
 * Makes room for a request from `host` when all places are taken. Finds the host with the most requests, ends
 * its newest request, and returns that request. If the busiest host has at most one request more than `host`,
 * ends nothing and returns undefined. So a host never loses its only request.
 */
export function displace<T extends Holder>(holders: Iterable<T>, host: string): T | undefined {
  const ofHosts = new Map<string, T[]>()
  let most: readonly T[] = []
  for (const holder of holders) {
    const ofHost = ofHosts.get(holder.host) ?? []
    ofHosts.set(holder.host, ofHost)
    if (ofHost.push(holder) > most.length) most = ofHost
  }
  if (most.length <= (ofHosts.get(host)?.length ?? 0) + 1) return undefined
  const newest = most.at(-1)!
  newest.end(new NetworkError('refused', 'busy: others need this place, try again later'))
  return newest
}
