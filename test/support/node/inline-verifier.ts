/** A verifier of ballots without threads. */
import { ok } from '../../../core/base/result.ts'
import { verifyReplacement } from '../../../core/election/ballots/replacement.ts'
import { verifyAnyBallots } from '../../../core/election/ballots/verify-ballot.ts'
import type { BallotOutcome } from '../../../core/election/batch-verification/verify-accelerated.ts'
import { toLimitClaim, verifyLimitProofs } from '../../../core/election/budgets/verify-limits.ts'
import type { AnyBallot, AnyElection } from '../../../core/election/question-types.ts'
import { MAX_VERIFIER_JOBS } from '../../../node/chain/verifier/limits.ts'
import type { BallotJob, BallotVerifier } from '../../../node/chain/verifier/verifier.ts'
import type { VerificationPriority } from '../../../node/system/meter.ts'
import type { Clock } from '../../../node/system/time/clock.ts'

interface Waiting {
  readonly job: BallotJob
  readonly done: (outcome: BallotOutcome) => void
}

/** Verifies one ballot. */
export type VerifyOneBallot = (election: AnyElection, ballot: AnyBallot) => BallotOutcome['verdict']

export interface InlineVerifierOptions {
  readonly clock: Clock
  /** Defaults to `verifyAnyBallots`. Tests may pass a function that remembers earlier results. */
  readonly verify?: VerifyOneBallot
  /** Defaults to MAX_VERIFIER_JOBS. */
  readonly maxJobs?: number
}

/** Verifies a ballot's replacement and limit proof, if it has them. */
export function verifyWrapping({
  election,
  ballot,
  replacement,
  limited,
}: BallotJob): BallotOutcome['verdict'] {
  const signed = replacement ? verifyReplacement(ballot, replacement) : ok(undefined)
  if (!signed.ok || limited === undefined) return signed
  return verifyLimitProofs(election, limited.limits, [
    toLimitClaim(ballot, limited.ballotId, limited.proof),
  ])[0]!
}

/** Verifies in this thread, one ballot after the other, and lets other work run in between. */
export function createInlineVerifier(options: InlineVerifierOptions): BallotVerifier {
  const maxJobs = options.maxJobs ?? MAX_VERIFIER_JOBS
  const verify = options.verify ?? ((election, ballot) => verifyAnyBallots(election, [ballot])[0]!)
  const queues: Record<VerificationPriority, Waiting[]> = { urgent: [], normal: [], background: [] }
  let isRunning = false
  let isStopped = false

  const run = async (): Promise<void> => {
    if (isRunning) return
    isRunning = true
    while (!isStopped) {
      const waiting = queues.urgent.shift() ?? queues.normal.shift() ?? queues.background.shift()
      if (waiting === undefined) break
      // Accelerators only help with batches, so they are ignored here.
      const proved = verify(waiting.job.election, waiting.job.ballot)
      const verdict = proved.ok ? verifyWrapping(waiting.job) : proved
      waiting.done({ verdict, accelerator: 'none' })
      await options.clock.pause()
    }
    isRunning = false
  }
  const countPending = (): number => queues.urgent.length + queues.normal.length
  return {
    verify: (jobs, urgency) => {
      if (isStopped) return Promise.resolve('busy')
      if (urgency !== 'urgent' && queues[urgency].length + jobs.length > maxJobs) {
        return Promise.resolve('busy')
      }
      const outcomes = jobs.map(
        (job) =>
          new Promise<BallotOutcome>((done) => {
            queues[urgency].push({ job, done })
          }),
      )
      void run()
      return Promise.all(outcomes)
    },
    countPending,
    waitForRoom: async () => {
      while (!isStopped && queues.normal.length > maxJobs / 2) await options.clock.pause()
    },
    stop: async () => {
      isStopped = true
      queues.urgent.length = 0
      queues.normal.length = 0
      queues.background.length = 0
    },
  }
}
