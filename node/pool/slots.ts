/**
 * Tracks the verified transactions in each slot (`slotOf`). Unverified transactions do not count, because a
 * stranger could fill a slot with forgeries.
 */
import { assert } from '../../core/base/index.ts'
import { MINUTE_MS } from './admission.ts'
import type { PoolEntry, Slot } from './entry.ts'
import { MAX_POOL_EVIDENCE, MAX_POOL_PER_SLOT } from './limits.ts'

const NONE: readonly PoolEntry[] = []

export class Slots {
  readonly #waiting = new Map<Slot, PoolEntry[]>()
  /** The voters with a final ballot in the minute of the last block. */
  #voters = new Set<Slot>()
  /** The voters with a final ballot in the minute before `#minute`. */
  #earlierVoters = new Set<Slot>()
  #minute = 0

  /** The transactions that wait in a slot, the oldest first. */
  of(slot: Slot | undefined): readonly PoolEntry[] {
    return (slot === undefined ? undefined : this.#waiting.get(slot)) ?? NONE
  }

  isFull({ transaction, slot }: PoolEntry): boolean {
    const most = transaction.kind === 'evidence' ? MAX_POOL_EVIDENCE : MAX_POOL_PER_SLOT
    return this.of(slot).length >= most
  }

  /** Whether a new ballot of this voter is a repeat: the voter has a waiting ballot or a recent final one. */
  wouldRepeat(voter: Slot | undefined): boolean {
    if (voter === undefined) return false
    return this.#waiting.has(voter) || this.#voters.has(voter) || this.#earlierVoters.has(voter)
  }

  /** Records the voters who have a ballot in a final block. `time` is the block's time. */
  noteBlock(voters: readonly Slot[], time: number): void {
    const minute = Math.floor(time / MINUTE_MS)
    if (minute !== this.#minute) {
      this.#earlierVoters = minute === this.#minute + 1 ? this.#voters : new Set()
      this.#voters = new Set()
      this.#minute = minute
    }
    for (const voter of voters) this.#voters.add(voter)
  }

  add(entry: PoolEntry): void {
    if (entry.slot === undefined) return
    const waiting = this.#waiting.get(entry.slot)
    if (waiting === undefined) this.#waiting.set(entry.slot, [entry])
    else waiting.push(entry)
  }

  remove(entry: PoolEntry): void {
    if (entry.slot === undefined) return
    const waiting = this.#waiting.get(entry.slot)
    assert(waiting?.includes(entry) === true, 'the pool knows the transactions of a slot')
    if (waiting.length === 1) this.#waiting.delete(entry.slot)
    else waiting.splice(waiting.indexOf(entry), 1)
  }
}
