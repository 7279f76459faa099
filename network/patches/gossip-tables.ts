/**
 * Keeps gossipsub's tables of peers and messages from growing without limit.
 *
 * Gossipsub clears a peer's entries only once, when it removes the peer, so entries created after that would
 * stay forever. Its message tables are limited by age, but not by size.
 */
import type { Connection, Stream } from '@libp2p/interface'
import { NetworkError } from '../network-error.ts'
import type { PeerName } from '../types.ts'
import { MAX_DELIVERY_RECORDS, MAX_SEEN_IDS } from '../wire-limits.ts'
import { requireLibp2pInternals } from './internals.ts'

export interface GossipTables {
  readonly peers: ReadonlyMap<PeerName, object>
  readonly components: { readonly events: EventTarget }
  removePeer(peer: object): void
  onIncomingStream(stream: Stream, connection: Connection): void
  handleReceivedRpc(peer: object, rpc: object): Promise<void>
  readonly seenCache: { readonly entries: Map<string, unknown>; put(id: string): boolean }
  readonly score: {
    addIP(peer: PeerName, address: string): void
    removePeer(peer: PeerName): void
    readonly scoreCache: Map<PeerName, unknown>
    readonly deliveryRecords: {
      readonly records: Map<string, unknown>
      readonly queue: { shift(): { readonly msgId: string } }
      ensureRecord(id: string): unknown
    }
  }
}

/** Patches a gossipsub service so that its tables of peers and messages stay bounded. */
export function limitGossipsubTables(service: object): void {
  const pubsub = requireLibp2pInternals<GossipTables>(service, 'gossipsub', {
    peers: 'map',
    components: { events: 'object' },
    removePeer: 'function',
    onIncomingStream: 'function',
    handleReceivedRpc: 'function',
    seenCache: { entries: 'map', put: 'function' },
    score: {
      addIP: 'function',
      removePeer: 'function',
      scoreCache: 'map',
      deliveryRecords: { records: 'map', queue: { shift: 'function' }, ensureRecord: 'function' },
    },
  })
  forgetDisconnectedPeers(pubsub)
  capMessageTables(pubsub)
}

/**
 * Lets only connected peers create entries in gossipsub's tables, and removes the entries that gossipsub
 * would keep after a peer has left.
 */
function forgetDisconnectedPeers(pubsub: GossipTables): void {
  const { peers, score } = pubsub
  // Remove every peer that disconnects. libp2p notifies gossipsub only about peers that advertise the gossip
  // protocol, and a peer can stop advertising it.
  pubsub.components.events.addEventListener('peer:disconnect', (event) =>
    pubsub.removePeer((event as CustomEvent<object>).detail),
  )

  const onIncomingStream = pubsub.onIncomingStream.bind(pubsub)
  pubsub.onIncomingStream = (stream, connection) => {
    if (connection.status === 'open') onIncomingStream(stream, connection)
    else stream.abort(new NetworkError('unreachable', 'the connection has ended'))
  }

  // `gossip-frames.ts` also checks that the peer is known, but the peer can be removed before its frame gets
  // here.
  const handle = pubsub.handleReceivedRpc.bind(pubsub)
  pubsub.handleReceivedRpc = async (peer, rpc) => {
    if (peers.has(String(peer))) await handle(peer, rpc)
  }

  const remove = score.removePeer.bind(score)
  score.removePeer = (peer) => {
    remove(peer)
    score.scoreCache.delete(peer)
  }

  // Do not record IP addresses. They do not affect our peer scores, and gossipsub would keep the old address
  // of a peer that reconnects.
  score.addIP = () => undefined
}

/** Caps gossipsub's tables of seen ids and delivery records, by dropping the oldest entries. */
function capMessageTables({ seenCache, score: { deliveryRecords } }: GossipTables): void {
  const { records, queue } = deliveryRecords
  const ensure = deliveryRecords.ensureRecord.bind(deliveryRecords)
  deliveryRecords.ensureRecord = (id) => {
    const record = ensure(id)
    if (records.size > MAX_DELIVERY_RECORDS) records.delete(queue.shift().msgId)
    return record
  }

  const { entries } = seenCache
  const put = seenCache.put.bind(seenCache)
  seenCache.put = (id) => {
    if (entries.size < MAX_SEEN_IDS) return put(id)
    // Drop a tenth of the entries at once. Dropping them one by one would be slow, because each lookup of a
    // Map's oldest key has to skip over all previously deleted keys.
    for (const oldest of entries.keys()) {
      if (entries.size <= 0.9 * MAX_SEEN_IDS) break
      entries.delete(oldest)
    }
    return put(id)
  }
}
