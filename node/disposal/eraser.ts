/**
 * Erases in the background what the chain has disposed of or removed: from the store (`storage/erasure.ts`), the
 * WAL, the caches, and old copies in the home. Only then it adds the subjects to the store's note. So after a
 * crash, or a restore from an older backup, it simply finds them due again.
 *
 * It cannot be undone, so the node's own clock must agree with the chain's time. The trustee's records stay: they
 * guard against a second decryption, and strangers may have kept the ballots.
 */

import { toHex } from '../../core/base/bytes.ts'
import { reasonOf } from '../../core/base/text.ts'
import { hasErrorCode } from '../../core/base/unknown.ts'
import { decodeBlock, encodeBlock } from '../../core/ledger/blocks/block.ts'
import { isStub } from '../../core/ledger/blocks/cut-block.ts'
import { countDisposals, iteratePieceUses } from '../../core/ledger/disposal/subjects.ts'
import { buildListRanges } from '../../core/ledger/state/image.ts'
import type { State } from '../../core/ledger/state/state.ts'
import type { RewritableChainStore } from '../../storage/chain-store.ts'
import { loadErasedSubjects, noteErasedSubjects } from '../../storage/erased-subjects.ts'
import { type Erasure, eraseFromStore } from '../../storage/erasure.ts'
import type { Database, WriteAheadLog } from '../../storage/types.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import { catchDamagedBlock } from '../chain/damaged-block.ts'
import { cutDisposed, type Erasable, listErasables } from '../chain/disposed.ts'
import type { StoredBlocks } from '../chain/stored-blocks.ts'
import { sleep } from '../system/time/clock.ts'
import type { RemoveLeftovers } from './leftovers.ts'
import * as limits from './limits.ts'

export interface EraserDependencies extends Omit<CommonDependencies, 'transport'> {
  readonly store: Pick<RewritableChainStore, 'rewrite' | 'height' | 'staging'>
  readonly database: Database
  readonly blocks: StoredBlocks
  readonly ballots: { forget(): void }
  readonly wal: WriteAheadLog
  readonly removeLeftovers?: RemoveLeftovers | undefined
}

export class Eraser {
  readonly #dependencies: EraserDependencies
  readonly #stopping = new AbortController()
  #running: Promise<void> | undefined
  /** Ends the wait for more to erase. */
  #wake = new AbortController()
  /** The `countDisposals` of the last state that is erased. */
  #erasedCount = 0
  #restedAt = 0

  constructor(dependencies: EraserDependencies) {
    this.#dependencies = dependencies
  }

