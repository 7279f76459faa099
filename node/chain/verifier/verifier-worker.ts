/**
 * A thread that verifies ballots. It receives batches of bytes and returns a result for each ballot. Its only
 * state is a cache of elections (`election-cache.ts`), so that `verifier-pool.ts` need not send their JSON
 * again.
 */

import { getPriority, setPriority } from 'node:os'
import { parentPort } from 'node:worker_threads'
import { assert, unwrap } from '../../../core/base/index.ts'
import { arithmetic } from '../../../core/crypto/index.ts'
import { toLimitClaim, verifyLimitProofs } from '../../../core/election/budgets/index.ts'
import type {
  AnyElection,
  BallotOutcome,
  BallotReplacement,
  SentBallot,
} from '../../../core/election/index.ts'
import {
  decodeAnyBallot,
  isHomomorphic,
  isJsonBallot,
  parseAnyElection,
  verifyAnyBallots,
  verifyReplacement,
  verifySentBallots,
} from '../../../core/election/index.ts'
import { systemRandom } from '../../system/random.ts'
import { VerifierElectionCache } from './election-cache.ts'
import { WORKER_NICENESS } from './limits.ts'
import type { LimitJob } from './verifier.ts'

/** An election that occurs in a batch, and the number of the batch's ballots that belong to it. */
export interface BatchElection {
  /** The election's hash in hexadecimal. */
  readonly hash: string
  /** The election's JSON, unless the thread has it already. */
  readonly json?: string
  readonly ballots: number
}

export interface VerifierBatch {
  readonly number: number
  /** The elections, in the order in which their ballots appear in `bytes`. */
  readonly elections: readonly BatchElection[]
  /**
   * The encoded ballots, each followed by its accelerator (extra data that speeds up verification), if any.
   */
  readonly bytes: Uint8Array
  /** Two entries for each ballot: the ballot's length, then its accelerator's length (0 if absent). */
  readonly lengths: readonly number[]
  /**
   * For each ballot, whether the thread should compute an accelerator, so that other nodes can verify the
   * ballot faster.
   */
  readonly wantsAccelerator: readonly boolean[]
  /** The replacements of those ballots that have one, by the ballot's index. */
  readonly replacements: ReadonlyMap<number, BallotReplacement>
  /** The limit proofs, likewise. */
  readonly limited: ReadonlyMap<number, LimitJob>
}

/** The results for a batch. */
export interface BatchResults {
  readonly number: number
  /** An entry for each ballot. `true` stands for the usual outcome: a valid ballot with a right accelerator. */
  readonly outcomes: readonly (BallotOutcome | true)[]
}

/** Lowers this thread's priority, but only on Linux. Elsewhere the call would affect the whole process. */
if (process.platform === 'linux') setPriority(Math.min(getPriority() + WORKER_NICENESS, 19))

const TOOLS = { withBatch: arithmetic().withBatch, random: systemRandom }
const electionCache = new VerifierElectionCache<AnyElection>()

parentPort?.on('message', (batch: VerifierBatch) => {
  parentPort?.postMessage(verifyBallotBatch(batch))
})

function getOrParseElection({ hash, json }: BatchElection): AnyElection {
  const cached = electionCache.get(hash)
  if (cached !== undefined) return cached

  assert(json !== undefined, 'an election comes with its first ballots')
  const parsed = unwrap(parseAnyElection(json))
  electionCache.add(hash, parsed, parsed)
  return parsed
}

function verifyBallotBatch(batch: VerifierBatch): BatchResults {
  const ballots = unpackBallots(batch)
  const outcomes = verifyBallots(ballots)

  for (const [index, replacement] of batch.replacements) {
    const [ballot, outcome] = [ballots[index], outcomes[index]]
    assert(ballot !== undefined && outcome !== undefined, 'a replacement belongs to a ballot of the batch')
    if (!outcome.verdict.ok) continue
    const verdict = verifyReplacement(unwrap(decodeAnyBallot(ballot.encoded)), replacement)
    outcomes[index] = { ...outcome, verdict }
  }

  const limited = [...batch.limited].filter(([index]) => outcomes[index]!.verdict.ok)
  for (const [limits, group] of Map.groupBy(limited, ([, job]) => job.limits)) {
    const claims = group.map(([index, { ballotId, proof }]) => {
      const { encoded, accelerator } = ballots[index]!
      return { ...toLimitClaim(unwrap(decodeAnyBallot(encoded)), ballotId, proof), accelerator }
    })
    const verdicts = verifyLimitProofs(ballots[group[0]![0]]!.election, limits, claims)
    for (const [i, [index]] of group.entries())
      outcomes[index] = { ...outcomes[index]!, verdict: verdicts[i]! }
  }

  return {
    number: batch.number,
    outcomes: outcomes.map((outcome) => (outcome.verdict.ok && outcome.accelerator === 'right') || outcome),
  }
}

type AnySentBallot = Omit<SentBallot, 'election'> & { readonly election: AnyElection }

function unpackBallots(batch: VerifierBatch): readonly AnySentBallot[] {
  const { bytes, lengths } = batch
  const elections = batch.elections.flatMap((listed) =>
    Array<AnyElection>(listed.ballots).fill(getOrParseElection(listed)),
  )

  const ballots: AnySentBallot[] = []
  let start = 0
  for (let index = 0; 2 * index < lengths.length; index++) {
    const election = elections[index]
    const ballotLength = lengths[2 * index]
    const acceleratorLength = lengths[2 * index + 1]
    assert(election !== undefined, 'a ballot has an election')
    assert(ballotLength !== undefined && acceleratorLength !== undefined, 'a ballot has two lengths')

    const ballotEnd = start + ballotLength
    const end = ballotEnd + acceleratorLength
    const encoded = bytes.subarray(start, ballotEnd)
    const wantsAccelerator = batch.wantsAccelerator[index] === true
    if (acceleratorLength === 0) ballots.push({ election, encoded, wantsAccelerator })
    else ballots.push({ election, encoded, wantsAccelerator, accelerator: bytes.subarray(ballotEnd, end) })
    start = end
  }
  return ballots
}

/**
 * Verifies ballots. Only ballots with homomorphic answers can have accelerators. The other ballots are
 * verified exactly, in one call for each election, because the kernel checks two proofs at a time.
 */
function verifyBallots(ballots: readonly AnySentBallot[]): BallotOutcome[] {
  const outcomes = new Map<AnySentBallot | undefined, BallotOutcome>()

  const accelerable = ballots.filter(canBeAccelerated)
  for (const [i, outcome] of verifySentBallots(accelerable, TOOLS).entries())
    outcomes.set(accelerable[i], outcome)

  const others = ballots.filter((ballot) => !canBeAccelerated(ballot))
  for (const election of new Set(others.map((ballot) => ballot.election))) {
    const electionBallots = others.filter((ballot) => ballot.election === election)
    const decoded = electionBallots.map(({ encoded }) => unwrap(decodeAnyBallot(encoded)))
    for (const [i, verdict] of verifyAnyBallots(election, decoded).entries())
      outcomes.set(electionBallots[i], { verdict, accelerator: 'none' })
  }

  return ballots.map((ballot) => {
    const outcome = outcomes.get(ballot)
    assert(outcome !== undefined, 'each ballot has an outcome')
    return outcome
  })
}

/**
 * Whether a ballot can be verified by an accelerator: its election must be homomorphic, and the sender
 * must not have encoded it as JSON.
 */
function canBeAccelerated(sent: AnySentBallot): sent is SentBallot {
  return isHomomorphic(sent.election) && !isJsonBallot(sent.encoded)
}
