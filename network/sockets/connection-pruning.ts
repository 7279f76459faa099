/**
 * Chooses which connection to close when there are too many, so that idle connections never shut out new
 * ones.
 *
 * Connections marked `isPersistent`, such as those to validators, are never chosen. Among the others, the one
 * that has been idle longest is closed. A peer counts as active when it sends a request, a response or new
 * gossip. If a remote host has more than its share of connections, only that host's connections are
 * considered.
 */

import type { Connection, MultiaddrConnection } from '@libp2p/interface'
import type { Multiaddr } from '@multiformats/multiaddr'
import { groupBy } from '../../core/base/collections.ts'

export interface PruningCandidate {
  readonly host: string
  readonly isPersistent: boolean
  /** When the peer last sent a request, a response or new gossip, in milliseconds. Any clock will do. */
  readonly usedAt: number
}

/**
 * Picks the connection to close, or returns undefined if all are marked `isPersistent`. A host with more than
 * `share` connections is the first to lose one.
 */
export function pickConnectionToPrune<T extends PruningCandidate>(
  connections: readonly T[],
  share: number,
): T | undefined {
  const others = connections.filter(({ isPersistent }) => !isPersistent)
  const byHost = groupBy(others, ({ host }) => host)

  const largest = [...byHost.values()].reduce((a, b) => (b.length > a.length ? b : a), [])
  const candidates = largest.length > share ? largest : others
  return candidates.toSorted((a, b) => a.usedAt - b.usedAt)[0]
}

/**
 * Returns the host of an address. An IPv6 /64 network counts as one host, because its owner can use any
 * address in it.
 */
export function hostOfMultiaddr(address: Multiaddr): string {
  return hostOfIp(address.getComponents()[0]?.value ?? '')
}

/**
 * Like {@link hostOfMultiaddr}, but for an IP address given as a string. Other strings, such as DNS names,
 * are returned unchanged.
 */
export function hostOfIp(value: string): string {
  if (!value.includes(':') || /^::ffff:/i.test(value)) return value
  const [head = '', tail] = value.split('::').map((part) => part.split(':').filter((group) => group !== ''))
  const zeros = tail === undefined ? 0 : 8 - head.length - tail.length
  const groups = [...head, ...new Array<string>(zeros).fill('0'), ...(tail ?? [])]
  return groups.slice(0, 4).join(':')
}

/**
 * Limits the number of pending connections per host. A connection is pending until it has proved its peer id.
 * All hosts share one overall limit on pending connections, which a single host could otherwise use up.
 */
export interface PendingLimit {
  /** Admits a new connection. Returns false if its host already has too many pending connections. */
  enter(connection: MultiaddrConnection): boolean
  /**
   * Records that the connection has proved its peer id. Connections that close before that are removed
   * automatically.
   */
  pass(connection: MultiaddrConnection): void
}

export function createPerHostHandshakeLimit(perHost: number): PendingLimit {
  const waiting = new Map<string, Set<MultiaddrConnection>>()
  const pass = (connection: MultiaddrConnection): void => {
    const host = hostOfMultiaddr(connection.remoteAddr)
    const ofHost = waiting.get(host)
    ofHost?.delete(connection)
    if (ofHost?.size === 0) waiting.delete(host)
  }
  return {
    pass,
    enter: (connection) => {
      const host = hostOfMultiaddr(connection.remoteAddr)
      const ofHost = waiting.get(host) ?? new Set()
      if (ofHost.size >= perHost) return false
      waiting.set(host, ofHost.add(connection))
      connection.addEventListener('close', () => pass(connection))
      return true
    },
  }
}

export const isOpen = ({ status }: Connection): boolean => status === 'open'
