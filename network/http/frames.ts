/**
 * Encodes and decodes the body of an HTTP response, which has the frames of `../rpc/response-frames.ts`.
 * Each frame is preceded by its length (4 bytes, big-endian), so that a client can tell whether a response is
 * complete.
 */
import { concat, concatAll } from '../../core/base/bytes.ts'
import { NetworkError } from '../network-error.ts'

/** Size in bytes of the length prefix before each frame. */
const PREFIX_BYTES = 4

/** Returns the bytes that stand before a frame of this length. */
export function encodeLengthPrefix(length: number): Uint8Array {
  return Uint8Array.of(length >>> 24, length >>> 16, length >>> 8, length)
}

export async function* prefixFramesWithLengths(
  frames: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  for await (const frame of frames) yield concat(encodeLengthPrefix(frame.length), frame)
}

/**
 * Splits a response body into frames. Throws a NetworkError if a frame is longer than allowed, or if the body
 * ends inside a frame.
 */
export async function* splitFrames(
  chunks: AsyncIterable<Uint8Array>,
  maxBytes: number,
): AsyncGenerator<Uint8Array> {
  let parts: Uint8Array[] = []
  let heldBytes = 0
  let wantedBytes = PREFIX_BYTES
  let isPrefix = true
  for await (const chunk of chunks) {
    parts.push(chunk)
    heldBytes += chunk.length
    while (heldBytes >= wantedBytes) {
      const buffered = parts.length === 1 ? parts[0]! : concatAll(parts)
      const taken = buffered.slice(0, wantedBytes)
      parts = [buffered.subarray(wantedBytes)]
      heldBytes -= wantedBytes

      if (isPrefix) {
        wantedBytes = new DataView(taken.buffer).getUint32(0)
        if (wantedBytes > maxBytes) throw new NetworkError('too-large', 'a frame exceeds its limit')
      } else {
        yield taken
        wantedBytes = PREFIX_BYTES
      }
      isPrefix = !isPrefix
    }
  }
  if (heldBytes > 0 || !isPrefix) throw new NetworkError('malformed', 'the answer broke off')
}
