/**
 * Makes small messages on an encrypted connection cheaper. Both changes use members of the libraries' classes
 * that are missing from their published interfaces, and leave the bytes on the wire as they are.
 *
 * - The TCP transport writes each piece of a frame by itself. So the two bytes of a frame's length cost a
 *   system call and a packet, and wake the peer for nothing. Here all pieces leave in one write.
 * - The decoder of frames finds the end of its input by an exception, whose stack trace costs more than
 *   decrypting a vote. Here it stops without one.
 */
import type { MessageStream } from '@libp2p/interface'
import type { Uint8ArrayList } from 'uint8arraylist'
import { assert } from '../../core/base/index.ts'
import { NetworkError } from '../types.ts'

/** A connection of `@chainsafe/libp2p-noise`. */
interface Encrypted {
  readonly stream: Plain
  readonly decoder: { lengthDecoder(data: Uint8ArrayList): number }
}

/** A connection of a transport. Only those of TCP have a socket. */
interface Plain {
  readonly socket?: { cork(): void; uncork(): void }
  sendData(data: Uint8ArrayList): unknown
}

const LENGTH_BYTES = 2
const TAG_BYTES = 16

/** Throws for a frame without content. The library never sends one, and no layer above would count it. */
function lengthOf(data: Uint8ArrayList): number {
  // Without both bytes of the length, even an empty frame is incomplete, so the decoder waits.
  if (data.byteLength < LENGTH_BYTES) return 0
  const length = data.getUint16(0)
  if (length <= TAG_BYTES) throw new NetworkError('malformed', 'an encrypted frame is empty')
  return length
}

/** Changes a connection that has finished its handshake, and returns it. */
export function withWholeFrames(connection: MessageStream): MessageStream {
  const { stream, decoder } = connection as unknown as Encrypted
  assert(typeof decoder?.lengthDecoder === 'function', 'noise has a decoder of lengths')
  decoder.lengthDecoder = lengthOf
  const { socket } = stream
  if (socket === undefined) return connection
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
