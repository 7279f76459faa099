/**
 * Gossips the transactions that this node received from clients or created itself. Transactions are collected
 * for a short time, so that one message carries many of them. They are resent until they are final (T27).
 */
import { assert } from '../../core/base/assert.ts'
import { encodeTransactionBatch, type OfferedTransaction } from '../../network/messages/transactions.ts'
import type { Publish } from '../chain/validators/consensus-message.ts'
import type { MempoolEntry } from '../mempool/entry.ts'
import type { Mempool } from '../mempool/mempool.ts'
import type { QueueFill } from '../system/meter.ts'
import type { Clock, Timer } from '../system/time/clock.ts'
import {
  GOSSIP_BATCH_INTERVAL_MS,
  GOSSIP_BATCH_TRANSACTION_MS,
  MAX_GOSSIP_BATCH_BYTES,
  MAX_GOSSIP_BATCH_TRANSACTIONS,
  MAX_REPUBLISHED_TRANSACTIONS,
  MIN_REPUBLISHED_TRANSACTIONS,
  REPUBLISH_AFTER_MS,
  REPUBLISH_PAUSE_MAX_MS,
  SETTLED_PER_REPUBLISHED,
} from './limits.ts'

export interface OwnTransactionsDependencies {
  readonly clock: Clock
  /**
   * The mempool of waiting transactions. A transaction that is no longer in the mempool is not sent again.
   */
  readonly mempool: Pick<Mempool, 'findWaiting' | 'onAdded' | 'onAdoptedForGossip'>
  readonly publish: Publish
}

/**
 * When a transaction was first sent (`firstAt`) and last sent (`at`), and the pause until it is sent again.
 */
interface SendingTimes {
  readonly firstAt: number
  readonly at: number
  readonly pauseMs: number
}

/**
 * A batch that is resent cycles through this many different encodings (see `makeResentBatchDistinct`). By the
 * time an encoding is used again, the gossip layer has forgotten it.
 */
const REPEAT_CYCLE = 4

export class OwnTransactions {
  readonly #dependencies: OwnTransactionsDependencies
  #batch: OfferedTransaction[] = []
  #batchBytes = 0
  #batchTimer: Timer | undefined
  /** The earliest time at which the next batch may be sent, unless the batch is full. */
  #nextBatchAt = Number.NEGATIVE_INFINITY
  /** Whether the batch has transactions that were sent before. */
  #hasResent = false
  #resendRounds = 0
  #resendTimer: Timer | undefined
  #isStopped = false
  /** The sent transactions by id, the least recently sent first. */
  readonly #sent = new Map<string, SendingTimes>()

  constructor(dependencies: OwnTransactionsDependencies) {
    this.#dependencies = dependencies
    dependencies.mempool.onAdded((entry) => {
      if (entry.isOurs && !this.#isStopped) this.#addToBatch(entry, false)
    })
    // The mempool "adopts" a transaction if a client submits it after it has arrived by gossip. Treat it as
    // already sent, because another node has usually just gossiped it.
    dependencies.mempool.onAdoptedForGossip(({ id }) => {
      if (this.#sent.has(id)) return
      const now = dependencies.clock.monotonic()
      this.#sent.set(id, { firstAt: now, at: now, pauseMs: REPUBLISH_AFTER_MS })
    })
  }

  start(): void {
    this.#resendTimer = this.#dependencies.clock.setTimer(REPUBLISH_AFTER_MS, () => {
      this.#resendOverdue()
      this.start()
    })
  }

  stop(): void {
    this.#isStopped = true
    this.#batchTimer?.cancel()
    this.#resendTimer?.cancel()
  }

