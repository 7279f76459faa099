/**
 * The chain of finalised blocks. It holds the state after the last block (the head), executes each new block
 * once, and stores each block durably before it becomes the head. A commit is never undone, because every
 * committed block has a quorum's certificate.
 */

import { encodeCertificate } from '../../consensus/certificate.ts'
import type { Certificate } from '../../consensus/types.ts'
import { assert } from '../../core/base/assert.ts'
import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { sumOf } from '../../core/base/collections.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import { memoize } from '../../core/base/memoize.ts'
import { Mutex } from '../../core/base/mutex.ts'
import { ok, type Result, refuse } from '../../core/base/result.ts'
import type { AnyBallot } from '../../core/election/question-types.ts'
import { checkHeader, decodeBlock } from '../../core/ledger/blocks/block.ts'
import { buildWholeBlock } from '../../core/ledger/blocks/build.ts'
import { checkArrangement } from '../../core/ledger/blocks/capacity.ts'
import { subjectsOf } from '../../core/ledger/blocks/election-index.ts'
import { type Execution, executeWholeBlock, neededBallots } from '../../core/ledger/blocks/execute.ts'
import { transactionsRoot } from '../../core/ledger/blocks/transactions-root.ts'
import type { WholeBlock } from '../../core/ledger/blocks/whole-block.ts'
import { isElectionDisposed } from '../../core/ledger/disposal/subjects.ts'
import { loadLiveState } from '../../core/ledger/loading/load.ts'
import type { Release } from '../../core/ledger/protocol-version.ts'
import type { ElectionState } from '../../core/ledger/state/election-state.ts'
import {
  areElectionListsEvicted,
  evictEndedElectionLists,
  withElectionListsRestored,
} from '../../core/ledger/state/eviction.ts'
import { findElectionEntry, type State, stateRoot } from '../../core/ledger/state/state.ts'
import { type Decoded, listWrappedBallotIds } from '../../core/ledger/transactions/decoded.ts'
import type { Rejection } from '../../core/ledger/transactions/transaction.ts'
import type { Block, BlockHeader, BlockRejection, Change, Genesis } from '../../core/ledger/types.ts'
import type { Transport } from '../../network/types.ts'
import type { ChainStore, FinalisedHeight } from '../../storage/types.ts'
import { NodeError } from '../system/error.ts'
import type { Logger } from '../system/log/logger.ts'
import type { Clock } from '../system/time/clock.ts'
import type { BallotArchive } from './ballot-archive.ts'
import { catchDamagedBlock, DamagedBlockError } from './damaged-block.ts'
import { createCheckpointConflictError, createForkError } from './divergence.ts'
import { type FetchTransactions, loadBallots } from './fetching-archive.ts'
import { markHistory } from './history.ts'
import { installFetchedState } from './install-state.ts'
import { MAX_EXECUTED_BLOCKS, MAX_VERIFIED_IDS } from './limits.ts'
import { ListLoader, type ListLoaderDependencies } from './list-loader.ts'
import { requireSupportedProtocol } from './protocol-upgrade.ts'
import type { StartCacheFile } from './start-cache-file.ts'
import { type BallotVerifier, createBallotVerifyJob } from './verifier/verifier.ts'

/** A block and the result of executing it on top of its parent. */
export interface ExecutedBlock extends WholeBlock {
  readonly execution: Execution
  /** Whether some ballots' proofs were skipped because the block is certified. They are verified later. */
  readonly areProofsDeferred: boolean
}

/** An executed block and its verified certificate. */
export interface FinalBlock {
  readonly block: ExecutedBlock
  readonly certificate: Certificate
}

/**
 * How this node checks the proofs of a block's ballots.
 * - `verification`: it verifies them now.
 * - `certificate`: it verifies them later. Until then it trusts the block's certificate, which more than f
 *   honest validators have signed (f is the number of faulty validators that the network tolerates).
 */
export type ProofsBy = 'verification' | 'certificate'

/**
 * The header and certificate of the last finalised block. The proofs in this node's answers to clients lead
 * to this header.
 */
