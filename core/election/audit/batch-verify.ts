/**
 * Verifies many ballots at once, directly from their JSON texts. The result says which ballots were proven
 * valid, but not what is wrong with the others.
 *
 * With hints (`hints.ts`), all equations of a group of ballots are combined into two randomly weighted sums,
 * and only these sums are checked (`batch-verification/verify-accelerated.ts`). If hints are missing or
 * wrong, each proof's commitments are recomputed and hashed instead. Both methods accept only ballots that
 * `verifyBallot` accepts.
 */

import { batchesOf } from '../../base/collections.ts'
import type { BatchRecord } from '../../crypto/batch.ts'
import { batchPoints } from '../../crypto/batch-size.ts'
import { COORDINATES_BYTES } from '../../crypto/coordinates.ts'
import { MAX_BATCH_POINTS } from '../../crypto/limits.ts'
import { arithmetic } from '../../crypto/points.ts'
import type { Random } from '../../crypto/random.ts'
import type { ByteSource } from '../archive/read-tar.ts'
import { type BallotPlan, concatBallotValues, planBallots } from '../batch-verification/batch-plan.ts'
import { findInvalid } from '../batch-verification/bisection.ts'
import { MAX_SEARCH_PASSES } from '../limits.ts'
import { range } from '../range.ts'
import type { Election } from '../types.ts'
import { areHintsOf, HINTS_HEAD_BYTES } from './hints.ts'
import { BALLOTS_AT_ONCE, type BallotWork, ballotWeight } from './work.ts'

/**
 * A file of hints (`hints.ts`), and the randomness for the batch verification. An attacker who can predict
 * the randomness can make invalid ballots pass.
 */
export interface AuditHints {
  readonly source: ByteSource
  readonly random: Random
}

export interface ProvenBallots {
  /** 1 for each ballot that is proven valid. 0 does not mean that the ballot is invalid. */
  readonly isProven: Uint8Array
  /** The weighted sums of the proven ballots, for `addSums`. */
  readonly sums: readonly Uint8Array[]
}

/**
 * Returns a function that finds the valid ballots in a list of JSON texts. The texts are consecutive ballots
 * of the archive, starting at index `from`. Hints that belong to another election are ignored.
 */
export function createBatchVerifier(
  work: BallotWork,
  election: Election,
  hints?: AuditHints,
): (from: number, texts: readonly Uint8Array[]) => ProvenBallots {
  const plan = planBallots(election, concatBallotValues)
  const ownHints = hints !== undefined && areHintsOf(hints.source, election) ? hints : undefined

  return (from, texts) => {
    const to = from + texts.length
    const isProven = new Uint8Array(texts.length)
    const sums: Uint8Array[] = []
    const recordProven = (
      indexes: readonly number[],
      areProven: readonly boolean[],
      sum: Uint8Array,
    ): void => {
      for (const [i, index] of indexes.entries()) if (areProven[i] === true) isProven[index - from] = 1
      if (areProven.includes(true)) sums.push(sum)
    }
    const selectTexts = (indexes: readonly number[]): readonly Uint8Array[] =>
      indexes.map((index) => texts[index - from]!)

    if (ownHints !== undefined)
      for (const group of groupUnproven(plan, from, to, texts.length, isProven))
        proveByHints(work, election, plan, ownHints, group, selectTexts(group), recordProven)

    for (const group of groupUnproven(plan, from, to, BALLOTS_AT_ONCE, isProven)) {
      const weighted = selectTexts(group).map((text, i) => ({ text, weight: ballotWeight(work, group[i]!) }))
      const proven = arithmetic().proveTexts(plan, election.publicKey, weighted)
      recordProven(group, proven.isProven, proven.sums)
    }
    return { isProven, sums }
  }
}

/**
 * Divides the unproven ballots into groups of at most `max` ballots. Groups are smaller if that many ballots
 * would exceed MAX_BATCH_POINTS.
 */
function groupUnproven(
  plan: BallotPlan,
  from: number,
  to: number,
  max: number,
  isProven: Uint8Array,
): readonly (readonly number[])[] {
  let size = max
  while (size > 0 && batchPoints(plan, size) > MAX_BATCH_POINTS) size--

  const unproven = range(from, to).filter((index) => isProven[index - from] === 0)
  return size > 0 ? batchesOf(unproven, size) : []
}

function proveByHints(
  work: BallotWork,
  { publicKey }: Election,
  plan: BallotPlan,
  { source, random }: AuditHints,
  indexes: readonly number[],
  texts: readonly Uint8Array[],
  recordProven: (indexes: readonly number[], areProven: readonly boolean[], sum: Uint8Array) => void,
): void {
  const by = arithmetic()
  const bytes = plan.points * COORDINATES_BYTES
  const hinted: number[] = []
  const records: BatchRecord[] = []
  for (const [i, record] of by.readTexts(plan, texts).entries()) {
    const at = HINTS_HEAD_BYTES + indexes[i]! * bytes
    if (record === undefined || at + bytes > source.length) continue
    hinted.push(indexes[i]!)
    records.push({ bytes: record, eighths: source.read(at, bytes) })
  }

  by.withBatch([{ plan, key: publicKey, records }], random, (batch) => {
    const faithful = [...records.keys()].filter((number) => batch.isFaithful[number] === true)
    // The random weights are drawn here, after all contents of the batch are fixed.
    const results = findInvalid(faithful, (part) => batch.vanishes(part), MAX_SEARCH_PASSES)
    const isRight = records.map(() => false)
    for (const [i, number] of faithful.entries()) isRight[number] = results[i] === 'right'
    const weights = hinted.map((index, number) => (isRight[number] === true ? ballotWeight(work, index) : 0n))
    recordProven(hinted, isRight, batch.sums(weights))
  })
}
