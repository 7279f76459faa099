/**
 * The space of transactions that are being verified. It is charged to the peer that sent them, and never to the voter,
 * election or institution that they name. A peer may use as much of the free space as a share (`shares.ts`).
 */
import { fits, type Space } from './shares.ts'

/** A peer's name; undefined for this node. */
export type Sender = string | undefined

export class Arrivals {
  readonly #bySender = new Map<Sender, { count: number; bytes: number }>()
  #count = 0
  #bytes = 0

  get count(): number {
    return this.#count
  }

  get bytes(): number {
    return this.#bytes
  }

  /** Whether a sender may add one transaction of this size. */
  hasRoom(from: Sender, size: number, left: Space): boolean {
    return fits(this.#bySender.get(from), size, left)
  }

  /** Counts a transaction whose verification begins (1) or ends (-1). */
  note(from: Sender, size: number, change: 1 | -1): void {
    let own = this.#bySender.get(from)
    if (own === undefined) {
      own = { count: 0, bytes: 0 }
      this.#bySender.set(from, own)
    }
    own.count += change
    own.bytes += change * size
    this.#count += change
    this.#bytes += change * size
    if (own.count === 0) this.#bySender.delete(from)
  }
}