export interface CertifiedHeader {
  readonly header: BlockHeader
  /** The encoded certificate. */
  readonly certificate: Uint8Array
}

/** A state and the header that certifies it. */
export interface ChainSnapshot {
  state(): State
  head(): CertifiedHeader | undefined
}

export interface CommittedBlock {
  readonly height: number
  readonly block: ExecutedBlock
  readonly certificate: Uint8Array
  readonly round: number
  readonly state: State
  /** Set if the chain has jumped to this block (`Chain.installState`). `block` then lists no transactions. */
  readonly isInstalled?: true
}

/** What a checkpoint demands of the chain (`./checkpoint-updater.ts`). */
export interface CheckpointPin {
  /** The height of the checkpoint's last block. */
  readonly height: number
  fits(block: Pick<WholeBlock, 'header' | 'id'>): boolean
}

export interface ChainDependencies extends Omit<ListLoaderDependencies, 'isDisposed'> {
  readonly pin?: CheckpointPin | undefined
  readonly startCache?: StartCacheFile | undefined
  readonly store: ChainStore
  readonly verifier: BallotVerifier
  readonly ballots: BallotArchive
  /** Waits for a damaged block to be fetched again, and returns whether it was (`stored-blocks.ts`). */
  readonly awaitMend?: (height: number) => Promise<boolean>
  /** Fetches the ballots that a block needs from a gap. */
  readonly fetchLacking?: FetchTransactions
  readonly clock: Clock
}

/** The dependencies that most components of a node need. */
export interface CommonDependencies {
  readonly clock: Clock
  readonly chain: Chain
  readonly transport: Transport
  readonly logger: Logger
  /** Called with a fatal error. The function must stop the node. */
  readonly onFailure: (error: unknown) => void
}

interface ExecutionInputs {
  readonly isVerified: (id: string) => boolean
  readonly ballots: ReadonlyMap<string, AnyBallot>
}

/** Returns the same object until the next block, because answers cache their proofs by state. */
const attachLists = memoize((state: State) =>
  memoize((lists: ElectionState) => withElectionListsRestored(state, lists)),
)

/** The chain of one node. Commits run one after the other. Executions may overlap. */
export class Chain {
  readonly #dependencies: ChainDependencies
  readonly #verified = new LruMap<true>(MAX_VERIFIED_IDS)
  readonly #executed = new LruMap<ExecutedBlock>(MAX_EXECUTED_BLOCKS)
  readonly #listeners: ((committed: CommittedBlock) => void)[] = []
  #isVerifiedElsewhere: (id: string) => boolean = () => false
  readonly #lists: ListLoader
  #state: State
  #head: CertifiedHeader | undefined
  #committedAt: number
  readonly #commits = new Mutex()
  #isStopped = false

