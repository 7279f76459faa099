/**
 * A libp2p stream that delivers these bytes and then ends. It implements the part of the interface that
 * `network/rpc/stream-bytes.ts` uses, and drops everything that is sent back.
 */
import { type Stream, StreamMessageEvent } from '@libp2p/interface'

class IncomingStream extends EventTarget {
  readonly status = 'open'
  readonly readStatus = 'readable'
  remoteWriteStatus = 'writable'
  readableEnded = false
  readonly #pieces: readonly Uint8Array[]

  constructor(bytes: Uint8Array, pieceBytes: number) {
    super()
    this.#pieces = Array.from({ length: Math.ceil(bytes.length / pieceBytes) }, (_, at) =>
      bytes.subarray(at * pieceBytes, (at + 1) * pieceBytes),
    )
  }

  override addEventListener(...args: Parameters<EventTarget['addEventListener']>): void {
    super.addEventListener(...args)
    // Deliver later, because the listeners for the end are added at the same time.
    if (args[0] === 'message') queueMicrotask(() => this.#arrive())
  }

  #arrive(): void {
    for (const piece of this.#pieces) this.dispatchEvent(new StreamMessageEvent(piece))
    this.remoteWriteStatus = 'closed'
    this.dispatchEvent(new Event('remoteCloseWrite'))
    this.readableEnded = true
    this.dispatchEvent(new Event('end'))
  }

  send(): boolean {
    return true
  }

  async close(): Promise<void> {}
  abort(): void {}
  pause(): void {}
  resume(): void {}
}

/** Creates the stream. The bytes arrive in pieces of `pieceBytes` as soon as there is a listener. */
export function incomingStream(bytes: Uint8Array, pieceBytes: number): Stream {
  return new IncomingStream(bytes, pieceBytes) as unknown as Stream
}
