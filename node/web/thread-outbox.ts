/**
 * Sends messages to another thread in batches, because waking a thread costs more than a short query does.
 */
import { GATHER_MS } from './limits.ts'

/** Sends a batch, and transfers the buffers. */
export type PostBatch<T> = (messages: readonly T[], buffers: readonly ArrayBuffer[]) => void

export class ThreadOutbox<T> {
  readonly #post: PostBatch<T>
  readonly #messages: T[] = []
  readonly #buffers: ArrayBuffer[] = []
  #isFlushScheduled = false
  /** Runs for `GATHER_MS` after a batch with a message that could wait. */
  #throttleTimer: NodeJS.Timeout | undefined

  constructor(post: PostBatch<T>) {
    this.#post = post
  }

  /** Sends a message at the end of this turn of the event loop. `bytes` must have a buffer of their own. */
  send(message: T, bytes?: Uint8Array): void {
    this.#addToBatch(message, bytes)
    if (!this.#isFlushScheduled) setImmediate(() => this.#flush())
    this.#isFlushScheduled = true
  }

  /** Like `send`, but if such messages keep coming, they cross only every `GATHER_MS`. */
  sendWithBatchDelay(message: T, bytes?: Uint8Array): void {
    if (this.#throttleTimer !== undefined) return void this.#addToBatch(message, bytes)

    this.send(message, bytes)
    this.#throttleTimer = setTimeout(() => {
      if (this.#messages.length === 0) this.#throttleTimer = undefined
      else this.#throttleTimer?.refresh()
      this.#flush()
    }, GATHER_MS)
  }

  #addToBatch(message: T, bytes: Uint8Array | undefined): void {
    this.#messages.push(message)
    if (bytes !== undefined) this.#buffers.push(bytes.buffer as ArrayBuffer)
  }

  #flush(): void {
    this.#isFlushScheduled = false

    if (this.#messages.length > 0) this.#post(this.#messages.splice(0), this.#buffers.splice(0))
  }
}
