/**
 * Tracks the ballots that wait for the next minute because their voters have cast too many ballots in this
 * minute (`EARLY`). The limit on such ballots (`MAX_MEMPOOL_EARLY`) applies per administrator, across all of
 * that administrator's elections.
 */
import type { MempoolEntry } from './entry.ts'
import type { MempoolShares } from './shares.ts'
import { MempoolUsage } from './usage.ts'

export class EarlyBallots {
  /** For each ballot's id, the names of the group and the share (`shares.ts`) that it counts towards. */
  readonly #names = new Map<string, readonly string[]>()
  readonly #usage = new MempoolUsage<string>()

  has(id: string): boolean {
    return this.#names.size > 0 && this.#names.has(id)
  }

  /** Counts the ballots of a group or share (`shares.ts`) that wait for the next minute. */
  countHeld(name: string): number {
    return this.#usage.usedBy(name)?.count ?? 0
  }

  add({ id, transaction, isRepeat }: MempoolEntry, shares: MempoolShares): void {
    const names = [shares.groupOf(transaction), shares.shareOf(transaction, isRepeat)]
    this.#names.set(id, names)
    for (const name of names) this.#usage.adjust(name, 0, 1)
  }

  delete(id: string): void {
    const names = this.#names.size > 0 ? this.#names.get(id) : undefined
    if (names === undefined) return

    for (const name of names) this.#usage.adjust(name, 0, -1)
    this.#names.delete(id)
  }
}
