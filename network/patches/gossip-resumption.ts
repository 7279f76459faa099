/**
 * Resumes gossip with a peer after one of its connections has ended.
 *
 * Unpatched, gossipsub does not move its streams to a peer's other connection. It also never repeats the
 * messages that it wrote into a dead one, so a ballot and its votes would wait for the node's own timers.
 *
 * The streams move only from a connection that this host has given up. Two machines with one key also look like
 * one peer with two connections. If gossip moved between them, each would be deaf while the other votes, and
 * neither would stop with `key-in-use`.
 */
import type { Connection, Libp2p, PeerId } from '@libp2p/interface'
import { sleep } from '../deadline.ts'
import * as limits from '../limits.ts'
import { isOpen } from '../sockets/connection-pruning.ts'
import { monotonicNowMs } from '../tuning.ts'
import type { IsPersistentPeer, PeerName } from '../types.ts'
import { requireLibp2pInternals } from './internals.ts'

interface Message {
  readonly topic: string
  readonly data: Uint8Array
}

interface Streams {
  readonly streamsOutbound: ReadonlyMap<PeerName, object>
  /** The subscribers of each topic. A peer is removed when its inbound stream breaks. */
  readonly topics: ReadonlyMap<string, ReadonlySet<PeerName>>
  onPeerConnected(peer: PeerId, connection: Connection): void
  sendRpcInBatch(peers: Set<PeerName>, rpc: object): void
}

export interface ResumptionOptions {
  readonly libp2p: Libp2p
  readonly isPersistent: IsPersistentPeer
  /** Whether a connected peer takes part in gossip. */
  readonly hasGossip: (peer: PeerName) => boolean
  /** Whether this host has closed a connection because the peer has a better one. */
  readonly isReplaced: (connection: Connection) => boolean
  readonly stopping: AbortSignal
}

/** Patches a gossipsub service. Returns the function that the host calls for each message that it publishes. */
export function enableGossipResumption(
  service: object,
  options: ResumptionOptions,
): (message: Message) => void {
  const { libp2p, isPersistent, hasGossip, isReplaced, stopping } = options
  const pubsub = requireLibp2pInternals<Streams>(service, 'gossipsub', {
    streamsOutbound: 'map',
    topics: 'map',
    onPeerConnected: 'function',
    sendRpcInBatch: 'function',
  })
  const published: { readonly message: Message; readonly at: number }[] = []
  const resuming = new Set<PeerName>()
  const isLinked = (peer: PeerName): boolean =>
    pubsub.streamsOutbound.has(peer) && [...pubsub.topics.values()].some((peers) => peers.has(peer))

  const repeatOnceLinked = async (peer: PeerName): Promise<void> => {
    for (let waitedMs = 0; !isLinked(peer); waitedMs += limits.RECONNECT_LOOK_MS) {
      if (waitedMs >= limits.REPEATED_GOSSIP_AGE_MS) return
      await sleep(limits.RECONNECT_LOOK_MS, stopping)
    }

    const since = monotonicNowMs() - limits.REPEATED_GOSSIP_AGE_MS
    for (const { message, at } of published)
      if (at > since) pubsub.sendRpcInBatch(new Set([peer]), { subscriptions: [], messages: [message] })
  }

  const resume = async (closed: Connection): Promise<void> => {
    // Let gossipsub see the end of the streams first.
    await sleep(0, stopping)
    const id = closed.remotePeer
    const peer = id.toString()
    if (isLinked(peer)) return

    const other = isReplaced(closed) ? libp2p.getConnections(id).findLast(isOpen) : undefined
    if (other !== undefined && (isPersistent(peer) || hasGossip(peer))) pubsub.onPeerConnected(id, other)
    if (!isPersistent(peer) || resuming.has(peer)) return

    resuming.add(peer)
    await repeatOnceLinked(peer).finally(() => resuming.delete(peer))
  }

  libp2p.addEventListener('connection:close', ({ detail }) => resume(detail).catch(() => undefined))
  return (message) => {
    if (message.data.length > limits.MAX_SMALL_GOSSIP_BYTES) return
    published.push({ message, at: monotonicNowMs() })
    if (published.length > limits.MAX_REPEATED_MESSAGES) published.shift()
  }
}
