/**
 * Reads and writes the bytes of a libp2p stream with back-pressure.
 *
 * This file avoids two features of the stream (libp2p 3.5.2). The stream's own iterator buffers all received
 * data without a limit, no matter how slow the reader is. The stream's `onDrain` stays resolved after the
 * first drain, so a second wait would end at once.
 */
import type { MessageStreamEvents, Stream } from '@libp2p/interface'
import { Uint8ArrayList } from 'uint8arraylist'
import { awaitUnlessAborted } from '../deadline.ts'
import { READ_AHEAD_BYTES } from '../limits.ts'

type Bytes = Uint8Array | Uint8ArrayList

/**
 * Yields the bytes that arrive from now on, until the other side ends the stream. Throws if the connection
 * closes first, even in an orderly way.
 */
export function receiveBytes(stream: Stream, signal: AbortSignal): AsyncGenerator<Bytes> {
  // Use a `Uint8ArrayList`, because `patches/merged-chunks.ts` makes it merge small chunks.
  const queue = new Uint8ArrayList()
  let isEnded = stream.readableEnded || stream.readStatus === 'closed'
  let isClosedByPeer = stream.remoteWriteStatus === 'closed' && stream.status === 'open'
  let failure: Error | undefined
  // Whether `resume` is delivering the bytes that a paused stream has held back.
  let isResuming = false
  let wake = (): void => undefined

  const pauseIfFull = (): void => {
    if (queue.byteLength >= READ_AHEAD_BYTES && stream.readStatus === 'readable') stream.pause()
  }
  const stopListening = addListeners(stream, {
    message: ({ data }) => {
      queue.append(data)
      if (!isResuming) pauseIfFull()
      wake()
    },
    remoteCloseWrite: () => {
      isClosedByPeer = true
    },
    end: () => {
      isEnded = true
      wake()
    },
    close: ({ error }) => {
      failure = error
      isEnded = true
      wake()
    },
  })

  async function* yieldQueuedBytes(): AsyncGenerator<Bytes> {
    try {
      while (true) {
        // A paused stream may still hold its last bytes, so resume it before checking whether it has ended.
        if (queue.length === 0 && stream.readStatus === 'paused') {
          // A new pause must wait until `resume` has returned, because that call ends by telling the sender
          // to continue. An earlier pause would not stop the sender, and the stream's buffer would overflow.
          isResuming = true
          stream.resume()
          isResuming = false
          pauseIfFull()
        }

        const [next] = queue
        if (next !== undefined) {
          queue.consume(next.byteLength)
          yield next
        } else if (failure !== undefined) throw failure
        else if (!isEnded) await awaitUnlessAborted(new Promise<void>((resolve) => (wake = resolve)), signal)
        else if (isClosedByPeer) return
        else throw new Error('the connection was closed')
      }
    } finally {
      stopListening()
    }
  }
  return yieldQueuedBytes()
}

/** Sends all chunks, and waits whenever the stream's buffer is full. Calls `onSent` after each chunk. */
export async function writeChunksToStream(
  stream: Stream,
  source: AsyncIterable<Bytes> | Iterable<Bytes>,
  signal: AbortSignal,
  onSent: () => void = () => undefined,
): Promise<void> {
  for await (const bytes of source) {
    if (!stream.send(bytes)) await waitForDrain(stream, signal)
    onSent()
  }
}

function waitForDrain(stream: Stream, signal: AbortSignal): Promise<void> {
  let stopListening: (() => void) | undefined
  const wait = new Promise<void>((resolve, reject) => {
    const close = (error = new Error('the stream was closed')): void => reject(error)
    stopListening = addListeners(stream, { drain: () => resolve(), close: ({ error }) => close(error) })
    if (stream.status !== 'open') close()
  })
  return awaitUnlessAborted(wait, signal).finally(stopListening)
}

/** Listens to several events of a stream. Returns a function that removes the listeners. */
function addListeners(
  stream: Stream,
  listeners: { readonly [Name in keyof MessageStreamEvents]?: (event: MessageStreamEvents[Name]) => void },
): () => void {
  const entries = Object.entries(listeners) as [keyof MessageStreamEvents, (event: Event) => void][]
  for (const [name, listener] of entries) stream.addEventListener(name, listener)
  return () => {
    for (const [name, listener] of entries) stream.removeEventListener(name, listener)
  }
}
