/**
 * Decides when a height begins. A height begins when a block can take a waiting transaction, or when an
 * election is due to open, close or be counted. Otherwise it begins after a heartbeat, so that the chain's
 * time keeps advancing, or when a rest ends (`./idle/rest-scheduler.ts`). At most one height begins in each
 * block interval.
 *
 * The interval grows with the size of the last blocks. Every height costs each validator tens of messages,
 * signatures and durable writes. This overhead is negligible for a large block, but is most of the cost of a
 * small one. Because the interval grows, a busy network makes fewer, larger blocks, and an idle network does
 * not delay a ballot. All validators have the same last blocks, so they begin a height at about the same
 * time.
 */
import { memoize } from '../../core/base/index.ts'
import {
  type ElectionRecord,
  hasOutdatedCountWaitReason,
  listActiveElections,
  MAX_BLOCK_BYTES,
  nextTurnOf,
  type Parameters,
  type State,
  statusOf,
  sumLiveElectionAgendas,
} from '../../core/ledger/index.ts'
import type { Chain, CommittedBlock } from '../chain/chain.ts'
import type { Clock, Timer } from '../system/time/clock.ts'
import {
  BATCH_LEAD_MS,
  BLOCK_INTERVAL_BALLOT_MS,
  BLOCK_INTERVAL_CLOSING_MS,
  BLOCK_INTERVAL_CROWD_MS,
  BLOCK_INTERVAL_MAX_MS,
  BLOCK_INTERVAL_TRANSACTION_MS,
  CALM_BALLOTS,
  CLOSING_HURRY_MS,
  COMMIT_PAUSE_MS,
  FULL_BLOCK_SHARE,
  RECENT_BALLOTS_MS,
} from './limits.ts'

export interface BlockPacerDependencies {
  readonly clock: Clock
  readonly chain: Chain
  /** Returns the block time from which waiting transactions need a block. */
  readonly workDueAt: () => number
  /**
   * Returns the time from the last block to an empty one, or undefined while the node rests. The caller must
   * call `beginHeightWhenDue` when that changes.
   */
  readonly idleMs: () => number | undefined
  readonly onWork: (height: number) => void
}

/** Returns the next time at which an election opens or closes, or 0 if an election needs a block at once. */
const electionsDueAt = memoize((state: State): number => {
  if (hasOutdatedCountWaitReason(state)) return 0
  const active = listActiveElections(state).map(({ record }) => record)
  return Math.min(sumLiveElectionAgendas(state).turnAt, findNextOpeningOrClosing(active))
})

export class BlockPacer {
  readonly #parameters: () => Pick<Parameters, 'blockIntervalMs' | 'heartbeatMs'>
  readonly #dependencies: BlockPacerDependencies
  #awaitedHeight = 0
  #workDueAt = 0
  #timer: Timer | undefined
  #intervalMs: number
  /** The number of ballots in each recent block, and when it became final by the monotonic clock. */
  #recentBlocks: readonly { readonly at: number; readonly ballots: number }[] = []
  /**
   * When the last height began on this node, on the monotonic clock. Undefined if the node did not take part
   * in that height.
   */
  #lastBegunAt: number | undefined
  /** When the present height began, on the monotonic clock; 0 if it has not begun. */
  #begunAt = 0

  /** `parameters` returns the parameters of the next block. */
  constructor(
    parameters: () => Pick<Parameters, 'blockIntervalMs' | 'heartbeatMs'>,
    dependencies: BlockPacerDependencies,
  ) {
    this.#parameters = parameters
    this.#dependencies = dependencies
    this.#intervalMs = parameters().blockIntervalMs
  }

