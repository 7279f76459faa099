/**
 * Implements the mempool of transactions that wait for a block. Any transaction may come from an attacker, so
 * the mempool runs the cheap checks first: size, format, duplicates, free space, the peer's rate limit, and
 * the ledger's cheap rules. Only then does a transaction enter the bounded queue in which proofs are verified
 * (T10). The mempool tells the chain which ballots it has verified, so a ballot is not verified again when it
 * is proposed or executed.
 *
 * A transaction goes through `addMany`, `#precheck`, `verification.ts` and `#admitOrRefuseVerified`, and then
 * waits in `transaction-store.ts`. `onAdded` tells `../consensus/runner.ts` that a block is due. The proposer
 * takes the transaction with `selectBlockTransactions`, and `afterCommit` removes it once `../chain/chain.ts`
 * has stored the block.
 *
 * Loops over a batch use an index, because V8 often allocates an object for each step of `for … of`.
 */

import { assert } from '../../core/base/assert.ts'
import { addTo } from '../../core/base/collections.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import { beleniosElection } from '../../core/ledger/state/state.ts'
import {
  attachId,
  type Decoded,
  decodeLazily,
  type FindBelenios,
} from '../../core/ledger/transactions/decoded.ts'
import type { Rejection, Transaction } from '../../core/ledger/transactions/transaction.ts'
import type { OfferedTransaction } from '../../network/messages/transactions.ts'
import type { Chain, CommittedBlock } from '../chain/chain.ts'
import { MAX_SUBMITTED_JOBS } from '../chain/verifier/limits.ts'
import type { Meter, QueueFill } from '../system/meter.ts'
import { EARLY } from './admission.ts'
import type { BallotTimes } from './ballot-times.ts'
import { selectBlockTransactions } from './block-candidates.ts'
import {
  attachAcceleratorToEntry,
  canShareBytes,
  copyMempoolEntry,
  isAlwaysInvalidCode,
  type MempoolEntry,
  type MempoolOutcome,
  mempoolSlotOf,
  type QuotaClaim,
  selectFittingAccelerator,
} from './entry.ts'
import {
  awaitMempoolOutcomes,
  BUSY,
  type HeldTransaction,
  KNOWN,
  type PrecheckResult,
  RATE_LIMITED,
  UNREAD,
} from './held-transaction.ts'
import {
  MAX_MEMPOOL_BYTES,
  MAX_MEMPOOL_EARLY,
  MAX_MEMPOOL_TRANSACTIONS,
  MAX_REFUSED_IDS,
  WRONG_ACCELERATOR_TRANSACTIONS,
} from './limits.ts'
import { TransactionRateLimits } from './rate-limits.ts'
import type { MempoolLimits, MempoolSpace } from './space.ts'
import { MempoolStore } from './transaction-store.ts'
import type { TransactionSender } from './unverified-quota.ts'
import {
  type TransactionVerification,
  type VerificationDependencies,
  verifyMempoolEntries,
} from './verification.ts'

/** Overrides of the mempool's limits, for tests. */
export type MempoolOptions = Partial<MempoolLimits>
const LIMITS: MempoolLimits = {
  maxTransactions: MAX_MEMPOOL_TRANSACTIONS,
  maxBytes: MAX_MEMPOOL_BYTES,
  maxEarly: MAX_MEMPOOL_EARLY,
  /** If this many ballots wait for verification, clients get the answer `busy`. */
  maxSubmitted: MAX_SUBMITTED_JOBS,
}

/**
 * Maximum number of malformed transactions in a batch before the mempool stops reading the batch. Decoding a
 * malformed transaction throws an exception, which is slow.
 */
const MAX_MALFORMED = 16

/** Who has offered a batch of transactions. */
interface BatchOrigin {
  readonly from: TransactionSender
  /** Whether the batch comes from a client or from this node, which must then gossip it. */
  readonly isOurs: boolean
  /** Whether the sender's rate limit covered the whole batch. */
  readonly isWithinRate: boolean
  /** When the batch arrived, by the wall clock. */
  readonly time: number
  readonly times: BallotTimes
}

