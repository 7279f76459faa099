/** Creates the yamux multiplexer, and applies our patches to it and to each encrypted connection. */

import type { NewStreamOptions, StreamMuxer, StreamMuxerFactory } from '@libp2p/interface'
import { yamux } from '@libp2p/yamux'
import { withStrictFrameLengths } from './frame-lengths.ts'
import { createFrameLimitedMuxer } from './frame-limits.ts'
import { requireLibp2pInternals } from './internals.ts'

export interface Muxer {
  readonly activePing: unknown
  /** Sends a ping or, if a ping is already pending, waits for that ping. */
  ping(): Promise<unknown>
}

export function muxerOf(connection: object): Muxer {
  return requireLibp2pInternals<{ muxer: Muxer }>(connection, 'connection', {
    muxer: { activePing: 'declared', ping: 'function' },
  }).muxer
}

export function createMuxerFactory(options: Parameters<typeof yamux>[0]): () => StreamMuxerFactory {
  return () => {
    const factory: StreamMuxerFactory = yamux(options)()
    const create = factory.createStreamMuxer.bind(factory)
    factory.createStreamMuxer = (connection) =>
      withOptimisticNegotiation(createFrameLimitedMuxer(withStrictFrameLengths(connection), create))
    return factory
  }
}

/**
 * Makes a muxer obey `negotiateFully: false` (see `rpc/early-streams.ts`). It sets the stream's protocol
 * in advance, because libp2p skips negotiation for a stream whose protocol is already set.
 */
function withOptimisticNegotiation(muxer: StreamMuxer): StreamMuxer {
  const open = muxer.createStream.bind(muxer)
  muxer.createStream = async (options: Parameters<typeof open>[0] & NewStreamOptions = {}) => {
    const stream = await open(options)
    if (options.negotiateFully === false && options.protocol !== undefined) stream.protocol = options.protocol
    return stream
  }
  return muxer
}
