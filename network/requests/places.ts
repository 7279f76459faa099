/**
 * Shares the places of requests among hosts. Limits for each peer are not enough, because peer ids cost
 * nothing and a slow reader keeps its place.
 */
import { NetworkError } from '../types.ts'

/** A request that has a place. */
export interface Holder {
  readonly host: string
  /** Ends the request, because another host gets its place. */
  readonly end: (reason: NetworkError) => void
}

/**
 * Frees a place for `host` when all are taken: ends and returns the newest request of the host with the most
 * places. Returns undefined if `host` has about as many, so a host never loses its only place.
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
