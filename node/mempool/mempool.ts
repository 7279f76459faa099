/**
 * Implements the mempool of transactions that wait for a block. Any transaction may come from an attacker, so
 * the mempool runs the cheap checks first: size, format, duplicates, free space, the peer's rate limit, and
 * the ledger's cheap rules. Only then does a transaction enter the bounded queue in which proofs are verified
 * (T10). The mempool tells the chain which ballots it has verified, so a ballot is not verified again when it
 * is proposed or executed.
 */
import { assert, LruMap } from '../../core/base/index.ts'
import type { Decoded, FindBelenios, Rejection, Transaction } from '../../core/ledger/index.ts'
import { beleniosElection, carried, decodeSparing } from '../../core/ledger/index.ts'
import type { OfferedTransaction } from '../../network/index.ts'
import type { Chain, CommittedBlock } from '../chain/chain.ts'
import type { Meter, QueueFill } from '../metrics/meter.ts'
import { MAX_SUBMITTED_JOBS } from '../verifier/limits.ts'
import { EARLY } from './admission.ts'
import { candidatesOf } from './block-candidates.ts'
import {
  detached,
  fitting,
  isNeverValid,
  type MempoolEntry,
  type MempoolOutcome,
  mayShareMessage,
  type QuotaClaim,
  slotOf,
  withAccelerator,
} from './entry.ts'
import {
  BUSY,
  type HeldTransaction,
  KNOWN,
  outcomesOf,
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
import { type TransactionVerification, type VerificationDependencies, verifyEntries } from './verification.ts'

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

export interface MempoolDependencies extends VerificationDependencies {
  readonly meter: Meter
}

export class Mempool {
  readonly #dependencies: MempoolDependencies
  readonly #chain: Chain
  readonly #holdings: MempoolStore
  readonly #space: MempoolSpace
  readonly #refused = new LruMap<MempoolOutcome>(MAX_REFUSED_IDS)
  readonly #rates: TransactionRateLimits
  readonly #electionBy: FindBelenios = (uuid) => beleniosElection(this.#chain.state(), uuid)

  constructor(options: MempoolOptions, dependencies: MempoolDependencies) {
    this.#chain = dependencies.chain
    this.#dependencies = dependencies
    this.#holdings = new MempoolStore({ ...LIMITS, ...options }, dependencies)
    this.#space = this.#holdings.space
    this.#rates = new TransactionRateLimits(this.#space.minimum.count, dependencies.clock)
    this.#chain.relyOn((id) => this.get(id)?.transaction.kind === 'ballot')
  }

  get size(): number {
    return this.#space.waiting.count
  }

  /** The number of waiting transactions that are ballots. */
  get ballots(): number {
    return this.#space.waiting.ballots
  }

  get bytes(): number {
    return this.#space.waiting.bytes
  }

  get verifying(): number {
    return this.#space.arrivals.count
  }

  /**
   * Returns the group and share (`shares.ts`) that a transaction would count towards, or undefined if the
   * transaction is malformed.
   */
  claimOf(bytes: Uint8Array): QuotaClaim | undefined {
    const form = decodeSparing(bytes, this.#electionBy)
    if (!form.ok) return undefined
    const { shares, slots } = this.#space
    const group = shares.groupOf(form.value)
    if (form.value.kind !== 'ballot') return { group, share: undefined }
    const isRepeat = slots.wouldRepeat(slotOf(form.value, this.#chain.state()))
    return { group, share: shares.shareOf(form.value, isRepeat) }
  }

  /**
   * Returns how many more ballots of a share (`shares.ts`) may wait, if `max` ballots may wait in the whole
   * mempool. Ballots that wait for the next minute are not counted. Returns infinity for a transaction that
   * is not a ballot.
   */
  placesOf({ group, share }: QuotaClaim, max: number): number {
    if (share === undefined) return Number.POSITIVE_INFINITY
    return this.#space.shares.placesOf(share, group, max) + this.#holdings.earlyIn(share)
  }

  hasMinimum({ group }: QuotaClaim, from: TransactionSender): boolean {
    return this.#space.mayArriveOnMinimum(group, from)
  }

  queues(): readonly [QueueFill, QueueFill] {
    const { waiting, arrivals, limits } = this.#space
    const length = waiting.count + arrivals.count
    const bytes = waiting.bytes + arrivals.bytes
    return [
      { queue: 'pool transactions', length, limit: limits.maxTransactions },
      { queue: 'pool bytes', length: bytes, limit: limits.maxBytes },
    ]
  }

  onAdded(listener: (entry: MempoolEntry) => void): void {
    this.#holdings.onAdded(listener)
  }

  /**
   * Calls `listener` once for each waiting transaction that first came by gossip, and was later also
   * submitted by a client or by this node.
   */
  onAdopted(listener: (entry: MempoolEntry) => void): void {
    this.#holdings.onAdopted(listener)
  }

  get(id: string): MempoolEntry | undefined {
    return this.#holdings.find(id)?.link?.value
  }

  /**
   * Finds a transaction that is waiting for a block or is still being verified. A transaction that is still
   * being verified may be invalid.
   */
  find(id: string): Decoded | undefined {
    const one = this.#holdings.find(id)
    if (one === undefined || one.link !== undefined) return one?.entry
    // Return a copy, because a block that held the original would keep the sender's whole message in memory.
    // The accelerator is not checked yet, so copy it only if its length fits the ballot.
    const { entry } = one
    one.copy ??= detached(entry, fitting(entry.transaction, entry.accelerator), this.#electionBy)
    return one.copy
  }

  /** Returns the transactions that wait for a block, in the order of their arrival. */
  entries(): Iterable<MempoolEntry> {
    return this.#holdings.entries()
  }

  /**
   * Returns the block time from which these waiting transactions (default: all) need a block; 0 means at
   * once. Returns infinity if the state must change first, as for the ballots of an election on hold.
   */
  dueAt(entries?: Iterable<MempoolEntry>): number {
    return this.#holdings.dueAt(entries)
  }

  /** Chooses the transactions for the next block; see {@link candidatesOf}. */
  candidates(maxTransactions: number, maxBytes: number): readonly Decoded[] {
    return candidatesOf(this.#space, this.#chain.state(), maxTransactions, maxBytes)
  }

  /**
   * Removes transactions that the ledger rejected while building a block, unless the rejection may be
   * temporary (`MAY_BECOME_VALID`).
   */
  drop(rejected: ReadonlyMap<string, Rejection>): void {
    this.#holdings.drop(rejected)
  }

  async add(bytes: Uint8Array, from: string | undefined, isOurs: boolean): Promise<MempoolOutcome> {
    const [outcome] = await this.addMany([{ bytes }], from, isOurs)
    assert(outcome !== undefined, 'each transaction has an outcome')
    return outcome
  }

  /**
   * Offers encoded transactions to the mempool, and returns their outcomes in order. The transactions count
   * towards the rate limit of the peer `from`. `from` is undefined for this node's own transactions.
   */
  addMany(
    all: readonly OfferedTransaction[],
    from: string | undefined,
    isOurs: boolean,
  ): Promise<readonly MempoolOutcome[]> {
    const outcomes = this.#offer(all, from, isOurs)
    const count = (offered: readonly MempoolOutcome[]): void => {
      for (const { code } of offered) this.#dependencies.meter.offered(code)
    }
    // Count the outcomes on a separate promise, so that the metrics neither delay the caller nor hide a
    // failure from it.
    outcomes.then(count, () => undefined)
    return outcomes
  }

  #offer(
    all: readonly OfferedTransaction[],
    from: string | undefined,
    isOurs: boolean,
  ): Promise<readonly MempoolOutcome[]> {
    const isPaid = this.#rates.take(from, all.length)
    const arriving: HeldTransaction[] = []
    // Use a loop instead of `map`. V8 discards a callback's optimised code at each full garbage collection,
    // and recompiling this callback would be slow, because all checks are inlined into it.
    const received: PrecheckResult[] = []
    let malformed = 0
    try {
      for (const offered of all) {
        const form = malformed < MAX_MALFORMED ? decodeSparing(offered.bytes, this.#electionBy) : undefined
        if (form === undefined) received.push(UNREAD)
        else if (form.ok) received.push(this.#receive(form.value, offered, from, isOurs, isPaid, arriving))
        else {
          malformed += 1
          received.push(isPaid ? form.error : RATE_LIMITED)
        }
      }
    } catch (error) {
      this.#holdings.leave(arriving, from)
      return Promise.reject(error)
    }
    // Use one promise for each batch, because a promise for each ballot would cost more time than processing
    // the ballot's result.
    for (const { entries, done } of verifyEntries(arriving, from, this.#dependencies)) {
      const settled = done
        .then((results) => this.#settleAll(entries, results, from))
        .finally(() => this.#holdings.leave(entries, from))
      for (const one of entries) one.settled = settled
    }
    return outcomesOf(received, this.#chain)
  }

  /**
   * Resolves when the verifier has space for many more ballots. The gossip handler waits for this before each
   * batch.
   */
  room(): Promise<void> {
    return this.#dependencies.verifier.room()
  }

  /**
   * Runs the cheap checks on a transaction. If no verification is needed, returns the outcome. Otherwise
   * returns the mempool's record of the transaction. If that record is new, it is also added to `arriving`
   * for verification.
   */
  #receive(
    transaction: Transaction,
    { bytes, accelerator }: OfferedTransaction,
    from: TransactionSender,
    isOurs: boolean,
    isPaid: boolean,
    arriving: HeldTransaction[],
  ): PrecheckResult {
    // Check capacity before costly work, because under overload most transactions are refused and sent again.
    const hasRoom = isPaid && this.#space.mayArrive(transaction, bytes.length, from, isOurs)
    const minimumOf = hasRoom ? undefined : this.#space.shares.groupOf(transaction)
    if (minimumOf !== undefined) {
      const hasMinimum = this.#space.mayArriveOnMinimum(minimumOf, from)
      if (!isPaid && !(hasMinimum && this.#rates.takeMinimum(from, minimumOf))) return RATE_LIMITED
      if (!hasMinimum) {
        if (transaction.kind === 'ballot') this.#dependencies.meter.turnedAway(1)
        return BUSY
      }
    }
    const decoded = carried(transaction, bytes)
    const { id } = decoded
    const earlier = this.#holdings.find(id)
    if (isOurs && earlier !== undefined) this.#holdings.adopt(earlier)
    const known = earlier?.link === undefined ? this.#refused.get(id) : KNOWN
    if (known !== undefined) return known
    if (earlier !== undefined) return { repeats: earlier }
    const admission = this.#holdings.admission(decoded)
    if (admission.code !== 'accepted') return admission
    const slot = slotOf(transaction, this.#chain.state())
    // List each field instead of spreading `decoded`, because V8 is slow to add fields to a spread copy.
    const entry: MempoolEntry = { transaction, bytes, hash: decoded.hash, id, isOurs, slot, accelerator }
    const sorted = this.#space.sorted(entry)
    if (sorted.isRepeat && !this.#space.mayWait(sorted)) return BUSY
    const crowded = this.#holdings.crowding(entry, admission)
    if (crowded !== undefined) return crowded
    const height = this.#chain.height()
    const one: HeldTransaction = {
      entry,
      height,
      admission,
      minimumOf,
      isArriving: true,
      isAdopted: false,
      link: undefined,
      settled: undefined,
      outcome: undefined,
    }
    this.#holdings.arrive(one, from)
    arriving.push(one)
    return one
  }

  #settleAll(
    entries: readonly HeldTransaction[],
    results: readonly TransactionVerification[],
    from: string | undefined,
  ): void {
    const isShared =
      results.every(({ fault, accelerator }) => fault === undefined && accelerator !== 'wrong') &&
      entries.every(({ entry }) => !this.#space.slots.wouldRepeat(entry.slot)) &&
      mayShareMessage(entries.map(({ entry }) => entry))
    for (const [i, one] of entries.entries()) one.outcome = this.#settle(one, results[i]!, from, isShared)
  }

  #settle(
    one: HeldTransaction,
    verification: TransactionVerification,
    from: TransactionSender,
    isShared: boolean,
  ): MempoolOutcome {
    const { fault, accelerator, made } = verification
    const entry = isShared ? one.entry : this.#space.sorted(one.entry)
    if (fault !== undefined && isNeverValid(fault.code)) this.#refused.set(entry.id, fault)
    const hasMoved = this.#chain.height() !== one.height
    const admission = fault ?? (hasMoved ? this.#holdings.admission(entry) : one.admission)
    const outcome = admission.code === 'accepted' ? this.#holdings.placed(entry, admission) : admission
    if (outcome === EARLY) this.#holdings.defer(entry)
    const beside = accelerator === 'right' ? entry.accelerator : made
    if (outcome.code === 'accepted') {
      const kept = isShared ? withAccelerator(entry, beside) : detached(entry, beside, this.#electionBy)
      this.#holdings.take(one, kept)
    }
    if (accelerator !== 'wrong') return outcome
    this.#rates.take(from, WRONG_ACCELERATOR_TRANSACTIONS)
    return { ...outcome, hasWrongAccelerator: true }
  }

  /**
   * Removes the transactions that the block made final or invalid. If a voter has now reached the per-minute
   * limit on ballots, defers that voter's waiting ballots.
   */
  afterCommit(committed: CommittedBlock): void {
    this.#holdings.afterCommit(committed)
  }
}
