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
import { equalBytes, present, reasonOf } from '../../core/base/index.ts'
import { publicKeyOf } from '../../core/crypto/index.ts'
import {
  activeElections,
  checkTransaction,
  type ElectionRecord,
  electionRecord,
  encodeTransaction,
  type FlatRows,
  findingSubject,
  mixingPieces,
  outcomeRoot,
  type Reviewed,
  type ReviewedWork,
  reviewedBy,
  reviewInput,
  reviewJob,
  signTransaction,
  statusOf,
  type Transaction,
} from '../../core/ledger/index.ts'
import { NodeError } from '../error.ts'
import type { Mempool } from '../mempool/mempool.ts'
import type { ScratchSpace } from '../system/files/scratch.ts'
import type { Timer } from '../system/time/clock.ts'
import type { Mixer } from '../trustee/mixer.ts'
import type { BoardArchive } from './ballot-archive.ts'
import type { CommonDependencies } from './chain.ts'
import { misjudged } from './divergence.ts'
import { PIECES_AT_ONCE, REVIEW_RETRY_MS } from './limits.ts'

interface Dependencies extends Omit<CommonDependencies, 'transport'> {
  readonly mempool: { add(...offer: Parameters<Mempool['add']>): Promise<unknown> }
  readonly ballots: Pick<BoardArchive, 'piece'>
  readonly mixer: Mixer
  readonly scratch: ScratchSpace
  /** Called when {@link CountReviewer.rows} may have a new answer. */
  readonly onChange: () => void
}

interface Progress {
  /** How many of the accepted works this node has verified. */
  verified: number
  /** The ciphertexts after these works. */
  rows: FlatRows
  /** What this node found about a further work. */
  latest: (Reviewed & { readonly work: ReviewedWork }) | undefined
}

export class CountReviewer {
  readonly #key: Uint8Array | undefined
  readonly #dependencies: Dependencies
  /** By the election's uuid, in the order of the next turns. */
  readonly #counts = new Map<string, Progress>()
  readonly #abort = new AbortController()
  #job: Promise<void> | undefined
  #timer: Timer | undefined
  #retryAt = 0
  #isAllowed = false

  /** `key` is the validator's private key, if this node has one. */
  constructor(key: Uint8Array | undefined, dependencies: Dependencies) {
    this.#key = key
    this.#dependencies = dependencies
  }

  allow(isAllowed: boolean): void {
    this.#isAllowed = isAllowed
    this.look()
  }

  async stop(): Promise<void> {
    this.#abort.abort()
    this.#timer?.cancel()
    await this.#job
  }

  /** Returns the ciphertexts after the record's shuffles; undefined until this node has verified them. */
  rows({ draft, mixing }: ElectionRecord): FlatRows | undefined {
    const count = this.#counts.get(draft.uuid)
    return count !== undefined && count.verified > mixing!.shuffles.length ? count.rows : undefined
  }

