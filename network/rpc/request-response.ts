/**
 * Sends requests and answers over libp2p streams, with one stream for each request. The request is one frame,
 * and the response is a series of frames (response-frames.ts). Each frame starts with its length as an
 * unsigned varint. After the response, both sides close the stream. If a peer exceeds a limit, the stream
 * ends and the fault is reported, which lowers the peer's score. A request takes one round trip
 * (early-streams.ts).
 */

import type { Stream } from '@libp2p/interface'
import { decode, encode } from 'it-length-prefixed'
import { pipe } from 'it-pipe'
import type { Uint8ArrayList } from 'uint8arraylist'
import { createDeadlineFactory, toAbortError } from '../deadline.ts'
import type { NetworkErrorCode } from '../network-error.ts'
import { NetworkError } from '../network-error.ts'
import type { TunedLimits } from '../tuning.ts'
import type { PeerName, RequestHandler } from '../types.ts'
import { coalesceSmallChunks } from './coalesce.ts'
import { consumeMultistreamReply, encodeMultistreamProposal } from './early-streams.ts'
import { encodeResponse, maxFrameBytes, readResponse } from './response-frames.ts'
import { receiveBytes, writeChunksToStream } from './stream-bytes.ts'

/** Maximum bytes of a frame's length prefix. 4 bytes are enough for lengths up to 256 MiB. */
const MAX_PREFIX_BYTES = 4

/** Yields the frames of a stream, copied out of the connection's buffers. */
function receiveFrames(
  stream: Stream,
  maxDataLength: number,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  return pipe(
    receiveBytes(stream, signal),
    (source) => decode(source, { maxDataLength, maxLengthLength: MAX_PREFIX_BYTES }),
    copyFrames,
  )
}

async function* copyFrames(frames: AsyncIterable<Uint8ArrayList>): AsyncGenerator<Uint8Array> {
  for await (const frame of frames) yield frame.slice()
}

/**
 * Sends a request on a new stream, without waiting for the peer to agree to the protocol (early-streams.ts),
 * and yields the chunks of the response. Aborting any of the signals ends the request. Throws only
 * NetworkErrors.
 */
export async function* sendRequest(
  what: string,
  protocol: string,
  open: (signal: AbortSignal) => Promise<Stream>,
  request: Uint8Array,
  limits: TunedLimits,
  ...signals: readonly (AbortSignal | undefined)[]
): AsyncGenerator<Uint8Array> {
  if (request.length > limits.requestBytes) {
    throw new NetworkError('too-large', `${what}: a request has at most ${limits.requestBytes} bytes`)
  }

  const deadline = createDeadlineFactory(limits.setTimer)(limits.idleMs, what, ...signals)
  let stream: Stream | undefined
  try {
    const opened = await open(deadline.signal).catch((error: unknown) => {
      throw asNetworkError(error, what, deadline.signal)
    })

    stream = opened
    const { signal } = deadline
    // Must listen before the request is sent, because the whole response may arrive before `writeChunksToStream` returns.
    const frames = receiveFrames(stream, maxFrameBytes(limits), signal)
    await writeChunksToStream(stream, encode([...encodeMultistreamProposal(protocol), request]), signal)

    // Close our half of the stream only after the peer has agreed to the protocol. Peers with older releases
    // lose the request if the stream closes before that.
    const close = (): Promise<void> => opened.close({ signal })
    yield* readResponse(consumeMultistreamReply(frames, protocol, what, close), limits, deadline)
  } catch (error) {
    throw translateFault(FRAMING_FAULTS, error, what) ?? asNetworkError(error, what, deadline.signal)
  } finally {
    deadline.stop()
    // The response is complete, broken or no longer wanted. Abort the stream, so that it is released even if
    // the peer keeps sending.
    if (stream !== undefined && stream.status !== 'closed')
      stream.abort(new Error('the answer is not read further'))
  }
}

export interface ServedProtocol {
  readonly from: PeerName
  readonly handler: RequestHandler
  readonly limits: TunedLimits
  /** Aborted when the host stops. */
  readonly signal: AbortSignal
  /** Aborted when this request must end to make room for another host's request (`request-slots.ts`). */
  readonly displaced?: AbortSignal
  /** Called if the handler fails, which is our own fault. */
  readonly onFailure: (error: unknown) => void
  /** Called if the peer's request is malformed or exceeds a limit. */
  readonly onBroken: (error: NetworkError) => void
}

/** Answers the request on an inbound stream. Never rejects. */
export async function handleRequest(stream: Stream, served: ServedProtocol): Promise<void> {
  const { from, handler, limits } = served
  const deadline = createDeadlineFactory(limits.setTimer)(
    limits.idleMs,
    'request',
    served.signal,
    served.displaced,
  )
  const { signal } = deadline
  const onClose = (): void => deadline.end(new NetworkError('aborted', 'the peer cancelled the request'))
  stream.addEventListener('close', onClose)

  try {
    const request = await takeFirstFrame(receiveFrames(stream, limits.requestBytes, signal))
    deadline.restart()
    await pipe(
      encodeResponse(handler(from, request, signal), limits, deadline, served.onFailure),
      (frames) => encode(frames),
      coalesceSmallChunks,
      (bytes) => writeChunksToStream(stream, bytes, signal, deadline.restart),
    )
    await stream.close({ signal })
  } catch (error) {
    const failure =
      translateFault(FRAMING_FAULTS, error, 'request') ?? asNetworkError(error, 'request', signal)
    if (failure.code === 'malformed' || failure.code === 'too-large') served.onBroken(failure)
    stream.abort(failure)
  } finally {
    deadline.stop()
    stream.removeEventListener('close', onClose)
  }
}

async function takeFirstFrame(frames: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  for await (const frame of frames) return frame
  throw new NetworkError('malformed', 'a stream without a request')
}

/** The faults that libp2p's errors mean, by their names. */
type Faults = ReadonlyMap<
  string,
  readonly [code: NetworkErrorCode, reason: string, why?: NetworkError['why']]
>

const FRAMING_FAULTS: Faults = new Map([
  ['InvalidDataLengthError', ['too-large', 'a frame exceeds its limit']],
  ['InvalidDataLengthLengthError', ['too-large', 'a frame exceeds its limit']],
  ['InvalidMessageLengthError', ['malformed', 'the answer broke off']],
  ['UnexpectedEOFError', ['malformed', 'the answer broke off']],
])

const STREAM_FAULTS: Faults = new Map([
  ['UnsupportedProtocolError', ['refused', 'the peer does not speak this protocol', 'unsupported']],
  ['TimeoutError', ['timeout', 'no answer in time']],
  ['AbortError', ['aborted', 'given up']],
])

/** Converts an error of libp2p to a NetworkError. Returns undefined if `faults` does not list it. */
function translateFault(faults: Faults, error: unknown, what: string): NetworkError | undefined {
  const fault = error instanceof Error ? faults.get(error.name) : undefined
  return fault && new NetworkError(fault[0], `${what}: ${fault[1]}`, error, fault[2])
}

function asNetworkError(error: unknown, what: string, signal?: AbortSignal): NetworkError {
  if (error instanceof NetworkError) return error
  if (signal?.aborted) return toAbortError(signal, what)
  return (
    translateFault(STREAM_FAULTS, error, what) ??
    new NetworkError('unreachable', `${what}: the connection failed`, error)
  )
}
