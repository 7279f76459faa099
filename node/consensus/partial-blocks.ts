/** Stores the transactions that peers have sent for incomplete blocks, within limits. */
import { LruMap } from '../../core/base/lru-map.ts'
import { MAX_BLOCK_BYTES } from '../../core/ledger/limits.ts'
import type { Decoded } from '../../core/ledger/transactions/decoded.ts'
import type { PeerName } from '../../network/types.ts'
import { MAX_PARTIAL_BLOCKS_PER_PEER, MAX_PARTIAL_PERSISTENT_PEERS, MAX_PARTIAL_STRANGERS } from './limits.ts'

/** The transactions that all peers together have sent for one block. */
export class FetchedTransactions {
  readonly #byId = new Map<string, Decoded>()
  #bytes = 0

  get count(): number {
    return this.#byId.size
  }

  /** Whether the transactions exceed a block's maximum size. If so, the block that names them is invalid. */
  get isTooLarge(): boolean {
    return this.#bytes > MAX_BLOCK_BYTES
  }

  find(id: string): Decoded | undefined {
    return this.#byId.get(id)
  }

  add(decoded: Decoded): void {
    if (this.isTooLarge || this.#byId.has(decoded.id)) return
    this.#byId.set(decoded.id, decoded)
    this.#bytes += decoded.bytes.length
  }
}

/**
 * Keeps the transactions from fetches that did not finish. When another peer sends the same block, the node
 * then asks only for the transactions that are still missing. Each sender has its own limit, so a peer can
 * evict only its own entries. The entries of validators and configured peers (`#ofPersistent`) are stored
 * separately, so other peers (`#ofStrangers`) can never evict them.
 */
export class PartialBlocks {
  readonly #ofPersistent = new LruMap<LruMap<FetchedTransactions>>(MAX_PARTIAL_PERSISTENT_PEERS)
  readonly #ofStrangers = new LruMap<LruMap<FetchedTransactions>>(MAX_PARTIAL_STRANGERS)

  cacheFetchedTransactions(
    blockId: string,
    fetched: FetchedTransactions,
    senders: Iterable<PeerName>,
    arePersistent: boolean,
  ): void {
    if (fetched.count === 0) return
    const bySender = arePersistent ? this.#ofPersistent : this.#ofStrangers
    for (const sender of senders) {
      const blocks = bySender.get(sender) ?? new LruMap<FetchedTransactions>(MAX_PARTIAL_BLOCKS_PER_PEER)
      if (fetched.isTooLarge) blocks.delete(blockId)
      else blocks.set(blockId, fetched)
      bySender.set(sender, blocks)
    }
  }

  /**
   * Returns those transactions in `missing` that earlier fetches of this block already received. It does not
   * matter which peer sent a transaction, because a transaction's id is the hash of its content.
   */
  collectEarlierFetched(blockId: string, missing: ReadonlySet<string>): FetchedTransactions {
    const fetched = new FetchedTransactions()
    for (const earlier of new Set(this.#cachesOfAllSenders().flatMap((blocks) => blocks.get(blockId) ?? [])))
      for (const id of missing) {
        const found = earlier.find(id)
        if (found !== undefined) fetched.add(found)
      }
    return fetched
  }

  forget(blockId: string): void {
    for (const blocks of this.#cachesOfAllSenders()) blocks.delete(blockId)
  }

  #cachesOfAllSenders(): readonly LruMap<FetchedTransactions>[] {
    return [...this.#ofPersistent.entries(), ...this.#ofStrangers.entries()].map(([, blocks]) => blocks)
  }
}
