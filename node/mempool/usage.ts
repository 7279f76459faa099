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

  /** Returns the space that a party uses, or undefined if it uses none. */
  of(party: Party): SpaceUsed | undefined {
    return this.#byParty.get(party)
  }

  /** Adds a transaction to a party's usage (`change` is 1) or removes it (-1). */
  note(party: Party, size: number, change: 1 | -1): void {
    let own = this.#byParty.get(party)
    if (own === undefined) {
      own = { count: 0, bytes: 0 }
      this.#byParty.set(party, own)
    }
    own.count += change
    own.bytes += change * size
    this.#count += change
    this.#bytes += change * size
    if (own.count === 0) this.#byParty.delete(party)
  }
}

/** Whether the usage `own` is below `limit`, both in the number of transactions and in bytes. */
export function isBelow(own: SpaceUsed | undefined, limit: SpaceUsed): boolean {
  return (own?.count ?? 0) < limit.count && (own?.bytes ?? 0) < limit.bytes
}
