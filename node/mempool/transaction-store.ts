/**
 * Holds the mempool's transactions from their arrival until a block includes them or makes them invalid.
 * `mempool.ts` decides which transactions are admitted, and sends them for verification.
 */
import { assert } from '../../core/base/index.ts'
import {
  awaitsCount,
  type Decoded,
  type ElectionRecord,
  electionRecord,
  isBeforeCount,
  isDraft,
  provisionsOf,
  type Rejection,
  type Transaction,
} from '../../core/ledger/index.ts'
import type { Chain, CommittedBlock } from '../chain/chain.ts'
import type { Clock } from '../system/time/clock.ts'
import { admissionOf, COME_LATER, EARLY, minuteAfter, nextBlockTime, TOO_MANY } from './admission.ts'
import { EarlyBallots } from './early-ballots.ts'
import {
  MAY_BECOME_VALID,
  type MempoolEntry,
  type MempoolOutcome,
  type MempoolSlot,
  slotOf,
} from './entry.ts'
import { BUSY, type HeldTransaction, SLOT_FULL } from './held-transaction.ts'
import { MempoolRechecks } from './rechecks.ts'
import { type MempoolLimits, MempoolSpace } from './space.ts'
import type { TransactionSender } from './unverified-quota.ts'

export class MempoolStore {
  readonly space: MempoolSpace
  readonly #chain: Chain
  readonly #clock: Clock
  /** The transactions that wait or are being verified, by id. */
  readonly #held = new Map<string, HeldTransaction>()
  readonly #early = new EarlyBallots()
  readonly #rechecks = new MempoolRechecks()
  readonly #listeners: ((entry: MempoolEntry) => void)[] = []
  readonly #adopters: ((entry: MempoolEntry) => void)[] = []

  constructor(limits: MempoolLimits, { chain, clock }: { readonly chain: Chain; readonly clock: Clock }) {
    this.#chain = chain
    this.#clock = clock
    this.space = new MempoolSpace(
      limits,
      (uuid) => electionRecord(chain.state(), uuid)?.administrator,
      (entry) => this.#isDeferred(entry),
    )
  }

  onAdded(listener: (entry: MempoolEntry) => void): void {
    this.#listeners.push(listener)
  }

  onAdopted(listener: (entry: MempoolEntry) => void): void {
    this.#adopters.push(listener)
  }

  find(id: string): HeldTransaction | undefined {
    return this.#held.get(id)
  }

