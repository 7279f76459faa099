/**
 * Counts the space that the mempool's transactions use, and decides whether another transaction fits.
 *
 * Transactions belong to groups (`shares.ts`), and each group has some guaranteed space, called its minimum.
 * While a group uses less than its minimum, other groups cannot keep its next valid transaction out of the
 * submission queue, the mempool, or the next few blocks.
 *
 * Other groups could exhaust any limit that all groups share. So a group gets its minimum in addition to each
 * shared limit: in the submission queue (`submission-queue.ts`), in a peer's rate limit (`rate-limits.ts`),
 * during verification (`unverified-quota.ts`, `verification.ts`) and in the mempool. The limits in `slots.ts`
 * and `early-ballots.ts` need no minimum, because groups do not share them. Blocks need no minimum either,
 * because they give each group a turn (`block-candidates.ts`).
 *
 * Memory use stays bounded, because new groups come only from the network's administrators, registrars and
 * validators. A group exceeds its minimum by at most one transaction, which may have any size.
 */
import { assert } from '../../core/base/assert.ts'
import type { Transaction } from '../../core/ledger/transactions/transaction.ts'
import { MAX_VERIFIER_JOBS } from '../chain/verifier/limits.ts'
import { isGovernanceOrEvidence, type MempoolEntry } from './entry.ts'
import { GROUP_MINIMUM, MAX_VERIFYING_BYTES, VALIDATORS_RESERVE } from './limits.ts'
import type { LinkedListNode } from './linked-list.ts'
import { type AdministratorOf, type IsDeferred, MempoolShares } from './shares.ts'
import { MempoolSlots } from './slots.ts'
import { type TransactionSender, UnverifiedQuota } from './unverified-quota.ts'
import { isBelowSpaceLimit, type SpaceUsed } from './usage.ts'

export type MempoolLimits = Readonly<
  Record<'maxTransactions' | 'maxBytes' | 'maxEarly' | 'maxSubmitted', number>
>

export class MempoolSpace {
  readonly unverified: UnverifiedQuota = new UnverifiedQuota()
  readonly shares: MempoolShares
  readonly slots: MempoolSlots = new MempoolSlots()
  readonly limits: MempoolLimits
  readonly minimum: SpaceUsed
  readonly #waiting = { count: 0, bytes: 0, ballots: 0 }

  constructor(limits: MempoolLimits, administratorOf: AdministratorOf, isDeferred: IsDeferred) {
    this.shares = new MempoolShares(administratorOf, isDeferred)
    this.limits = limits
    this.minimum = {
      count: Math.floor(GROUP_MINIMUM * limits.maxTransactions),
      bytes: GROUP_MINIMUM * limits.maxBytes,
    }
  }

  /** The count and total size of the transactions that wait for a block, and how many of them are ballots. */
  get waitingTotals(): Readonly<Record<'count' | 'bytes' | 'ballots', number>> {
    return this.#waiting
  }

  /** Whether the common space has room to verify one more transaction from this sender. */
  hasRoomToVerify(transaction: Transaction, size: number, from: TransactionSender, isOurs: boolean): boolean {
    const free = this.#computeFreeSpace(transaction)
    let { count, bytes } = free
    if (from !== undefined) {
      // The limit for ballots from this node's clients (`isOurs`) is lower than the limit for ballots from
      // other nodes. Otherwise this node would refuse ballots that other nodes have accepted, and would be
      // missing them when a proposal refers to them. Neither limit applies to transactions that this node
      // creates itself.
      count = Math.min(count, isOurs ? this.limits.maxSubmitted : MAX_VERIFIER_JOBS)
      bytes = Math.min(bytes, MAX_VERIFYING_BYTES)
    }

    const freeToVerify = { count: count - this.unverified.count, bytes: bytes - this.unverified.bytes }
    return this.unverified.hasRoom(from, size, freeToVerify) && this.shares.hasRoom(transaction, size, free)
  }

  /**
   * Whether a transaction may be verified in its group's guaranteed space, even if the common space is full.
   */
  hasGuaranteedRoom(group: string, from: TransactionSender): boolean {
    return (
      this.#isBelowGuaranteedSpace(group) && this.unverified.hasGuaranteedSpaceLeft(from, group, this.minimum)
    )
  }

  /**
   * Returns the entry, with `isRepeat` set if another of the voter's ballots is waiting in the mempool or has
   * recently become final.
   */
  markRepeat(entry: MempoolEntry): MempoolEntry {
    const isRepeat = entry.transaction.kind === 'ballot' && this.slots.hasEarlierBallot(entry.slot)
    return isRepeat ? { ...entry, isRepeat } : entry
  }

  /**
   * Whether a verified transaction fits into the mempool's common space or its group's guaranteed minimum.
   */
  hasRoomForVerified({ transaction, bytes, isRepeat }: MempoolEntry): boolean {
    const { shares } = this
    return (
      shares.hasRoom(transaction, bytes.length, this.#computeFreeSpace(transaction), isRepeat) ||
      this.#isBelowGuaranteedSpace(shares.groupOf(transaction))
    )
  }

  #isBelowGuaranteedSpace(group: string): boolean {
    return isBelowSpaceLimit(this.shares.spaceUsedByGroup(group), this.minimum)
  }

  /** Returns the free common space for a transaction of this kind. */
  #computeFreeSpace(transaction: Transaction): SpaceUsed {
    const usable = isGovernanceOrEvidence(transaction) ? 1 : 1 - VALIDATORS_RESERVE
    return {
      count: Math.ceil(usable * this.limits.maxTransactions) - this.#waiting.count,
      bytes: Math.ceil(usable * this.limits.maxBytes) - this.#waiting.bytes,
    }
  }

  /** Adds a verified transaction to those that wait for a block. Returns the link that `remove` needs. */
  add(entry: MempoolEntry): LinkedListNode<MempoolEntry> {
    this.#adjustTotals(entry, 1)
    this.slots.add(entry)
    return this.shares.add(entry)
  }

  remove(link: LinkedListNode<MempoolEntry>): void {
    this.#adjustTotals(link.value, -1)
    this.slots.remove(link.value)
    this.shares.remove(link)
  }

  #adjustTotals(entry: MempoolEntry, change: 1 | -1): void {
    this.#waiting.count += change
    this.#waiting.bytes += change * entry.bytes.length
    if (entry.transaction.kind === 'ballot') this.#waiting.ballots += change
    assert(this.#waiting.bytes >= 0, 'the mempool counts its bytes')
  }
}
