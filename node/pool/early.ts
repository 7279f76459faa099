/**
 * Tracks the ballots that wait for the next minute because their voters have cast too many ballots in this
 * minute (`EARLY`). The limit on such ballots (`MAX_POOL_EARLY`) applies per administrator, across all of
 * that administrator's elections.
 */
import type { PoolEntry } from './entry.ts'
import type { PoolShares } from './shares.ts'
import { Usage } from './usage.ts'

export class EarlyBallots {
  /** For each ballot's id, the names of the group and the share (`shares.ts`) that it counts towards. */
  readonly #names = new Map<string, readonly string[]>()
  readonly #usage = new Usage<string>()

  has(id: string): boolean {
    return this.#names.size > 0 && this.#names.has(id)
  }

  /** Counts the ballots of a group or share (`shares.ts`) that wait for the next minute. */
  countOf(name: string): number {
    return this.#usage.of(name)?.count ?? 0
  }

  add({ id, transaction, isRepeat }: PoolEntry, shares: PoolShares): void {
    const names = [shares.groupOf(transaction), shares.shareOf(transaction, isRepeat)]
    this.#names.set(id, names)
    for (const name of names) this.#usage.note(name, 0, 1)
  }

  delete(id: string): void {
    if (!this.has(id)) return
    for (const name of this.#names.get(id)!) this.#usage.note(name, 0, -1)
    this.#names.delete(id)
  }
}