  /** Call it at the start, and whenever the state has changed. */
  wakeIfDue(): void {
    if (!this.#isDue()) return
    this.#running ??= this.#run().catch(this.#dependencies.onFailure)
    this.#wake.abort()
  }

  /** Waits for the running step. The next start goes on. */
  async stop(): Promise<void> {
    this.#stopping.abort()
    await this.#running
  }

  #isDue(): boolean {
    return countDisposals(this.#dependencies.chain.state()) > this.#erasedCount
  }

  async #run(): Promise<void> {
    const { chain, clock, logger } = this.#dependencies
    const { signal } = this.#stopping
    for (let waitMs = limits.FIRST_ERASURE_WAIT_MS; ;) {
      if (this.#isDue()) {
        await sleep(clock, waitMs, signal)
        waitMs = Math.min(2 * waitMs, limits.MAX_ERASURE_WAIT_MS)
      } else {
        this.#wake = new AbortController()
        await sleep(clock, limits.MAX_ERASURE_WAIT_MS, signal, this.#wake.signal)
        if (this.#isDue()) continue
        waitMs = limits.FIRST_ERASURE_WAIT_MS
      }
      if (signal.aborted) return

      const state = chain.state()
      try {
        if (await this.#erase(state)) this.#erasedCount = countDisposals(state)
      } catch (error) {
        if (!hasErrorCode(error, 'full', 'damaged')) throw error
        logger.error('disposed records are not erased yet: the node will try again', {
          reason: reasonOf(error),
        })
      }
    }
  }

  /** Returns whether all that this state has disposed of is erased. */
  async #erase(state: State): Promise<boolean> {
    const { database, store, wal, chain, blocks, ballots, clock, logger } = this.#dependencies
    const erased = await loadErasedSubjects(database)
    const due = listErasables(state).filter(({ subject }) => !erased.has(toHex(subject)))
    const aheadMs = state.head.time - clock.now()
    if (due.length > 0 && aheadMs > limits.MAX_CHAIN_LEAD_MS) {
      logger.warn("disposed records are not erased yet: the chain's time is ahead of this clock", { aheadMs })
      return false
    }

    // Another user may own such a copy, which is no reason to stop the node.
    await this.#dependencies
      .removeLeftovers?.()
      .catch((error: unknown) =>
        logger.warn('an old copy may hold disposed records: delete it yourself', { reason: reasonOf(error) }),
      )
    if (due.length === 0) return true
    // An unfinished state sync may hold lists of an earlier state.
    await store.staging.clear()

    const elections = due.filter(({ index }) => index !== undefined)
    const counts = { elections: elections.length, files: due.length - elections.length }
    logger.info('erasing disposed records', counts)
    for (const { uuid } of elections) chain.forgetLists(uuid)
    const isErased = await this.#eraseFromStore(state, due)
    blocks.forget()
    ballots.forget()
    if (!isErased) return false

    await wal.dropHistory()
    await noteErasedSubjects(
      database,
      due.map(({ subject }) => subject),
    )
    logger.info('disposed records are erased', counts)
    return true
  }

  /** Returns false if the node stops, or blocks are damaged. */
  async #eraseFromStore(state: State, due: readonly Erasable[]): Promise<boolean> {
    const { store, blocks, clock, logger } = this.#dependencies
    const { signal } = this.#stopping
    const steps = eraseFromStore(store, {
      cut: (bytes) => cutEncodedBlock(state, bytes),
      loadVerified: (height) => catchDamagedBlock(blocks.loadBlock(height)),
      stateRanges: due.flatMap(({ index }) => (index === undefined ? [] : buildListRanges(index))),
    })

    // Cutting the first piece of a file would otherwise decode all these records at once.
    for (const _ of iteratePieceUses(state)) await this.#restIfDue()

    let loggedAt = clock.monotonic()
    let next = await steps.next()
    for (; !next.done; next = await (signal.aborted ? steps.return([]) : steps.next())) {
      await (next.value.step === 'candidate'
        ? sleep(clock, limits.CANDIDATE_WAIT_MS, signal)
        : this.#restIfDue())
      if (clock.monotonic() - loggedAt < limits.ERASURE_PROGRESS_MS) continue
      logger.info('still erasing disposed records', next.value)
      loggedAt = clock.monotonic()
    }

    const [height] = next.value
    if (height !== undefined)
      logger.error('disposed records are not erased yet: damaged blocks must be fetched again first', {
        height,
      })
    return height === undefined && !signal.aborted
  }

  async #restIfDue(): Promise<void> {
    const { clock } = this.#dependencies
    if (clock.monotonic() - this.#restedAt < limits.ERASURE_SLICE_MS) return
    await sleep(clock, limits.ERASURE_SLICE_MS, this.#stopping.signal)
    this.#restedAt = clock.monotonic()
  }
}

function cutEncodedBlock(state: State, bytes: Uint8Array): ReturnType<Erasure['cut']> {
  const decoded = decodeBlock(bytes)
  if (!decoded.ok) return undefined
  const cut = cutDisposed(state, decoded.value)
  return {
    block: cut === decoded.value ? undefined : encodeBlock(cut),
    areErased: cut.transactions.map(isStub),
  }
}
