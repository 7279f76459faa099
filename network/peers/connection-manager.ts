/**
 * Tracks the connected peers and decides which connections stay open:
 * - A new connection is closed unless the peer identifies itself as a member of the same network. This works
 *   because the name of the identify protocol contains the network id.
 * - Peers that are banned for breaking rules are refused (peer-scoring.ts).
 * - A connection whose gossip stream broke is closed so that a new one can be made, because gossipsub does
 *   not reopen a stream by itself.
 * - Unresponsive peers are disconnected (pings.ts), and dead connections are replaced (dead-connections.ts).
 * - Idle peers are disconnected if there are too many connections (connection-pruning.ts).
 */

import type { Connection, IdentifyResult, Stream } from '@libp2p/interface'
import type { Multiaddr } from '@multiformats/multiaddr'
import { getOrInsert } from '../../core/base/collections.ts'
import { awaitUnlessAborted, createDeadline, sleep, toAbortError } from '../deadline.ts'
import { type ExplainedFault, explainConnectionError } from '../errors.ts'
import * as limits from '../limits.ts'
import { NetworkError } from '../network-error.ts'
import { PROTOCOL_LIMITS } from '../protocol-limits.ts'
import { hostOfMultiaddr, isOpen, pickConnectionToPrune } from '../sockets/connection-pruning.ts'
import { monotonicNowMs, scaleSocketLimit, type TransportTuning } from '../tuning.ts'
import type { DialFailure, Peer, PeerName } from '../types.ts'
import type { AddressBook } from './address-book.ts'
import {
  appendPeerId,
  listConnectionsTo,
  parseAddress,
  peerIdOfMultiaddr,
  requirePeerIdInAddress,
  toPeerId,
} from './addresses.ts'
import { createDeduplicatingDialer, type Dial } from './dials.ts'
import { raceStaggered } from './happy-eyeballs.ts'
import type { Libp2pNode, Libp2pOptions } from './host.ts'
import type { PeerScores } from './peer-scoring.ts'

export interface ConnectionManagerOptions {
  readonly node: Libp2pNode
  readonly scores: PeerScores
  readonly book: AddressBook
  /** Whether a peer stays connected even if there are too many connections. */
  readonly isPersistent: (peer: PeerName) => boolean
  readonly stopping: AbortSignal
  readonly tuning: TransportTuning | undefined
  readonly log: NonNullable<Libp2pOptions['log']>
}

const NO_ANSWER: ExplainedFault = ['timeout', 'no answer in time']

export class ConnectionManager {
  readonly #options: ConnectionManagerOptions
  readonly #dial: Dial
  readonly #identities = new WeakMap<Connection, Promise<IdentifyResult>>()
  readonly #members = new Map<PeerName, { readonly peer: Peer; readonly identity: IdentifyResult }>()
  /** When each connected peer last sent a request, a response or new gossip; see connection-pruning.ts. */
  readonly #usedAt = new Map<PeerName, number>()
  readonly #failures = new Map<PeerName, readonly DialFailure[]>()
  readonly #leaving = new WeakSet<Connection>()

