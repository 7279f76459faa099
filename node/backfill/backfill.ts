/**
 * Fetches the history that a state sync has skipped, in the background, as Lodestar's backfill does: the headers
 * that light clients need, the blocks from the newest down, and then the lists of ended elections. The store notes
 * what is missing, so the work resumes after a crash. Peers that lie, stall or vanish only cost time.
 */
import { once, setMaxListeners } from 'node:events'
import { countDisposals } from '../../core/ledger/disposal/subjects.ts'
import type { Transaction } from '../../core/ledger/transactions/transaction.ts'
import { countMissingBlocks } from '../../storage/missing-history.ts'
import type { BlockSync } from '../block-sync/block-sync.ts'
import { OldBlockFetcher } from '../block-sync/old-blocks.ts'
import type { BlockImportOptions } from '../chain/block-import.ts'
import { sleep } from '../system/time/clock.ts'
import { fetchTransactionsById } from './fetch-transactions.ts'
import { fillGaps } from './fill-blocks.ts'
import { fillHeaders } from './fill-headers.ts'
import { fillLists } from './fill-lists.ts'
import {
  BACKFILL_PROGRESS_MS,
  BACKFILL_RETRY_MS,
  MAX_BACKFILL_RETRY_MS,
  RECOMPARE_CUTS_MS,
} from './limits.ts'
import { mendCutBlocks } from './mend-cuts.ts'
import { PeerOrder } from './peer-order.ts'
import type { FillContext } from './types.ts'

/** What a node that has joined by state sync still lacks. */
export interface HistoryReport {
  readonly missingBlocks: number
  /** The highest block that is missing, or 0. */
  readonly missingTo: number
  /** The number of ended elections whose rolls and boards are missing. */
  readonly missingElections: number
}

interface BackfillDependencies extends Omit<FillContext, 'peers' | 'fetcher' | 'onProgress' | 'signal'> {
  readonly sync: Pick<BlockSync, 'listNodePeers'>
}

export class Backfill {
  readonly #context: FillContext
  readonly #stopping = new AbortController()
  #waking = new AbortController()
  #work: Promise<void> | undefined
  /** The height of the last installed state that the work has seen. */
  #joinedAt = 0
  #hasWrongCut = false
  /** Times by the monotonic clock. */
  #comparedAt = Number.NEGATIVE_INFINITY
  #loggedAt = Number.NEGATIVE_INFINITY
  #warnedAt = Number.NEGATIVE_INFINITY

  constructor(options: BlockImportOptions, dependencies: BackfillDependencies) {
    // Each request in progress adds a listener.
    setMaxListeners(Number.POSITIVE_INFINITY, this.#stopping.signal)
    this.#context = {
      ...dependencies,
      peers: new PeerOrder(dependencies),
      fetcher: new OldBlockFetcher(options, dependencies),
      onProgress: () => this.#logProgress(),
      signal: this.#stopping.signal,
    }
  }

