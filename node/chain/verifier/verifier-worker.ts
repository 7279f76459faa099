/**
 * A thread that verifies ballots. It receives batches of bytes and returns a result for each ballot. Its only
 * state is a cache of elections (`election-cache.ts`), so that `verifier-pool.ts` need not send their JSON
 * again.
 */

import { getPriority, setPriority } from 'node:os'
import { parentPort } from 'node:worker_threads'
import { assert } from '../../../core/base/assert.ts'
import { unwrap } from '../../../core/base/result.ts'
import { arithmetic } from '../../../core/crypto/points.ts'
import { type BallotReplacement, verifyReplacement } from '../../../core/election/ballots/replacement.ts'
import { verifyAnyBallots } from '../../../core/election/ballots/verify-ballot.ts'
import {
  type BallotOutcome,
  type SentBallot,
  verifySentBallots,
} from '../../../core/election/batch-verification/verify-accelerated.ts'
import { toLimitClaim, verifyLimitProofs } from '../../../core/election/budgets/verify-limits.ts'
import { decodeAnyBallot, isJsonBallot } from '../../../core/election/formats/ballot-bytes.ts'
import { parseAnyElection } from '../../../core/election/formats/election-json.ts'
import { type AnyElection, isHomomorphic } from '../../../core/election/question-types.ts'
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
  readonly bytes: Uint8Array<ArrayBuffer>
  /** Two entries for each ballot: the ballot's length, then its accelerator's length (0 if absent). */
  readonly lengths: Uint32Array
  /** The indexes of the ballots whose accelerators the thread should compute for other nodes. */
  readonly wantingAccelerator: ReadonlySet<number>
  /** The replacements of those ballots that have one, by the ballot's index. */
  readonly replacements: ReadonlyMap<number, BallotReplacement>
  /** The limit proofs, likewise. */
  readonly limited: ReadonlyMap<number, LimitJob>
}

/** The results for a batch. */
export interface BatchResults {
  readonly number: number
  /** A byte for each ballot: 1 if the ballot is valid and its accelerator is right. */
  readonly isUsual: Uint8Array
  /** The outcomes of the other ballots, by index. */
  readonly unusual: ReadonlyMap<number, BallotOutcome>
  /** The buffer of the batch's `bytes`, for another batch. */
  readonly buffer: ArrayBuffer
}

/** Lowers this thread's priority, but only on Linux. Elsewhere the call would affect the whole process. */
if (process.platform === 'linux') setPriority(Math.min(getPriority() + WORKER_NICENESS, 19))

const TOOLS = { withBatch: arithmetic().withBatch, random: systemRandom }
const electionCache = new VerifierElectionCache<AnyElection>()

parentPort?.on('message', (batch: VerifierBatch) => {
  parentPort?.postMessage(verifyBallotBatch(batch), [batch.bytes.buffer])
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

  const isUsual = new Uint8Array(outcomes.length)
  const unusual = new Map<number, BallotOutcome>()
  outcomes.forEach((outcome, index) => {
    if (outcome.verdict.ok && outcome.accelerator === 'right') isUsual[index] = 1
    else unusual.set(index, outcome)
  })
  return { number: batch.number, isUsual, unusual, buffer: batch.bytes.buffer }
}

type AnySentBallot = Omit<SentBallot, 'election'> & { readonly election: AnyElection }

function unpackBallots(batch: VerifierBatch): readonly AnySentBallot[] {
  const { bytes, lengths } = batch
  let at = 0
  const take = (length: number | undefined): Uint8Array => {
    assert(length !== undefined, 'a ballot has two lengths')
    at += length
    return bytes.subarray(at - length, at)
  }

  const ballots: AnySentBallot[] = []
  for (const listed of batch.elections) {
    const election = getOrParseElection(listed)
    const end = ballots.length + listed.ballots
    for (let index = ballots.length; index < end; index++) {
      const encoded = take(lengths[2 * index])
      const accelerator = take(lengths[2 * index + 1])
      if (accelerator.length > 0) ballots.push({ election, encoded, accelerator })
      else ballots.push({ election, encoded, wantsAccelerator: batch.wantingAccelerator.has(index) })
    }
  }
  return ballots
}

/**
 * Verifies ballots. Only ballots with homomorphic answers can have accelerators. The other ballots are
 * verified exactly, in one call for each election, because the kernel checks two proofs at a time.
 */
function verifyBallots(ballots: readonly AnySentBallot[]): BallotOutcome[] {
  const accelerated = verifySentBallots(ballots.filter(canBeAccelerated), TOOLS)

  const exact = new Map<AnySentBallot | undefined, BallotOutcome>()
  const others = ballots.filter((ballot) => !canBeAccelerated(ballot))
  for (const [election, group] of Map.groupBy(others, (ballot) => ballot.election)) {
    const decoded = group.map(({ encoded }) => unwrap(decodeAnyBallot(encoded)))
    for (const [i, verdict] of verifyAnyBallots(election, decoded).entries())
      exact.set(group[i], { verdict, accelerator: 'none' })
  }

  let next = 0
  return ballots.map((ballot) => {
    const outcome = canBeAccelerated(ballot) ? accelerated[next++] : exact.get(ballot)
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
