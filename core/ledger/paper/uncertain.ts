/**
 * Counts the ballots that a result may have too many or too few. Verdicts and voiding share these figures.
 */
import { present } from '../../base/present.ts'
import { applies } from '../protocol-version.ts'
import { countFullySignedStrikes } from '../record/course.ts'
import { statusOf } from '../record/status.ts'
import type { ElectionRecord, SealedBallots } from '../types.ts'
import { agreedTotals } from './paper-totals.ts'

export interface UncertainBallots {
  /** The number of paper ballots without a strike. */
  readonly surplus: number
  /** The number of strikes without a paper ballot. */
  readonly missing: number
  /** The number of online ballots that stay sealed. */
  readonly sealed: number
  readonly sealedWeight: bigint
  /** The weight of the paper ballots minus that of the struck-off voters; undefined if one is unknown. */
  readonly weightDifference: bigint | undefined
  /** Set if the totals leave paper ballots sealed. `unstruck` are those that `missing` does not cover. */
  readonly sealedPaper?: { readonly ballots: number; readonly unstruck: SealedBallots }
}

/** Compares one election's agreed paper totals with its strikes. Without totals, there is no difference. */
export function countUncertainBallots(record: ElectionRecord): UncertainBallots {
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
    ...present({
      sealedPaper: totals?.sealed && countSealedPaper(record, totals.sealed, difference, weightDifference),
    }),
  }
}

/**
 * A letter has no strike if it comes after the count has begun. With weights, only strikes of exactly the sealed
 * weight cover the sealed ballots, because a missing ballot can be much lighter than such a letter.
 */
function countSealedPaper(
  { roll }: ElectionRecord,
  sealed: SealedBallots,
  difference: number,
  weightDifference: bigint | undefined,
): UncertainBallots['sealedPaper'] {
  const ballots = Math.max(0, sealed.ballots + Math.min(0, difference))
  const isCovered = ballots === 0 && weightDifference === -sealed.weight
  const weight = roll?.isWeighted && !isCovered ? sealed.weight : BigInt(ballots)
  return { ballots: sealed.ballots, unstruck: { ballots, weight } }
}

export function hasUncertainBallots(record: ElectionRecord): boolean {
  const { surplus, missing, sealed, sealedPaper, weightDifference = 0n } = countUncertainBallots(record)
  return surplus + missing + sealed > 0 || sealedPaper !== undefined || weightDifference !== 0n
}

/** Whether a record allows voiding its result. For an electorate, `findRequestScopeError` looks at the whole poll. */
export function canResultBeVoided(record: ElectionRecord): boolean {
  if (!applies('reconciliation', record) || statusOf(record) !== 'tallied') return false
  return record.ending?.electorates !== undefined || hasUncertainBallots(record)
}
