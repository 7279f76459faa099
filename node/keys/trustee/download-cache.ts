/**
 * Caches the transactions that a trustee has downloaded for a duty, so that a retry downloads only the
 * missing ones. A duty can need a thousand transactions, and each request to a peer can fail.
 */

import { toHex } from '../../../core/base/bytes.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { retainKeys } from '../../system/retain-keys.ts'
import type { TrusteeIdentity } from './transactions.ts'

export class DownloadCache {
  readonly #actor: TrusteeIdentity
  /**
   * The transactions downloaded so far for each duty that must be retried. Indexed first by the duty's key,
   * then by transaction id.
   */
  readonly #interrupted = new Map<string, Map<string, Transaction>>()

  constructor(actor: TrusteeIdentity) {
    this.#actor = actor
  }

  /**
   * Runs `work` for a duty. If a transaction is unavailable, the transactions that `work` did download are
   * kept for the next attempt.
   */
  runWithCachedTransactions<T>(key: string, work: (actor: TrusteeIdentity) => Promise<T>): Promise<T> {
    const downloaded = this.#interrupted.get(key) ?? new Map<string, Transaction>()
    this.#interrupted.delete(key)

    const transaction: TrusteeIdentity['transaction'] = async (id) => {
      const read = downloaded.get(toHex(id)) ?? (await this.#actor.transaction(id))
      if (read === undefined) this.#interrupted.set(key, downloaded)
      else downloaded.set(toHex(id), read)
      return read
    }
    return work({ ...this.#actor, transaction })
  }

  /** Forgets the transactions of all duties whose key is not in `keys`. */
  retainOnly(keys: ReadonlySet<string>): void {
    retainKeys(this.#interrupted, keys)
  }
}
