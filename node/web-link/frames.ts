/**
 * Carries messages over a pipe. A frame is two lengths (32 bits each, little-endian), a message in JSON, and a
 * body. Frames are written in batches, because waking a process costs more than a short query does.
 */
import { GATHER_MS } from './limits.ts'

const PREFIX_BYTES = 8
const NO_BYTES = new Uint8Array()

export class FrameWriter<T> {
  readonly #write: (batch: Uint8Array) => void
  readonly #frames: { readonly json: string; readonly body: readonly Uint8Array[] }[] = []
  #bytes = 0
  #isFlushScheduled = false
  /** The earliest time at which messages that can wait cross again, by `performance.now()`. */
  #nextBatchAt = 0
  #gatherTimer: NodeJS.Timeout | undefined

  constructor(write: (batch: Uint8Array) => void) {
    this.#write = write
  }

  /** The size of the next batch. */
  get bytes(): number {
    return this.#bytes
  }

  /** Sends a message at the end of this turn of the event loop. The body's parts must not change until then. */
  send(message: T, body: readonly Uint8Array[] = []): void {
    this.#addToBatch(message, body)
    if (!this.#isFlushScheduled) setImmediate(() => this.flush())
    this.#isFlushScheduled = true
  }

  /** Like `send`, but if such messages keep coming, they cross only every `GATHER_MS`. */
  sendWithBatchDelay(message: T, body: readonly Uint8Array[] = []): void {
    const waitMs = this.#nextBatchAt - performance.now()
    if (waitMs <= 0) {
      this.#nextBatchAt = performance.now() + GATHER_MS
      return void this.send(message, body)
    }

    this.#addToBatch(message, body)
    if (this.#isFlushScheduled) return
    this.#gatherTimer ??= setTimeout(() => {
      this.#nextBatchAt = performance.now() + GATHER_MS
      this.flush()
    }, Math.ceil(waitMs))
  }

  /** Writes the batch now. */
  flush(): void {
    this.#isFlushScheduled = false
    clearTimeout(this.#gatherTimer)
    this.#gatherTimer = undefined
    if (this.#frames.length === 0) return

    const batch = Buffer.allocUnsafe(this.#bytes)
    let end = 0
    for (const { json, body } of this.#frames.splice(0)) {
      const start = end
      const jsonBytes = batch.write(json, start + PREFIX_BYTES)
      end += PREFIX_BYTES + jsonBytes
      for (const part of body) {
        batch.set(part, end)
        end += part.length
      }
      batch.writeUInt32LE(jsonBytes, start)
      batch.writeUInt32LE(end - start - PREFIX_BYTES - jsonBytes, start + 4)
    }
    this.#bytes = 0
    this.#write(batch.subarray(0, end))
  }

  #addToBatch(message: T, body: readonly Uint8Array[]): void {
    const json = JSON.stringify(message)
    this.#frames.push({ json, body })
    this.#bytes += PREFIX_BYTES + Buffer.byteLength(json)
    for (const part of body) this.#bytes += part.length
  }
}

/**
 * Returns a function that takes the bytes of a pipe, and calls `onFrame` for each whole frame. A body has its
 * own buffer. The function throws if a length passes its limit, or if a message is no JSON.
 */
export function createFrameReader(
  onFrame: (message: unknown, body: Uint8Array) => void,
  limits?: { readonly messageBytes: number; readonly bodyBytes: number },
): (bytes: Uint8Array) => void {
  const prefix = Buffer.alloc(PREFIX_BYTES)
  let json = prefix
  /** The part of the frame that is being filled. */
  let part: Uint8Array = prefix
  let filled = 0

  const beginNextPart = (): void => {
    filled = 0
    if (part === prefix) {
      const [messageBytes, bodyBytes] = [prefix.readUInt32LE(0), prefix.readUInt32LE(4)]
      if (limits !== undefined && (messageBytes > limits.messageBytes || bodyBytes > limits.bodyBytes))
        throw new RangeError(`a frame is too long: ${messageBytes} and ${bodyBytes} bytes`)
      json = Buffer.allocUnsafe(messageBytes)
      part = json
    } else if (part === json) {
      const bodyBytes = prefix.readUInt32LE(4)
      part = bodyBytes === 0 ? NO_BYTES : new Uint8Array(bodyBytes)
    } else {
      const body = part
      part = prefix
      onFrame(JSON.parse(json.toString()), body)
    }
  }

  return (bytes) => {
    for (let offset = 0; offset < bytes.length;) {
      const count = Math.min(part.length - filled, bytes.length - offset)
      part.set(bytes.subarray(offset, offset + count), filled)
      offset += count
      filled += count
      while (filled === part.length) beginNextPart()
    }
  }
}
