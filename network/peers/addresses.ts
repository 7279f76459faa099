/** Parses multiaddrs and peer ids. */
import type { Connection, Libp2p, PeerId } from '@libp2p/interface'
import { peerIdFromString } from '@libp2p/peer-id'
import { type Multiaddr, multiaddr } from '@multiformats/multiaddr'
import { NetworkError } from '../network-error.ts'
import type { PeerName } from '../types.ts'

/** Parses a multiaddr. Throws a NetworkError if it is invalid. */
export function parseAddress(address: string): Multiaddr {
  try {
    return multiaddr(address)
  } catch (error) {
    const hint = 'not a multiaddr such as /ip4/192.0.2.1/tcp/7000/p2p/PEER'
    throw new NetworkError('malformed', `${address}: ${hint}`, error)
  }
}

export function peerIdOfMultiaddr(address: Multiaddr): PeerName | undefined {
  return address.getComponents().findLast(({ name }) => name === 'p2p')?.value
}

/**
 * Returns the peer id at the end of an address. Throws a NetworkError if the address is invalid or has no
 * peer id.
 */
export function requirePeerIdInAddress(address: string): PeerName {
  const peer = peerIdOfMultiaddr(parseAddress(address))
  if (peer === undefined || toPeerId(peer) === undefined)
    throw new NetworkError('malformed', `${address}: the address of a peer ends in /p2p/PEER`)
  return peer
}

/** Matches the protocols of a dialable address: TCP or WebSockets on a host, or a `dnsaddr` name. */
const DIALLED = /^(?:(?:ip6zone\/)?(?:ip[46]|dns[46]?)\/tcp(?:\/(?:tls|sni|wss?|http-path))*|dnsaddr)\/p2p$/

/**
 * Returns the peer id of a dialable address. Undefined if the address is not dialable, or if its peer id is
 * not in canonical form.
 */
export function findDialablePeerId(address: string): PeerName | undefined {
  const parts = parseComponents(address)
  const peer = toPeerId(parts.at(-1)?.value ?? '')?.toString()
  const isUsable = DIALLED.test(parts.map(({ name }) => name).join('/')) && address.endsWith(`/p2p/${peer}`)
  return isUsable ? peer : undefined
}

/**
 * Returns a validator's dialable addresses. Keeps only the addresses with the same peer id as the first
 * dialable one, so that a validator cannot pose as several peers.
 */
export function selectDialableAddressesOfOnePeer(addresses: readonly string[]): readonly string[] {
  const peers = addresses.map(findDialablePeerId)
  const first = peers.find((peer) => peer !== undefined)
  return addresses.filter((_, i) => first !== undefined && peers[i] === first)
}

/** Appends a peer id to an address that has none. */
export function appendPeerId(address: Multiaddr, peer: PeerName): string {
  return peerIdOfMultiaddr(address) === undefined ? `${address}/p2p/${peer}` : `${address}`
}

export interface SocketAddress {
  readonly host: string
  readonly port: number
}

/**
 * Returns the host and port of a listen address. Undefined if the address is not TCP or WebSockets on an IP
 * address.
 */
export function parseListenMultiaddr(address: string): SocketAddress | undefined {
  const components = parseComponents(address)
  const [host, port] = components
  const form = components.map(({ name }) => name).join('/')
  if (!/^ip[46]\/tcp(?:\/ws)?$/.test(form) || host?.value === undefined) return undefined
  return { host: host.value, port: Number(port?.value) }
}

/** Whether an address uses WebSockets, encrypted or not. Browsers can dial only such addresses. */
export function isWebSocket(address: string): boolean {
  return parseComponents(address).some(({ name }) => name === 'ws' || name === 'wss')
}

/**
 * Filters out WebSocket addresses, because Node.js works better with TCP. If no address would remain, returns
 * the list unchanged.
 */
export function omitWebSocketsIfPossible(addresses: readonly string[]): readonly string[] {
  const others = addresses.filter((address) => !isWebSocket(address))
  return others.length > 0 ? others : addresses
}

export function toPeerId(peer: PeerName): PeerId | undefined {
  try {
    return peerIdFromString(peer)
  } catch {
    return undefined
  }
}

/** Returns the parts of an address, or none if it is malformed. */
function parseComponents(address: string): ReturnType<Multiaddr['getComponents']> {
  try {
    return multiaddr(address).getComponents()
  } catch {
    return []
  }
}

/** Returns all connections to a peer, also those that are closing. */
export function listConnectionsTo(libp2p: Libp2p, peer: PeerName): readonly Connection[] {
  const id = toPeerId(peer)
  return id === undefined ? [] : libp2p.getConnections(id)
}
