/**
 * Encodes and decodes the frames of a response. The first byte of a frame gives its kind, so that the
 * requester can tell a complete response from a refusal or an interrupted response. The kinds are:
 * - 0: a chunk follows
 * - 1: the response is complete
 * - 2: the request is refused, and a human-readable reason follows. A busy peer's reason begins with "busy"
 */
import { concat, fromUtf8, utf8 } from '../../core/base/bytes.ts'
import { iterateUntilAborted, type RestartableDeadline } from '../deadline.ts'
import { MAX_DETAIL_BYTES } from '../limits.ts'
import { truncateDetail } from '../messages/transactions.ts'
import { NetworkError } from '../network-error.ts'
import type { ProtocolLimits } from '../protocol-limits.ts'

const CHUNK = Uint8Array.of(0)
const END: Uint8Array = Uint8Array.of(1)
const REFUSED = Uint8Array.of(2)

export function maxFrameBytes(limits: ProtocolLimits): number {
  return 1 + Math.max(limits.chunkBytes, MAX_DETAIL_BYTES)
}

/**
 * Returns a function that says whether the next chunk still belongs to a response. It returns false if a list
 * must be cut short there, and throws if another answer exceeds its limits.
 */
function createResponseSizeCheck(limits: ProtocolLimits): (chunk: Uint8Array) => boolean {
  let count = 0
  let total = 0
  return ({ length }) => {
    count += 1
    total += length
    const fits = length <= limits.chunkBytes && count <= limits.chunks && total <= limits.responseBytes
    if (fits || (limits.isList && length <= limits.chunkBytes)) return fits
    throw new NetworkError('too-large', 'the answer exceeds the limits of its protocol')
  }
}

function encodeRefusal(error: unknown): Uint8Array {
  return concat(
    REFUSED,
    utf8(truncateDetail(error instanceof NetworkError ? error.message : 'the peer failed to answer')),
  )
}

/** A response that is in memory. `error` is set if the response broke off after these chunks. */
export interface WholeResponse {
  readonly chunks: readonly Uint8Array[]
  readonly error?: unknown
}

/** Like {@link encodeResponse}, for a response in memory. Returns each frame in parts, to save a copy. */
export function encodeInMemoryResponse(
  response: WholeResponse,
  limits: ProtocolLimits,
): readonly (readonly Uint8Array[])[] {
  const frames: (readonly Uint8Array[])[] = []
  const fits = createResponseSizeCheck(limits)
  try {
    for (const chunk of response.chunks) {
      if (!fits(chunk)) break
      frames.push([CHUNK, chunk])
    }
    frames.push([response.error === undefined ? END : encodeRefusal(response.error)])
  } catch (error) {
    frames.push([encodeRefusal(error)])
  }
  return frames
}

/**
 * Yields the frames of a response. A NetworkError is sent as a refusal that carries the error's message. Any
 * other error is our own fault, so the peer gets a refusal without details.
 */
export async function* encodeResponse(
  chunks: AsyncIterable<Uint8Array>,
  limits: ProtocolLimits,
  deadline: RestartableDeadline,
  onError: (error: unknown) => void,
): AsyncGenerator<Uint8Array> {
  const fits = createResponseSizeCheck(limits)
  try {
    for await (const chunk of iterateUntilAborted(chunks, deadline.signal)) {
      if (!fits(chunk)) break
      yield concat(CHUNK, chunk)
      deadline.restart()
    }
    yield END
  } catch (error) {
    if (!(error instanceof NetworkError)) onError(error)
    yield encodeRefusal(error)
  }
}

/**
 * Decodes the chunks of a response. Throws if the response is incomplete or exceeds the limits. The deadline
 * runs only while waiting for the peer.
 */
export async function* readResponse(
  frames: AsyncIterable<Uint8Array>,
  limits: ProtocolLimits,
  deadline: RestartableDeadline,
): AsyncGenerator<Uint8Array> {
  // Only the sender may cut a list short. For the reader, each excess is an error.
  const requireFit = createResponseSizeCheck({ ...limits, isList: false })

  for await (const frame of iterateUntilAborted(frames, deadline.signal)) {
    deadline.pause()
    const body = frame.subarray(1)
    switch (frame[0]) {
      case CHUNK[0]:
        requireFit(body)
        yield body
        deadline.restart()
        break
      case END[0]:
        if (body.length > 0) throw new NetworkError('malformed', 'bytes after the end of an answer')
        return
      case REFUSED[0]: {
        const reason = toPrintableText(body)
        throw new NetworkError('refused', reason, undefined, reason.startsWith('busy') ? 'busy' : undefined)
      }
      default:
        throw new NetworkError('malformed', 'a frame of no known kind')
    }
  }

  throw new NetworkError('malformed', 'the answer broke off before its end')
}

/** Whether a request failed because the peer's response violated the protocol. */
export function isProtocolViolation(error: unknown, request: Uint8Array, limits: ProtocolLimits): boolean {
  if (!(error instanceof NetworkError)) return false
  return error.code === 'malformed' || (error.code === 'too-large' && request.length <= limits.requestBytes)
}

/** Makes a peer's text safe to display: one line without control characters. */
function toPrintableText(bytes: Uint8Array): string {
  const text = fromUtf8(bytes.subarray(0, MAX_DETAIL_BYTES)) ?? ''
  return text.replaceAll(/\p{C}/gu, ' ').trim() || 'the peer refused without a reason'
}

/**
 * Yields a response's chunks. Waits for the peer's turn on the thread twice per chunk: before producing it
 * and before sending it. One turn is not enough, because any wait ends a turn. Producing a chunk may wait for
 * the disk, and sending it may wait for the peer to read.
 */
export async function* yieldChunksInFairTurns(
  response: () => AsyncIterable<Uint8Array>,
  takeTurn: () => Promise<void>,
): AsyncGenerator<Uint8Array> {
  await takeTurn()
  for await (const chunk of response()) {
    await takeTurn()
    yield chunk
    await takeTurn()
  }
}
