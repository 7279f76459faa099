/**
 * The BallotVerifier port. All costly checks of ballots go through it, so that they can run in worker threads
 * without a change for the callers. A job has only the public values of the election and the ballot, nothing
 * from the state.
 */
import { assert } from '../../core/base/index.ts'
import type { AnyBallot, AnyElection, BallotOutcome } from '../../core/election/index.ts'
import { type Decoded, encodedBallot } from '../../core/ledger/index.ts'

export interface BallotJob {
  readonly election: AnyElection
  readonly ballot: AnyBallot
  /** The ballot in compact form. */
  readonly encoded: Uint8Array
  /** The ballot's id in hexadecimal. */
  readonly id: string
  readonly accelerator?: Uint8Array | undefined
  /** Whether the verifier should make an accelerator if none came with the ballot. */
  readonly wantsAccelerator?: boolean
}

export function ballotJob(
  election: AnyElection,
  { transaction, bytes, id }: Decoded,
  accelerator?: Uint8Array,
  wantsAccelerator = false,
): BallotJob {
  assert(transaction.kind === 'ballot', 'only ballots are verified here')
  const encoded = encodedBallot(bytes)
  return { election, ballot: transaction.ballot, encoded, id, accelerator, wantsAccelerator }
}

/**
 * `urgent` jobs hold up the check of a block, so they go first and are never refused. `background` jobs go
 * last, but still get a small share of the threads while `normal` jobs keep coming.
 */
export type Urgency = 'urgent' | 'normal' | 'background'

export interface BallotVerifier {
  /**
   * Returns the outcomes in the order of the jobs, or `busy` without verifying anything if the queue has no
   * space for all of them.
   */
  verify(jobs: readonly BallotJob[], urgency: Urgency): Promise<readonly BallotOutcome[] | 'busy'>
  /** Number of ballots that wait or are being verified, not counting `background` jobs. */
  pending(): number
  /** Resolves when less than half of the `normal` queue is full. Callers with many ballots await it. */
  room(): Promise<void>
  stop(): Promise<void>
}
