/**
 * Completes blocks that arrive with only the ids of their transactions ("by reference"). The transactions
 * come from the mempool, from other blocks at the current height, or from peers.
 *
 * A peer forwards a block only after it has completed the block itself. So the sender has all the
 * transactions, and the node asks it first. If the sender is slow, the node also asks other peers, including
 * any that send the same block later. If no peer has the transactions, the node drops the block, and the
 * round times out. Each fetch has limits on its size, its duration and the number of peers asked.
 *
 * A message that is waiting for transactions takes up room in the queue of its gossip topic, and its sender
 * can prolong the wait. So each peer may have only a few waiting messages.
 *
 * The transport stays connected to validators and configured peers, which are called *persistent peers*. All
 * other peers are *strangers*, and an additional limit applies to their waiting messages in total. A stranger
 * cannot delay a block from a persistent peer, for three reasons:
 * - The strangers' limit does not apply to persistent peers.
 * - A persistent peer's message never joins a fetch that a stranger started.
 * - A fetch that a stranger started never sends requests to persistent peers.
 */
import { assert } from '../../core/base/assert.ts'
import { fromHex } from '../../core/base/bytes.ts'
import { sumOf } from '../../core/base/collections.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import { missingFrom, type ReferringBlock, resolve } from '../../core/ledger/blocks/compact-block.ts'
import type { WholeBlock } from '../../core/ledger/blocks/whole-block.ts'
import { MAX_BLOCK_BYTES } from '../../core/ledger/limits.ts'
import {
  type Decoded,
  decodeLazilyWithId,
  type FindBelenios,
} from '../../core/ledger/transactions/decoded.ts'
import { NetworkError } from '../../network/network-error.ts'
import type { PeerName } from '../../network/types.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import { selectFittingAccelerator } from '../mempool/entry.ts'
import { MAX_PEER_RATE_LIMITERS } from '../system/limits.ts'
import { createLinkedAbortController } from '../system/linked-abort.ts'
import type { QueueFill } from '../system/meter.ts'
import { sleep } from '../system/time/clock.ts'
import { idOfItem } from './attached-block.ts'
import {
  ASSEMBLY_HEDGE_MS,
  ASSEMBLY_HEDGE_PEERS,
  ASSEMBLY_TIMEOUT_MS,
  MAX_ASSEMBLIES,
  MAX_ASSEMBLIES_PER_PEER,
  MAX_WHOLE_BLOCKS,
} from './limits.ts'
import { type FetchedTransactions, PartialBlocks } from './partial-blocks.ts'
import { SharedStreams } from './shared-streams.ts'
import { fetchTransactions } from './transactions-by-id.ts'

export interface BlockAssemblyDependencies extends Omit<CommonDependencies, 'chain'> {
  readonly find: (id: string) => Decoded | undefined
  readonly electionBy?: FindBelenios
  readonly nodes: () => readonly PeerName[]
}

export class BlockAssembly {
  readonly #dependencies: BlockAssemblyDependencies
  readonly #stopping = new AbortController()
  /**
   * The most recently completed blocks, by id. They are cached because several peers send the same block, and
   * repeat it until its height is final.
   */
  readonly #completedBlocks = new LruMap<WholeBlock>(MAX_WHOLE_BLOCKS)
  readonly #fetches = new Set<Fetch>()
  readonly #partialBlocks = new PartialBlocks()
  readonly #sharedStreams = new SharedStreams()
  /**
   * For each peer, a moving average of the milliseconds until a request is answered or fails. Each new
   * measurement is averaged with the previous value.
   */
  readonly #responseMs = new LruMap<number>(MAX_PEER_RATE_LIMITERS)
  /** For each peer, how many of its messages are waiting for a fetch. */
  readonly #waitingByPeer = new Map<PeerName, number>()

  constructor(dependencies: BlockAssemblyDependencies) {
    this.#dependencies = dependencies
  }

