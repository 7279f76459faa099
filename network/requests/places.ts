/**
 * Divides the limited number of concurrent requests (*places*) among hosts. A limit for each peer is not
 * enough, because anyone can create many peer ids, and a peer that reads slowly keeps its place.
 */
import { NetworkError } from '../types.ts'

/** A request that occupies one of the places for concurrent requests. */
export interface Holder {
  readonly host: string
  /** Ends the request, to make room for another host's request. */
  readonly end: (reason: NetworkError) => void
}

/**
 * Makes room for a request of `host` when the limit on concurrent requests is reached. Ends and returns the
 * newest request of the host with the most requests. Returns undefined instead if that host has at most one
 * request more than `host`, so a host never loses its only request.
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
