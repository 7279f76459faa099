/**
 * Verifies the work of large counts on a worker thread (`core/ledger/mixing/review.ts`). A validator then
 * signs its finding. Any node publishes the pieces of the votes once a quorum has named them.
 *
 * The node verifies an election's work in the order of the board, even if a quorum has accepted it already.
 * It stops if it finds another outcome for accepted work. Its trustee gets only ciphertexts that it has
 * verified. Progress is kept in memory, so after a restart the node begins each unfinished count again.
 *
 * One job runs at a time, to limit the memory. Unfinished counts go first, and take turns.
 *
 * Remaining risks (docs/security/risks.md):
 * - A quorum can certify a false result of a large count, which an audit exposes. An honest node may serve
 *   that result before it finds the error, or miss the error after a restart.
 */
import { assert } from '../../core/base/assert.ts'
import { equalBytes } from '../../core/base/bytes.ts'
import { present } from '../../core/base/present.ts'
import { reasonOf } from '../../core/base/text.ts'
import { checkTransaction } from '../../core/ledger/kinds/check.ts'
import type { FlatRows } from '../../core/ledger/mixing/mixnet.ts'
import { findingSubject, mixingPieces, outcomeRoot } from '../../core/ledger/mixing/review.ts'
import { type Reviewed, reviewedBy, reviewInput, reviewJob } from '../../core/ledger/mixing/review-job.ts'
import { statusOf } from '../../core/ledger/record/status.ts'
import { electionRecord, listActiveElections } from '../../core/ledger/state/state.ts'
import type { Transaction } from '../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionRecord, ReviewedWork } from '../../core/ledger/types.ts'
import type { KeyHolder } from '../keys/key-holder.ts'
import { NodeError } from '../system/error.ts'
import type { ScratchSpace } from '../system/files/scratch.ts'
import type { Timer } from '../system/time/clock.ts'
import type { BoardArchive } from './ballot-archive.ts'
import type { CommonDependencies } from './chain.ts'
import { createWrongCountError } from './divergence.ts'
import { PIECES_AT_ONCE, REVIEW_RETRY_MS } from './limits.ts'
import type { Mixer } from './verifier/verifier.ts'

interface Dependencies extends Omit<CommonDependencies, 'transport'> {
  readonly mempool: { add(bytes: Uint8Array, from: undefined, isOurs: boolean): Promise<unknown> }
  readonly ballots: Pick<BoardArchive, 'loadPiece'>
  readonly keyHolder: Pick<KeyHolder, 'signFinding'>
  readonly mixer: Mixer
  readonly scratch: ScratchSpace
  /** Called when {@link CountReviewer.findVerifiedCiphertexts} may have a new answer. */
  readonly onChange: () => void
}

interface Progress {
  /** How many of the accepted works this node has verified. */
  verified: number
  /** The ciphertexts after these works. */
  rows: FlatRows
  /** What this node found about a further work. */
  latest: (Reviewed & { readonly work: ReviewedWork }) | undefined
  /** Whether a finding waits for the key holder. */
  isSigning?: boolean
}

export class CountReviewer {
  readonly #findKey: () => Uint8Array | undefined
  readonly #dependencies: Dependencies
  /** By the election's uuid, in the order of the next turns. */
  readonly #counts = new Map<string, Progress>()
  readonly #abort = new AbortController()
  #job: Promise<void> | undefined
  #timer: Timer | undefined
  #retryAt = 0
  #isAllowed = false

  /** `findKey` returns the validator's present public key, if this node has one. */
  constructor(findKey: () => Uint8Array | undefined, dependencies: Dependencies) {
    this.#findKey = findKey
    this.#dependencies = dependencies
  }

  setMayAct(isAllowed: boolean): void {
    this.#isAllowed = isAllowed
    this.advanceReviews()
  }

  async stop(): Promise<void> {
    this.#abort.abort()
    this.#timer?.cancel()
    await this.#job
  }

  /** Returns the ciphertexts after the record's shuffles; undefined until this node has verified them. */
  findVerifiedCiphertexts({ draft, mixing }: ElectionRecord): FlatRows | undefined {
    const progress = this.#counts.get(draft.uuid)
    if (progress === undefined) return undefined

    assert(mixing !== undefined, 'a reviewed count has shuffles')
    return progress.verified > mixing.shuffles.length ? progress.rows : undefined
  }

