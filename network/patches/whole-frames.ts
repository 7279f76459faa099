/**
 * Makes small messages on an encrypted connection cheaper, with two changes that do not alter the bytes on
 * the wire.
 *
 * The TCP transport writes each chunk of a frame separately, so even the two-byte length prefix costs a
 * system call and a packet. With this patch, all chunks are sent in one write.
 *
 * The frame decoder relies on an exception to detect the end of its input. Building that exception's stack
 * trace takes longer than decrypting a vote. With this patch, the decoder stops without an exception.
 */
import type { MessageStream } from '@libp2p/interface'
import type { Uint8ArrayList } from 'uint8arraylist'
import { NetworkError } from '../types.ts'
import { requireLibp2pInternals } from './internals.ts'

/** A connection of `@chainsafe/libp2p-noise`. */
interface Encrypted {
  readonly stream: object
  readonly decoder: { lengthDecoder(data: Uint8ArrayList): number }
}

/** A connection of the TCP transport. */
interface Tcp {
  readonly socket: { cork(): void; uncork(): void }
  sendData(data: Uint8ArrayList): unknown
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
export function withSingleWritePerFrame(connection: MessageStream): MessageStream {
  const encrypted = requireLibp2pInternals<Encrypted>(connection, 'noise', {
    stream: 'object',
    decoder: { lengthDecoder: 'function' },
  })
  encrypted.decoder.lengthDecoder = decodeNoiseFrameLength
  if ('websocket' in encrypted.stream) return connection

  const stream = requireLibp2pInternals<Tcp>(encrypted.stream, 'TCP connection', {
    socket: { cork: 'function', uncork: 'function' },
    sendData: 'function',
  })
  const { socket } = stream
  const send = stream.sendData.bind(stream)
  stream.sendData = (data) => {
    socket.cork()
    try {
      return send(data)
    } finally {
      socket.uncork()
    }
  }
  return connection
}