export interface MempoolDependencies extends VerificationDependencies {
  readonly meter: Meter
}

export class Mempool {
  readonly #dependencies: MempoolDependencies
  readonly #chain: Chain
  readonly #store: MempoolStore
  readonly #space: MempoolSpace
  readonly #refused = new LruMap<MempoolOutcome>(MAX_REFUSED_IDS)
  readonly #rateLimits: TransactionRateLimits
  readonly #findElection: FindBelenios = (uuid) => beleniosElection(this.#chain.state(), uuid)

  constructor(options: MempoolOptions, dependencies: MempoolDependencies) {
    this.#chain = dependencies.chain
    this.#dependencies = dependencies
    this.#store = new MempoolStore({ ...LIMITS, ...options }, dependencies)
    this.#space = this.#store.space
    this.#rateLimits = new TransactionRateLimits(this.#space.minimum.count, dependencies.clock)
    this.#chain.setVerifiedLookup((id) => this.findWaiting(id)?.transaction.kind === 'ballot')
  }

  get size(): number {
    return this.#space.waitingTotals.count
  }

  /** The number of waiting transactions that are ballots. */
  get waitingBallotCount(): number {
    return this.#space.waitingTotals.ballots
  }

  get bytes(): number {
    return this.#space.waitingTotals.bytes
  }

  get verifyingCount(): number {
    return this.#space.unverified.count
  }

