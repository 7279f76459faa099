/**
 * Decides when a height begins. A height begins when a block can take a waiting transaction, or when an
 * election is due to open, close or be counted. Otherwise it begins after a heartbeat, so that the chain's
 * time keeps advancing, or when a rest ends (`./idle/rest-scheduler.ts`). At most one height begins in each
 * block interval.
 *
 * Every height costs each validator tens of messages, signatures and durable writes. That is most of the cost
 * of a small block, so a busy network makes fewer, larger blocks. There are two intervals:
 *
 * - The *longest interval* grows with the size of the last blocks, and so is the same on all validators. After
 *   it, each of them begins the height and starts the timer of its round.
 * - The *own interval* is never longer. The proposer begins after it, and the others begin with its proposal [R3].
 *   If the proposer is absent, they all begin after it, and skip its round [R24].
 *
 * A voter waits about half an interval for the next block, and twice the time of an agreement for gossip and votes.
 * The own interval is the longer of two times, so that more blocks are made only if voters notice them:
 *
 * - The *crowd's interval* follows only the rate of ballots (`computeCrowdIntervalMs`). So a faster machine or
 *   cheaper code saves processor time, and makes no more blocks.
 * - `AGREEMENTS_PER_INTERVAL` times the usual agreement. It applies to slow machines, many validators and long distances.
 *
 * A fast quorum could leave a slow validator behind, so a proposer begins early only while all validators keep up.
 */

import { proposerOf } from '../../consensus/quorum.ts'
import type { State as HeightState } from '../../consensus/state.ts'
import { sumOf } from '../../core/base/collections.ts'
import { memoize } from '../../core/base/memoize.ts'
import { hasOutdatedWait } from '../../core/ledger/blocks/idle.ts'
import { MAX_BLOCK_BYTES } from '../../core/ledger/limits.ts'
import { statusOf } from '../../core/ledger/record/status.ts'
import { nextTurnOf } from '../../core/ledger/state/lifecycle.ts'
import { listActiveElections, type State, sumLiveElectionAgendas } from '../../core/ledger/state/state.ts'
import type { ElectionRecord, Parameters } from '../../core/ledger/types.ts'
import type { Chain, CommittedBlock } from '../chain/chain.ts'
import { nextBlockTime } from '../mempool/admission.ts'
import type { Clock, Timer } from '../system/time/clock.ts'
import {
  AGREEMENTS_PER_INTERVAL,
  BATCH_LEAD_MS,
  BLOCK_INTERVAL_BALLOT_MS,
  BLOCK_INTERVAL_MAX_MS,
  BLOCK_INTERVAL_TRANSACTION_MS,
  CALM_BALLOTS,
  COMMIT_PAUSE_MS,
  CROWD_INTERVAL,
  FULL_BLOCK_SHARE,
  MAX_BATCH_LEAD_MS,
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
  /** See `presence.ts`. */
  readonly presence: {
    findAbsent(): readonly number[]
    haveAllReached(height: number): boolean
    expectProposal(height: number): void
  }
  readonly onWork: (height: number) => void
  /** Returns when the present height began on this node, on the monotonic clock. Undefined if it has not begun. */
  readonly begunAt: () => number | undefined
}

/** Returns the next time at which an election opens or closes, or 0 if an election needs a block at once. */
export const electionsDueAt: (state: State) => number = memoize((state: State): number => {
  if (hasOutdatedWait(state)) return 0
  const active = listActiveElections(state).map(({ record }) => record)
  return Math.min(sumLiveElectionAgendas(state).turnAt, findNextDeadline(active))
})

interface RecentBlock {
  readonly ballots: number
  /** The time from the start of its height to its commit. Undefined if a round failed, or this node took no part. */
  readonly agreementMs: number | undefined
  /** When the block became final, on the monotonic clock. */
  readonly at: number
}

export class BlockPacer {
  readonly #parameters: () => Pick<Parameters, 'blockIntervalMs' | 'heartbeatMs'>
  readonly #dependencies: BlockPacerDependencies
  #awaitedHeight = 0
  /** The proposer of the awaited height's first round, and whether that is this node. */
  #proposer = { index: 0, isSelf: false }
  #workDueAt = 0
  #timer: Timer | undefined
  #longestIntervalMs: number
  #ownIntervalMs: number
  /** How long after the start of a height ballots must leave for the next block. 0 unless a crowd is voting. */
  #holdMs = 0
  #recentBlocks: readonly RecentBlock[] = []
  /**
   * When the last height began on this node, on the monotonic clock. Undefined if the node did not take part
   * in that height.
   */
  #lastBegunAt: number | undefined

