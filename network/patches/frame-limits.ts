/**
 * Limits the memory and CPU time that a peer can use up with yamux frames. The yamux library has two
 * weaknesses:
 * - It handles all received frames without yielding to the event loop.
 * - It queues any number of replies for a peer that does not read them.
 *
 * The frames are specified in https://github.com/hashicorp/yamux/blob/master/spec.md.
 */
import { type MessageStream, type Stream, StreamMessageEvent, type StreamMuxer } from '@libp2p/interface'
import { Uint8ArrayList } from 'uint8arraylist'
import { NetworkError } from '../network-error.ts'
import * as limits from '../wire-limits.ts'
import { type ConnectionPacer, limitNegotiationReplies, pacerOf } from './connection-pacing.ts'
import { requireLibp2pInternals } from './internals.ts'
import { copyChunkOutOfLargerBuffer, patchByteListToMergeChunks } from './merged-chunks.ts'

interface Frame {
  readonly header: { readonly flag: number }
  data?: Uint8ArrayList
}

interface Muxer {
  readonly decoder: { readonly buffer: Uint8ArrayList; readFrame(): Frame | undefined }
  send(data: Uint8Array | Uint8ArrayList): boolean
  onRemoteStream(stream: Stream): void
}

const SYN = 1

/** Creates the stream multiplexer (muxer) for an encrypted connection, and adds the frame limits to it. */
export function createFrameLimitedMuxer(
  connection: MessageStream,
  create: (connection: MessageStream) => StreamMuxer,
): StreamMuxer {
  const pacer = pacerOf(
    requireLibp2pInternals<{ stream: object }>(connection, 'noise', { stream: 'object' }).stream,
  )
  const resumeReading = (): void => void connection.dispatchEvent(new StreamMessageEvent(new Uint8Array()))
  let lastWork = 0
  // When the connection closes normally, read its buffered frames at once, up to `SLICE_WORK` units of work.
  // This listener must be added before the muxer adds its own.
  connection.addEventListener('close', ({ error }) => {
    if (error !== undefined || !pacer.isWaiting()) return
    lastWork = limits.SLICE_WORK
    resumeReading()
  })

  const muxer = create(connection)
  const inside = requireLibp2pInternals<Muxer>(muxer, 'yamux', {
    decoder: { buffer: 'object', readFrame: 'function' },
    send: 'function',
    onRemoteStream: 'function',
  })
  const { decoder } = inside
  patchByteListToMergeChunks(decoder.buffer)

  const isClogged = createSendBacklogCheck(inside, connection, pacer)
  const read = decoder.readFrame.bind(decoder)
  // If `readFrame` throws, the muxer cuts the connection.
  decoder.readFrame = () => {
    if (pacer.isWaiting() && lastWork <= 0) return undefined
    const frame = read()
    const work = frame !== undefined && frame.header.flag & SYN ? limits.STREAM_WORK : 1
    pacer.spend(work)
    lastWork -= work
    if (isClogged()) throw new NetworkError('too-large', 'the peer does not read our frames')

    if (frame?.data !== undefined) {
      const chunks = Array.from(frame.data, copyChunkOutOfLargerBuffer)
      frame.data = new Uint8ArrayList()
      frame.data.appendAll(chunks)
    }
    return frame
  }

  const opened = inside.onRemoteStream.bind(inside)
  inside.onRemoteStream = (stream) => opened(limitRemoteStream(stream))
  const open = muxer.createStream.bind(muxer)
  muxer.createStream = async (options) => {
    const stream = await open(options)
    return options?.protocol?.endsWith('/id/1.0.0')
      ? limitReceivedStreamBytes(stream, limits.MAX_IDENTITY_BYTES)
      : stream
  }

  pacer.establish(() => {
    if (connection.status === 'open') resumeReading()
  })
  return muxer
}

/** Returns a function that tells whether too many frames or bytes are waiting to be sent. */
function createSendBacklogCheck(
  muxer: Muxer,
  connection: MessageStream,
  pacer: ConnectionPacer,
): () => boolean {
  const unsent = (): number => connection.writeBufferLength + pacer.unsentBytes()
  const send = muxer.send.bind(muxer)
  let total = 0
  /**
   * Marks one unsent frame by the byte offset at which it ends, counted like `total`. `behindMark` counts the
   * frames queued after it. Once the marked frame has been sent, the mark moves to the next frame that is
   * queued.
   */
  let mark = 0
  let behindMark = 0
  muxer.send = (data) => {
    const hasLeft = total - unsent() >= mark
    total += data.byteLength
    if (hasLeft) mark = total
    behindMark = hasLeft ? 0 : behindMark + 1
    return send(data)
  }
  return () => behindMark > limits.MAX_UNSENT_FRAMES || unsent() > limits.MAX_UNSENT_BYTES
}

/** Limits the work that a peer can cause in libp2p's protocol negotiation, on a stream that it opens. */
function limitRemoteStream(stream: Stream): Stream {
  limitNegotiationReplies(stream, limits.MAX_STREAM_REPLIES, () => stream.protocol !== '')
  return stream
}

/** Cuts the connection if a stream receives more than `max` bytes. */
function limitReceivedStreamBytes(stream: Stream, max: number): Stream {
  const inside = requireLibp2pInternals<{ onData(data: Uint8ArrayList): void }>(stream, 'stream', {
    onData: 'function',
  })
  const onData = inside.onData.bind(inside)
  let received = 0
  inside.onData = (data) => {
    received += data.byteLength
    if (received > max) throw new NetworkError('too-large', 'an identity is too long')
    onData(data)
  }
  return stream
}
