/**
 * Lets votes overtake batches of transactions. Batches that gossipsub publishes or forwards go through a
 * per-peer outbox (`gossip/outbox.ts`), while votes are sent directly.
 */
import { memoize } from '../../core/base/memoize.ts'
import { GossipOutbox, type OutboxMessage } from '../gossip/outbox.ts'
import { ANNOUNCED_BYTES } from '../limits.ts'
import { monotonicNowMs } from '../tuning.ts'
import type { PeerName } from '../types.ts'
import { unwrapGossipStream } from './gossip-frames.ts'
import { requireLibp2pInternals } from './internals.ts'
import { type Muxer, muxerOf } from './muxer.ts'

interface Message {
  readonly topic: string
  readonly data: Uint8Array
}

/** One frame that gossipsub sends. */
interface Rpc {
  readonly messages: readonly Message[]
  readonly control?: unknown
}

interface Sending {
  readonly streamsOutbound: ReadonlyMap<PeerName, object>
  /** For each peer, the ids of the messages that the peer has reported as received (IDONTWANT). */
  readonly idontwants: ReadonlyMap<PeerName, ReadonlyMap<string, unknown>>
  readonly components: { readonly connectionManager: { getConnections(): readonly Connection[] } }
  msgIdFn(message: Message): Uint8Array
  msgIdToStrFn(id: Uint8Array): string
  /** Sends a message that this node publishes. */
  sendRpcInBatch(peers: ReadonlySet<PeerName>, rpc: Rpc): void
  /** Sends a forwarded message, or a response that carries control messages. */
  sendRpc(peer: PeerName, rpc: Rpc): boolean
}

interface Connection {
  readonly streams: readonly object[]
}

/** Patches a gossipsub service to send the messages of `topic` through each peer's outbox. */
export function prioritiseVotesOverBatches(service: object, topic: string): void {
  const pubsub = requireLibp2pInternals<Sending>(service, 'gossipsub', {
    streamsOutbound: 'map',
    idontwants: 'map',
    components: { connectionManager: { getConnections: 'function' } },
    msgIdFn: 'function',
    msgIdToStrFn: 'function',
    sendRpcInBatch: 'function',
    sendRpc: 'function',
  })
  const send = pubsub.sendRpc.bind(pubsub)
  const sendToAll = pubsub.sendRpcInBatch.bind(pubsub)

  const idOf = (message: Message): string => pubsub.msgIdToStrFn(pubsub.msgIdFn(message))
  const outboxOf = memoize((stream: object) => {
    const rawStream = unwrapGossipStream(stream)
    const connections = pubsub.components.connectionManager.getConnections()
    const connection = connections.find(({ streams }) => streams.includes(rawStream))
    const muxer = connection && muxerOf(connection)
    const ping = async (): Promise<unknown> => muxer && pingAfterPendingPing(muxer)
    return new GossipOutbox({ ping, now: monotonicNowMs, setTimer: setBackgroundTimer })
  })

  const batchIn = ({ messages, control }: Rpc): Message | undefined =>
    control === undefined && messages.length === 1 && messages[0]?.topic === topic ? messages[0] : undefined
  const toOutboxMessage = (peer: PeerName, rpc: Rpc, batch: Message): OutboxMessage => ({
    bytes: batch.data.length,
    // Pass a copy of the frame, because gossipsub adds this peer's control messages to the frame that it
    // sends.
    send: () => pubsub.idontwants.get(peer)?.has(idOf(batch)) !== true && send(peer, { ...rpc }),
  })

  pubsub.sendRpcInBatch = (peers, rpc) => {
    const batch = batchIn(rpc)
    if (batch === undefined) return sendToAll(peers, rpc)
    for (const peer of peers) {
      const stream = pubsub.streamsOutbound.get(peer)
      if (stream !== undefined) outboxOf(stream).enqueuePublishedBatch(toOutboxMessage(peer, rpc, batch))
    }
  }
  pubsub.sendRpc = (peer, rpc) => {
    const batch = batchIn(rpc)
    const stream = pubsub.streamsOutbound.get(peer)
    // Send small batches at once. Peers never send IDONTWANT for a small batch, so there is nothing to wait
    // for.
    if (batch === undefined || batch.data.length < ANNOUNCED_BYTES || stream === undefined)
      return send(peer, rpc)
    outboxOf(stream).enqueueForwardedBatch(toOutboxMessage(peer, rpc, batch))
    return true
  }
}

/**
 * Waits until any pending ping is answered, and then sends a new one. Reusing the pending ping would be
 * wrong: its response says nothing about bytes sent after it, and the round trip would seem too short.
 */
async function pingAfterPendingPing(muxer: Muxer): Promise<void> {
  while (muxer.activePing !== undefined) await muxer.ping()
  await muxer.ping()
}

/** Sets a timer that does not keep the process alive after the host has stopped. */
function setBackgroundTimer(afterMs: number, callback: () => void): { cancel(): void } {
  const timer = setTimeout(callback, afterMs).unref()
  return { cancel: () => clearTimeout(timer) }
}