  /** Call it when the transport runs. */
  start(): void {
    this.#work = this.#keepFilling().catch((error: unknown) => {
      if (!this.#stopping.signal.aborted) this.#context.onFailure(error)
    })
  }

  async stop(): Promise<void> {
    this.#stopping.abort()
    this.#waking.abort()
    await this.#work
  }

  afterCommit(): void {
    if (this.#context.store.installed().height !== this.#joinedAt) this.#waking.abort()
  }

  /** Returns undefined if the node has executed all its blocks. */
  report(): HistoryReport | undefined {
    const { store } = this.#context
    if (store.installed().height === 0) return undefined
    const missing = store.missingHistory()
    const [missingBlocks, missingTo] = [countMissingBlocks(missing), missing.gaps.at(-1)?.to ?? 0]
    return { missingBlocks, missingTo, missingElections: missing.lists.size }
  }

  /**
   * Asks the peers for transactions that the node lacks, and returns those that come. A failure takes at least
   * `BACKFILL_RETRY_MS` on a running node, so a caller can repeat it at once.
   */
  async fetchTransactions(ids: readonly Uint8Array[]): Promise<ReadonlyMap<string, Transaction>> {
    const { clock, logger, signal } = this.#context
    if (this.#work === undefined) return new Map()
    const askedAt = clock.monotonic()
    const found = await fetchTransactionsById(ids, this.#context, signal)
    if (found.size === ids.length || signal.aborted) return found

    if (askedAt - this.#warnedAt >= MAX_BACKFILL_RETRY_MS) {
      this.#warnedAt = askedAt
      const missing = ids.length - found.size
      logger.warn('no peer has sent old transactions that this node needs: start a node that has them', {
        missing,
      })
    }
    await sleep(clock, Math.max(0, askedAt + BACKFILL_RETRY_MS - clock.monotonic()), signal)
    return found
  }

  /** Notes that a final transaction is not stored. Returns whether a cut block can explain that, and be mended. */
  noteMissingTransaction(): boolean {
    if (countDisposals(this.#context.chain.state()) === 0) return false
    if (!this.#hasWrongCut) this.#waking.abort()
    this.#hasWrongCut = true
    return true
  }

  async #keepFilling(): Promise<void> {
    const { clock, store, signal } = this.#context
    let waitMs = BACKFILL_RETRY_MS
    while (!signal.aborted) {
      this.#waking = new AbortController()
      const { signal: woken } = this.#waking
      this.#joinedAt = store.installed().height

      const hasFetched = this.#isLacking() && (await this.#fillOnce())
      if (this.#hasWrongCut && clock.monotonic() - this.#comparedAt >= RECOMPARE_CUTS_MS)
        await this.#mendCuts()

      if (hasFetched) waitMs = BACKFILL_RETRY_MS
      else if (this.#isLacking() || this.#hasWrongCut) {
        if (waitMs === MAX_BACKFILL_RETRY_MS) this.#warnOfStandstill()
        await sleep(clock, waitMs, woken, signal)
        waitMs = Math.min(2 * waitMs, MAX_BACKFILL_RETRY_MS)
      } else if (!woken.aborted) await once(woken, 'abort')
    }
  }

  #isLacking(): boolean {
    const { gaps, lists } = this.#context.store.missingHistory()
    return gaps.length + lists.size > 0
  }

  /** Tries each step once, and returns whether anything has come. */
  async #fillOnce(): Promise<boolean> {
    const context = this.#context
    if (this.#loggedAt === Number.NEGATIVE_INFINITY) this.#logProgress()
    const hasHeaders = await fillHeaders(context)
    // The lists come last, because they are compared with the ballots.
    const hasGap = context.store.missingHistory().gaps.length > 0
    const hasMore = await (hasGap
      ? fillGaps(context)
      : fillLists(context, () => this.noteMissingTransaction()))

    if (!this.#isLacking()) {
      context.logger.info('history fetched', { to: this.#joinedAt })
      this.#loggedAt = Number.NEGATIVE_INFINITY
    }
    return hasHeaders || hasMore
  }

  async #mendCuts(): Promise<void> {
    const { clock, logger } = this.#context
    logger.warn('a cut block lacks a transaction that must be kept: the node asks its peers for it')
    const mended = await mendCutBlocks(this.#context)
    logger.info('cut blocks compared', { mended })
    this.#comparedAt = clock.monotonic()
    this.#hasWrongCut = false
  }

  #logProgress(): void {
    const { clock, logger } = this.#context
    if (clock.monotonic() - this.#loggedAt < BACKFILL_PROGRESS_MS) return
    this.#loggedAt = clock.monotonic()
    logger.info('fetching history', { ...this.report() })
  }

  #warnOfStandstill(): void {
    const { clock, logger } = this.#context
    if (!this.#isLacking() || clock.monotonic() - this.#warnedAt < RECOMPARE_CUTS_MS) return
    this.#warnedAt = clock.monotonic()
    logger.warn('no peer sends the history that this node lacks: start a node that has it', {
      ...this.report(),
    })
  }
}
