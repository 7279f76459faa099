/** Counts the transactions and bytes that each party has in the mempool, and the totals over all parties. */

/** A number of transactions and their total size in bytes. */
export interface SpaceUsed {
  readonly count: number
  readonly bytes: number
}

export class MempoolUsage<Party> {
  readonly #byParty = new Map<Party, { count: number; bytes: number }>()
  #count = 0
  #bytes = 0

  get count(): number {
    return this.#count
  }

  get bytes(): number {
    return this.#bytes
  }

  /** Returns undefined if the party uses no space. */
  usedBy(party: Party): SpaceUsed | undefined {
    return this.#byParty.get(party)
  }

  /** Adds a transaction to a party's usage (`change` is 1) or removes it (-1). */
  adjust(party: Party, size: number, change: 1 | -1): void {
    const used = this.#byParty.get(party) ?? { count: 0, bytes: 0 }
    if (used.count === 0) this.#byParty.set(party, used)

    used.count += change
    used.bytes += change * size
    this.#count += change
    this.#bytes += change * size

    if (used.count === 0) this.#byParty.delete(party)
  }
}

/** Whether `used` is below `limit`, both in the number of transactions and in bytes. */
export function isBelowSpaceLimit(used: SpaceUsed | undefined, limit: SpaceUsed): boolean {
  return (used?.count ?? 0) < limit.count && (used?.bytes ?? 0) < limit.bytes
}
