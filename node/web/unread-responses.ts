/** Limits the memory used by responses that clients have not finished reading. */

import { MemoryQuota } from '../system/request-queue.ts'
import type { HttpCall } from './connections/call.ts'
import { MAX_UNREAD_BYTES, MAX_UNREAD_HOST_BYTES, READING_MS, SMALL_RESPONSE_BYTES } from './limits.ts'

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

    const held = { host, end: call.abort }
    if (!this.#quota.tryReserve(held, Math.min(bytes, MAX_UNREAD_HOST_BYTES))) return false

    const timer = setTimeout(call.abort, READING_MS)
    call.onClose(() => {
      clearTimeout(timer)
      this.#quota.release(held)
    })
    return true
  }
}
