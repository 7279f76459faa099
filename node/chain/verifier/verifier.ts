/**
 * Defines the `BallotVerifier` interface. All expensive ballot checks go through it, so that callers need not
 * know whether the checks run on worker threads. A job contains only the election and the ballot, and needs
 * no access to the ledger's state.
 */

import { assert } from '../../../core/base/index.ts'
import type {
  AnyBallot,
  AnyElection,
  BallotOutcome,
  BallotReplacement,
} from '../../../core/election/index.ts'
import type { MixJob } from '../../../core/ledger/index.ts'
import { type Decoded, encodedBallot } from '../../../core/ledger/index.ts'
import type { VerificationPriority } from '../../system/meter.ts'

export interface BallotJob {
  readonly election: AnyElection
  readonly ballot: AnyBallot
  /** The ballot in compact form. */
  readonly encoded: Uint8Array
  /** Must be verified, too, because the transaction's id covers it. */
  readonly replacement?: BallotReplacement | undefined
  /** The transaction's id in hexadecimal. */
  readonly id: string
  readonly accelerator?: Uint8Array | undefined
  /**
   * Whether the verifier should compute an accelerator (extra data that speeds up verification on other
   * nodes) if the ballot came without one.
   */
  readonly wantsAccelerator?: boolean
}

export function createBallotVerifyJob(
  election: AnyElection,
  { transaction, bytes, id }: Decoded,
  accelerator?: Uint8Array,
  wantsAccelerator = false,
): BallotJob {
  assert(transaction.kind === 'ballot', 'only ballots are verified here')
  const encoded = encodedBallot(bytes)
  const { ballot, replacement } = transaction
  return { election, ballot, encoded, replacement, id, accelerator, wantsAccelerator }
}

export interface BallotVerifier {
  /**
   * Verifies ballots, and returns the outcomes in the order of the jobs. Returns `busy` without verifying
   * anything if the queue has no space for all jobs.
   */
  verify(
    jobs: readonly BallotJob[],
    urgency: VerificationPriority,
  ): Promise<readonly BallotOutcome[] | 'busy'>
  /** Returns the number of ballots that are queued or being verified, not counting `background` jobs. */
  countPending(): number
  /** Resolves when the `normal` queue is less than half full. Await it before submitting many ballots. */
  waitForRoom(): Promise<void>
  stop(): Promise<void>
}

/** Runs a job defined in `core/ledger/mixing/mix.ts`. Rejects if the job fails or is aborted. */
export type Mixer = (job: MixJob, signal: AbortSignal) => Promise<Uint8Array>
