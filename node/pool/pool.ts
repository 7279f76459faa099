/**
 * Transactions that wait for a block. Any of them may come from an attacker. So the pool runs the cheap checks first: size, form, duplicates, free space, the
 * peer's budget, and the ledger's cheap rules. Then it verifies proofs through a bounded queue (T10). The chain knows which transactions are verified, so that
 * gossip, proposal and execution together verify a ballot once.
 */
import { assert, RecentMap } from '../../base/index.ts'
import type { Decoded, FindBelenios, Rejection } from '../../ledger/index.ts'
import { beleniosElection, carried, decodeSparing, electionRecord } from '../../ledger/index.ts'
import type { OfferedTransaction } from '../../network/index.ts'
import type { Chain, Committed } from '../chain/chain.ts'
import type { Clock } from '../clock.ts'
import {
  MAX_POOL_BYTES,
  MAX_POOL_EARLY,
  MAX_POOL_TRANSACTIONS,
  MAX_REFUSED_IDS,
  MAX_SUBMITTED_JOBS,
  WRONG_ACCELERATOR_TRANSACTIONS,
} from '../limits.ts'
import type { Meter, QueueFill } from '../meter.ts'
import { admissionOf, COME_LATER, EARLY } from './admission.ts'
import type { Sender } from './arrivals.ts'
import { candidatesOf } from './candidates.ts'
import { EarlyBallots } from './early.ts'
import {
  areSparse,
  type Claim,
  detached,
  isNeverValid,
  MAY_BECOME_VALID,
  type PoolEntry,
  type PoolOutcome,
  type Slot,
  slotOf,
} from './entry.ts'
import { BUSY, type Held, KNOWN, OVER_BUDGET, outcomesOf, type Received, SLOT_FULL } from './held.ts'
import { Rates } from './rates.ts'
import { Rechecks } from './rechecks.ts'
import { type PoolLimits, PoolSpace } from './space.ts'
import { type Verification, type VerificationDependencies, verifyEntries } from './verification.ts'

/** Tests can lower the limits. */
export type PoolOptions = Partial<PoolLimits>
const LIMITS: PoolLimits = {
  maxTransactions: MAX_POOL_TRANSACTIONS,
  maxBytes: MAX_POOL_BYTES,
  maxEarly: MAX_POOL_EARLY,
  /** When so many ballots wait for verification, clients get the answer `busy`. */
  maxSubmitted: MAX_SUBMITTED_JOBS,
}

export interface PoolDependencies extends VerificationDependencies {
  readonly meter: Meter
}

export class Pool {
  readonly #dependencies: PoolDependencies
  readonly #chain: Chain
  readonly #clock: Clock
  readonly #space: PoolSpace
  /** The transactions that wait or are being verified, by id. */
  readonly #held = new Map<string, Held>()
  readonly #early = new EarlyBallots()
  readonly #refused = new RecentMap<PoolOutcome>(MAX_REFUSED_IDS)
  readonly #rechecks = new Rechecks()
  readonly #rates: Rates
  readonly #listeners: ((entry: PoolEntry) => void)[] = []
  readonly #adopters: ((entry: PoolEntry) => void)[] = []
  readonly #electionBy: FindBelenios = (uuid) => beleniosElection(this.#chain.state(), uuid)

  constructor(options: PoolOptions, dependencies: PoolDependencies) {
    this.#chain = dependencies.chain
    this.#dependencies = dependencies
    this.#clock = dependencies.clock
    this.#space = new PoolSpace(
      { ...LIMITS, ...options },
      (uuid) => electionRecord(this.#chain.state(), uuid)?.administrator,
      (entry) => this.#isDeferred(entry),
    )
    this.#rates = new Rates(this.#space.minimum.count, this.#clock)
    this.#chain.relyOn((id) => this.get(id)?.transaction.kind === 'ballot')
  }

  get size(): number {
    return this.#space.waiting.count
  }

  /** How many of the waiting transactions are ballots. */
  get ballots(): number {
    return this.#space.waiting.ballots
  }

  get bytes(): number {
    return this.#space.waiting.bytes
  }

  get verifying(): number {
    return this.#space.arrivals.count
  }

