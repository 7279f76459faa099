/** Counts the space that the pool's transactions use, and decides whether one more has a place. */
import { assert } from '../../base/index.ts'
import type { Transaction } from '../../ledger/index.ts'
import { MAX_VERIFIER_JOBS, VALIDATORS_RESERVE } from '../limits.ts'
import { Arrivals, type Sender } from './arrivals.ts'
import { isAboutValidators, type PoolEntry } from './entry.ts'
import type { Link } from './line.ts'
import { type AdministratorOf, type IsEarly, PoolShares } from './shares.ts'
import { Slots } from './slots.ts'

export type PoolLimits = Readonly<
  Record<'maxTransactions' | 'maxBytes' | 'maxEarly' | 'maxSubmitted', number>
>

export class PoolSpace {
  readonly arrivals: Arrivals = new Arrivals()
  readonly shares: PoolShares
  readonly slots: Slots = new Slots()
  readonly limits: PoolLimits
  readonly #waiting = { count: 0, bytes: 0, ballots: 0 }

  constructor(limits: PoolLimits, administratorOf: AdministratorOf, isEarly: IsEarly) {
    this.shares = new PoolShares(administratorOf, isEarly)
    this.limits = limits
  }

  /** The number and the bytes of the transactions that wait for a block, and the number of ballots among them. */
  get waiting(): Readonly<Record<'count' | 'bytes' | 'ballots', number>> {
    return this.#waiting
  }

  /** Whether there is space to verify one more transaction of this sender. */
  mayArrive(transaction: Transaction, size: number, from: Sender, isOurs: boolean): boolean {
    const { maxTransactions, maxBytes, maxSubmitted } = this.limits
    const usable = isAboutValidators(transaction) ? 1 : 1 - VALIDATORS_RESERVE
    const free = Math.ceil(usable * maxTransactions) - this.#waiting.count - this.arrivals.count
    const bytes = Math.ceil(usable * maxBytes) - this.#waiting.bytes - this.arrivals.bytes
    // Ballots from other nodes take priority over those from clients. Otherwise proposals would name many transactions
    // that other nodes do not have yet. This node's own transactions do not wait for either.
    const jobs = (isOurs ? maxSubmitted : MAX_VERIFIER_JOBS) - this.arrivals.count
    const count = from === undefined ? free : Math.min(free, jobs)
    return this.arrivals.hasRoom(from, size, { count, bytes })
  }

  /** Whether the share of a transaction has space for it. */
  mayWait(transaction: Transaction, size: number): boolean {
    const count = this.limits.maxTransactions - this.#waiting.count
    const bytes = this.limits.maxBytes - this.#waiting.bytes
    return this.shares.hasRoom(transaction, size, { count, bytes })
  }

  /** Lets a verified transaction wait for a block. Returns its place, for `remove`. */
  add(entry: PoolEntry): Link<PoolEntry> {
    this.#count(entry, 1)
    return this.shares.add(entry)
  }

  remove(link: Link<PoolEntry>): void {
    this.#count(link.value, -1)
    this.shares.remove(link)
  }

  #count(entry: PoolEntry, change: 1 | -1): void {
    this.slots.count(entry, change)
    this.#waiting.count += change
    this.#waiting.bytes += change * entry.bytes.length
    if (entry.transaction.kind === 'ballot') this.#waiting.ballots += change
    assert(this.#waiting.bytes >= 0, 'the pool counts its bytes')
  }
}
