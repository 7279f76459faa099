/** Limits the memory used by responses that clients have not finished reading. */

import { MemoryQuota } from '../system/memory-quota.ts'
import { READING_MS } from '../web-link/limits.ts'
import type { HttpCall } from './connections/call.ts'
import { MAX_UNREAD_BYTES, MAX_UNREAD_HOST_BYTES, SMALL_RESPONSE_BYTES } from './limits.ts'

export class UnreadResponses {
  readonly #quota = new MemoryQuota(MAX_UNREAD_BYTES, MAX_UNREAD_HOST_BYTES)

  /**
   * Counts a large response's bytes against the memory limits until the response closes, and aborts the
   * response if the client reads too slowly. Returns false if the response must not be sent, because it would
   * exceed the limits or the client has disconnected.
   */
  tryReserveMemory(host: string, bytes: number, call: HttpCall): boolean {
    if (call.isClosed) return false
    if (bytes <= SMALL_RESPONSE_BYTES) return true

    const release = this.tryHold(host, bytes, call)
    if (release === undefined) return false

    const timer = setTimeout(call.abort, READING_MS)
    call.onClose(() => {
      clearTimeout(timer)
      release()
    })
    return true
  }

  /** Counts bytes until the returned function is called. Returns undefined if they would exceed the limits. */
  tryHold(host: string, bytes: number, call: HttpCall): (() => void) | undefined {
    const held = { host, end: call.abort }
    const isHeld = this.#quota.tryReserve(held, Math.min(bytes, MAX_UNREAD_HOST_BYTES))
    return isHeld ? () => this.#quota.release(held) : undefined
  }
}