  entries(): readonly MempoolEntry[] {
    return [...this.#held.values()].flatMap(({ link }) => link?.value ?? [])
  }

  /** Counts the ballots of a share (`shares.ts`) that wait for the next minute (`EARLY`). */
  earlyIn(share: string): number {
    return this.#early.countOf(share)
  }

  /** Keeps a ballot out of blocks until its voter may cast again in the next minute (`EARLY`). */
  defer(entry: MempoolEntry): void {
    this.#early.add(entry, this.space.shares)
  }

  /** Holds a transaction during its verification. */
  arrive(one: HeldTransaction, from: TransactionSender): void {
    this.#held.set(one.entry.id, one)
    this.space.arrivals.note(from, one.minimumOf, one.entry.bytes.length, 1)
  }

  /** Ends the verification of these transactions, and forgets those that were not admitted to the mempool. */
  leave(entries: readonly HeldTransaction[], from: TransactionSender): void {
    for (const one of entries) {
      one.isArriving = false
      this.space.arrivals.note(from, one.minimumOf, one.entry.bytes.length, -1)
      if (one.link === undefined) this.#held.delete(one.entry.id)
    }
  }

  /**
   * Makes this node responsible for gossiping a transaction that came from a peer first and then from a
   * client. Other nodes may lack the transaction, because nodes do not forward a batch that also contains an
   * invalid transaction.
   */
  adopt(one: HeldTransaction): void {
    if (one.isAdopted || one.entry.isOurs) return
    one.isAdopted = true
    if (one.link !== undefined) for (const listener of this.#adopters) listener(one.entry)
  }

  admission(decoded: Decoded): MempoolOutcome {
    return admissionOf(decoded, this.#chain.state(), this.#clock.now())
  }

  /**
   * Whether a ballot must stay out of the next block, because it waits for the next minute or its voter has
   * an older waiting ballot.
   *
   * Only a voter's oldest ballot is proposed, because a block sorts its ballots by id, not by age. If a block
   * held several ballots from one voter, the newest could be the one that the ledger refuses for exceeding
   * the voter's per-minute limit.
   */
  #isDeferred(entry: MempoolEntry): boolean {
    if (entry.isRepeat && this.space.slots.of(entry.slot)[0] !== entry) return true
    return this.#early.has(entry.id) && [EARLY, TOO_MANY].includes(this.admission(entry))
  }

  /** See {@link Mempool.dueAt}. */
  dueAt(entries: Iterable<MempoolEntry> = this.space.shares.fronts()): number {
    let due = Number.POSITIVE_INFINITY
    for (const entry of entries) {
      // Only ballots stay in the mempool while the ledger refuses them (`afterCommit`).
      if (entry.transaction.kind !== 'ballot') return 0
      if (MAY_BECOME_VALID.has(this.admission(entry).code)) continue
      if (!this.#isDeferred(entry)) return 0
      due = minuteAfter(nextBlockTime(this.#chain.state(), this.#clock.now()))
    }
    return due
  }

  /**
   * Returns a refusal if too many competing transactions wait (`slotOf`), or if the ballot must wait for the
   * next minute and too many ballots already do. Otherwise returns undefined. Called before and after the
   * verification.
   */
  crowding(entry: MempoolEntry, admission: MempoolOutcome): MempoolOutcome | undefined {
    const isFull = this.space.slots.isFull(entry)
    if (admission !== EARLY) return isFull ? SLOT_FULL : undefined
    return isFull || !this.#mayBeEarly(entry) ? COME_LATER : undefined
  }

  #mayBeEarly({ transaction }: MempoolEntry): boolean {
    return this.#early.countOf(this.space.shares.groupOf(transaction)) < this.space.limits.maxEarly
  }

  /**
   * Returns the outcome for a transaction that has passed verification. Checks again that there is space for
   * it, because other transactions may have taken the space during the verification.
   */
  placed(entry: MempoolEntry, admission: MempoolOutcome): MempoolOutcome {
    if (!this.space.mayWait(entry)) return BUSY
    return this.crowding(entry, admission) ?? admission
  }

  /** Adds a valid transaction to those that are waiting for a block. */
  take(one: HeldTransaction, entry: MempoolEntry): void {
    assert(one.link === undefined, 'a transaction waits once')
    one.entry = entry
    one.copy = undefined
    one.link = this.space.add(entry)
    for (const listener of this.#listeners) listener(entry)
    if (one.isAdopted) for (const listener of this.#adopters) listener(entry)
  }

  drop(rejected: ReadonlyMap<string, Rejection>): void {
    // Count a rejected transaction as its party's turn (`shares.ts`). Otherwise the party could stay first in
    // the queue by sending invalid transactions.
    this.space.shares.served(new Set(rejected.keys()))
    for (const [id, { code }] of rejected) if (!MAY_BECOME_VALID.has(code)) this.#remove(id)
  }

  #remove(id: string): void {
    const one = this.#held.get(id)
    if (one?.link === undefined) return
    this.space.remove(one.link)
    one.link = undefined
    this.#early.delete(id)
    if (!one.isArriving) this.#held.delete(id)
  }

  /**
   * Checks a voter's waiting ballots again. One of the voter's ballots has just become final, so the voter
   * may now have reached the per-minute limit on ballots.
   */
  #checkAgain(voter: MempoolSlot): void {
    for (const entry of [...this.space.slots.of(voter)]) {
      const admission = this.admission(entry)
      this.#early.delete(entry.id)
      if (admission === EARLY && this.#mayBeEarly(entry)) this.defer(entry)
      else if (admission === EARLY || admission.code !== 'accepted') this.#remove(entry.id)
    }
  }

  /**
   * Removes the transactions that the block made final or invalid. If a voter has now reached the per-minute
   * limit on ballots, defers that voter's waiting ballots.
   */
  afterCommit(committed: CommittedBlock): void {
    const { transactions } = committed.block
    const { shares, slots } = this.space
    const voters: MempoolSlot[] = []
    // Find the shares (`shares.ts`) that had a turn in this block: the share of the block's first transaction
    // (`block-candidates.ts`), and the shares of all its ballots. Every ballot counts, because a block sorts
    // ballots by id, which hides the order in which the proposer chose them.
    const named = new Map<string, Transaction>()
    for (const [i, { id, transaction }] of transactions.entries()) {
      if (i > 0 && transaction.kind !== 'ballot') continue
      const entry = this.#held.get(id)?.link?.value
      const voter =
        transaction.kind === 'ballot' ? (entry?.slot ?? slotOf(transaction, committed.state)) : undefined
      if (voter !== undefined) voters.push(voter)
      const isRepeat = entry === undefined ? slots.wouldRepeat(voter) : entry.isRepeat
      named.set(shares.shareOf(transaction, isRepeat), transaction)
    }
    shares.served(new Set(transactions.map(({ id }) => id)), named)
    for (const { id } of transactions) this.#remove(id)
    slots.noteBlock(voters, committed.state.head.time)
    for (const voter of voters) if (slots.of(voter).length > 0) this.#checkAgain(voter)
    const doubtful = shares.doubtful((uuid) => mayGetBallots(electionRecord(committed.state, uuid)))
    for (const entry of this.#rechecks.due(doubtful))
      if (entry.transaction.kind === 'ballot' || this.admission(entry).code !== 'accepted')
        this.#remove(entry.id)
  }
}

/**
 * Whether an election's ballots stay in the mempool. After the closing they do if registrars can reopen it.
 */
function mayGetBallots(record: ElectionRecord | undefined): boolean {
  if (record === undefined || isDraft(record)) return false
  return awaitsCount(record) ? provisionsOf(record).closing !== undefined : isBeforeCount(record)
}
