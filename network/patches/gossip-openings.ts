/**
 * Opens the gossip stream to each peer independently, so that a slow peer does not delay the others.
 *
 * Unpatched, gossipsub opens all outbound streams through a single queue, and every inbound stream adds an
 * entry to that queue. So a peer that never answers could block the queue, and the stream to a validator
 * would never be opened.
 */
import type { Connection } from '@libp2p/interface'
import { GOSSIP_OPENING_TIMEOUT_MS } from '../limits.ts'
import type { PeerName } from '../types.ts'
import { requireLibp2pInternals } from './internals.ts'

type Opener = Pick<Connection, 'newStream'>

interface Opening {
  /** Opens the gossip stream to a peer, unless the peer already has one or has left. Never rejects. */
  createOutboundStream(peer: object, connection: Opener): Promise<void>
}

/**
 * Patches gossipsub to open its streams to different peers in parallel. A peer's connections are tried one
 * after the other, because gossipsub keeps only one stream to each peer.
 */
export function openGossipStreamsInParallel(service: object): void {
  const pubsub = requireLibp2pInternals<Opening>(service, 'gossipsub', { createOutboundStream: 'function' })
  const open = pubsub.createOutboundStream.bind(pubsub)
  const waiting = new Map<PeerName, Set<Opener>>()

  const openInTurn = async (peer: object, connections: Set<Opener>): Promise<void> => {
    // The loop also visits connections that are added meanwhile.
    for (const connection of connections) {
      await open(peer, withStreamOpenTimeout(connection))
      connections.delete(connection)
    }
    waiting.delete(String(peer))
  }

  pubsub.createOutboundStream = async (peer, connection) => {
    const others = waiting.get(String(peer))
    if (others !== undefined) {
      others.add(connection)
      return
    }
    const connections = new Set([connection])
    waiting.set(String(peer), connections)
    void openInTurn(peer, connections)
  }
}

function withStreamOpenTimeout(connection: Opener): Opener {
  return {
    newStream: (protocols, options) =>
      connection.newStream(protocols, { ...options, signal: AbortSignal.timeout(GOSSIP_OPENING_TIMEOUT_MS) }),
  }
}
