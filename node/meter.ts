/**
 * The Meter port: events that a node reports for metrics. A meter returns nothing, so a node behaves the same
 * without metrics.
 */
import type { HeightReport, StatementKind } from '../consensus/index.ts'
import type { PoolOutcome } from './pool/entry.ts'
import type { Urgency } from './verifier/verifier.ts'

export type AgreementStep = HeightReport['phase']

export interface VerifiedBatch {
  readonly ballots: number
  readonly urgency: Urgency
  readonly waitedMs: number
  readonly tookMs: number
}

/** How full a bounded queue or collection is. If `length` counts bytes, the name in `queue` says so. */
export interface QueueFill {
  readonly queue: string
  readonly length: number
  readonly limit: number
}

/** Receives events of a node. Never throws. */
export interface Meter {
  /** Reports that agreement has reached a step, or `undefined` if this node does not take part at present. */
  agreement(step: AgreementStep | undefined): void
  lateVote(kind: StatementKind): void
  offered(code: PoolOutcome['code']): void
  verified(batch: VerifiedBatch): void
  /** Reports ballots that were refused because too many wait for verification. */
  turnedAway(ballots: number): void
}

const nothing = (): void => {}

export const NO_METER: Meter = {
  agreement: nothing,
  lateVote: nothing,
  offered: nothing,
  verified: nothing,
  turnedAway: nothing,
}