  /** Sends the transactions that are due, and starts the next job. Call it after each block. */
  advanceReviews(): void {
    const { chain, clock } = this.#dependencies
    for (const { record } of listActiveElections(chain.state()))
      if (record.review !== undefined && !this.#counts.has(record.draft.uuid))
        this.#counts.set(record.draft.uuid, { verified: 0, rows: [], latest: undefined })
    if (!this.#isAllowed || this.#abort.signal.aborted || this.#counts.size === 0) return

    const due = [...this.#counts].flatMap(([uuid, progress]) => {
      const record = electionRecord(chain.state(), uuid)
      assert(record !== undefined, 'a reviewed election has a record')
      const work = this.#advanceReview(record, progress)
      return work === undefined ? [] : [{ record, progress, work }]
    })
    if (this.#abort.signal.aborted) return

    this.#timer?.cancel()
    this.#timer = clock.setTimer(REVIEW_RETRY_MS, () => this.advanceReviews())

    const next = due.find(({ record }) => statusOf(record) === 'decrypting') ?? due[0]
    if (next === undefined || this.#job !== undefined || clock.monotonic() < this.#retryAt) return
    this.#job = this.#verifyCountStep(next.record, next.progress, next.work).then(() => {
      this.#job = undefined
      this.advanceReviews()
    })
  }

  /** Compares this node's latest outcome with the chain. Returns the work to verify next, if there is any. */
  #advanceReview(record: ElectionRecord, progress: Progress): ReviewedWork | undefined {
    assert(record.review !== undefined, 'only a count with a review is tracked')
    const { accepted, waiting, arriving } = record.review
    const isCounting = statusOf(record) === 'decrypting'
    // A count that has failed keeps the work that was never accepted, but takes no findings on it.
    const openWork = isCounting ? (waiting[0] ?? arriving.find(({ kind }) => kind === 'result')) : undefined
    const work = accepted[progress.verified] ?? openWork

    const { latest } = progress
    if (work === undefined && !isCounting) this.#counts.delete(record.draft.uuid)
    if (work === undefined || latest === undefined || !isSameCountStep(latest.work, work)) return work

    if (work.outcome === undefined) {
      this.#submitFinding(record, progress, latest).catch(this.#dependencies.onFailure)
      return undefined
    }
    if (!equalBytes(outcomeRoot(work.outcome), outcomeRoot(latest.outcome))) {
      this.#stopNode(createWrongCountError(record.draft.uuid, work.kind))
      return undefined
    }
    if (work.missing.length > 0) {
      this.#submitMissingOutputPieces(record, work, latest)
      return undefined
    }

    if (work.kind === 'tally' || work.kind === 'shuffle') progress.rows = latest.output
    progress.verified += 1
    progress.latest = undefined
    this.#dependencies.onChange()
    return this.#advanceReview(record, progress)
  }

  #submitMissingOutputPieces({ draft }: ElectionRecord, work: ReviewedWork, { output }: Reviewed): void {
    const [content] = output
    assert(content !== undefined, 'a work with missing pieces has an output')
    const pieces = mixingPieces(draft.uuid, work, content)

    for (const index of work.missing.slice(0, PIECES_AT_ONCE)) {
      const piece = pieces[index]
      assert(piece !== undefined, 'a missing piece is a part of the output')
      this.#addToMempool(piece)
    }
  }

  async #submitFinding(record: ElectionRecord, progress: Progress, { outcome }: Reviewed): Promise<void> {
    const { chain, keyHolder } = this.#dependencies
    const key = this.#findKey()
    if (key === undefined || progress.isSigning) return

    const subject = findingSubject(chain.state(), record)
    assert(subject !== undefined, 'open work has a subject')
    progress.isSigning = true
    const finding = await keyHolder.signFinding(key, {
      uuid: record.draft.uuid,
      subject,
      ...present({ outcome }),
    })
    progress.isSigning = false
    if (!finding.ok || !this.#isAllowed || this.#abort.signal.aborted) return

    const state = chain.state()
    if (checkTransaction(state, finding.value, state.head.time + 1).ok) this.#addToMempool(finding.value)
  }

  #addToMempool(transaction: Transaction): void {
    const { mempool, onFailure } = this.#dependencies
    mempool.add(encodeTransaction(transaction), undefined, true).catch(onFailure)
  }

  async #verifyCountStep(record: ElectionRecord, progress: Progress, work: ReviewedWork): Promise<void> {
    const { draft, voted } = record
    const { chain, clock, ballots, mixer, scratch, logger } = this.#dependencies
    const { signal } = this.#abort
    const fields = { election: draft.uuid, work: work.kind, owner: work.owner, ballots: voted }
    const startedAt = clock.monotonic()

    // Move this count to the end of the turns.
    this.#counts.delete(draft.uuid)
    this.#counts.set(draft.uuid, progress)

    try {
      const state = (await chain.loadStateWithElection(draft.uuid)).state()
      await clock.pause()
      const answer = await scratch(reviewInput(record, work, ballots.loadPiece), (input) =>
        mixer(reviewJob(state, draft.uuid, work, progress.rows, input), signal),
      )
      progress.latest = { work, ...reviewedBy(answer) }

      const isValid = progress.latest.outcome !== undefined
      logger.info('verified a step of a count', {
        ...fields,
        isValid,
        tookMs: Math.round(clock.monotonic() - startedAt),
      })
    } catch (error) {
      if (signal.aborted) return
      if (error instanceof NodeError) return this.#stopNode(error)
      this.#retryAt = clock.monotonic() + REVIEW_RETRY_MS
      logger.error('cannot verify a step of a count; tries again', { ...fields, reason: reasonOf(error) })
    }
  }

  #stopNode(error: NodeError): void {
    this.#abort.abort()
    this.#dependencies.onFailure(error)
  }
}

/** Compares two works of one election. A trustee uses each of its steps only once. */
function isSameCountStep(a: ReviewedWork, b: ReviewedWork): boolean {
  return a.kind === b.kind && a.owner === b.owner && a.step === b.step
}
