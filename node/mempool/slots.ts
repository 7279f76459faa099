/**
 * Tracks the verified transactions in each slot (see `mempoolSlotOf`). Unverified transactions do not count, because
 * an attacker could otherwise fill a slot with forgeries.
 */
import { appendTo, assert } from '../../core/base/index.ts'
import { MINUTE_MS } from './admission.ts'
import type { MempoolEntry, MempoolSlot } from './entry.ts'
import { MAX_MEMPOOL_EVIDENCE, MAX_MEMPOOL_PER_SLOT } from './limits.ts'

const NONE: readonly MempoolEntry[] = []

export class MempoolSlots {
  readonly #waiting = new Map<MempoolSlot, MempoolEntry[]>()
  /** The voters whose ballots became final in the same minute as the last block. */
  #voters = new Set<MempoolSlot>()
  /** The voters whose ballots became final in the minute before `#minute`. */
  #earlierVoters = new Set<MempoolSlot>()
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
  hasWaitingOrRecentBallot(voter: MempoolSlot | undefined): boolean {
    if (voter === undefined) return false
    return this.#waiting.has(voter) || this.#voters.has(voter) || this.#earlierVoters.has(voter)
  }

  /** Records the voters who have a ballot in a final block. `time` is the block's time. */
  recordRecentVoters(voters: readonly MempoolSlot[], time: number): void {
    const minute = Math.floor(time / MINUTE_MS)
    if (minute !== this.#minute) {
      this.#earlierVoters = minute === this.#minute + 1 ? this.#voters : new Set()
      this.#voters = new Set()
      this.#minute = minute
    }

    for (const voter of voters) this.#voters.add(voter)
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
