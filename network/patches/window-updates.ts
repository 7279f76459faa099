/**
 * Sends fewer window updates on yamux streams. The library answers each data frame with an update, so every
 * gossip message costs two frames. But the peer only needs an update in time to keep its window from running
 * out. This patch sends one when half of the window is used, as other yamux implementations do.
 */
import type { Stream, StreamMuxer } from '@libp2p/interface'
import { requireLibp2pInternals } from './internals.ts'

interface Windowed {
  readonly state: number
  /** Bytes that the peer may still send. */
  readonly recvWindowCapacity: number
  /** The size of the stream's window: the bytes that the peer may send right after a window update. */
  readonly recvWindow: number
  sendWindowUpdate(): void
}

interface Muxer {
  /**
   * Called with each stream that the peer opens, before anything is read from it. An event listener would be
   * called too late.
   */
  onRemoteStream(stream: Stream): void
}

/**
 * The library's code for the stream state in which both sides have acknowledged the opening. Before that
 * state, window updates must not be skipped, because they carry the acknowledgement.
 */
const ESTABLISHED = 3

export function withFewUpdates(muxer: StreamMuxer): StreamMuxer {
  const open = muxer.createStream.bind(muxer)
  muxer.createStream = async (options) => deferUpdatesUntilHalfWindow(await open(options))

  const remote = requireLibp2pInternals<Muxer>(muxer, 'yamux', { onRemoteStream: 'function' })
  const opened = remote.onRemoteStream.bind(remote)
  remote.onRemoteStream = (stream) => opened(deferUpdatesUntilHalfWindow(stream))
  return muxer
}

function deferUpdatesUntilHalfWindow(stream: Stream): Stream {
  const windowed = requireLibp2pInternals<Windowed>(stream, 'stream', {
    state: 'number',
    recvWindowCapacity: 'number',
    recvWindow: 'number',
    sendWindowUpdate: 'function',
  })
  const update = windowed.sendWindowUpdate.bind(windowed)
  windowed.sendWindowUpdate = () => {
    const { state, recvWindowCapacity, recvWindow } = windowed
    if (state !== ESTABLISHED || 2 * recvWindowCapacity <= recvWindow) update()
  }
  return stream
}
