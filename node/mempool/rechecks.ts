/**
 * Limits how many waiting transactions are checked again after a block. Three kinds are costly to check. The
 * check of a draft reads all live elections, that of a request verifies its signature and may read a whole
 * poll, and that of a list of struck-off tickets reads all exchanges of its election. So transactions of
 * these kinds take turns, and only a few are checked after each block. An invalid transaction may therefore
 * stay in the mempool for a few more blocks, but the ledger rejects it if it is picked for a block.
 */
import { assert } from '../../core/base/assert.ts'
import type { MempoolEntry } from './entry.ts'
import { MAX_RECHECKS } from './limits.ts'

export class MempoolRechecks {
  /** For each entry, the value of the counter `#turn` at its last check, or when it was first seen. */
  readonly #turns = new WeakMap<MempoolEntry, number>()
  #turn = 0

  /**
   * Picks the entries to check after this block. For the kinds in `MAX_RECHECKS`, the least recently checked
   * entries go first.
   */
  selectDue(entries: readonly MempoolEntry[]): readonly MempoolEntry[] {
    const due = entries.filter((entry) => !MAX_RECHECKS.has(recheckCostKindOf(entry)))

    for (const [kind, max] of MAX_RECHECKS) {
      const costly = entries.filter((entry) => recheckCostKindOf(entry) === kind)
      for (const entry of costly) if (!this.#turns.has(entry)) this.#turns.set(entry, this.#turn++)
      costly.sort((a, b) => this.#lastRecheckTurnOf(a) - this.#lastRecheckTurnOf(b))

      for (const entry of costly.slice(0, max)) {
        this.#turns.set(entry, this.#turn++)
        due.push(entry)
      }
    }
    return due
  }

  #lastRecheckTurnOf(entry: MempoolEntry): number {
    const turn = this.#turns.get(entry)
    assert(turn !== undefined, 'an entry has a turn before it is sorted')
    return turn
  }
}

/** A list of tickets costs the same, whether it is a request or a transaction of its own kind. */
function recheckCostKindOf({ transaction }: MempoolEntry): string {
  const isTickets =
    transaction.kind === 'request' && transaction.request.parts[0]?.act.kind === 'ticketStrike'
  return isTickets ? 'ticketStrike' : transaction.kind
}