  /** Sends the transactions that are due, and starts the next job. Call it after each block. */
  look(): void {
    const { chain, clock } = this.#dependencies
    for (const { record } of activeElections(chain.state()))
      if (record.review !== undefined && !this.#counts.has(record.draft.uuid))
        this.#counts.set(record.draft.uuid, { verified: 0, rows: [], latest: undefined })
    if (!this.#isAllowed || this.#abort.signal.aborted || this.#counts.size === 0) return
    const due = [...this.#counts].flatMap(([uuid, count]) => {
      const record = electionRecord(chain.state(), uuid)!
      const work = this.#advance(record, count)
      return work === undefined ? [] : [{ record, count, work }]
    })
    if (this.#abort.signal.aborted) return
    this.#timer?.cancel()
    this.#timer = clock.setTimer(REVIEW_RETRY_MS, () => this.look())
    const next = due.find(({ record }) => statusOf(record) === 'decrypting') ?? due[0]
    if (next === undefined || this.#job !== undefined || clock.monotonic() < this.#retryAt) return
    this.#job = this.#verify(next.record, next.count, next.work).then(() => {
      this.#job = undefined
      this.look()
    })
  }

  /** Compares this node's latest outcome with the chain. Returns the work to verify next, if there is any. */
  #advance(record: ElectionRecord, count: Progress): ReviewedWork | undefined {
    const { accepted, waiting, arriving } = record.review!
    const isCounting = statusOf(record) === 'decrypting'
    // A count that has failed keeps the work that was never accepted, but takes no findings on it.
    const open = isCounting ? (waiting[0] ?? arriving.find(({ kind }) => kind === 'result')) : undefined
    const work = accepted[count.verified] ?? open
    const { latest } = count
    if (work === undefined && !isCounting) this.#counts.delete(record.draft.uuid)
    if (work === undefined || latest === undefined || !isSameWork(latest.work, work)) return work
    if (work.outcome === undefined) this.#stateFinding(record, latest)
    else if (!equalBytes(outcomeRoot(work.outcome), outcomeRoot(latest.outcome)))
      this.#fail(misjudged(record.draft.uuid, work.kind))
    else if (work.missing.length > 0) {
      const pieces = mixingPieces(record.draft.uuid, work, latest.output[0]!)
      for (const index of work.missing.slice(0, PIECES_AT_ONCE)) this.#submit(pieces[index]!)
    } else {
      if (work.kind === 'tally' || work.kind === 'shuffle') count.rows = latest.output
      count.verified += 1
      count.latest = undefined
      this.#dependencies.onChange()
      return this.#advance(record, count)
    }
    return undefined
  }

  #stateFinding(record: ElectionRecord, { outcome }: Reviewed): void {
    if (this.#key === undefined) return
    const state = this.#dependencies.chain.state()
    const about = {
      uuid: record.draft.uuid,
      subject: findingSubject(state, record)!,
      ...present({ outcome }),
    }
    const body = { kind: 'finding', validator: publicKeyOf(this.#key), ...about } as const
    const finding = signTransaction(state.networkId, body, this.#key)
    if (checkTransaction(state, finding, state.head.time + 1).ok) this.#submit(finding)
  }

  #submit(transaction: Transaction): void {
    const { mempool, onFailure } = this.#dependencies
    mempool.add(encodeTransaction(transaction), undefined, true).catch(onFailure)
  }

  async #verify(record: ElectionRecord, count: Progress, work: ReviewedWork): Promise<void> {
    const { draft, voted } = record
    const { chain, clock, ballots, mixer, scratch, logger } = this.#dependencies
    const { signal } = this.#abort
    const fields = { election: draft.uuid, work: work.kind, owner: work.owner, ballots: voted }
    const began = clock.monotonic()
    this.#counts.delete(draft.uuid)
    this.#counts.set(draft.uuid, count)
    try {
      const state = (await chain.snapshot(draft.uuid)).state()
      await clock.pause()
      const answer = await scratch(reviewInput(record, work, ballots.piece), (input) =>
        mixer(reviewJob(state, draft.uuid, work, count.rows, input), signal),
      )
      count.latest = { work, ...reviewedBy(answer) }
      const isValid = count.latest.outcome !== undefined
      logger.info('verified a step of a count', {
        ...fields,
        isValid,
        tookMs: Math.round(clock.monotonic() - began),
      })
    } catch (error) {
      if (signal.aborted) return
      if (error instanceof NodeError) return this.#fail(error)
      this.#retryAt = clock.monotonic() + REVIEW_RETRY_MS
      logger.error('cannot verify a step of a count; tries again', { ...fields, reason: reasonOf(error) })
    }
  }

  #fail(error: NodeError): void {
    this.#abort.abort()
    this.#dependencies.onFailure(error)
  }
}

/** Compares two works of one election. A trustee uses each of its steps only once. */
function isSameWork(one: ReviewedWork, other: ReviewedWork): boolean {
  return one.kind === other.kind && one.owner === other.owner && one.step === other.step
}
