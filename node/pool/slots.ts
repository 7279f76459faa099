/** Counts the verified transactions that wait in each slot (`slotOf`). Unverified ones would let a stranger fill it. */
import { assert } from '../../base/index.ts'
import { MAX_POOL_EVIDENCE, MAX_POOL_PER_SLOT } from '../limits.ts'
import type { PoolEntry, Slot } from './entry.ts'

export class Slots {
  readonly #counts = new Map<Slot, number>()

  isFull({ transaction, slot }: PoolEntry): boolean {
    const most = transaction.kind === 'evidence' ? MAX_POOL_EVIDENCE : MAX_POOL_PER_SLOT
    return slot !== undefined && (this.#counts.get(slot) ?? 0) >= most
  }

  /** Whether another transaction waits in the slot of this waiting one. */
  isShared({ slot }: PoolEntry): boolean {
    return slot !== undefined && this.#counts.get(slot) !== 1
  }

  /** Counts a transaction that begins (1) or ends (-1) to wait. */
  count({ slot }: PoolEntry, change: 1 | -1): void {
    if (slot === undefined) return
    const count = (this.#counts.get(slot) ?? 0) + change
    assert(count >= 0, 'the pool counts the transactions of a slot')
    if (count > 0) this.#counts.set(slot, count)
    else this.#counts.delete(slot)
  }
}