  /** Reads for the clients' line whose places a transaction would use. Undefined if it is malformed. */
  claimOf(bytes: Uint8Array): Claim | undefined {
    const form = decodeSparing(bytes, this.#electionBy)
    if (!form.ok) return undefined
    const { shares, slots } = this.#space
    const group = shares.groupOf(form.value)
    if (form.value.kind !== 'ballot') return { group, share: undefined }
    const isRepeat = slots.wouldRepeat(slotOf(form.value, this.#chain.state()))
    return { group, share: shares.shareOf(form.value, isRepeat) }
  }

  /** How many more ballots of a share may wait, if `most` may wait for all. Early ones and other kinds need none. */
  placesOf({ group, share }: Claim, most: number): number {
    if (share === undefined) return Number.POSITIVE_INFINITY
    return this.#space.shares.placesOf(share, group, most) + this.#early.countOf(share)
  }

  hasMinimum({ group }: Claim, from: Sender): boolean {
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

  onAdded(listener: (entry: PoolEntry) => void): void {
    this.#listeners.push(listener)
  }

  /** Reports each waiting transaction once that came by gossip first, and then from a client or from this node. */
  onAdopted(listener: (entry: PoolEntry) => void): void {
    this.#adopters.push(listener)
  }

  get(id: string): PoolEntry | undefined {
    return this.#held.get(id)?.link?.value
  }

  /** Finds a transaction that waits or is being verified. It may be invalid. */
  find(id: string): Decoded | undefined {
    return this.#held.get(id)?.entry
  }

  /** The transactions that wait, in the order of their arrival. */
  entries(): Iterable<PoolEntry> {
    return [...this.#held.values()].flatMap(({ link }) => link?.value ?? [])
  }

  /** Transactions for the next block; see {@link candidatesOf}. */
  candidates(maxTransactions: number, maxBytes: number): readonly Decoded[] {
    return candidatesOf(this.#space, maxTransactions, maxBytes)
  }

  /** Removes transactions that the ledger rejected while building a block, except those that a later time or an earlier block may make valid. */
  drop(rejected: ReadonlyMap<string, Rejection>): void {
    // A rejected transaction uses up its share's turn. Otherwise a party could stay first in line with invalid ones.
    this.#space.shares.served(new Set(rejected.keys()))
    for (const [id, { code }] of rejected) if (!MAY_BECOME_VALID.has(code)) this.#remove(id)
  }

  async add(bytes: Uint8Array, from: string | undefined, isOurs: boolean): Promise<PoolOutcome> {
    const [outcome] = await this.addMany([{ bytes }], from, isOurs)
    assert(outcome !== undefined, 'each transaction has an outcome')
    return outcome
  }

  /** Offers encoded transactions, and returns the outcomes in order. The budget of the peer `from` pays for them; undefined: they are our own. */
  addMany(
    all: readonly OfferedTransaction[],
    from: string | undefined,
    isOurs: boolean,
  ): Promise<readonly PoolOutcome[]> {
    const outcomes = this.#offer(all, from, isOurs)
    const count = (offered: readonly PoolOutcome[]): void => {
      for (const { code } of offered) this.#dependencies.meter.offered(code)
    }
    // Runs separately, so that counting neither delays the caller nor hides a failure from it.
    outcomes.then(count, () => undefined)
    return outcomes
  }

  #offer(
    all: readonly OfferedTransaction[],
    from: string | undefined,
    isOurs: boolean,
  ): Promise<readonly PoolOutcome[]> {
    const isPaid = this.#rates.take(from, all.length)
    const arriving: Held[] = []
    // A loop, because V8 drops the optimised code of a callback at each full collection, and this one would contain all checks.
    const received: Received[] = []
    try {
      for (const offered of all) received.push(this.#receive(offered, from, isOurs, isPaid, arriving))
    } catch (error) {
      this.#leave(arriving, from)
      return Promise.reject(error)
    }
    // One promise for all that are verified together, because promises for each ballot would take longer than these steps.
    for (const { entries, done } of verifyEntries(arriving, from, this.#dependencies)) {
      const settled = done
        .then((results) => this.#settleAll(entries, results, from))
        .finally(() => this.#leave(entries, from))
      for (const one of entries) one.settled = settled
    }
    return outcomesOf(received)
  }

  /** Resolves when the verifier has space for many more ballots. Gossip waits for it before each batch. */
  room(): Promise<void> {
    return this.#dependencies.verifier.room()
  }

  /** Returns the outcome if it is clear at once. Otherwise returns the transaction that is being verified, which is added to `arriving` if it is new. */
  #receive(
    { bytes, accelerator }: OfferedTransaction,
    from: Sender,
    isOurs: boolean,
    isPaid: boolean,
    arriving: Held[],
  ): Received {
    const form = decodeSparing(bytes, this.#electionBy)
    if (!form.ok) return isPaid ? form.error : OVER_BUDGET
    const transaction = form.value
    // Check capacity before costly work, because under overload most transactions are refused and sent again.
    const hasRoom = isPaid && this.#space.mayArrive(transaction, bytes.length, from, isOurs)
    const minimumOf = hasRoom ? undefined : this.#space.shares.groupOf(transaction)
    if (minimumOf !== undefined) {
      const hasMinimum = this.#space.mayArriveOnMinimum(minimumOf, from)
      if (!isPaid && !(hasMinimum && this.#rates.takeMinimum(from, minimumOf))) return OVER_BUDGET
      if (!hasMinimum) {
        if (transaction.kind === 'ballot') this.#dependencies.meter.turnedAway(1)
        return BUSY
      }
    }
    const decoded = carried(transaction, bytes)
    const { id } = decoded
    const earlier = this.#held.get(id)
    if (isOurs && earlier !== undefined) this.#adopt(earlier)
    const known = earlier?.link === undefined ? this.#refused.get(id) : KNOWN
    if (known !== undefined) return known
    if (earlier !== undefined) return { repeats: earlier }
    const admission = this.#admission(decoded)
    if (admission.code !== 'accepted') return admission
    const slot = slotOf(transaction, this.#chain.state())
    // Names each field, because V8 is slow to add fields to a copy that `...` has made.
    const entry: PoolEntry = { transaction, bytes, hash: decoded.hash, id, isOurs, slot, accelerator }
    const sorted = this.#space.sorted(entry)
    if (sorted.isRepeat && !this.#space.mayWait(sorted)) return BUSY
    const crowded = this.#crowding(entry, admission)
    if (crowded !== undefined) return crowded
    const height = this.#chain.height()
    const one: Held = {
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
    this.#held.set(id, one)
    this.#space.arrivals.note(from, minimumOf, bytes.length, 1)
    arriving.push(one)
    return one
  }

  /** Gossip does not forward a message with an invalid part, so other nodes may lack a transaction that waits here. */
  #adopt(one: Held): void {
    if (one.isAdopted || one.entry.isOurs) return
    one.isAdopted = true
    if (one.link !== undefined) for (const listener of this.#adopters) listener(one.entry)
  }

  #admission(decoded: Decoded): PoolOutcome {
    return admissionOf(decoded, this.#chain.state(), this.#clock.now())
  }

  /** A block sorts its ballots by id and may refuse the last as too many. So it gets only a voter's oldest ballot. */
  #isDeferred(entry: PoolEntry): boolean {
    if (entry.isRepeat && this.#space.slots.of(entry.slot)[0] !== entry) return true
    return this.#early.has(entry.id) && this.#admission(entry) === EARLY
  }

  /** The answer to a transaction whose slot is full. The pool asks before the verification and after it. */
  #crowding(entry: PoolEntry, admission: PoolOutcome): PoolOutcome | undefined {
    const isFull = this.#space.slots.isFull(entry)
    if (admission !== EARLY) return isFull ? SLOT_FULL : undefined
    return isFull || !this.#mayBeEarly(entry) ? COME_LATER : undefined
  }

  #mayBeEarly({ transaction }: PoolEntry): boolean {
    return this.#early.countOf(this.#space.shares.groupOf(transaction)) < this.#space.limits.maxEarly
  }

  /** The answer to a valid transaction. Its slot and its share may have filled during the verification. */
  #placed(entry: PoolEntry, admission: PoolOutcome): PoolOutcome {
    if (!this.#space.mayWait(entry)) return BUSY
    return this.#crowding(entry, admission) ?? admission
  }

  #settleAll(entries: readonly Held[], results: readonly Verification[], from: string | undefined): void {
    const valid = entries.filter((_, i) => results[i]!.fault === undefined)
    if (areSparse(valid.map(({ entry }) => entry)))
      for (const one of valid) one.entry = detached(one.entry, this.#electionBy)
    for (const [i, one] of entries.entries()) one.outcome = this.#settle(one, results[i]!, from)
  }

  #settle(one: Held, { fault, accelerator, made }: Verification, from: string | undefined): PoolOutcome {
    const entry = this.#space.sorted(one.entry)
    if (fault !== undefined && isNeverValid(fault.code)) this.#refused.set(entry.id, fault)
    const hasMoved = this.#chain.height() !== one.height
    const admission = fault ?? (hasMoved ? this.#admission(entry) : one.admission)
    const outcome = admission.code === 'accepted' ? this.#placed(entry, admission) : admission
    if (outcome === EARLY) this.#early.add(entry, this.#space.shares)
    if (outcome.code === 'accepted')
      this.#take(one, accelerator === 'right' ? entry : { ...entry, accelerator: made })
    if (accelerator !== 'wrong') return outcome
    this.#rates.take(from, WRONG_ACCELERATOR_TRANSACTIONS)
    return { ...outcome, hasWrongAccelerator: true }
  }

  #leave(entries: readonly Held[], from: Sender): void {
    for (const one of entries) {
      one.isArriving = false
      this.#space.arrivals.note(from, one.minimumOf, one.entry.bytes.length, -1)
      if (one.link === undefined) this.#held.delete(one.entry.id)
    }
  }

  #take(one: Held, entry: PoolEntry): void {
    assert(one.link === undefined, 'a transaction waits once')
    one.entry = entry
    one.link = this.#space.add(entry)
    for (const listener of this.#listeners) listener(entry)
    if (one.isAdopted) for (const listener of this.#adopters) listener(entry)
  }

  /** Returns the entry if it waited. */
  #remove(id: string): PoolEntry | undefined {
    const one = this.#held.get(id)
    if (one?.link === undefined) return undefined
    this.#space.remove(one.link)
    one.link = undefined
    this.#early.delete(id)
    if (!one.isArriving) this.#held.delete(id)
    return one.entry
  }

  /** Checks a voter's waiting ballots again, because a final one may have been the last of this minute. */
  #checkAgain(voter: Slot): void {
    for (const entry of [...this.#space.slots.of(voter)]) {
      const admission = this.#admission(entry)
      this.#early.delete(entry.id)
      if (admission === EARLY && this.#mayBeEarly(entry)) this.#early.add(entry, this.#space.shares)
      else if (admission === EARLY || admission.code !== 'accepted') this.#remove(entry.id)
    }
  }

  /** Removes the transactions that the block made final or invalid, and defers ballots that it made early. */
  afterCommit(committed: Committed): void {
    const { transactions } = committed.block
    this.#space.shares.served(new Set(transactions.map(({ id }) => id)))
    const voters: Slot[] = []
    for (const { id, transaction } of transactions) {
      const slot = this.#remove(id)?.slot
      const voter = transaction.kind === 'ballot' ? (slot ?? slotOf(transaction, committed.state)) : undefined
      if (voter !== undefined) voters.push(voter)
    }
    const { slots } = this.#space
    slots.noteBlock(voters, committed.state.head.time)
    for (const voter of voters) if (slots.of(voter).length > 0) this.#checkAgain(voter)
    const takesBallots = (uuid: string): boolean => {
      const phase = electionRecord(committed.state, uuid)?.phase
      return phase === 'open' || phase === 'frozen'
    }
    for (const entry of this.#rechecks.due(this.#space.shares.doubtful(takesBallots)))
      if (entry.transaction.kind === 'ballot' || this.#admission(entry).code !== 'accepted')
        this.#remove(entry.id)
  }
}
