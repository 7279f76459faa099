/**
 * Defines the `BallotVerifier` interface. All expensive ballot checks go through it, so that callers need not
 * know whether the checks run on worker threads. A job contains only the election and the ballot, and needs
 * no access to the ledger's state.
 */

import { assert } from '../../../core/base/assert.ts'
import type { BallotReplacement } from '../../../core/election/ballots/replacement.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import type { BallotOutcome } from '../../../core/election/batch-verification/verify-accelerated.ts'
import type { ProvedLimit } from '../../../core/election/budgets/limit-statement.ts'
import type { AnyBallot, AnyElection } from '../../../core/election/question-types.ts'
import type { MixJob } from '../../../core/ledger/mixing/mix.ts'
import { provedLimitsOf } from '../../../core/ledger/record/ballot-limits.ts'
import { beleniosElection, electionRecord, type State } from '../../../core/ledger/state/state.ts'
import type { Decoded } from '../../../core/ledger/transactions/decoded.ts'
import { encodedBallot } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { VerificationPriority } from '../../system/meter.ts'

/** A ballot's limit proof, with what it is about. */
export interface LimitJob {
  /** The same list for all ballots of an election. */
  readonly limits: readonly ProvedLimit[]
  readonly ballotId: Uint8Array
  readonly proof: Uint8Array
}

export interface BallotJob {
  readonly election: AnyElection
  readonly ballot: AnyBallot
  /** The ballot in compact form. */
  readonly encoded: Uint8Array
  /** Must be verified, too, because the transaction's id covers it. */
  readonly replacement?: BallotReplacement | undefined
  /** Likewise. The ledger's cheap checks refuse a ballot that lacks a needed proof. */
  readonly limited?: LimitJob | undefined
  /** The transaction's id in hexadecimal. */
  readonly id: string
  readonly accelerator?: Uint8Array | undefined
  /**
   * Whether the verifier should compute an accelerator (extra data that speeds up verification on other
   * nodes) if the ballot came without one.
   */
  readonly wantsAccelerator?: boolean
}

/** Builds the job for a ballot. Returns undefined if its election is unknown, or has no key yet. */
export function createBallotVerifyJob(
  state: State,
  { transaction, bytes, id }: Decoded,
  accelerator?: Uint8Array,
  wantsAccelerator = false,
): BallotJob | undefined {
  assert(transaction.kind === 'ballot', 'only ballots are verified here')
  const { ballot, replacement, limitProof: proof } = transaction
  const election = beleniosElection(state, ballot.uuid)
  if (election === undefined) return undefined

  const record = proof && electionRecord(state, ballot.uuid)
  const limited = proof && { limits: record ? provedLimitsOf(record) : [], ballotId: ballotId(ballot), proof }
  return {
    election,
    ballot,
    encoded: encodedBallot(bytes),
    replacement,
    limited,
    id,
    accelerator,
    wantsAccelerator,
  }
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
