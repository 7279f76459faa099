/**
 * Verifies many ballots at once with their accelerators, also those of different elections. Two sums with
 * random weights cover all equations of all proofs (the small exponents test of Bellare, Garay and Rabin
 * 1998, with the sparse exponents of Cheon and Lee 2006). docs/accelerators.md has the argument.
 *
 * If a ballot passes, `verifyBallot` would accept it. A ballot that fails may still be valid: only
 * `verifyBallot` decides that.
 */
import { assert, ok, type Result } from '../base/index.ts'
import {
  type BatchGroup,
  type BatchRecord,
  batchPoints,
  COORDINATES_BYTES,
  MAX_BATCH_POINTS,
  type Random,
  type WithProofBatch,
} from '../crypto/index.ts'
import { accelerateBallot } from './accelerator.ts'
import { ballotPlan, isRecord } from './batch-plan.ts'
import { decodeBallot } from './formats/ballot-ssz.ts'
import { type Found, findWrong } from './halving.ts'
import { MAX_BATCH_BALLOTS, MAX_SEARCH_PASSES } from './limits.ts'
import type { Ballot, BallotRefusal, Election } from './types.ts'
import { verifyBallots } from './verify-ballot.ts'

/** A ballot's compact form, which must have been decoded before, with the accelerator that came with it. */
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
   * A wrong accelerator costs this node time, so its sender should lose priority. The accelerator of an
   * invalid ballot is always wrong.
   */
  readonly accelerator: 'none' | 'right' | 'wrong'
  /** The right accelerator of a valid ballot, if none came with it and one was wanted. */
  readonly made?: Uint8Array
}

export interface BatchTools {
  readonly withBatch: WithProofBatch
  /** The system's random source. An attacker who can predict it can pass invalid ballots. */
  readonly random: Random
}

/**
 * Returns the verdicts of `verifyBallot` on many ballots. This is faster for ballots with right accelerators.
 */
export function verifySentBallots(all: readonly SentBallot[], tools: BatchTools): readonly BallotOutcome[] {
  const sent = all.map(withAccelerator)
  const found = verifyAccelerated(sent, tools)
  const exact = verifyExactly(sent.filter((_, index) => found[index] !== 'right'))
  let next = 0
  return sent.map(({ accelerator }, index): BallotOutcome => {
    const isMade = all[index]!.accelerator === undefined && accelerator !== undefined
    const verdict = found[index] === 'right' ? ok(undefined) : exact[next++]!
    // If the search stopped before it decided, the accelerator's points are right for this ballot. So the
    // accelerator is right if the ballot is valid.
    const isRight = found[index] === 'right' || (verdict.ok && found[index] === 'unknown')
    if (isMade) return { verdict, accelerator: 'none', ...(isRight ? { made: accelerator } : {}) }
    if (accelerator === undefined) return { verdict, accelerator: 'none' }
    return { verdict, accelerator: isRight ? 'right' : 'wrong' }
  })
}

/**
 * Creates the accelerator of a ballot that wants one. The ballot is then verified with it like any other,
 * which shows whether the accelerator is right.
 */
function withAccelerator(sent: SentBallot): SentBallot {
  if (sent.accelerator !== undefined || sent.wantsAccelerator !== true) return sent
  const accelerator = accelerateBallot(sent.election, decoded(sent))
  return accelerator.ok ? { ...sent, accelerator: accelerator.value } : sent
}

function decoded({ encoded }: SentBallot): Ballot {
  const ballot = decodeBallot(encoded)
  assert(ballot.ok, 'a ballot is decoded before it is verified')
  return ballot.value
}

/** Verifies ballots exactly. Consecutive ballots of the same election are verified together. */
function verifyExactly(sent: readonly SentBallot[]): readonly BallotOutcome['verdict'][] {
  const verdicts: BallotOutcome['verdict'][] = []
  for (let from = 0; from < sent.length; ) {
    const { election } = sent[from]!
    const end = sent.findIndex((one, index) => index > from && one.election !== election)
    const some = sent.slice(from, end === -1 ? sent.length : end)
    verdicts.push(...verifyBallots(election, some.map(decoded)))
    from += some.length
  }
  return verdicts
}

/**
 * Verifies ballots by their accelerators alone. `wrong`: the accelerator is missing or not that of a valid
 * ballot. `unknown`: the search for wrong ballots reached its limit.
 */
export function verifyAccelerated(
  sent: readonly SentBallot[],
  { withBatch, random }: BatchTools,
): readonly Found[] {
  const found: Found[] = sent.map(() => 'wrong')
  for (const groups of batchesOf(sent)) {
    const indexes = groups.flatMap(({ records }) => records.map(({ index }) => index))
    withBatch(groups, random, (batch) => {
      const faithful = [...indexes.keys()].filter((number) => batch.isFaithful[number] === true)
      // The random weights are drawn here, after all contents of the batch are fixed.
      const results = findWrong(faithful, (part) => batch.vanishes(part), MAX_SEARCH_PASSES)
      for (const [i, number] of faithful.entries()) found[indexes[number]!] = results[i]!
    })
  }
  return found
}

/** A ballot of the right shape with an accelerator of the right length, and its index in `sent`. */
type Candidate = BatchRecord & { readonly index: number }

/** The candidates of an election. */
interface Candidates extends BatchGroup {
  readonly records: Candidate[]
}

/**
 * Divides the candidates into batches of limited ballots and points. Elections share batches, because a
 * ballot alone costs several times as much.
 */
function batchesOf(sent: readonly SentBallot[]): readonly (readonly Candidates[])[] {
  const batches: Candidates[][] = []
  let [ballots, points] = [MAX_BATCH_BALLOTS, 0]
  for (const { plan, key, records } of candidatesOf(sent)) {
    const [empty, more] = [batchPoints(plan, 0), batchPoints(plan, 1) - batchPoints(plan, 0)]
    let own: Candidate[] | undefined
    for (const record of records) {
      const needed = more + (own === undefined ? empty : 0)
      if (ballots === MAX_BATCH_BALLOTS || points + needed > MAX_BATCH_POINTS) {
        batches.push([])
        own = undefined
        ballots = points = 0
      }
      if (own === undefined) {
        own = []
        batches.at(-1)!.push({ plan, key, records: own })
        points += empty
      }
      own.push(record)
      ballots++
      points += more
    }
  }
  return batches
}

function candidatesOf(sent: readonly SentBallot[]): Iterable<Candidates> {
  const byElection = new Map<Election, Candidates>()
  for (const [index, { election, encoded, accelerator }] of sent.entries()) {
    if (accelerator === undefined) continue
    const plan = ballotPlan(election)
    if (accelerator.length !== plan.points * COORDINATES_BYTES || !isRecord(plan, encoded)) continue
    const candidates = byElection.get(election) ?? { plan, key: election.publicKey, records: [] }
    byElection.set(election, candidates)
    candidates.records.push({ index, bytes: encoded, eighths: accelerator })
  }
  return byElection.values()
}
