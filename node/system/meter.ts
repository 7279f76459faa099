/**
 * Defines the `Meter` interface, through which a node reports events for its metrics. The meter's methods
 * return nothing, so a node behaves the same with and without metrics.
 */
import type { HeightReport, StatementKind } from '../../consensus/types.ts'

export type ConsensusStep = HeightReport['phase']

/** The parts of a ballot's wait (`../monitoring/health/ballot-waits.ts`). */
export const BALLOT_STAGES = ['verification', 'mempool', 'consensus', 'disk'] as const
export type BallotStage = (typeof BALLOT_STAGES)[number]
/** Milliseconds in each stage. */
export type StageTimes = Readonly<Record<BallotStage, number>>
export type BallotOrigin = 'client' | 'gossip'

export interface VerifiedBatch {
  readonly ballots: number
  readonly urgency: VerificationPriority
  readonly waitedMs: number
  readonly tookMs: number
}

/**
 * How full a bounded queue or collection is. `length` counts items, or bytes if the name in `queue` contains
 * the word "bytes".
 */
export interface QueueFill {
  readonly queue: string
  readonly length: number
  readonly limit: number
}

/** Receives events of a node. Never throws. */
export interface Meter {
  /** Reports the step that consensus has reached, or `undefined` if this node is not taking part. */
  enterConsensusStep(step: ConsensusStep | undefined): void
  countLateVote(kind: StatementKind): void
  countOfferedTransactions(code: string, count: number): void
  recordVerifiedBatch(batch: VerifiedBatch): void
  /** Reports ballots that were refused because the queue for verification is full. */
  countRefusedBallots(ballots: number): void
  /** Reports final ballots that have waited equally long. */
  recordBallotWait(origin: BallotOrigin, ballots: number, waitMs: number, stageMs: StageTimes): void
}

const ignore = (): void => {}

export const NO_METER: Meter = {
  enterConsensusStep: ignore,
  countLateVote: ignore,
  countOfferedTransactions: ignore,
  recordVerifiedBatch: ignore,
  countRefusedBallots: ignore,
  recordBallotWait: ignore,
}

/**
 * The priority of a verification. `urgent` jobs go first and are never refused, because a proposed block is
 * waiting for them. `background` jobs go last, but still get a small share of the threads' time even if
 * `normal` jobs keep arriving.
 */
export type VerificationPriority = 'urgent' | 'normal' | 'background'
