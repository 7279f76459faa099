/** Chooses the peers to ask for history. A peer that fails moves to the end, so it delays only one request. */
import { LruMap } from '../../core/base/lru-map.ts'
import type { PeerName, Transport } from '../../network/types.ts'
import type { BlockSync } from '../block-sync/block-sync.ts'
import { MAX_KNOWN_PEERS } from '../block-sync/limits.ts'
import { MAX_BACKFILL_PEERS } from './limits.ts'

interface Dependencies {
  readonly transport: Transport
  readonly sync: Pick<BlockSync, 'listNodePeers'>
}

export class PeerOrder {
  readonly #dependencies: Dependencies
  /** The number of each peer's last failure. */
  readonly #failures = new LruMap<number>(MAX_KNOWN_PEERS)
  #failureCount = 0

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies
  }

  /**
   * Lists the peers to ask in turn. Validators and configured peers have their own places, because an attacker can
   * connect under any number of ids.
   */
  list(): readonly PeerName[] {
    const { transport, sync } = this.#dependencies
    const rankOf = (peer: PeerName): number => this.#failures.get(peer) ?? 0
    const sorted = sync.listNodePeers().toSorted((a, b) => rankOf(a) - rankOf(b))
    const known = sorted.filter((peer) => transport.isPersistent?.(peer) === true)
    const others = sorted.filter((peer) => !known.includes(peer))
    return [...known, ...others.slice(0, MAX_BACKFILL_PEERS)]
  }

  noteFailure(peer: PeerName): void {
    this.#failures.set(peer, ++this.#failureCount)
  }
}
