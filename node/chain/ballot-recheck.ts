/**
 * Verifies the ballot proofs that the node skipped while it was catching up. The node skips the proofs in
 * certified blocks, because more than f honest validators have already verified them (f is the number of
 * faulty validators that the network tolerates).
 *
 * The recheck runs in the background, starting at the lowest height. It saves its progress, so it continues
 * after a restart. An invalid proof stops the node, because it means that more than a third of the validators
 * are faulty.
 *
 * The recheck has the lowest priority. It runs only while the node has no certified blocks left to import,
 * and the verifier handles all other ballots first.
 */
import { assert } from '../../core/base/assert.ts'
import { batchesOf } from '../../core/base/collections.ts'
import { decodeBlock } from '../../core/ledger/blocks/block.ts'
import { isStub } from '../../core/ledger/blocks/cut-block.ts'
import { beleniosElection } from '../../core/ledger/state/state.ts'
import { decodeLazilyWithId, type FindBelenios } from '../../core/ledger/transactions/decoded.ts'
import type { ChainStore } from '../../storage/types.ts'
import { NodeError } from '../system/error.ts'
import type { CommonDependencies } from './chain.ts'
import { catchDamagedBlock } from './damaged-block.ts'
import { createInvalidBallotError } from './divergence.ts'
import { RECHECK_BALLOTS, RECHECK_BLOCKS, SYNC_PROGRESS_MS } from './limits.ts'
import type { StoredBlocks } from './stored-blocks.ts'
import { type BallotJob, type BallotVerifier, createBallotVerifyJob } from './verifier/verifier.ts'

export interface BallotRecheckDependencies extends Omit<CommonDependencies, 'transport'> {
  readonly store: Pick<ChainStore, 'height' | 'proofsVerifiedTo' | 'markProofsVerified'>
  readonly blocks: StoredBlocks
  readonly verifier: BallotVerifier
  /** Called each time the recheck reaches the last block. At that point all proofs are verified. */
  readonly onDone: () => void
}

export class BallotRecheck {
  readonly #dependencies: BallotRecheckDependencies
  readonly #stopped: Promise<'stopped'>
  readonly #stopping = new AbortController()
  #isAllowed = false
  #work: Promise<void> | undefined

  constructor(dependencies: BallotRecheckDependencies) {
    this.#dependencies = dependencies
    this.#stopped = new Promise((resolve) => {
      this.#stopping.signal.addEventListener('abort', () => resolve('stopped'))
    })
  }

  setMayAct(isAllowed: boolean): void {
    this.#isAllowed = isAllowed
    this.startIfBlocksUnverified()
  }

  /**
   * Stops the recheck and waits for the work in progress. Ballots that were verified after the last save are
   * verified again after a restart.
   */
  async stop(): Promise<void> {
    this.#stopping.abort()
    await this.#work
  }

  /**
   * Starts the recheck if a block is not marked as verified. Call this method after each commit: even a fully
   * verified block can lack the mark, if it was stored while the recheck was saving its progress.
   */
  startIfBlocksUnverified(): void {
    if (this.#work !== undefined || !this.#mayWork() || !this.#hasUnverifiedBlocks()) return

    this.#work = this.#verifyRemainingBlocks()
      .catch((error: unknown) => {
        if (this.#stopping.signal.aborted) return
        this.#stopping.abort()
        this.#dependencies.onFailure(error)
      })
      .finally(() => {
        this.#work = undefined
        this.startIfBlocksUnverified()
      })
  }

  #mayWork(): boolean {
    return this.#isAllowed && !this.#stopping.signal.aborted
  }

  #hasUnverifiedBlocks(): boolean {
    const { store } = this.#dependencies
    return store.proofsVerifiedTo() < store.height()
  }

  async #verifyRemainingBlocks(): Promise<void> {
    const { clock, store, logger, onDone } = this.#dependencies
    logger.info('verifying proofs', { from: store.proofsVerifiedTo() + 1, to: store.height() })

    let loggedAt = clock.monotonic()
    let height = store.proofsVerifiedTo()
    while (this.#mayWork() && height < store.height()) {
      const verifiedCount = await this.#verifyBallotsOfBlock(height + 1)
      if (verifiedCount === undefined) return
      height++

      const isWorthSaving = verifiedCount > 0 || height - store.proofsVerifiedTo() >= RECHECK_BLOCKS
      if (isWorthSaving || height === store.height()) await store.markProofsVerified(height)

      if (clock.monotonic() - loggedAt >= SYNC_PROGRESS_MS) {
        loggedAt = clock.monotonic()
        logger.info('verifying proofs', { from: height + 1, to: store.height() })
      }
      await clock.pause()
      // A state sync moves the mark past its gap. No wait may lie between this and the next read.
      height = Math.max(height, store.proofsVerifiedTo())
    }

    if (this.#hasUnverifiedBlocks()) return
    logger.info('proofs verified', { height })
    onDone()
  }

  /**
   * Verifies the unverified ballots of a block and returns how many there were. Returns undefined if the node
   * is stopping.
   */
  async #verifyBallotsOfBlock(height: number): Promise<number | undefined> {
    const { blocks, verifier } = this.#dependencies
    const { signal } = this.#stopping
    let stored = await catchDamagedBlock(blocks.loadBlock(height))
    while (stored === undefined) {
      await blocks.waitForBlockRefetch(height, signal)
      if (signal.aborted) return undefined
      stored = await catchDamagedBlock(blocks.loadBlock(height))
    }

    const jobs = this.#createVerificationJobs(height, stored.block)
    if (jobs === undefined)
      throw new NodeError('storage-damaged', `the stored block of height ${height} cannot be read`)

    for (const batch of batchesOf(jobs, RECHECK_BALLOTS)) {
      const outcomes = await Promise.race([verifier.verify(batch, 'background'), this.#stopped])
      if (outcomes === 'stopped' || outcomes === 'busy') return undefined
      for (const [index, { verdict }] of outcomes.entries()) {
        const job = batch[index]
        assert(job !== undefined, 'an outcome is that of a job')
        if (!verdict.ok) throw createInvalidBallotError(height, job.id, verdict.error.code)
      }
    }
    return jobs.length
  }

  /**
   * Returns a verification job for each unverified ballot of a block; undefined if the block is unreadable.
   */
  #createVerificationJobs(height: number, bytes: Uint8Array): readonly BallotJob[] | undefined {
    const { chain } = this.#dependencies
    const block = decodeBlock(bytes)
    if (!block.ok) return undefined

    const jobs: BallotJob[] = []
    // An election's keys and rules are fixed when it opens, so the current state gives the same result as the
    // state at the block's height.
    const findElection: FindBelenios = (uuid) => beleniosElection(chain.state(), uuid)
    for (const encoded of block.value.transactions) {
      if (isStub(encoded)) continue
      const decoded = decodeLazilyWithId(encoded, findElection)
      if (!decoded.ok) return undefined
      const { transaction, id } = decoded.value
      if (transaction.kind !== 'ballot' || chain.isTransactionVerified(id)) continue

      const job = createBallotVerifyJob(chain.state(), decoded.value)
      if (job === undefined) throw createInvalidBallotError(height, id, 'unknown-election')
      jobs.push(job)
    }
    return jobs
  }
}