  /**
   * Completes a block with its transactions. Returns undefined if the transactions do not arrive in time, or
   * if too many messages are already waiting for transactions. Returns `false` if the transactions do not
   * match the block's header, which is the sender's fault.
   */
  async fillInTransactions(block: ReferringBlock, from: PeerName): Promise<WholeBlock | false | undefined> {
    const { find } = this.#dependencies
    const completed = this.#completedBlocks.get(block.id)
    if (completed !== undefined)
      return haveSameTransactionIds(completed.transactions, block.items) && completed

    const missing = missingFrom(block, find)
    if (missing.size === 0) return this.#assemble(block, find)

    const isPersistent = this.#isPersistentPeer(from)
    const runningFetch = [...this.#fetches].find(
      (fetch) =>
        fetch.block.id === block.id &&
        fetch.isPersistent === isPersistent &&
        haveSameTransactionIds(fetch.block.items, block.items),
    )
    runningFetch?.senders.add(from)

    if ((this.#waitingByPeer.get(from) ?? 0) >= MAX_ASSEMBLIES_PER_PEER) return undefined
    if (!isPersistent && this.#countWaitingStrangerMessages() >= MAX_ASSEMBLIES) return undefined

    this.#adjustPeerWaitingCount(from, 1)
    try {
      return await (runningFetch ?? this.#startFetch(block, missing, from)).whole
    } finally {
      this.#adjustPeerWaitingCount(from, -1)
    }
  }

  #startFetch(block: ReferringBlock, missing: ReadonlySet<string>, from: PeerName): Fetch {
    const senders = new Set([from])
    const whole = this.#fetchAndAssemble(block, missing, from, senders).finally(() =>
      this.#fetches.delete(fetch),
    )
    const fetch: Fetch = { block, isPersistent: this.#isPersistentPeer(from), senders, whole }
    this.#fetches.add(fetch)
    return fetch
  }

  async #fetchAndAssemble(
    block: ReferringBlock,
    missing: ReadonlySet<string>,
    from: PeerName,
    senders: ReadonlySet<PeerName>,
  ): Promise<WholeBlock | false | undefined> {
    const { find, logger } = this.#dependencies
    const fetched = this.#partialBlocks.collectEarlierFetched(block.id, missing)
    await this.#fetchMissingTransactions(missing, fetched, from, senders)

    const findAnywhere = (id: string): Decoded | undefined => fetched.find(id) ?? find(id)
    const isWhole = missingFrom(block, findAnywhere).size === 0
    const counts = { height: block.header.height, missing: missing.size, fetched: fetched.count }
    logger.debug('the transactions of a block are fetched', counts)
    if (!isWhole)
      this.#partialBlocks.cacheFetchedTransactions(block.id, fetched, senders, this.#isPersistentPeer(from))
    return isWhole ? this.#assemble(block, findAnywhere) : undefined
  }

  /** Completes and remembers a block. Returns false if the transactions do not match its header. */
  #assemble(block: ReferringBlock, find: BlockAssemblyDependencies['find']): WholeBlock | false {
    const whole = resolve(block, find)
    if (!whole.ok) return false
    this.#completedBlocks.set(block.id, whole.value)
    this.#partialBlocks.forget(block.id)
    return whole.value
  }

  queues(): readonly QueueFill[] {
    return [
      { queue: 'blocks by reference', length: this.#countWaitingStrangerMessages(), limit: MAX_ASSEMBLIES },
    ]
  }

  stop(): void {
    this.#stopping.abort()
  }

  #noteResponseTime(peer: PeerName, tookMs: number): void {
    this.#responseMs.set(peer, ((this.#responseMs.get(peer) ?? tookMs) + tookMs) / 2)
  }

  #isPersistentPeer(peer: PeerName): boolean {
    return this.#dependencies.transport.isPersistent?.(peer) === true
  }

  #countWaitingStrangerMessages(): number {
    return sumOf(this.#waitingByPeer, ([peer, count]) => (this.#isPersistentPeer(peer) ? 0 : count))
  }

  #adjustPeerWaitingCount(from: PeerName, change: 1 | -1): void {
    const waiting = (this.#waitingByPeer.get(from) ?? 0) + change
    if (waiting === 0) this.#waitingByPeer.delete(from)
    else this.#waitingByPeer.set(from, waiting)
  }

