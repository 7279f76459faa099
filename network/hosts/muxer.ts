/**
 * The multiplexer of connections: yamux, with requests that leave at once, fewer window updates and fewer
 * packets.
 */
import { yamux } from '@chainsafe/libp2p-yamux'
import type { StreamMuxerFactory } from '@libp2p/interface'
import { withEarlyStreams } from '../patches/early-streams.ts'
import { withFrameLimits } from '../patches/frame-limits.ts'
import { withWholeFrames } from '../patches/whole-frames.ts'
import { withFewUpdates } from '../patches/windows.ts'

export function muxer(options: Parameters<typeof yamux>[0]): () => StreamMuxerFactory {
  return () => {
    const factory: StreamMuxerFactory = yamux(options)()
    const create = factory.createStreamMuxer.bind(factory)
    factory.createStreamMuxer = (connection) =>
      withFewUpdates(withEarlyStreams(withFrameLimits(withWholeFrames(connection), create)))
    return factory
  }
}
