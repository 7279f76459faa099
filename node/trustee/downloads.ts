/**
 * Keeps the transactions that an interrupted attempt at a duty has read, so that the next attempt reads only
 * the rest. A duty can need a thousand transactions, and each request to a peer can fail.
 */
import { toHex } from '../../core/base/index.ts'
import type { Transaction } from '../../core/ledger/index.ts'
import type { Actor } from './acts.ts'

export class Downloads {
  readonly #actor: Actor
  /** The transactions of interrupted attempts, by duty and id. */
  readonly #interrupted = new Map<string, Map<string, Transaction>>()

  constructor(actor: Actor) {
    this.#actor = actor
  }

  /**
   * Makes an attempt at a duty. Keeps the transactions that it has read only if a transaction was
   * unavailable.
   */
  attempt<T>(key: string, work: (actor: Actor) => Promise<T>): Promise<T> {
    const known = this.#interrupted.get(key) ?? new Map<string, Transaction>()
    this.#interrupted.delete(key)
    const transaction: Actor['transaction'] = async (id) => {
      const read = known.get(toHex(id)) ?? (await this.#actor.transaction(id))
      if (read === undefined) this.#interrupted.set(key, known)
      else known.set(toHex(id), read)
      return read
    }
    return work({ ...this.#actor, transaction })
  }

  /** Forgets the transactions of all duties whose key is not in `keys`. */
  keep(keys: ReadonlySet<string>): void {
    for (const key of this.#interrupted.keys()) if (!keys.has(key)) this.#interrupted.delete(key)
  }
}