  /** `parameters` returns the parameters of the next block. */
  constructor(
    parameters: () => Pick<Parameters, 'blockIntervalMs' | 'heartbeatMs'>,
    dependencies: BlockPacerDependencies,
  ) {
    this.#parameters = parameters
    this.#dependencies = dependencies
    this.#longestIntervalMs = this.#ownIntervalMs = parameters().blockIntervalMs
  }

  /**
   * Sets the intervals before the next height. `begunAt` is when the committed block's height began on this
   * node. The intervals count from then, so they include the time spent agreeing on that block.
   */
  afterCommit({ block, round }: Pick<CommittedBlock, 'block' | 'round'>, begunAt?: number): void {
    this.#lastBegunAt = begunAt

    // After a full block, use the shortest interval, because waiting could not make the next block any
    // larger.
    const isFull = block.bytes.length >= FULL_BLOCK_SHARE * MAX_BLOCK_BYTES
    const transactions = isFull ? [] : block.transactions
    const ballots = transactions.filter(({ transaction }) => transaction.kind === 'ballot').length

    const now = this.#dependencies.clock.monotonic()
    const agreementMs = round === 0 && begunAt !== undefined ? now - begunAt : undefined
    this.#recentBlocks = [
      ...this.#recentBlocks.filter(({ at }) => at > now - RECENT_BALLOTS_MS),
      { ballots, agreementMs, at: now },
    ]
    const recentBallots = isFull ? 0 : sumOf(this.#recentBlocks, (recent) => recent.ballots)
    const parameters = this.#parameters()
    this.#longestIntervalMs = computeBlockIntervalMs(transactions.length, parameters, recentBallots)

    const crowdMs = computeCrowdIntervalMs((1000 * recentBallots) / RECENT_BALLOTS_MS)
    const usualMs = findUsualAgreementMs(this.#recentBlocks)
    const wantedMs = Math.max(
      parameters.blockIntervalMs,
      crowdMs,
      Math.ceil(AGREEMENTS_PER_INTERVAL * usualMs),
    )
    this.#ownIntervalMs = Math.min(this.#longestIntervalMs, wantedMs)

    // An agreement has two steps of votes, and gossip has one. A small crowd would not fill a batch.
    const leadMs = Math.min(BATCH_LEAD_MS + Math.ceil(usualMs / 2), MAX_BATCH_LEAD_MS)
    const isCrowd =
      crowdMs > parameters.blockIntervalMs && this.#ownIntervalMs > 2 * parameters.blockIntervalMs
    this.#holdMs = isCrowd ? this.#ownIntervalMs - leadMs : 0
  }

  setAwaitedHeight({ height, n, self }: Pick<HeightState, 'height' | 'n' | 'self'>): void {
    const index = proposerOf(height, 0, n)
    this.#awaitedHeight = height
    this.#proposer = { index, isSelf: index === self }
    this.beginHeightWhenDue()
  }

  /** Only work that is due before this block time can make the height begin sooner. */
  get workDueAt(): number {
    return this.#workDueAt
  }

  /** Begins the awaited height if it is due, or else sets a timer. Call it again when new work arrives. */
  beginHeightWhenDue(): void {
    const { clock, chain, workDueAt, presence, onWork } = this.#dependencies
    const heartbeatMs = this.#dependencies.idleMs()
    this.#timer?.cancel()
    this.#timer = undefined
    this.#workDueAt = 0

    if (this.#awaitedHeight !== chain.height() + 1 || heartbeatMs === undefined) return
    this.#workDueAt = workDueAt()

    const sinceCommitMs = clock.monotonic() - chain.lastCommittedAt()
    // Compare the elections' opening and closing times with the timestamp that the next block would get, not
    // with our clock. The chain's time may be ahead of our clock.
    const blockTime = nextBlockTime(chain.state(), clock.now())
    const turnAt = electionsDueAt(chain.state())
    const dueMs = Math.min(turnAt, this.#workDueAt) - blockTime
    const idleMs = Math.min(heartbeatMs - sinceCommitMs, dueMs)

    // Always pause briefly after a commit, so that a slow validator can import the blocks that it has missed.
    const pauseMs = Math.min(COMMIT_PAUSE_MS, this.#longestIntervalMs) - sinceCommitMs
    const sinceBeginMs = clock.monotonic() - (this.#lastBegunAt ?? chain.lastCommittedAt())
    // After a closing, the last ballots have little time left for their blocks [T5].
    const maxIntervalMs = turnAt > 0 && turnAt <= blockTime ? this.#parameters().blockIntervalMs : Infinity
    const computeWaitMs = (intervalMs: number): number =>
      Math.max(pauseMs, Math.min(intervalMs, maxIntervalMs) - sinceBeginMs, idleMs)

    // A proposer like this node begins after the own interval, so a proposal is expected from then on [R25].
    const ownWaitMs = computeWaitMs(this.#ownIntervalMs)
    if (ownWaitMs <= 0) presence.expectProposal(this.#awaitedHeight)

    let waitMs = ownWaitMs > 0 ? ownWaitMs : computeWaitMs(this.#longestIntervalMs)
    if (ownWaitMs <= 0 && (this.#proposer.isSelf || presence.findAbsent().includes(this.#proposer.index))) {
      const lagMs = presence.haveAllReached(chain.height() - 1) ? 0 : COMMIT_PAUSE_MS
      waitMs = Math.min(waitMs, lagMs)
    }

    if (waitMs > 0) {
      this.#timer = clock.setTimer(waitMs, () => this.beginHeightWhenDue())
      return
    }

    const height = this.#awaitedHeight
    this.#awaitedHeight = 0
    onWork(height)
  }

  /**
   * Returns how long a ballot can wait, and still reach the block that it would reach now. That is 0 unless
   * a crowd is voting, and also before a closing and on a node that did not vote.
   */
  computeHarmlessDelayMs(): number {
    const { clock, chain, begunAt } = this.#dependencies
    if (this.#holdMs <= 0 || this.#lastBegunAt === undefined) return 0

    const blockTime = Math.max(clock.now(), chain.state().head.time)
    const isTurnNear =
      electionsDueAt(chain.state()) - blockTime <= BLOCK_INTERVAL_MAX_MS + this.#ownIntervalMs
    if (isTurnNear) return 0

    // Once a height has begun, its block is built. A ballot that is too late for the next one waits for a further one.
    const delayMs = (begunAt() ?? this.#lastBegunAt) + this.#holdMs - clock.monotonic()
    return delayMs >= 0 ? delayMs : Math.max(0, delayMs + this.#ownIntervalMs)
  }

  stop(): void {
    this.#awaitedHeight = 0
    this.#timer?.cancel()
  }
}

/** Returns the interval between blocks for this many ballots a second. */
function computeCrowdIntervalMs(rate: number): number {
  const { steepMs, unnoticedMs, gentleMs } = CROWD_INTERVAL
  return Math.floor(Math.min(steepMs * rate, unnoticedMs) + gentleMs * rate)
}

/** Returns the lower median, so that a minority of slow proposers does not change it. 0 if none is known. */
function findUsualAgreementMs(blocks: readonly RecentBlock[]): number {
  const times = blocks.flatMap(({ agreementMs }) => agreementMs ?? []).sort((a, b) => a - b)
  return times[Math.ceil(times.length / 2) - 1] ?? 0
}

/**
 * Returns the longest interval between the starts of two heights, after a block with this many transactions.
 * `ballots` counts the ballots of recent blocks. The result is never longer than `heartbeatMs`.
 */
export function computeBlockIntervalMs(
  transactions: number,
  { blockIntervalMs, heartbeatMs }: Pick<Parameters, 'blockIntervalMs' | 'heartbeatMs'>,
  ballots = 0,
): number {
  const longestMs = Math.max(blockIntervalMs, Math.min(BLOCK_INTERVAL_MAX_MS, heartbeatMs))
  const crowdMs = Math.max(0, ballots - CALM_BALLOTS) * BLOCK_INTERVAL_BALLOT_MS
  return Math.min(longestMs, blockIntervalMs + transactions * BLOCK_INTERVAL_TRANSACTION_MS + crowdMs)
}

/**
 * Returns the next time at which an election opens or closes. Returns 0 if an election is in the `sorting`
 * phase, in which the ledger removes the electronic ballots of people who voted on paper. That phase needs
 * more blocks immediately.
 */
export function findNextDeadline(records: readonly ElectionRecord[]): number {
  let due = Number.POSITIVE_INFINITY
  for (const record of records) due = Math.min(due, statusOf(record) === 'sorting' ? 0 : nextTurnOf(record))
  return due
}