  /**
   * Sets the interval before the next height. `begunAt` is when the committed block's height began on this
   * node. The interval counts from then, so it includes the time spent agreeing on that block.
   */
  afterCommit({ block }: Pick<CommittedBlock, 'block'>, begunAt?: number): void {
    this.#lastBegunAt = begunAt
    this.#begunAt = 0

    // After a full block, use the shortest interval, because waiting could not make the next block any
    // larger.
    const isFull = block.bytes.length >= FULL_BLOCK_SHARE * MAX_BLOCK_BYTES
    const transactions = isFull ? [] : block.transactions
    const ballots = transactions.filter(({ transaction }) => transaction.kind === 'ballot').length

    const now = this.#dependencies.clock.monotonic()
    this.#recentBlocks = [
      ...this.#recentBlocks.filter(({ at }) => at > now - RECENT_BALLOTS_MS),
      { at: now, ballots },
    ]
    const recentBallots = isFull ? 0 : this.#recentBlocks.reduce((sum, recent) => sum + recent.ballots, 0)
    this.#intervalMs = computeBlockIntervalMs(transactions.length, this.#parameters(), recentBallots)
  }

  setAwaitedHeight(height: number): void {
    this.#awaitedHeight = height
    this.beginHeightWhenDue()
  }

  /** Only work that is due before this block time can make the height begin sooner. */
  get workDueAt(): number {
    return this.#workDueAt
  }

  /** Begins the awaited height if it is due, or else sets a timer. Call it again when new work arrives. */
  beginHeightWhenDue(): void {
    const { clock, chain, workDueAt, onWork } = this.#dependencies
    const heartbeatMs = this.#dependencies.idleMs()
    this.#timer?.cancel()
    this.#timer = undefined
    this.#workDueAt = 0

    if (this.#awaitedHeight !== chain.height() + 1 || heartbeatMs === undefined) return
    this.#workDueAt = workDueAt()

    const sinceCommitMs = clock.monotonic() - chain.lastCommittedAt()
    // Compare the elections' opening and closing times with the timestamp that the next block would get, not
    // with our clock. The chain's time may be ahead of our clock.
    const blockTime = Math.max(clock.now(), chain.state().head.time + 1)
    const dueMs = Math.min(electionsDueAt(chain.state()), this.#workDueAt) - blockTime
    const idleMs = Math.min(heartbeatMs - sinceCommitMs, dueMs)

    // Always pause briefly after a commit, so that a slow validator can import the blocks that it has missed.
    const pauseMs = Math.min(COMMIT_PAUSE_MS, this.#intervalMs) - sinceCommitMs
    const earliestAt =
      (this.#lastBegunAt ?? chain.lastCommittedAt()) + this.#capIntervalNearDeadline(blockTime)
    const waitMs = Math.max(pauseMs, earliestAt - clock.monotonic(), idleMs)

    if (waitMs > 0) {
      this.#timer = clock.setTimer(waitMs, () => this.beginHeightWhenDue())
      return
    }

    const height = this.#awaitedHeight
    this.#awaitedHeight = 0
    this.#begunAt = clock.monotonic()
    onWork(height)
  }

  /**
   * Returns how long a ballot can wait, and still reach the block that it would reach now. That is 0 unless
   * ballots have stretched the interval, and also before a closing and on a node that did not vote.
   */
  computeHarmlessBallotDelayMs(): number {
    const { clock, chain } = this.#dependencies
    const blockTime = Math.max(clock.now(), chain.state().head.time)
    const isTurnNear = electionsDueAt(chain.state()) - blockTime <= CLOSING_HURRY_MS + this.#intervalMs
    const isStretched = this.#intervalMs > this.#parameters().blockIntervalMs + BATCH_LEAD_MS
    if (isTurnNear || !isStretched || this.#lastBegunAt === undefined) return 0

    // Once a height has begun, its block is built, and the ballot can only reach the one after it.
    const begunAt = Math.max(this.#lastBegunAt, this.#begunAt)
    return Math.max(0, begunAt + this.#intervalMs - BATCH_LEAD_MS - clock.monotonic())
  }

  #capIntervalNearDeadline(blockTime: number): number {
    const leftMs = electionsDueAt(this.#dependencies.chain.state()) - blockTime
    const isTurnNear = leftMs > 0 && leftMs <= CLOSING_HURRY_MS
    const longestMs = Math.max(BLOCK_INTERVAL_CLOSING_MS, this.#parameters().blockIntervalMs)
    return isTurnNear ? Math.min(this.#intervalMs, longestMs) : this.#intervalMs
  }

  stop(): void {
    this.#awaitedHeight = 0
    this.#timer?.cancel()
  }
}

/**
 * Returns the milliseconds between the starts of two heights, after a block with this many transactions.
 * `ballots` counts the ballots of recent blocks. The result is never longer than `heartbeatMs`.
 */
export function computeBlockIntervalMs(
  transactions: number,
  { blockIntervalMs, heartbeatMs }: Pick<Parameters, 'blockIntervalMs' | 'heartbeatMs'>,
  ballots = 0,
): number {
  const longestMs = Math.max(blockIntervalMs, Math.min(BLOCK_INTERVAL_MAX_MS, heartbeatMs))
  const crowdMs = Math.min(
    Math.max(0, ballots - CALM_BALLOTS) * BLOCK_INTERVAL_BALLOT_MS,
    BLOCK_INTERVAL_CROWD_MS,
  )
  return Math.min(longestMs, blockIntervalMs + transactions * BLOCK_INTERVAL_TRANSACTION_MS + crowdMs)
}

/**
 * Returns the next time at which an election opens or closes. Returns 0 if an election is in the `sorting`
 * phase, in which the ledger removes the electronic ballots of people who voted on paper. That phase needs
 * more blocks immediately.
 */
export function findNextOpeningOrClosing(records: readonly ElectionRecord[]): number {
  let due = Number.POSITIVE_INFINITY
  for (const record of records) due = Math.min(due, statusOf(record) === 'sorting' ? 0 : nextTurnOf(record))
  return due
}
