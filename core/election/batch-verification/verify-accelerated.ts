/**
 * Verifies many ballots in one batch, even if they belong to different elections. It uses each ballot's
 * accelerator: extra data that makes the ballot's proofs faster to check. The equations of all proofs are
 * combined into two randomly weighted sums. This is the small exponents test of Bellare, Garay and Rabin
 * 1998, with the sparse exponents of Cheon and Lee 2006. docs/specification/accelerators.md explains why this
 * is sound.
 *
 * If a ballot passes the batch check, `verifyBallot` would accept it. A ballot that fails the batch check may
 * still be valid; only `verifyBallot` decides that.
 */
import { assert } from '../../base/assert.ts'
import { ok, type Result } from '../../base/result.ts'
import type { BatchGroup, BatchRecord, WithProofBatch } from '../../crypto/batch.ts'
import { batchPoints } from '../../crypto/batch-size.ts'
import { COORDINATES_BYTES } from '../../crypto/coordinates.ts'
import { MAX_BATCH_POINTS } from '../../crypto/limits.ts'
import type { Random } from '../../crypto/random.ts'
import { verifyBallots } from '../ballots/verify-ballot.ts'
import { decodeBallot } from '../formats/ballot-ssz.ts'
import { MAX_BATCH_BALLOTS, MAX_SEARCH_PASSES } from '../limits.ts'
import type { Ballot, BallotRefusal, Election } from '../types.ts'
import { accelerateBallot } from './accelerate.ts'
import { ballotPlan, isRecord } from './batch-plan.ts'
import { type BisectionResult, findInvalid } from './bisection.ts'

/**
 * A ballot in its compact form, with the accelerator that came with it. `encoded` must already be known to
 * decode without error.
 */
export interface SentBallot {
  readonly election: Election
  readonly encoded: Uint8Array
  readonly accelerator?: Uint8Array
  /** Whether to create an accelerator if none came with the ballot, so that this node can forward it. */
  readonly wantsAccelerator?: boolean
}

export interface BallotOutcome {
  readonly verdict: Result<void, BallotRefusal>
  /**
   * Whether an accelerator came with the ballot and, if so, whether it was correct. A wrong accelerator
   * wastes this node's time, so its sender should lose priority. An invalid ballot's accelerator always
   * counts as wrong.
   */
  readonly accelerator: 'none' | 'right' | 'wrong'
  /**
   * The accelerator that this node computed. Present only if the ballot is valid, came without an
   * accelerator, and `wantsAccelerator` was set.
   */
  readonly made?: Uint8Array
}

export interface BatchTools {
  readonly withBatch: WithProofBatch
  /** The system's random source. An attacker who can predict its output can make invalid ballots pass. */
  readonly random: Random
}

const RIGHT: BallotOutcome = { verdict: { ok: true, value: undefined }, accelerator: 'right' }

/**
 * Verifies many ballots, with the same results as `verifyBallot`. Ballots with a correct accelerator are
 * verified faster.
 */
export function verifySentBallots(
  received: readonly SentBallot[],
  tools: BatchTools,
): readonly BallotOutcome[] {
  const sent = received.map(addAccelerator)
  const results = verifyAccelerated(sent, tools)
  const exact = verifyExactly(sent.filter((_, index) => results[index] !== 'right'))

  let next = 0
  return sent.map(({ accelerator }, index): BallotOutcome => {
    const isMade = received[index]!.accelerator === undefined && accelerator !== undefined
    if (results[index] === 'right' && !isMade) return RIGHT

    const validation = results[index] === 'right' ? ok(undefined) : exact[next++]!
    // `unknown` means that the accelerator passed every other check, but the search for invalid ballots
    // stopped before it could decide on this ballot's equations. Such an accelerator is right if the ballot
    // is valid.
    const isRight = results[index] === 'right' || (validation.ok && results[index] === 'unknown')
    if (isMade) return { verdict: validation, accelerator: 'none', ...(isRight ? { made: accelerator } : {}) }
    if (accelerator === undefined) return { verdict: validation, accelerator: 'none' }
    return { verdict: validation, accelerator: isRight ? 'right' : 'wrong' }
  })
}

/**
 * Computes an accelerator if the ballot has none and `wantsAccelerator` is set. The batch then checks the
 * computed accelerator in the same way as a received one.
 */
