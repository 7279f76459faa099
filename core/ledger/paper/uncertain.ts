/**
 * Counts the ballots that a result may have too many or too few. Verdicts and voiding share these figures.
 */
import { applies } from '../protocol-version.ts'
import { countFullySignedStrikes } from '../record/course.ts'
import { statusOf } from '../record/status.ts'
import type { ElectionRecord } from '../types.ts'
import { agreedTotals } from './paper-totals.ts'

export interface UncertainBallots {
  /** The number of paper ballots without a strike. */
  readonly surplus: number
  /** The number of strikes without a paper ballot. */
  readonly missing: number
  /** The number of online ballots that are never decrypted. */
  readonly sealed: number
  readonly sealedWeight: bigint
  /** The weight of the paper ballots minus that of the struck-off voters; undefined if one is unknown. */
  readonly weightDifference: bigint | undefined
}

/** Compares one election's agreed paper totals with its strikes. Without totals, there is no difference. */
export function countUnmatchedAndSealedBallots(record: ElectionRecord): UncertainBallots {
  const { roll, tickets, reconciliation } = record
  const totals = agreedTotals(record)
  const difference = totals === undefined ? 0 : totals.ballots - countFullySignedStrikes(record)

  const details = tickets?.waiting ? undefined : totals?.details
  const weightDifference =
    totals !== undefined && roll?.isWeighted
      ? details && reconciliation && details.weight - reconciliation.struckWeight
      : BigInt(difference)

  return {
    surplus: Math.max(0, difference),
    missing: Math.max(0, -difference),
    sealed: reconciliation?.sealed?.ballots ?? 0,
    sealedWeight: reconciliation?.sealed?.weight ?? 0n,
    weightDifference,
  }
}

export function hasUnmatchedOrSealedBallots(record: ElectionRecord): boolean {
  const { surplus, missing, sealed, weightDifference = 0n } = countUnmatchedAndSealedBallots(record)
  return surplus + missing + sealed > 0 || weightDifference !== 0n
}

/** Whether a record allows voiding its result. For an electorate, `findRequestScopeError` looks at the whole poll. */
export function canResultBeVoided(record: ElectionRecord): boolean {
  if (!applies('reconciliation', record) || statusOf(record) !== 'tallied') return false
  return record.ending?.electorates !== undefined || hasUnmatchedOrSealedBallots(record)
}
