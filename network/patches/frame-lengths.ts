/**
 * Replaces the decoder of the lengths of encrypted frames. The library's decoder accepts empty frames, and relies on
 * an exception to detect the end of its input. Building that exception's stack trace takes longer than decrypting
 * a vote.
 */
import type { MessageStream } from '@libp2p/interface'
import type { Uint8ArrayList } from 'uint8arraylist'
import { NetworkError } from '../network-error.ts'
import { requireLibp2pInternals } from './internals.ts'

/** A connection of `@chainsafe/libp2p-noise`. */
interface Encrypted {
  readonly decoder: { lengthDecoder(data: Uint8ArrayList): number }
}

const LENGTH_BYTES = 2
const TAG_BYTES = 16

/**
 * Reads a frame's length. Throws for an empty frame, because the library never sends one and empty frames
 * would escape all other limits.
 */
function decodeNoiseFrameLength(data: Uint8ArrayList): number {
  // If the length prefix is incomplete, return 0. The decoder then waits for more bytes, because even a frame
  // of length 0 needs the whole prefix.
  if (data.byteLength < LENGTH_BYTES) return 0
  const length = data.getUint16(0)
  if (length <= TAG_BYTES) throw new NetworkError('malformed', 'an encrypted frame is empty')
  return length
}

/** Patches a connection that has finished its handshake, and returns it. */
export function withStrictFrameLengths(connection: MessageStream): MessageStream {
  const encrypted = requireLibp2pInternals<Encrypted>(connection, 'noise', {
    decoder: { lengthDecoder: 'function' },
  })
  encrypted.decoder.lengthDecoder = decodeNoiseFrameLength
  return connection
}
