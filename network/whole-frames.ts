/**
 * Makes small messages on an encrypted connection cheaper. Both changes use members of the libraries' classes that are missing from their published
 * interfaces, and leave the bytes on the wire as they are.
 *
 * - The TCP transport writes each piece of a frame by itself. So the two bytes of a frame's length cost a system call and a packet, and wake the peer for
 *   nothing. Here all pieces leave in one write.
 * - The decoder of frames finds the end of its input by an exception, whose stack trace costs more than decrypting a vote. Here it stops without one.
 */
import type { MessageStream } from '@libp2p/interface'
import type { Uint8ArrayList } from 'uint8arraylist'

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

/** Changes a connection that has finished its handshake, and returns it. */
export function withWholeFrames(connection: MessageStream): MessageStream {
  const { stream, decoder } = connection as unknown as Encrypted
  // Without both bytes of the length, even an empty frame is incomplete, so the decoder waits.
  decoder.lengthDecoder = (data) => (data.byteLength < LENGTH_BYTES ? 0 : data.getUint16(0))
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