  constructor(options: ConnectionManagerOptions) {
    this.#options = options
    this.#dial = createDeduplicatingDialer(options.node)
    const { libp2p } = options.node
    libp2p.addEventListener('connection:open', ({ detail }) => {
      // Record only open connections. libp2p reports no disconnect for a connection that closed right after
      // its handshake, so that peer's entry would never be removed.
      if (detail.status === 'open') this.#usedAt.set(detail.remotePeer.toString(), monotonicNowMs())
      // Defer the check, because libp2p lists the new connection only after it has sent this event to all
      // listeners.
      queueMicrotask(() => this.#pruneIfFull())
      this.#identify(detail).catch(() => undefined)
    })
    libp2p.addEventListener('peer:disconnect', ({ detail }) => {
      const peer = detail.toString()
      this.#usedAt.delete(peer)
      this.#forget(peer)
    })
    libp2p.addEventListener('connection:close', ({ detail }) =>
      this.#showNewestConnection(detail.remotePeer.toString()),
    )
  }

  has(peer: PeerName): boolean {
    return this.#members.has(peer)
  }

  peers(): readonly Peer[] {
    return [...this.#members.values()].map(({ peer }) => peer)
  }

  hasGossip(peer: PeerName): boolean {
    return this.#members.get(peer)?.identity.protocols.some(isGossip) === true
  }

  hasProtocol(peer: PeerName, id: string): boolean {
    return this.#members.get(peer)?.identity.protocols.includes(id) === true
  }

  dialFailuresOf(peer: PeerName): readonly DialFailure[] | undefined {
    return this.#failures.get(peer)
  }

  forgetAllPeers(): void {
    this.#members.clear()
  }

  /** Records that a peer was useful just now: it sent a request, a response or new gossip. */
  recordPeerActivity(peer: PeerName): void {
    if (this.#usedAt.has(peer)) this.#usedAt.set(peer, monotonicNowMs())
  }

  closeUnresponsiveConnection(connection: Connection): void {
    this.#options.log('peer is silent, closing', { peer: connection.remotePeer.toString() }, 'debug')
    abortStreamsAndClose(connection, 'the peer is silent')
  }

  disconnect(peer: PeerName): void {
    this.#forget(peer)
    this.#failures.delete(peer)
    for (const connection of this.#connectionsTo(peer)) abortStreamsAndClose(connection, 'the peer is let go')
  }

  /**
   * Tags or untags a peer as important. If libp2p must close connections, it closes those of important peers
   * last.
   */
  updatePriority(peer: PeerName): void {
    const { node, isPersistent } = this.#options
    const id = toPeerId(peer)
    if (id === undefined) return
    const tags = { important: isPersistent(peer) ? { value: 100 } : undefined }
    node.libp2p.peerStore.merge(id, { tags }).catch(() => undefined)
  }

  /** Returns the open connection to a peer, or dials its known addresses like {@link dialFastestAddress}. */
  async connect(peer: PeerName, signal: AbortSignal, awaitsIdentity: boolean = true): Promise<Connection> {
    if (toPeerId(peer) === undefined) throw new NetworkError('malformed', `${peer}: not a peer id`)
    this.#assertNotDenied(peer, peer)

    const open = this.#connectionsTo(peer).find(isOpen)
    if (open !== undefined) {
      if (awaitsIdentity) await this.waitForIdentity(open, peer, signal)
      return open
    }

    const addresses = this.#options.book.addressesOf(peer)
    if (addresses.length === 0) {
      throw new NetworkError('unreachable', `${peer}: not connected, and no address is known`)
    }
    return this.dialFastestAddress(addresses.map(parseAddress), peer, signal, awaitsIdentity)
  }

  /**
   * Connects to whichever of these addresses answers first. If `awaitsIdentity` is true, also waits until the
   * peer has identified itself. On failure, rejects with a NetworkError whose message begins with `what`,
   * and has the reason for each address.
   */
  async dialFastestAddress(
    targets: Multiaddr[],
    what: string,
    signal: AbortSignal | undefined,
    awaitsIdentity: boolean,
  ): Promise<Connection> {
    const { book, stopping } = this.#options
    const named = targets.find((target) => peerIdOfMultiaddr(target) !== undefined)
    const peer = named && requirePeerIdInAddress(`${named}`)
    if (peer !== undefined) this.#assertNotDenied(peer, what)

    const deadline = createDeadline(limits.DIAL_TIMEOUT_MS, what, stopping, signal)
    /** The addresses that were tried. Those that have not failed are still silent. */
    const faults = new Map<Multiaddr, ExplainedFault>()
    const dial = async (target: Multiaddr, ended: AbortSignal): Promise<[Connection, Multiaddr?]> => {
      const open = peer === undefined ? undefined : this.#connectionsTo(peer).find(isOpen)
      if (open !== undefined) return [open]
      // Restart the deadline, so that each address gets the full time from the start of its own attempt.
      deadline.restart()
      faults.set(target, NO_ANSWER)
      try {
        return [await this.#dial(target, ended), target]
      } catch (error) {
        // A NetworkError comes from a deadline.
        if (!ended.aborted && !(error instanceof NetworkError))
          faults.set(target, explainConnectionError(error))
        throw error
      }
    }

    try {
      const [connection, answered] = await raceStaggered(
        targets,
        limits.NEXT_ADDRESS_MS,
        deadline.signal,
        dial,
      )
      // Identification has its own time limit.
      deadline.pause()
      if (awaitsIdentity)
        await awaitUnlessAborted(this.#identify(connection), deadline.signal).catch((error: unknown) => {
          faults.clear()
          faults.set(answered ?? connection.remoteAddr, explainIdentifyError(error))
          throw error
        })

      const name = connection.remotePeer.toString()
      if (answered !== undefined) book.add(name, appendPeerId(answered, name))
      return connection
    } catch (error) {
      const [first] = faults.values()
      if (first === undefined || stopping.aborted || signal?.aborted)
        throw toAbortError(deadline.signal, what)

      const failures = [...faults].map(([target, [, reason]]) => ({
        address: `${target}`.replace(/\/p2p\/\w+$/, ''),
        reason,
      }))
      if (peer !== undefined && this.#options.isPersistent(peer) && !this.has(peer))
        this.#failures.set(peer, failures)
      const reasons = failures.map(({ address, reason }) =>
        what === peer ? `${address}: ${reason}` : reason,
      )
      throw new NetworkError(first[0], `${what}: ${reasons.join('; ')}`, error)
    } finally {
      deadline.stop()
    }
  }

  /** Opens a further connection to a peer, beside those that are open. */
  async dialAgain(peer: PeerName, signal: AbortSignal): Promise<Connection> {
    // libp2p would return the open connection for a `/dnsaddr` name, so use the address that it has resolved.
    const dialled = this.#connectionsTo(peer).filter(({ direction }) => direction === 'outbound')
    const addresses = [
      ...dialled.map(({ remoteAddr }) => appendPeerId(remoteAddr, peer)),
      ...this.#options.book.addressesOf(peer).filter((address) => !address.startsWith('/dnsaddr/')),
    ]
    if (addresses.length === 0) throw new NetworkError('unreachable', `${peer}: no address is known`)
    return raceStaggered(
      [...new Set(addresses)].map(parseAddress),
      limits.NEXT_ADDRESS_MS,
      signal,
      this.#dial,
    )
  }

  /** Closes connections whose gossip stream broke. Runs until the host stops. */
  async watchForBrokenGossipStreams(): Promise<void> {
    const { stopping, tuning, log } = this.#options
    // The peers whose gossip stream was missing at the last check. A stream counts as broken only if it is
    // missing at two checks in a row, because it might still be opening.
    const suspects = new Set<PeerName>()
    while (!stopping.aborted) {
      await sleep(limits.GOSSIP_CHECK_MS, stopping, tuning?.setTimer).catch(() => undefined)
      for (const [peer, { identity }] of this.#members) {
        if (!hasBrokenGossip(this.#connectionsTo(peer), identity)) suspects.delete(peer)
        else if (suspects.delete(peer)) {
          log('gossip stream lost, reconnecting', { peer }, 'debug')
          for (const connection of this.#connectionsTo(peer))
            abortStreamsAndClose(connection, 'its gossip stream broke')
        } else suspects.add(peer)
      }
    }
  }

  #pruneIfFull(): void {
    const { node, isPersistent, log, tuning } = this.#options
    const open = node.libp2p
      .getConnections()
      .filter((connection) => isOpen(connection) && !this.#leaving.has(connection))
    if (open.length <= (tuning?.maxConnections ?? scaleSocketLimit(tuning, limits.MAX_CONNECTIONS))) return

    const candidates = open.map((connection) => {
      const peer = connection.remotePeer.toString()
      const usedAt = connection.streams.some(isRequestStream)
        ? monotonicNowMs()
        : (this.#usedAt.get(peer) ?? 0)
      const index = this.#connectionsTo(peer).indexOf(connection)
      const isProtected = isPersistent(peer) && index < limits.MAX_CONNECTIONS_PER_PERSISTENT_PEER
      return {
        connection,
        peer,
        host: hostOfMultiaddr(connection.remoteAddr),
        isPersistent: isProtected,
        usedAt,
      }
    })
    const pruned = pickConnectionToPrune(
      candidates,
      scaleSocketLimit(tuning, limits.CONNECTIONS_SHARE_OF_HOST),
    )

    if (pruned === undefined) return
    log('too many connections, closing one', { peer: pruned.peer }, 'debug')
    this.#leaving.add(pruned.connection)
    abortStreamsAndClose(pruned.connection, 'others need the place')
  }

  #assertNotDenied(peer: PeerName, what: string): void {
    if (!this.#options.scores.isDenied(peer)) return
    throw new NetworkError('refused', `${what}: this peer is refused for breaking rules`)
  }

  #connectionsTo(peer: PeerName): readonly Connection[] {
    return listConnectionsTo(this.#options.node.libp2p, peer)
  }

  /**
   * Waits until a peer has identified itself as a member of this network. Rejects with a NetworkError if it
   * fails to do so.
   */
  async waitForIdentity(connection: Connection, what: string, signal: AbortSignal): Promise<void> {
    try {
      await awaitUnlessAborted(this.#identify(connection), signal)
    } catch (error) {
      if (signal.aborted) throw toAbortError(signal, what)
      const [code, reason] = explainIdentifyError(error)
      throw new NetworkError(code, `${what}: ${reason}`, error)
    }
  }

  #identify(connection: Connection): Promise<IdentifyResult> {
    return getOrInsert(this.#identities, connection, () =>
      this.#options.node.identify
        .identify(connection, { signal: AbortSignal.timeout(limits.IDENTIFY_TIMEOUT_MS) })
        .then(
          (identity) => {
            if (connection.status === 'open') this.#registerIdentifiedPeer(connection, identity)
            return identity
          },
          (error: unknown) => {
            const [, reason] = explainIdentifyError(error)
            this.#options.log('peer not identified', { reason }, 'debug')
            abortStreamsAndClose(connection, reason)
            throw error
          },
        ),
    )
  }

  #registerIdentifiedPeer(connection: Connection, identity: IdentifyResult): void {
    const peer = connection.remotePeer.toString()
    this.#members.set(peer, { peer: describePeer(connection), identity })
    this.#failures.delete(peer)
    this.#options.log('peer connected', { peer, direction: connection.direction }, 'info')
    if (this.#options.isPersistent(peer)) this.updatePriority(peer)
  }

  #showNewestConnection(peer: PeerName): void {
    const member = this.#members.get(peer)
    const newest = this.#connectionsTo(peer).findLast(isOpen)
    if (member !== undefined && newest !== undefined)
      this.#members.set(peer, { ...member, peer: describePeer(newest) })
  }

  #forget(peer: PeerName): void {
    if (this.#members.delete(peer)) this.#options.log('peer disconnected', { peer }, 'info')
  }
}

function describePeer({ remotePeer, remoteAddr, timeline }: Connection): Peer {
  const id = remotePeer.toString()
  return { id, addresses: [appendPeerId(remoteAddr, id)], connectedAt: timeline.open }
}

/** Says why a peer has not identified itself, although its handshake has succeeded. */
function explainIdentifyError(error: unknown): ExplainedFault {
  const [code, reason] = explainConnectionError(error)
  if (code === 'refused') return [code, reason]
  // The handshake has only small packets.
  if (code === 'timeout')
    return [code, 'no answer after the handshake; large packets may get lost on the way']
  return ['refused', 'the connection ended after the handshake; the peer may refuse this host']
}

/** Closes a connection without waiting for the other side. */
export function abortStreamsAndClose(connection: Connection, reason: string): void {
  const error = new Error(reason)
  for (const stream of connection.streams) stream.abort(error)
  connection
    .close({ signal: AbortSignal.timeout(limits.CLOSE_TIMEOUT_MS) })
    .catch(() => connection.abort(error))
}

/** Whether a stream belongs to a running request. A request may run for minutes. */
function isRequestStream({ protocol }: Stream): boolean {
  return (protocol.split('/')[3] ?? '') in PROTOCOL_LIMITS
}

function isGossip(protocol: string): boolean {
  return protocol.startsWith('/meshsub/')
}

/**
 * Whether a peer supports gossip, but this host has no writable gossip stream to it. Checking that a stream
 * exists is not enough, because gossipsub closes a broken stream only for writing.
 */
function hasBrokenGossip(connections: readonly Connection[], identity: IdentifyResult): boolean {
  if (!identity.protocols.some(isGossip)) return false
  return !connections.some(({ streams }) =>
    streams.some(
      (stream) =>
        stream.direction === 'outbound' && stream.writeStatus === 'writable' && isGossip(stream.protocol),
    ),
  )
}
