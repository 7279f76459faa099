/**
 * Reads and writes the bytes of a libp2p stream with back-pressure.
 *
 * This file avoids two features of the stream (libp2p 3.5.2). The stream's own iterator buffers all received
 * data without a limit, no matter how slow the reader is. The stream's `onDrain` stays resolved after the
 * first drain, so a second wait would end at once.
 */
import type { Stream, StreamCloseEvent, StreamMessageEvent } from '@libp2p/interface'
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
  const state: Arrivals = {
    isEnded: stream.readableEnded || stream.readStatus === 'closed',
    isClosedByPeer: stream.remoteWriteStatus === 'closed' && stream.status === 'open',
    isResuming: false,
    wake: () => undefined,
  }

  const onMessage = ({ data }: StreamMessageEvent): void => {
    queue.append(data)
    if (!state.isResuming) pauseIfFull(stream, queue)
    state.wake()
  }
  const onRemoteEnd = (): void => {
    state.isClosedByPeer = true
  }
  const onEnd = (): void => {
    state.isEnded = true
    state.wake()
  }
  const onClose = ({ error }: StreamCloseEvent): void => {
    state.failure = error
    onEnd()
  }

  stream.addEventListener('message', onMessage)
  stream.addEventListener('remoteCloseWrite', onRemoteEnd)
  stream.addEventListener('end', onEnd)
  stream.addEventListener('close', onClose)
  return yieldReceivedBytes(stream, queue, state, signal, () => {
    stream.removeEventListener('message', onMessage)
    stream.removeEventListener('remoteCloseWrite', onRemoteEnd)
    stream.removeEventListener('end', onEnd)
    stream.removeEventListener('close', onClose)
  })
}

interface Arrivals {
  isEnded: boolean
  isClosedByPeer: boolean
  failure?: Error | undefined
  /** Whether `resume` is delivering the bytes that a paused stream has held back. */
  isResuming: boolean
  wake: () => void
}

function pauseIfFull(stream: Stream, queue: Uint8ArrayList): void {
  if (queue.byteLength >= READ_AHEAD_BYTES && stream.readStatus === 'readable') stream.pause()
}

/**
 * Resumes a paused stream, and then pauses it again if the queue is full. The pause must wait until
 * `stream.resume` has returned, because that call ends by telling the sender to continue. An earlier pause
 * would not stop the sender, and the stream's buffer would overflow.
 */
function resumePausedStream(stream: Stream, queue: Uint8ArrayList, state: Arrivals): void {
  state.isResuming = true
  stream.resume()
  state.isResuming = false
  pauseIfFull(stream, queue)
}

async function* yieldReceivedBytes(
  stream: Stream,
  queue: Uint8ArrayList,
  state: Arrivals,
  signal: AbortSignal,
  release: () => void,
): AsyncGenerator<Bytes> {
  try {
    while (true) {
      // A paused stream may still hold its last bytes, so resume it before checking whether it has ended.
      if (queue.length === 0 && stream.readStatus === 'paused') resumePausedStream(stream, queue, state)

      const [next] = queue
      if (next !== undefined) {
        queue.consume(next.byteLength)
        yield next
      } else if (state.failure !== undefined) {
        throw state.failure
      } else if (state.isEnded) {
        if (state.isClosedByPeer) return
        throw new Error('the connection was closed')
      } else {
        await awaitUnlessAborted(
          new Promise<void>((resolve) => {
            state.wake = resolve
          }),
          signal,
        )
      }
    }
  } finally {
    release()
  }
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
  let onDrain = (): void => undefined
  let onClose = (_event: StreamCloseEvent): void => undefined
  const wait = new Promise<void>((resolve, reject) => {
    onDrain = resolve
    onClose = ({ error }) => reject(error ?? new Error('the stream was closed'))
    stream.addEventListener('drain', onDrain)
    stream.addEventListener('close', onClose)
    if (stream.status !== 'open') reject(new Error('the stream was closed'))
  })
  return awaitUnlessAborted(wait, signal).finally(() => {
    stream.removeEventListener('drain', onDrain)
    stream.removeEventListener('close', onClose)
  })
}
