/**
 * A duty can need a thousand transactions, and any peer can fail to send one. So the trustee keeps what an
 * interrupted attempt has read, and the next attempt at that duty reads only the rest.
 */
import { toHex } from '../../core/base/index.ts'
import type { Transaction } from '../../core/ledger/index.ts'
import type { Actor } from './acts.ts'

export class Downloads {
  readonly #actor: Actor
  /** By duty and id. */
  readonly #interrupted = new Map<string, Map<string, Transaction>>()

  constructor(actor: Actor) {
    this.#actor = actor
  }

  /** Makes an attempt at a duty. Its transactions stay in memory only if one was missing. */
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

  /** Forgets the transactions of all other duties. */
  keep(keys: ReadonlySet<string>): void {
    for (const key of this.#interrupted.keys()) if (!keys.has(key)) this.#interrupted.delete(key)
  }
}