function addAccelerator(sent: SentBallot): SentBallot {
  if (sent.accelerator !== undefined || sent.wantsAccelerator !== true) return sent
  const accelerator = accelerateBallot(sent.election, decodeSent(sent))
  return accelerator.ok ? { ...sent, accelerator: accelerator.value } : sent
}

function decodeSent({ encoded }: SentBallot): Ballot {
  const ballot = decodeBallot(encoded)
  assert(ballot.ok, 'a ballot is decoded before it is verified')
  return ballot.value
}

/**
 * Verifies ballots by recomputing every commitment, instead of using accelerators. Consecutive ballots of the
 * same election are verified together.
 */
function verifyExactly(sent: readonly SentBallot[]): readonly BallotOutcome['verdict'][] {
  const verdicts: BallotOutcome['verdict'][] = []
  for (let from = 0; from < sent.length;) {
    const { election } = sent[from]!
    const end = sent.findIndex((ballot, index) => index > from && ballot.election !== election)
    const sameElection = sent.slice(from, end === -1 ? sent.length : end)
    verdicts.push(...verifyBallots(election, sameElection.map(decodeSent)))
    from += sameElection.length
  }
  return verdicts
}

/**
 * Verifies ballots using only their accelerators. `wrong` means that the accelerator is missing or wrong, or
 * the ballot is invalid. `unknown` means that the search for invalid ballots reached its limit before it
 * could decide on this ballot.
 */
export function verifyAccelerated(
  sent: readonly SentBallot[],
  { withBatch, random }: BatchTools,
): readonly BisectionResult[] {
  const outcomes: BisectionResult[] = sent.map(() => 'wrong')
  for (const groups of formBatches(sent)) {
    const candidates = ([] as Candidate[]).concat(...groups.map(({ records }) => records))
    withBatch(groups, random, (batch) => {
      const faithful = candidates.map((_, number) => number).filter((number) => batch.isFaithful[number])
      // The random weights are drawn here, after all contents of the batch are fixed.
      findInvalid(faithful, (part) => batch.vanishes(part), MAX_SEARCH_PASSES).forEach((result, i) => {
        outcomes[candidates[faithful[i]!]!.index] = result
      })
    })
  }
  return outcomes
}

/**
 * A ballot that can join a batch, because it has the right shape and an accelerator of the right length.
 * `index` is its position in `sent`.
 */
type Candidate = BatchRecord & { readonly index: number }

/** The ballots of one election that can join a batch. */
interface Candidates extends BatchGroup {
  readonly records: Candidate[]
}

/**
 * Divides the ballots into batches that stay within MAX_BATCH_BALLOTS and MAX_BATCH_POINTS. A batch may mix
 * ballots of different elections, because a ballot takes several times as long to verify alone as in a large
 * batch.
 */
function formBatches(sent: readonly SentBallot[]): readonly (readonly Candidates[])[] {
  const batches: Candidates[][] = []
  let ballots = MAX_BATCH_BALLOTS
  let points = 0
  for (const { plan, key, records } of groupCandidates(sent)) {
    const groupPoints = batchPoints(plan, 0)
    const ballotPoints = batchPoints(plan, 1) - groupPoints
    let groupRecords: Candidate[] | undefined
    for (const record of records) {
      const needed = ballotPoints + (groupRecords === undefined ? groupPoints : 0)
      if (ballots === MAX_BATCH_BALLOTS || points + needed > MAX_BATCH_POINTS) {
        batches.push([])
        groupRecords = undefined
        ballots = points = 0
      }

      if (groupRecords === undefined) {
        groupRecords = []
        batches.at(-1)!.push({ plan, key, records: groupRecords })
        points += groupPoints
      }

      groupRecords.push(record)
      ballots++
      points += ballotPoints
    }
  }
  return batches
}

function groupCandidates(sent: readonly SentBallot[]): Iterable<Candidates> {
  const byElection = new Map<Election, Candidates>()
  for (let index = 0; index < sent.length; index++) {
    const { election, encoded, accelerator } = sent[index]!
    if (accelerator === undefined) continue
    const plan = ballotPlan(election)
    if (accelerator.length !== plan.points * COORDINATES_BYTES || !isRecord(plan, encoded)) continue

    if (!byElection.has(election)) byElection.set(election, { plan, key: election.publicKey, records: [] })
    byElection.get(election)!.records.push({ index, bytes: encoded, eighths: accelerator })
  }
  return byElection.values()
}
