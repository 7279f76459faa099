/**
 * Tracks the verified transactions in each slot (see `mempoolSlotOf`). Unverified transactions do not count, because
 * an attacker could otherwise fill a slot with forgeries.
 */

import { assert } from '../../core/base/assert.ts'
import { appendTo } from '../../core/base/collections.ts'
import { MINUTE_MS } from './admission.ts'
import type { MempoolEntry, MempoolSlot } from './entry.ts'
import { MAX_MEMPOOL_EVIDENCE, MAX_MEMPOOL_PER_SLOT } from './limits.ts'

const NONE: readonly MempoolEntry[] = []

/** A set of voters' numbers, with 32 bits in each entry. A `Set` of a minute's voters would not fit the cache. */
type VoterBits = Map<number, number>

export class MempoolSlots {
  readonly #waiting = new Map<MempoolSlot, MempoolEntry[]>()
  /** The voters whose ballots became final in the same minute as the last block. */
  #voters: VoterBits = new Map()
  /** The voters whose ballots became final in the minute before `#minute`. */
  #earlierVoters: VoterBits = new Map()
  #minute = 0

  /** The transactions that wait in a slot, the oldest first. */
  waitingIn(slot: MempoolSlot | undefined): readonly MempoolEntry[] {
    return (slot === undefined ? undefined : this.#waiting.get(slot)) ?? NONE
  }

  isFull({ transaction, slot }: MempoolEntry): boolean {
    const max = transaction.kind === 'evidence' ? MAX_MEMPOOL_EVIDENCE : MAX_MEMPOOL_PER_SLOT
    return this.waitingIn(slot).length >= max
  }

  /**
   * Whether a new ballot from this voter would be a repeat. That is the case if another of the voter's
   * ballots is waiting in the mempool or has recently become final.
   */
  hasEarlierBallot(voter: MempoolSlot | undefined): boolean {
    if (typeof voter !== 'number') return false
    const word = Math.floor(voter / 32)
    const recent = (this.#voters.get(word) ?? 0) | (this.#earlierVoters.get(word) ?? 0)
    return (recent & (1 << (voter % 32))) !== 0 || this.#waiting.has(voter)
  }

  /** Records the voters who have a ballot in a final block. `time` is the block's time. */
  recordRecentVoters(voters: readonly number[], time: number): void {
    const minute = Math.floor(time / MINUTE_MS)
    if (minute !== this.#minute) {
      this.#earlierVoters = minute === this.#minute + 1 ? this.#voters : new Map()
      this.#voters = new Map()
      this.#minute = minute
    }

    for (let i = 0; i < voters.length; i++) {
      const voter = voters[i]!
      const word = Math.floor(voter / 32)
      this.#voters.set(word, (this.#voters.get(word) ?? 0) | (1 << (voter % 32)))
    }
  }

  add(entry: MempoolEntry): void {
    if (entry.slot === undefined) return
    appendTo(this.#waiting, entry.slot, entry)
  }

  remove(entry: MempoolEntry): void {
    if (entry.slot === undefined) return
    const waiting = this.#waiting.get(entry.slot)
    assert(waiting?.includes(entry) === true, 'the mempool knows the transactions of a slot')
    if (waiting.length === 1) this.#waiting.delete(entry.slot)
    else waiting.splice(waiting.indexOf(entry), 1)
  }
}