  batchQueueFill(): QueueFill {
    return { queue: 'gossip batch', length: this.#batch.length, limit: MAX_GOSSIP_BATCH_TRANSACTIONS }
  }

  #addToBatch(entry: MempoolEntry, isRepeated: boolean): void {
    const { id, bytes, accelerator } = entry
    const { clock } = this.#dependencies
    const now = clock.monotonic()
    const before = isRepeated ? this.#sent.get(id) : undefined
    const pauseMs = before ? Math.min(2 * before.pauseMs, REPUBLISH_PAUSE_MAX_MS) : REPUBLISH_AFTER_MS
    this.#sent.delete(id)
    this.#sent.set(id, { firstAt: before?.firstAt ?? now, at: now, pauseMs })

    const size = bytes.length + (accelerator?.length ?? 0)
    if (this.#batchBytes + size > MAX_GOSSIP_BATCH_BYTES) this.gossipPendingBatch()
    this.#hasResent ||= isRepeated
    this.#batch.push(entry)
    this.#batchBytes += size

    if (this.#batch.length >= MAX_GOSSIP_BATCH_TRANSACTIONS) {
      this.gossipPendingBatch()
      return
    }
    this.#batchTimer ??= clock.setTimer(Math.max(0, this.#nextBatchAt - now), () => this.gossipPendingBatch())
  }

  gossipPendingBatch(): void {
    this.#batchTimer?.cancel()
    this.#batchTimer = undefined
    if (this.#batch.length === 0) return

    const batch = this.#batch
    this.#batch = []
    this.#batchBytes = 0
    const copies = this.#hasResent ? 1 + (this.#resendRounds % REPEAT_CYCLE) : 0
    this.#hasResent = false

    const pauseMs = Math.min(GOSSIP_BATCH_INTERVAL_MS, batch.length * GOSSIP_BATCH_TRANSACTION_MS)
    this.#nextBatchAt = this.#dependencies.clock.monotonic() + pauseMs
    this.#dependencies.publish('transactions', encodeTransactionBatch(makeResentBatchDistinct(batch, copies)))
  }

  /**
   * Resends transactions that are still not final after a while, because gossip may have lost them.
   *
   * Under overload, late transactions are usually queued rather than lost, and resending them would add load.
   * So as long as some transactions are becoming final, a transaction is resent only if one that was sent
   * after it is already final. The number of resent transactions is limited, and the least recently sent go
   * first. Each resend doubles the pause before that transaction's next resend.
   */
  #resendOverdue(): void {
    const { clock, mempool } = this.#dependencies
    const now = clock.monotonic()

    let settled = 0
    let newestSettledAt = Number.NEGATIVE_INFINITY
    this.#sent.forEach(({ firstAt }, id) => {
      if (mempool.findWaiting(id) !== undefined) return
      this.#sent.delete(id)
      settled++
      newestSettledAt = Math.max(newestSettledAt, firstAt)
    })

    const max = Math.max(MIN_REPUBLISHED_TRANSACTIONS, Math.floor(settled / SETTLED_PER_REPUBLISHED))
    const due: MempoolEntry[] = []
    for (const [id, { firstAt, at, pauseMs }] of this.#sent) {
      if (due.length >= Math.min(max, MAX_REPUBLISHED_TRANSACTIONS)) break
      const mayBeLost = settled === 0 || firstAt <= newestSettledAt
      if (!mayBeLost || at + pauseMs > now) continue
      const entry = mempool.findWaiting(id)
      assert(entry !== undefined, 'settled transactions were removed above')
      due.push(entry)
    }

    this.#resendRounds++
    for (const entry of due) this.#addToBatch(entry, true)
  }
}

/**
 * Pads a resent batch with copies of its smallest transaction, so that the batch's bytes differ from those
 * sent last time. Otherwise gossip would drop the batch as a message that it has already seen.
 */
function makeResentBatchDistinct(
  batch: readonly OfferedTransaction[],
  copies: number,
): readonly OfferedTransaction[] {
  if (copies === 0) return batch

  const smallest = batch.reduce((least, next) => (next.bytes.length < least.bytes.length ? next : least))
  const { bytes } = smallest
  const room = Math.floor(MAX_GOSSIP_BATCH_BYTES / bytes.length)
  return [...batch, ...Array.from({ length: Math.min(copies, room) }, () => ({ bytes }))]
}
