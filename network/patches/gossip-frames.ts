/**
 * Checks each gossip frame, and holds it back until it is the sender's turn to use the thread (see
 * `fair-scheduler.ts`).
 *
 * Unpatched, gossipsub handles all received frames without yielding to the event loop. A single zero byte is
 * a valid frame, so any peer could stall a node by sending a great many of them.
 */
import type { Stream } from '@libp2p/interface'
import { countGossipFrameFields } from '../gossip/gossip-fields.ts'
import * as limits from '../limits.ts'
import { NetworkError } from '../network-error.ts'
import type { FairScheduler, PeerName } from '../types.ts'
import { MAX_GOSSIP_UNREAD_CHUNKS } from '../wire-limits.ts'
import { requireLibp2pInternals } from './internals.ts'

type Frames = AsyncIterable<{ subarray(): Uint8Array }>

export interface FrameReading {
  /** The peers that gossipsub knows. It adds a peer here before it reads from the peer's stream. */
  readonly peers: ReadonlyMap<PeerName, object>
  readonly streamsInbound: ReadonlyMap<PeerName, object>
  /** Calls `pipePeerReadStream` before it returns, unless the peer has left. */
  createInboundStream(peer: object, stream: Stream): void
  pipePeerReadStream(peer: object, inbound: { source: Frames }): Promise<void>
}

/**
 * Maximum number of gossip streams per peer that may wait for a turn. A peer has only one current stream, but
 * a replaced stream can still have a frame waiting.
 */
const MAX_WAITING_STREAMS = 4

/**
 * Patches gossipsub to check each frame and to wait for the peer's turn. `onBroken` is called if a peer's
 * stream is aborted for a bad frame. A high rate of frames is not penalised, because other peers can make an
 * honest node send many frames, such as IDONTWANT.
 */
export function throttleInboundGossipFrames(
  service: object,
  takeTurn: FairScheduler,
  onBroken: (from: PeerName, reason: string) => void,
): void {
  const pubsub = requireLibp2pInternals<FrameReading>(service, 'gossipsub', {
    peers: 'map',
    streamsInbound: 'map',
    createInboundStream: 'function',
    pipePeerReadStream: 'function',
  })
  /** For each peer, the streams that are waiting for a turn. */
  const waiting = new Map<PeerName, Set<Stream>>()

  async function* yieldCheckedFramesInTurns(from: PeerName, stream: Stream, frames: Frames): Frames {
    const abortStream = (reason: string, isFault: boolean): void => {
      stream.abort(new NetworkError('too-large', reason))
      if (isFault) onBroken(from, reason)
    }

    let unread = 0
    let isWaiting = false
    /**
     * Number of data chunks that arrived while the stream was waiting for a turn. It is reset when all data
     * has been read.
     */
    let chunks = 0
    const isFull = (): boolean => unread > limits.MAX_GOSSIP_UNREAD_BYTES || chunks > MAX_GOSSIP_UNREAD_CHUNKS
    // Limit the unread data, because the library queues everything that arrives, however slowly it is read.
    stream.addEventListener('message', ({ data }) => {
      unread += data.byteLength
      if (isWaiting) chunks += 1
      if (isFull()) abortStream('too much unread gossip', false)
    })

    // Limit the frames that are read after a stream has closed. Otherwise each of many short-lived peers
    // could leave minutes of work queued.
    let framesLeft = Number.POSITIVE_INFINITY
    stream.addEventListener('close', () => {
      framesLeft = limits.MAX_FRAMES_AFTER_CLOSE
    })

    for await (const frame of frames) {
      const streams = waiting.get(from) ?? new Set()
      if (streams.size >= MAX_WAITING_STREAMS) return abortStream('too many gossip streams wait', false)
      waiting.set(from, streams.add(stream))
      isWaiting = true
      await takeTurn(from, 'frames')
      isWaiting = false
      streams.delete(stream)
      if (streams.size === 0) waiting.delete(from)

      if (isFull() || --framesLeft < 0) return
      if (!pubsub.peers.has(from)) return stream.abort(new NetworkError('unreachable', 'the peer has left'))

      const bytes = frame.subarray()
      unread -= lengthPrefixSize(bytes.length) + bytes.length
      if (unread === 0) chunks = 0
      if (countGossipFrameFields(bytes) === undefined)
        return abortStream('a gossip frame is malformed or over its limits', true)
      yield bytes
    }
  }

  const create = pubsub.createInboundStream.bind(pubsub)
  const read = pubsub.pipePeerReadStream.bind(pubsub)
  pubsub.createInboundStream = (peer, stream) => {
    const from = String(peer)
    const earlier = pubsub.streamsInbound.get(from)
    const replaced = earlier && unwrapGossipStream(earlier)
    pubsub.pipePeerReadStream = (_, inbound) => {
      const { source } = requireLibp2pInternals<typeof inbound>(inbound, 'gossip stream', {
        source: 'object',
      })
      // Gossipsub compares this object with the peer's current stream, so it must stay the same one.
      inbound.source = yieldCheckedFramesInTurns(from, stream, source)
      return read(peer, inbound)
    }
    create(peer, stream)
    // Abort the replaced stream. Gossipsub only closes it for writing, and would keep reading from it.
    replaced?.abort(new NetworkError('unreachable', 'a newer gossip stream replaces this one'))
  }
}

/** Returns the libp2p stream inside one of gossipsub's inbound or outbound streams. */
export function unwrapGossipStream(stream: object): Stream {
  return requireLibp2pInternals<{ rawStream: Stream }>(stream, 'gossip stream', { rawStream: 'object' })
    .rawStream
}

/** Returns the size of a frame's length prefix, which is a varint. */
function lengthPrefixSize(length: number): number {
  return Math.ceil((32 - Math.clz32(length | 1)) / 7)
}