  private constructor(state: State, head: CertifiedHeader | undefined, dependencies: ChainDependencies) {
    this.#state = state
    this.#head = head
    this.#dependencies = dependencies
    this.#lists = new ListLoader({
      ...dependencies,
      isDisposed: (uuid) => isElectionDisposed(this.#state, uuid),
    })
    this.#committedAt = dependencies.clock.monotonic()
  }

  /**
   * Loads the stored state. Rejects with `storage-damaged` if the state is invalid, or with `upgrade-needed`
   * if this release does not know the protocol version of the next block.
   */
  static async open(
    options: { readonly genesis: Genesis; readonly networkId: Uint8Array; readonly release?: Release },
    dependencies: ChainDependencies,
  ): Promise<Chain> {
    const { store, startCache } = dependencies
    const { genesis, networkId, release } = options

    const cache = await startCache?.load()
    const state = await loadLiveState(
      genesis,
      networkId,
      (range) => store.stateEntries(range),
      release,
      cache,
    )
    if (!state.ok) throw new NodeError('storage-damaged', `the stored state: ${state.error.detail}`)
    const height = store.height()
    if (state.value.head.height !== height) {
      throw new NodeError('storage-damaged', `the stored state is not that of height ${height}`)
    }
    if (height === 0) return new Chain(state.value, undefined, dependencies)

    const stored = await store.loadBlock(height)
    const block = stored === undefined ? undefined : decodeBlock(stored.block)
    if (stored === undefined || !block?.ok) {
      throw new NodeError('storage-damaged', `the stored block of height ${height} cannot be read`)
    }
    if (!equalBytes(block.value.header.stateRoot, stateRoot(state.value))) {
      throw new NodeError('storage-damaged', `the stored state does not have the root of block ${height}`)
    }

    requireSupportedProtocol(state.value)
    await startCache?.update(state.value)
    const head = { header: block.value.header, certificate: stored.certificate }
    return new Chain(state.value, head, dependencies)
  }

  /** Returns the state after the last block. It lacks the lists of ended elections; see {@link loadStateWithElection}. */
  state(): State {
    return this.#state
  }

  /**
   * Returns the latest state with the lists of this election, which are loaded if it has ended. `host` is the
   * client that asks. Rejects with a `NetworkError` if the node is too busy to load them, or they are
   * damaged.
   */
  async loadStateWithElection(uuid: string, host = ''): Promise<ChainSnapshot> {
    const lists = areElectionListsEvicted(this.#state, uuid)
      ? await this.#lists.loadEvictedElection(this.#state, uuid, host)
      : undefined
    const [state, head] = [lists ? attachLists(this.#state)(lists) : this.#state, this.#head]
    return { state: () => state, head: () => head }
  }

  /** Shares the lists of a snapshot with later ones, until the returned function is called. */
  pinElectionInCache(uuid: string): () => void {
    return this.#lists.cache.pin(uuid)
  }

  /** Drops the lists of a disposed election from memory. Call it before they are erased from the store. */
  forgetLists(uuid: string): void {
    this.#lists.forget(uuid)
  }

  height(): number {
    return this.#state.head.height
  }

  /**
   * Whether the chain has not reached its checkpoint. Until then, former validators may have signed its
   * blocks.
   */
  isBelowCheckpoint(): boolean {
    return this.height() < (this.#dependencies.pin?.height ?? 0)
  }

  /** Returns undefined before the first block, and while the last block is damaged. */
  head(): CertifiedHeader | undefined {
    return this.#head
  }

  /** Withholds the last block's header and certificate because they are damaged, or sets the sound ones. */
  setCertifiedHeader(head: CertifiedHeader | undefined): void {
    this.#head = head
  }

  /** Returns the time, on the monotonic clock, at which the last block was committed or loaded. */
  lastCommittedAt(): number {
    return this.#committedAt
  }

  onCommit(listener: (committed: CommittedBlock) => void): void {
    this.#listeners.push(listener)
  }

  /**
   * Remembers that a transaction's signature and proofs are valid, so that executing a block does not verify
   * them again.
   */
  markTransactionVerified(id: string): void {
    this.#verified.set(id, true)
  }

  /**
   * Registers a second way to check whether a transaction is already verified. The transaction mempool passes
   * its own look-up function, because copying all its verified ids into the chain's cache would cost time.
   */
  setVerifiedLookup(isVerified: (id: string) => boolean): void {
    this.#isVerifiedElsewhere = isVerified
  }

  isTransactionVerified(id: string): boolean {
    return this.#isVerifiedElsewhere(id) || this.#verified.has(id)
  }

  /**
   * Whether a final block contains this transaction. The index stores just 8 bytes of each id, so a false
   * match is possible. Only the transaction mempool may rely on the answer. Undefined if a gap may have it.
   */
  async isTransactionFinal(id: Uint8Array): Promise<boolean | undefined> {
    const { store } = this.#dependencies
    const hasGap = store.missingHistory().gaps.length > 0
    if ((await store.findTransactionLocations(id)).length > 0) return true
    return hasGap ? undefined : false
  }

  /**
   * Builds the next block from the candidate transactions. Also returns the candidates that the ledger
   * rejected, with the reasons. A candidate that needs a damaged or lacking ballot is left for a later block.
   */
  async buildBlock(
    candidates: readonly Decoded[],
    time: number,
  ): Promise<{ readonly block: ExecutedBlock; readonly rejected: ReadonlyMap<string, Rejection> }> {
    const state = this.#state
    requireSupportedProtocol(state)

    const { usable, inputs } = await this.#loadInputsSkippingDamaged(state, candidates)
    const built = buildWholeBlock(state, usable, time, inputs)

    const block = this.#cacheExecutedBlock({
      ...built.block,
      execution: built.execution,
      areProofsDeferred: false,
    })
    return {
      block,
      rejected: new Map(built.rejected.map(({ id, rejection }) => [toHex(id), rejection] as const)),
    }
  }

  /** Returns the cached execution of a block, if that block directly follows the last final block. */
  findExecutedBlock(id: string): ExecutedBlock | undefined {
    const block = this.#executed.get(id)
    return block?.header.height === this.height() + 1 ? block : undefined
  }

  /**
   * Executes a block on top of the last final block. Checks the cheap rules first, then the ballots' proofs,
   * then all rules of the ledger. Does not compare the block's time with our clock.
   *
   * If `proofsBy` is `certificate`, proofs that are not verified yet are left for later. In that case the
   * block is not cached as valid, and the caller must not use the result for anything but a commit.
   *
   * Rejects with a `LackingHistoryError` if the block needs a ballot in a gap, and no peer sends it now.
   */
  async executeBlock(
    block: WholeBlock,
    proofsBy: ProofsBy = 'verification',
  ): Promise<Result<ExecutedBlock, BlockRejection>> {
    const cached = this.findExecutedBlock(block.id)
    if (cached !== undefined) return ok(cached)

    const state = this.#state
    requireSupportedProtocol(state)

    // Check the header and the number, size and order of the transactions first, so that no time is spent on
    // verifying and loading the ballots of an invalid block. The ledger repeats these checks.
    const header = checkHeader(state, block.header)
    if (!header.ok) return header
    const arranged = checkArrangement(state, block.transactions)
    if (!arranged.ok) return arranged

    const unverified = block.transactions.filter(
      ({ transaction, id }) => transaction.kind === 'ballot' && !this.isTransactionVerified(id),
    )
    const deferred = new Set(proofsBy === 'certificate' ? unverified.map(({ id }) => id) : [])
    const proofs = proofsBy === 'certificate' ? ok(undefined) : await this.#verifyBallots(state, unverified)
    if (!proofs.ok) return proofs

    const inputs = await this.#loadInputsAwaitingRefetch(state, block.transactions, deferred)
    const execution = executeWholeBlock(state, block, inputs)
    if (!execution.ok) return execution

    const areProofsDeferred = deferred.size > 0
    const executed = { ...block, execution: execution.value, areProofsDeferred }
    return ok(areProofsDeferred ? executed : this.#cacheExecutedBlock(executed))
  }

  /**
   * Returns the height up to which this node has verified all ballots' proofs. Higher blocks may have ballots
   * that were accepted only because the block is certified. It covers only {@link hasExecutedElection}.
   */
  proofsVerifiedTo(): number {
    return this.#dependencies.store.proofsVerifiedTo()
  }

  /**
   * Stores a proposed block as the candidate of its height (`ChainStore.saveCandidate`), and returns whether it did.
   * A candidate takes its space for ever. So at least half of it must be distinct ballots of our mempool, for
   * which the chain needs room anyway.
   */
  async saveCandidate({ header, transactions, bytes }: WholeBlock): Promise<boolean> {
    const waitingBytes = sumOf(transactions, ({ id, bytes }) =>
      this.#isVerifiedElsewhere(id) ? bytes.length : 0,
    )
    if (2 * waitingBytes < bytes.length || !checkArrangement(this.#state, transactions).ok) return false

    return this.#commits.runExclusive(
      async () =>
        !this.#isStopped &&
        header.height === this.height() + 1 &&
        this.#dependencies.store.saveCandidate(bytes),
    )
  }

  /** Returns the encoded candidate of the next height, if it has one. */
  candidate(): Uint8Array | undefined {
    return this.#dependencies.store.candidate()
  }

  /**
   * Commits a block whose certificate the caller has verified. Returns false if the block is committed
   * already. Fails with `fork` if the last final block is a different block of the same height.
   */
  commit(block: ExecutedBlock, certificate: Certificate): Promise<boolean> {
    return this.commitAll([{ block, certificate }])
  }

  /** Like `commit`, for consecutive blocks. Stores all in one write, then makes each the head in turn. */
  commitAll(blocks: readonly FinalBlock[]): Promise<boolean> {
    return this.#commits.runExclusive(() => this.#storeAndAdvance(blocks))
  }

  /**
   * Jumps to a later block without executing it. The caller has verified the block, and loaded its state from
   * `image`. Returns false if the chain has reached that height meanwhile.
   */
  installState(
    state: State,
    image: readonly Change[],
    head: Pick<WholeBlock, 'header' | 'id' | 'bytes'> & { readonly certificate: Certificate },
  ): Promise<boolean> {
    const { header, id, bytes } = head
    assert(toHex(state.head.id) === id, 'a state is installed under its own block')
    assert(equalBytes(stateRoot(state), header.stateRoot), 'an installed state has the certified root')

    return this.#commits.runExclusive(async () => {
      const { height } = header
      if (this.#isStopped || height <= this.height()) return false

      const certificate = encodeCertificate(head.certificate)
      await installFetchedState(this.#dependencies.store, this.#state, {
        state,
        image,
        head: { block: bytes, certificate },
      })
      const block = {
        header,
        id,
        bytes,
        transactions: [],
        execution: { state, changes: [] },
        areProofsDeferred: false,
      }
      this.#advanceHead({
        height,
        block,
        certificate,
        round: head.certificate.round,
        state,
        isInstalled: true,
      })
      return true
    })
  }

  /** Returns the height of the last installed state, or 0 if this node has executed every block. */
  installedHeight(): number {
    return this.#dependencies.store.installed().height
  }

  /** Whether this node has executed all blocks of an election. False for one that came with an installed state. */
  hasExecutedElection(uuid: string): boolean {
    const entry = findElectionEntry(this.#state, uuid)
    return entry !== undefined && entry.index >= this.#dependencies.store.installed().elections
  }

  /** Waits for the running commit to end, and refuses further commits. */
  async stop(): Promise<void> {
    this.#isStopped = true
    this.#lists.stop()
    await this.#commits.waitForUnlock()
    await this.#dependencies.startCache?.update(this.#state)
  }

  async #storeAndAdvance(blocks: readonly FinalBlock[]): Promise<boolean> {
    if (this.#isStopped) return false

    const added: CommittedBlock[] = []
    let { head } = this.#state
    for (const { block, certificate } of blocks) {
      assert(certificate.blockId === block.id, 'a block is committed under its own certificate')
      const { height, parent } = block.header
      if (height === head.height && toHex(head.id) !== block.id) throw createForkError(height)
      if (height <= head.height) continue

      assert(height === head.height + 1, 'blocks are committed in order')
      assert(equalBytes(parent, head.id), 'a committed block extends the head')
      if (this.#dependencies.pin?.fits(block) === false) throw createCheckpointConflictError(height)

      const { state } = block.execution
      added.push({
        height,
        block,
        certificate: encodeCertificate(certificate),
        round: certificate.round,
        state,
      })
      head = state.head
    }
    if (added.length === 0) return false

    await this.#dependencies.store.append(...added.map(toStorableBlock))
    for (const committed of added) this.#advanceHead(committed)
    return true
  }

  /** Makes a stored block the head, and tells the listeners. */
  #advanceHead(stored: CommittedBlock): void {
    const { height, block, certificate } = stored
    const { state, evicted } = evictEndedElectionLists(this.#state, stored.state)
    const committed = { ...stored, state }

    this.#state = state
    for (const lists of evicted) this.#lists.cache.add(lists)
    this.#lists.cache.dropIdle()
    assert(this.#state.head.height === height, 'the state follows the chain')
    this.#head = { header: block.header, certificate }
    this.#committedAt = this.#dependencies.clock.monotonic()
    this.#executed.clear()

    // Forget that these transactions are verified, because no later block can contain them. But keep the ids
    // while `ballot-recheck.ts` has blocks left to verify, so that it does not verify these ballots again.
    const areProofsVerified = this.proofsVerifiedTo() >= height
    for (const { id } of block.transactions)
      if (areProofsVerified) this.#verified.delete(id)
      else if (this.isTransactionVerified(id)) this.markTransactionVerified(id)

    for (const listener of this.#listeners) listener(committed)
  }

  #cacheExecutedBlock(executed: ExecutedBlock): ExecutedBlock {
    this.#executed.set(executed.id, executed)
    return executed
  }

  /**
   * Verifies the proofs of ballots. Skips ballots of unknown elections, because the ledger will refuse them
   * anyway.
   */
  async #verifyBallots(state: State, ballots: readonly Decoded[]): Promise<Result<void, BlockRejection>> {
    const jobs = ballots.flatMap(
      (decoded) => createBallotVerifyJob(state, decoded, decoded.accelerator) ?? [],
    )

    const outcomes = await this.#dependencies.verifier.verify(jobs, 'urgent')
    if (outcomes === 'busy') return refuse('rejected-transaction', 'the node is stopping')

    for (const [index, { verdict }] of outcomes.entries()) {
      const id = jobs[index]?.id
      assert(id !== undefined, 'an outcome is that of a job')
      if (!verdict.ok) return refuse('rejected-transaction', `ballot ${id}: ${verdict.error.code}`)
      this.markTransactionVerified(id)
    }
    return ok(undefined)
  }

  /** Loads the inputs of all candidates, apart from those that need a ballot which cannot be read. */
  async #loadInputsSkippingDamaged(
    state: State,
    candidates: readonly Decoded[],
  ): Promise<{ readonly usable: readonly Decoded[]; readonly inputs: ExecutionInputs }> {
    const inputs = await catchDamagedBlock(this.#loadExecutionInputs(state, candidates))
    if (inputs !== undefined) return { usable: candidates, inputs }

    const { ballots } = this.#dependencies
    const usable: Decoded[] = []
    for (const candidate of candidates)
      if (await catchDamagedBlock(loadBallots(neededBallots(state, [candidate.transaction]), ballots)))
        usable.push(candidate)
    return this.#loadInputsSkippingDamaged(state, usable)
  }

  /** Loads the inputs of a block. Rejects with `storage-damaged` if no peer mends a block that it needs. */
  async #loadInputsAwaitingRefetch(
    state: State,
    transactions: readonly Decoded[],
    deferred: ReadonlySet<string>,
  ): Promise<ExecutionInputs> {
    for (;;) {
      try {
        return await this.#loadExecutionInputs(state, transactions, deferred)
      } catch (error) {
        if (!(error instanceof DamagedBlockError)) throw error
        if (await this.#dependencies.awaitMend?.(error.height)) continue
        const what = `block ${error.height} is damaged, no peer has sent it, and the next block needs it`
        throw new NodeError('storage-damaged', what)
      }
    }
  }

  async #loadExecutionInputs(
    state: State,
    transactions: readonly Decoded[],
    deferred: ReadonlySet<string> = new Set(),
  ): Promise<ExecutionInputs> {
    const { ballots: archive, fetchLacking } = this.#dependencies
    const bodies = transactions.map(({ transaction }) => transaction)
    const ballots = await loadBallots(neededBallots(state, bodies), archive, fetchLacking)
    return { isVerified: (id) => this.isTransactionVerified(id) || deferred.has(id), ballots }
  }
}

function toStorableBlock({ height, block, certificate }: CommittedBlock): FinalisedHeight {
  return {
    height,
    block: block.bytes,
    certificate,
    transactionIds: block.transactions.map(({ hash }) => hash),
    otherIds: listWrappedBallotIds(block.transactions),
    subjects: subjectsOf(block.transactions.map(({ transaction }) => transaction)),
    changes: block.execution.changes.map(markHistory),
    areProofsDeferred: block.areProofsDeferred,
  }
}

/**
 * Whether a block's transactions match the `transactionsRoot` in its header. If so, the block's id determines
 * its bytes.
 */
export function matchesTransactionsRoot(block: Block): boolean {
  return equalBytes(block.header.transactionsRoot, transactionsRoot(block.transactions))
}
