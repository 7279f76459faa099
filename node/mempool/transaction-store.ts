/**
 * Holds the mempool's transactions from their arrival until a block includes them or makes them invalid.
 * `mempool.ts` decides which transactions are admitted, and sends them for verification.
 */
import { assert } from '../../core/base/assert.ts'
import { provisionsOf } from '../../core/ledger/record/course.ts'
import { awaitsCount, isBeforeCount, isDraft } from '../../core/ledger/record/status.ts'
import { electionRecord, type State } from '../../core/ledger/state/state.ts'
import type { Decoded } from '../../core/ledger/transactions/decoded.ts'
import type { Rejection, Transaction } from '../../core/ledger/transactions/transaction.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import type { Chain, CommittedBlock } from '../chain/chain.ts'
import type { Clock } from '../system/time/clock.ts'
import {
  COME_LATER,
  checkMempoolAdmission,
  EARLY,
  nextBlockTime,
  startOfNextMinute,
  TOO_MANY,
} from './admission.ts'
import type { BallotTimes } from './ballot-times.ts'
import { EarlyBallots } from './early-ballots.ts'
import {
  MAY_BECOME_VALID,
  type MempoolEntry,
  type MempoolOutcome,
  type MempoolSlot,
  mempoolSlotOf,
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
  readonly #addedListeners: ((entry: MempoolEntry) => void)[] = []
  readonly #adoptedListeners: ((entry: MempoolEntry) => void)[] = []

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
    this.#addedListeners.push(listener)
  }

  onAdoptedForGossip(listener: (entry: MempoolEntry) => void): void {
    this.#adoptedListeners.push(listener)
  }

  find(id: string): HeldTransaction | undefined {
    return this.#held.get(id)
  }

  entries(): readonly MempoolEntry[] {
    return [...this.#held.values()].flatMap(({ link }) => link?.value ?? [])
  }

  /** Counts the ballots of a share (`shares.ts`) that wait for the next minute (`EARLY`). */
  countNextMinuteBallots(share: string): number {
    return this.#early.countHeld(share)
  }

  /** Keeps a ballot out of blocks until its voter may cast again in the next minute (`EARLY`). */
  deferToNextMinute(entry: MempoolEntry): void {
    this.#early.add(entry, this.space.shares)
    const held = this.#held.get(entry.id)
    if (held !== undefined) held.times = undefined
  }

  /** See {@link Mempool.findOldestBallot}. */
  findOldestBallot(): BallotTimes | undefined {
    const isVerifying = ({ isVerifying, times }: HeldTransaction): boolean =>
      isVerifying && times !== undefined
    let oldest = this.space.unverified.count > 0 ? this.#held.values().find(isVerifying)?.times : undefined
    for (const entry of this.space.shares.iterateOldestPerShare()) {
      const times = this.#held.get(entry.id)?.times
      const isOlder = times !== undefined && times.receivedAt < (oldest?.receivedAt ?? Infinity)
      if (isOlder && this.nextBlockNeededAt([entry]) === 0) oldest = times
    }
    return oldest
  }

  holdForVerification(held: HeldTransaction, from: TransactionSender): void {
    this.#held.set(held.entry.id, held)
    this.space.unverified.adjust(from, held.minimumGroup, held.entry.bytes.length, 1)
  }

  /** Ends the verification of these transactions, and forgets those that were not admitted to the mempool. */
  endVerification(batch: readonly HeldTransaction[], from: TransactionSender): void {
    for (let i = 0; i < batch.length; i++) {
      const held = batch[i]!
      held.isVerifying = false
      this.space.unverified.adjust(from, held.minimumGroup, held.entry.bytes.length, -1)
      if (held.link === undefined) this.#held.delete(held.entry.id)
    }
  }

  /**
   * Makes this node responsible for gossiping a transaction that came from a peer first and then from a
   * client. Other nodes may lack the transaction, because nodes do not forward a batch that also contains an
   * invalid transaction.
   */
  adoptForGossip(held: HeldTransaction): void {
    if (held.isAdopted || held.entry.isOurs) return

    held.isAdopted = true
    if (held.link !== undefined) for (const listener of this.#adoptedListeners) listener(held.entry)
  }

  checkAdmission(decoded: Decoded, time: number = this.#clock.now()): MempoolOutcome {
    return checkMempoolAdmission(decoded, this.#chain.state(), time)
  }

  /** Checks a transaction again after a block. It keeps its time of arrival, so that a ballot stays punctual. */
  recheckAdmission({ entry, time }: HeldTransaction): MempoolOutcome {
    return checkMempoolAdmission(entry, this.#chain.state(), time)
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
    if (entry.isRepeat && this.space.slots.waitingIn(entry.slot)[0] !== entry) return true
    return this.#early.has(entry.id) && [EARLY, TOO_MANY].includes(this.checkAdmission(entry))
  }

  /** See {@link Mempool.nextBlockNeededAt}. */
  nextBlockNeededAt(entries: Iterable<MempoolEntry> = this.space.shares.iterateOldestPerShare()): number {
    let due = Number.POSITIVE_INFINITY
    for (const entry of entries) {
      // Only ballots stay in the mempool while the ledger refuses them (`afterCommit`).
      if (entry.transaction.kind !== 'ballot') return 0
      if (MAY_BECOME_VALID.has(this.checkAdmission(entry).code)) continue
      if (!this.#isDeferred(entry)) return 0
      due = startOfNextMinute(nextBlockTime(this.#chain.state(), this.#clock.now()))
    }
    return due
  }

  /**
   * Returns a refusal if too many competing transactions wait (`mempoolSlotOf`), or if the ballot must wait for the
   * next minute and too many ballots already do. Otherwise returns undefined. Called before and after the
   * verification.
   */
  checkSlotLimits(entry: MempoolEntry, admission: MempoolOutcome): MempoolOutcome | undefined {
    const isFull = this.space.slots.isFull(entry)
    if (admission !== EARLY) return isFull ? SLOT_FULL : undefined
    return isFull || !this.#canDefer(entry) ? COME_LATER : undefined
  }

  #canDefer({ transaction }: MempoolEntry): boolean {
    return this.#early.countHeld(this.space.shares.groupOf(transaction)) < this.space.limits.maxEarly
  }

  /**
   * Returns the outcome for a transaction that has passed verification. Checks again that there is space for
   * it, because other transactions may have taken the space during the verification.
   */
  checkRoomAfterVerification(entry: MempoolEntry, admission: MempoolOutcome): MempoolOutcome {
    if (!this.space.hasRoomForVerified(entry)) return BUSY
    return this.checkSlotLimits(entry, admission) ?? admission
  }

  /** Adds a valid transaction to those that are waiting for a block. */
  addVerified(held: HeldTransaction, entry: MempoolEntry): void {
    assert(held.link === undefined, 'a transaction waits once')
    held.entry = entry
    held.copy = undefined
    held.link = this.space.add(entry)

    for (let i = 0; i < this.#addedListeners.length; i++) this.#addedListeners[i]!(entry)
    if (held.isAdopted) for (const listener of this.#adoptedListeners) listener(entry)
  }

  dropRejected(rejected: ReadonlyMap<string, Rejection>): void {
    // Count a rejected transaction as its party's turn (`shares.ts`). Otherwise the party could stay first in
    // the queue by sending invalid transactions.
    this.space.shares.requeueServedShares(new Set(rejected.keys()))
    for (const [id, { code }] of rejected) if (!MAY_BECOME_VALID.has(code)) this.#remove(this.#held.get(id))
  }

  #remove(held: HeldTransaction | undefined): void {
    if (held?.link === undefined) return

    const { id } = held.entry
    this.space.remove(held.link)
    held.link = undefined
    this.#early.delete(id)
    if (!held.isVerifying) this.#held.delete(id)
  }

  /**
   * Checks a voter's waiting ballots again. One of the voter's ballots has just become final, so the voter
   * may now have reached the per-minute limit on ballots.
   */
  #recheckVoterBallots(voter: MempoolSlot): void {
    for (const entry of [...this.space.slots.waitingIn(voter)]) {
      const held = this.#held.get(entry.id)
      assert(held !== undefined, 'a waiting ballot is held')
      const admission = this.recheckAdmission(held)
      this.#early.delete(entry.id)
      if (admission === EARLY && this.#canDefer(entry)) this.deferToNextMinute(entry)
      else if (admission === EARLY || admission.code !== 'accepted') this.#remove(held)
    }
  }

  /** Removes the transactions that skipped blocks have made final or invalid. */
  #recheckAll(): void {
    for (const held of [...this.#held.values()]) {
      const { code } = this.recheckAdmission(held)
      if (code !== 'accepted' && !MAY_BECOME_VALID.has(code)) this.#remove(held)
    }
  }

  /**
   * Removes the transactions that the block made final or invalid. If a voter has now reached the per-minute
   * limit on ballots, defers that voter's waiting ballots.
   */
  afterCommit({ block: { transactions }, state, isInstalled }: CommittedBlock): void {
    if (isInstalled) this.#recheckAll()

    const { shares, slots } = this.space
    const held = transactions.map(({ id }) => this.#held.get(id))
    const { blockShares, otherIds, voters } = this.#findSharesAndVoters(transactions, held, state)

    shares.requeueServedShares(otherIds, blockShares)
    for (let i = 0; i < held.length; i++) this.#remove(held[i])

    slots.recordRecentVoters(voters, state.head.time)
    for (const voter of voters.filter((voter) => slots.waitingIn(voter).length > 0))
      this.#recheckVoterBallots(voter)

    const possiblyInvalid = shares.listPossiblyInvalid((uuid) =>
      mayStillAcceptBallots(electionRecord(state, uuid)),
    )
    for (const entry of this.#rechecks.selectDue(possiblyInvalid))
      if (entry.transaction.kind === 'ballot' || this.checkAdmission(entry).code !== 'accepted')
        this.#remove(this.#held.get(entry.id))
  }

  /**
   * Finds a block's voters, and the shares (`shares.ts`) that had a turn in it: the share of its first
   * transaction (`block-candidates.ts`), and the shares of all its ballots. Every ballot counts, because a
   * block sorts ballots by id, which hides the order in which the proposer chose them. `otherIds` has the
   * transactions that are no ballots. `held` has the mempool's record of each transaction, if any.
   */
  #findSharesAndVoters(
    transactions: readonly Decoded[],
    held: readonly (HeldTransaction | undefined)[],
    state: State,
  ): {
    blockShares: ReadonlyMap<string, Transaction>
    otherIds: ReadonlySet<string>
    voters: readonly number[]
  } {
    const { shares, slots } = this.space
    const blockShares = new Map<string, Transaction>()
    const otherIds = new Set<string>()
    const voters: number[] = []

    for (let i = 0; i < transactions.length; i++) {
      const { id, transaction } = transactions[i]!
      if (transaction.kind !== 'ballot') otherIds.add(id)
      if (i > 0 && transaction.kind !== 'ballot') continue

      const entry = held[i]?.link?.value
      const voter = entry?.slot ?? mempoolSlotOf(transaction, state)
      if (typeof voter === 'number') voters.push(voter)

      const isRepeat = entry === undefined ? slots.hasEarlierBallot(voter) : entry.isRepeat
      blockShares.set(shares.shareOf(transaction, isRepeat), transaction)
    }
    return { blockShares, otherIds, voters }
  }
}

/**
 * Whether an election's ballots stay in the mempool. After the closing they do if registrars can reopen it.
 */
function mayStillAcceptBallots(record: ElectionRecord | undefined): boolean {
  if (record === undefined || isDraft(record)) return false
  return awaitsCount(record) ? provisionsOf(record).closing !== undefined : isBeforeCount(record)
}
