/**
 * Limits the checks of waiting transactions after a block. Checking a draft reads all live elections, and
 * checking a list of tickets reads all exchanges of its election, so such transactions take turns. An invalid
 * one may wait some blocks longer; the ledger rejects it if it becomes a candidate.
 */
import type { PoolEntry } from './entry.ts'
import { MAX_RECHECKS } from './limits.ts'

export class Rechecks {
  /** For each entry the turn of its last check, or the turn in which it first waited. */
  readonly #turns = new WeakMap<PoolEntry, number>()
  #turn = 0

  /**
   * Picks the entries to check after this block. Within a limited kind, the least recently checked go first.
   */
  due(entries: readonly PoolEntry[]): readonly PoolEntry[] {
    const due = entries.filter(({ transaction }) => !MAX_RECHECKS.has(transaction.kind))
    for (const [kind, most] of MAX_RECHECKS) {
      const ofKind = entries.filter(({ transaction }) => transaction.kind === kind)
      for (const entry of ofKind) if (!this.#turns.has(entry)) this.#turns.set(entry, this.#turn++)
      ofKind.sort((a, b) => this.#turns.get(a)! - this.#turns.get(b)!)
      for (const entry of ofKind.slice(0, most)) {
        this.#turns.set(entry, this.#turn++)
        due.push(entry)
      }
    }
    return due
  }
}
