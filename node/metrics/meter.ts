/**
 * Defines the `Meter` interface, through which a node reports events for its metrics. The meter's methods
 * return nothing, so a node behaves the same with and without metrics.
 */
import type { HeightReport, StatementKind } from '../../consensus/index.ts'
import type { MempoolOutcome } from '../mempool/entry.ts'
import type { VerificationPriority } from '../verifier/verifier.ts'

export type ConsensusStep = HeightReport['phase']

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
  consensus(step: ConsensusStep | undefined): void
  lateVote(kind: StatementKind): void
  offered(code: MempoolOutcome['code']): void
  verified(batch: VerifiedBatch): void
  /** Reports ballots that were refused because the queue for verification is full. */
  turnedAway(ballots: number): void
}

const nothing = (): void => {}

export const NO_METER: Meter = {
  consensus: nothing,
  lateVote: nothing,
  offered: nothing,
  verified: nothing,
  turnedAway: nothing,
}
