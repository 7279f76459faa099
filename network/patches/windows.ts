/**
 * Sends fewer window updates on yamux streams. The library answers each frame of data with an update, so
 * every gossip message costs two frames. But the peer needs an update only before its window is used up. Here
 * the peer gets an update when half of its window is used, as other implementations of yamux do.
 */
import type { Stream, StreamMuxer } from '@libp2p/interface'
import { internalsOf } from './internals.ts'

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
 * The library's number for the state of a stream whose opening both sides have acknowledged. In earlier
 * states no window update may be skipped, because the update carries the acknowledgement.
 */
const ESTABLISHED = 3

export function withFewUpdates(muxer: StreamMuxer): StreamMuxer {
  const open = muxer.createStream.bind(muxer)
  muxer.createStream = async (options) => withHalfWindowUpdates(await open(options))
  const remote = internalsOf<Muxer>(muxer, 'yamux', { onRemoteStream: 'function' })
  const opened = remote.onRemoteStream.bind(remote)
  remote.onRemoteStream = (stream) => opened(withHalfWindowUpdates(stream))
  return muxer
}

function withHalfWindowUpdates(stream: Stream): Stream {
  const windowed = internalsOf<Windowed>(stream, 'stream', {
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