  /**
   * Returns the group and share (`shares.ts`) that a transaction would count towards, or undefined if the
   * transaction is malformed.
   */
  findShare(bytes: Uint8Array): QuotaClaim | undefined {
    const decoded = decodeLazily(bytes, this.#findElection)
    if (!decoded.ok) return undefined

    const transaction = decoded.value
    const { shares, slots } = this.#space
    const group = shares.groupOf(transaction)
    if (transaction.kind !== 'ballot') return { group, share: undefined }

    const isRepeat = slots.hasEarlierBallot(mempoolSlotOf(transaction, this.#chain.state()))
    return { group, share: shares.shareOf(transaction, isRepeat) }
  }

  /**
   * Returns how many more ballots of a share (`shares.ts`) may wait, if `max` ballots may wait in the whole
   * mempool. Ballots that wait for the next minute are not counted. Returns infinity for a transaction that
   * is not a ballot.
   */
  countSharePlaces({ group, share }: QuotaClaim, max: number): number {
    if (share === undefined) return Number.POSITIVE_INFINITY
    return this.#space.shares.countFreePlaces(share, group, max) + this.#store.countNextMinuteBallots(share)
  }

  hasGuaranteedRoom({ group }: QuotaClaim, from: TransactionSender): boolean {
    return this.#space.hasGuaranteedRoom(group, from)
  }

  queues(): readonly [QueueFill, QueueFill] {
    const { waitingTotals, unverified, limits } = this.#space
    const length = waitingTotals.count + unverified.count
    const bytes = waitingTotals.bytes + unverified.bytes
    return [
      { queue: 'pool transactions', length, limit: limits.maxTransactions },
      { queue: 'pool bytes', length: bytes, limit: limits.maxBytes },
    ]
  }

  onAdded(listener: (entry: MempoolEntry) => void): void {
    this.#store.onAdded(listener)
  }

  /**
   * Calls `listener` once for each waiting transaction that first came by gossip, and was later also
   * submitted by a client or by this node.
   */
  onAdoptedForGossip(listener: (entry: MempoolEntry) => void): void {
    this.#store.onAdoptedForGossip(listener)
  }

  /** Finds a transaction that is verified and waits for a block. */
  findWaiting(id: string): MempoolEntry | undefined {
    return this.#store.find(id)?.link?.value
  }

  /**
   * Finds a transaction that is waiting for a block or is still being verified. A transaction that is still
   * being verified may be invalid.
   */
  find(id: string): Decoded | undefined {
    const held = this.#store.find(id)
    if (held === undefined || held.link !== undefined) return held?.entry

    // Return a copy, because a block that held the original would keep the sender's whole message in memory.
    // The accelerator is not checked yet, so copy it only if its length fits the ballot.
    const { entry } = held
    held.copy ??= copyMempoolEntry(
      entry,
      selectFittingAccelerator(entry.transaction, entry.accelerator),
      this.#findElection,
    )
    return held.copy
  }

  /** Finds the times of a ballot that is waiting or being verified. */
  findTimes(id: string): BallotTimes | undefined {
    return this.#store.find(id)?.times
  }

  /** Finds the times of the oldest ballot that is being verified, or that the next block could take. */
  findOldestBallot(): BallotTimes | undefined {
    return this.#store.findOldestBallot()
  }

  /** Returns the transactions that wait for a block, in the order of their arrival. */
  entries(): Iterable<MempoolEntry> {
    return this.#store.entries()
  }

  /**
   * Returns the block time from which these waiting transactions (default: all) need a block; 0 means at
   * once. Returns infinity if the state must change first, as for the ballots of an election on hold.
   */
  nextBlockNeededAt(entries?: Iterable<MempoolEntry>): number {
    return this.#store.nextBlockNeededAt(entries)
  }

  /** Chooses the transactions for the next block (`block-candidates.ts`). */
  selectBlockTransactions(maxTransactions: number, maxBytes: number): readonly Decoded[] {
    return selectBlockTransactions(this.#space, this.#chain.state(), maxTransactions, maxBytes)
  }

  /**
   * Removes transactions that the ledger rejected while building a block, unless the rejection may be
   * temporary (`MAY_BECOME_VALID`).
   */
  dropRejected(rejected: ReadonlyMap<string, Rejection>): void {
    this.#store.dropRejected(rejected)
  }

  async add(bytes: Uint8Array, from: string | undefined, isOurs: boolean): Promise<MempoolOutcome> {
    const [outcome] = await this.addMany([{ bytes }], from, isOurs)
    assert(outcome !== undefined, 'each transaction has an outcome')
    return outcome
  }

  /**
   * Offers encoded transactions to the mempool, and returns their outcomes in order. The transactions count
   * towards the rate limit of the peer `from`. `from` is undefined for this node's own transactions.
   * `isOurs` means that they come from a client or from this node, which must then gossip them. `receivedAt`
   * is their arrival on the monotonic clock, if they have waited since.
   */
  addMany(
    transactions: readonly OfferedTransaction[],
    from: string | undefined,
    isOurs: boolean,
    receivedAt?: number,
  ): Promise<readonly MempoolOutcome[]> {
    const offeredAt = this.#dependencies.clock.monotonic()
    const origin = isOurs ? 'client' : 'gossip'
    const times: BallotTimes = {
      origin,
      receivedAt: receivedAt ?? offeredAt,
      offeredAt,
      verifiedAt: Infinity,
    }
    const outcomes = this.#checkAndVerify(transactions, from, isOurs, times)

    // Count the outcomes on a separate promise, so that the metrics neither delay the caller nor hide a
    // failure from it.
    const countOutcomes = (settled: readonly MempoolOutcome[]): void => {
      const counts = new Map<MempoolOutcome['code'], number>()
      for (let i = 0; i < settled.length; i++) addTo(counts, settled[i]!.code)
      for (const [code, count] of counts) this.#dependencies.meter.countOfferedTransactions(code, count)
    }
    outcomes.then(countOutcomes, () => undefined)
    return outcomes
  }

  #checkAndVerify(
    transactions: readonly OfferedTransaction[],
    from: string | undefined,
    isOurs: boolean,
    times: BallotTimes,
  ): Promise<readonly MempoolOutcome[]> {
    const isWithinRate = this.#rateLimits.tryCharge(from, transactions.length)
    const origin: BatchOrigin = { from, isOurs, isWithinRate, time: this.#dependencies.clock.now(), times }

    // Use a loop instead of `map`. V8 discards a callback's optimised code at each full garbage collection,
    // and recompiling this callback would be slow, because all checks are inlined into it.
    const prechecks: PrecheckResult[] = []
    const toVerify: HeldTransaction[] = []
    let malformedCount = 0
    try {
      for (let i = 0; i < transactions.length; i++) {
        const offered = transactions[i]!
        if (malformedCount >= MAX_MALFORMED) {
          prechecks.push(UNREAD)
          continue
        }

        const decoded = decodeLazily(offered.bytes, this.#findElection)
        if (decoded.ok) {
          const result = this.#precheck(decoded.value, offered, origin)
          prechecks.push(result)
          if ('entry' in result) toVerify.push(result)
        } else {
          malformedCount += 1
          prechecks.push(isWithinRate ? decoded.error : RATE_LIMITED)
        }
      }
    } catch (error) {
      this.#store.endVerification(toVerify, from)
      return Promise.reject(error)
    }

    // Use one promise for each batch, because a promise for each ballot would cost more time than processing
    // the ballot's result.
    for (const { entries, done } of verifyMempoolEntries(toVerify, from, this.#dependencies)) {
      const settled = done
        .then((results) => this.#admitVerifiedBatch(entries, results, origin))
        .finally(() => this.#store.endVerification(entries, from))
      for (let i = 0; i < entries.length; i++) entries[i]!.settled = settled
    }

    return awaitMempoolOutcomes(prechecks, this.#chain)
  }

  /**
   * Resolves when the verifier has space for many more ballots. The gossip handler waits for this before each
   * batch.
   */
  waitForVerifierRoom(): Promise<void> {
    return this.#dependencies.verifier.waitForRoom()
  }

  /** Runs the cheap checks on a transaction: capacity, duplicates, and then the ledger's cheap rules. */
  #precheck(transaction: Transaction, offered: OfferedTransaction, origin: BatchOrigin): PrecheckResult {
    const { bytes, accelerator } = offered
    const { from, isOurs, isWithinRate } = origin

    // Check capacity before costly work, because under overload most transactions are refused and sent again.
    const hasRoom = isWithinRate && this.#space.hasRoomToVerify(transaction, bytes.length, from, isOurs)
    const minimumGroup = hasRoom ? undefined : this.#space.shares.groupOf(transaction)
    if (minimumGroup !== undefined) {
      const refusal = this.#checkGuaranteedRoom(transaction, minimumGroup, origin)
      if (refusal !== undefined) return refusal
    }

    const decoded = attachId(transaction, bytes)
    const duplicate = this.#checkDuplicate(decoded.id, isOurs)
    return duplicate ?? this.#holdIfAdmissible(decoded, accelerator, minimumGroup, origin)
  }

  /**
   * Lets a transaction without common room use its group's guaranteed minimum (`space.ts`). Returns the
   * refusal if that is used up, too.
   */
  #checkGuaranteedRoom(
    transaction: Transaction,
    group: string,
    { from, isWithinRate }: BatchOrigin,
  ): MempoolOutcome | undefined {
    const hasMinimum = this.#space.hasGuaranteedRoom(group, from)
    const isCharged = isWithinRate || (hasMinimum && this.#rateLimits.tryChargeGroupAllowance(from, group))
    if (!isCharged) return RATE_LIMITED
    if (hasMinimum) return undefined

    if (transaction.kind === 'ballot') this.#dependencies.meter.countRefusedBallots(1)
    return BUSY
  }

  /** Returns the result for a transaction that the mempool holds or has refused, and undefined for a new one. */
  #checkDuplicate(id: string, isOurs: boolean): PrecheckResult | undefined {
    const earlier = this.#store.find(id)
    if (isOurs && earlier !== undefined) this.#store.adoptForGossip(earlier)

    const isWaiting = earlier?.link !== undefined
    if (isWaiting) return KNOWN
    return this.#refused.get(id) ?? (earlier && { duplicateOf: earlier })
  }

  /** Holds a new transaction for verification, unless the ledger's cheap rules or its slot refuse it. */
  #holdIfAdmissible(
    decoded: Decoded,
    accelerator: MempoolEntry['accelerator'],
    minimumGroup: string | undefined,
    { from, isOurs, time, times }: BatchOrigin,
  ): MempoolOutcome | HeldTransaction {
    const admission = this.#store.checkAdmission(decoded, time)
    if (admission.code !== 'accepted') return admission

    const { transaction, bytes, hash, id } = decoded
    const slot = mempoolSlotOf(transaction, this.#chain.state())
    // List each field instead of spreading `decoded`, because V8 is slow to add fields to a spread copy.
    const entry: MempoolEntry = { transaction, bytes, hash, id, isOurs, slot, accelerator }
    const marked = this.#space.markRepeat(entry)
    if (marked.isRepeat && !this.#space.hasRoomForVerified(marked)) return BUSY
    const refusal = this.#store.checkSlotLimits(entry, admission)
    if (refusal !== undefined) return refusal

    const held: HeldTransaction = {
      entry,
      height: this.#chain.height(),
      time,
      times: transaction.kind === 'ballot' ? times : undefined,
      admission,
      minimumGroup,
      isVerifying: true,
      isAdopted: false,
      link: undefined,
      settled: undefined,
      outcome: undefined,
    }
    this.#store.holdForVerification(held, from)
    return held
  }

  #admitVerifiedBatch(
    batch: readonly HeldTransaction[],
    results: readonly TransactionVerification[],
    { from, times: { origin, receivedAt, offeredAt } }: BatchOrigin,
  ): void {
    const times: BallotTimes = {
      origin,
      receivedAt,
      offeredAt,
      verifiedAt: this.#dependencies.clock.monotonic(),
    }
    const keepsMessageBuffer =
      results.every(({ fault, accelerator }) => fault === undefined && accelerator !== 'wrong') &&
      batch.every(({ entry }) => !this.#space.slots.hasEarlierBallot(entry.slot)) &&
      canShareBytes(batch.map(({ entry }) => entry))

    assert(results.length === batch.length, 'each transaction has a result')
    for (let i = 0; i < batch.length; i++) {
      const held = batch[i]!
      held.times &&= times
      held.outcome = this.#admitOrRefuseVerified(held, results[i]!, from, keepsMessageBuffer)
    }
  }

  /** Lets a transaction wait for a block if it is valid and still fits. Returns its outcome. */
  #admitOrRefuseVerified(
    held: HeldTransaction,
    verification: TransactionVerification,
    from: TransactionSender,
    keepsMessageBuffer: boolean,
  ): MempoolOutcome {
    const { fault } = verification
    const entry = keepsMessageBuffer ? held.entry : this.#space.markRepeat(held.entry)
    if (fault !== undefined && isAlwaysInvalidCode(fault.code)) this.#refused.set(entry.id, fault)

    const hasNewBlock = this.#chain.height() !== held.height
    const admission = fault ?? (hasNewBlock ? this.#store.recheckAdmission(held) : held.admission)
    const outcome =
      admission.code === 'accepted' ? this.#store.checkRoomAfterVerification(entry, admission) : admission
    if (outcome === EARLY) this.#store.deferToNextMinute(entry)

    if (outcome.code === 'accepted') {
      const accelerator = verification.accelerator === 'right' ? entry.accelerator : verification.made
      const kept = keepsMessageBuffer
        ? attachAcceleratorToEntry(entry, accelerator)
        : copyMempoolEntry(entry, accelerator, this.#findElection)
      this.#store.addVerified(held, kept)
    }

    if (verification.accelerator !== 'wrong') return outcome
    this.#rateLimits.tryCharge(from, WRONG_ACCELERATOR_TRANSACTIONS)
    return { ...outcome, hasWrongAccelerator: true }
  }

  /**
   * Removes the transactions that the block made final or invalid. If a voter has now reached the per-minute
   * limit on ballots, defers that voter's waiting ballots.
   */
  afterCommit(committed: CommittedBlock): void {
    this.#store.afterCommit(committed)
  }
}
