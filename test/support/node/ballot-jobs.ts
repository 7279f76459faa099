/** Creates ballots of a test election as jobs for the verifier. */
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { GENERATOR } from '../../../core/crypto/group.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { accelerateBallot } from '../../../core/election/batch-verification/accelerate.ts'
import { encodeBallot } from '../../../core/election/formats/ballot-ssz.ts'
import { createElection, createUuid } from '../../../core/election/setup/election.ts'
import type { Ballot, Election } from '../../../core/election/types.ts'
import type { BallotJob } from '../../../node/chain/verifier/verifier.ts'
import { aBallot, QUESTIONS, seededRandom } from '../ledger/ledger-builders.ts'

export function anElectionNamed(name: string): Election {
  const uuid = createUuid(seededRandom('verifier'))
  return createElection({ name, description: '', publicKey: GENERATOR, questions: QUESTIONS, uuid })
}

/** A job for a ballot with homomorphic answers only. */
export type PlainJob = BallotJob & { readonly election: Election; readonly ballot: Ballot }

/** Creates valid ballots of `count` voters. */
export function ballotsOf(election: Election, count: number): readonly Ballot[] {
  return Array.from({ length: count }, (_, voter) => aBallot(election, voter))
}

export function jobsOf(election: Election, ballots: readonly Ballot[]): readonly PlainJob[] {
  return ballots.map((ballot) => ({
    election,
    ballot,
    encoded: encodeBallot(ballot),
    id: toHex(ballotId(ballot)),
  }))
}

/** Returns the ballot with a wrong signature. */
export function spoiled(ballot: Ballot, challenge: bigint = ballot.signature.challenge): Ballot {
  return { ...ballot, signature: { challenge, response: ballot.signature.response - 1n } }
}

/** Returns the jobs with valid accelerators. */
export function accelerated(jobs: readonly PlainJob[]): readonly PlainJob[] {
  return jobs.map((job) => ({ ...job, accelerator: unwrap(accelerateBallot(job.election, job.ballot)) }))
}