  /** Fetches the missing transactions into `fetched`. Peers may be added to `senders` during the fetch. */
  async #fetchMissingTransactions(
    missing: ReadonlySet<string>,
    fetched: FetchedTransactions,
    from: PeerName,
    senders: ReadonlySet<PeerName>,
  ): Promise<void> {
    const { clock, nodes } = this.#dependencies
    const fetchEnd = createLinkedAbortController(this.#stopping.signal)
    const timer = clock.setTimer(ASSEMBLY_TIMEOUT_MS, fetchEnd.abort)

    const asked = new Set<PeerName>()
    const isUnasked = (peer: PeerName): boolean => !asked.has(peer)
    const ask = async (peer: PeerName): Promise<void> => {
      asked.add(peer)
      await this.#fetchTransactionsFromPeer(peer, missing, fetched, fetchEnd.signal)
      if (fetched.count === missing.size || fetched.isTooLarge) fetchEnd.abort()
    }

    // Requests to a peer that has not sent the block go through `SharedStreams`, which may queue them. If
    // that peer sends the block in the meantime, the loop below asks the peer directly, and the queued
    // request is skipped.
    const hedge = (peer: PeerName): Promise<void> =>
      senders.has(peer)
        ? ask(peer)
        : this.#sharedStreams.runOnStream(peer, from, fetchEnd.signal, async () =>
            isUnasked(peer) ? ask(peer) : undefined,
          )

    try {
      const firstRequest = ask(from)
      // Give the sender at most half of the fetch's timeout before asking other peers, because the sender may
      // be slow on purpose.
      const usualMs = Math.max(ASSEMBLY_HEDGE_MS, 2 * (this.#responseMs.get(from) ?? 0))
      const patienceMs = Math.min(usualMs, ASSEMBLY_TIMEOUT_MS / 2)
      await Promise.race([firstRequest, sleep(clock, patienceMs, fetchEnd.signal)])
      if (fetchEnd.signal.aborted) return

      const unasked = [...new Set([...senders, ...nodes()])].filter(isUnasked)
      const persistent = this.#isPersistentPeer(from)
        ? unasked.filter((peer) => this.#isPersistentPeer(peer))
        : []
      const others = [...persistent, ...unasked.filter((peer) => !this.#isPersistentPeer(peer))]
      const requests = [firstRequest, ...others.slice(0, ASSEMBLY_HEDGE_PEERS).map(hedge)]

      // Peers that send the block later are asked one at a time, because each answer may be as large as a
      // block.
      while (!fetchEnd.signal.aborted) {
        const pause = sleep(clock, ASSEMBLY_HEDGE_MS, fetchEnd.signal)
        const haveEnded = await Promise.race([Promise.all(requests).then(() => true), pause])
        const nextSender = [...senders].find(isUnasked)
        if (fetchEnd.signal.aborted || (haveEnded === true && nextSender === undefined)) break
        if (nextSender !== undefined) requests.push(ask(nextSender))
      }
    } finally {
      timer.cancel()
      fetchEnd.abort()
      fetchEnd.letGo()
    }
  }

  /**
   * Asks one peer for the transactions that are still missing. A network error does not make the promise
   * reject.
   */
  async #fetchTransactionsFromPeer(
    peer: PeerName,
    missing: ReadonlySet<string>,
    fetched: FetchedTransactions,
    signal: AbortSignal,
  ): Promise<void> {
    const wanted = [...missing].filter((id) => !fetched.find(id)).map(transactionIdFromHex)
    if (wanted.length === 0 || fetched.isTooLarge) return

    const { clock, transport, electionBy, onFailure } = this.#dependencies
    const askedAt = clock.monotonic()
    let bytes = 0
    try {
      for await (const offered of fetchTransactions(transport, peer, wanted, signal)) {
        if (bytes === 0) this.#noteResponseTime(peer, clock.monotonic() - askedAt)
        bytes += offered.bytes.length

        // Copy the bytes, because a view would keep the peer's whole message in memory.
        const decoded = decodeLazilyWithId(new Uint8Array(offered.bytes), electionBy)
        // Stop reading if the peer sends a malformed or unrequested transaction, or more bytes than fit in a
        // block.
        if (!decoded.ok || !missing.has(decoded.value.id) || bytes > MAX_BLOCK_BYTES) return
        const accelerator = selectFittingAccelerator(decoded.value.transaction, offered.accelerator)
        fetched.add(
          accelerator ? { ...decoded.value, accelerator: new Uint8Array(accelerator) } : decoded.value,
        )
      }
    } catch (error) {
      if (!(error instanceof NetworkError)) onFailure(error)
    }
    if (bytes === 0) this.#noteResponseTime(peer, clock.monotonic() - askedAt)
  }
}

interface Fetch {
  readonly block: ReferringBlock
  /** Whether the block's senders are validators or configured peers (`Transport.isPersistent`). */
  readonly isPersistent: boolean
  /** The peers that have sent this block with the same list of transactions. */
  readonly senders: Set<PeerName>
  readonly whole: Promise<WholeBlock | false | undefined>
}

function transactionIdFromHex(id: string): Uint8Array {
  const bytes = fromHex(id, 32)
  assert(bytes !== undefined, 'a transaction id is 32 bytes in hexadecimal')
  return bytes
}

/**
 * Whether two copies of a block name the same transactions. Without this check, a copy with false transaction
 * ids from one peer could make the correct copy from another peer fail.
 */
function haveSameTransactionIds(a: ReferringBlock['items'], b: ReferringBlock['items']): boolean {
  return a.length === b.length && a.every((item, index) => idOfItem(item) === idOfItem(b[index]))
}
