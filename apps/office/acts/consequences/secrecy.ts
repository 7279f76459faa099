/**
 * Applies the rule of secrecy (`core/election/voters/secrecy.ts`) to paper totals. The ballot box is a subtotal,
 * and so are the ballots by which new totals differ from public ones. A recount adds no subtotal.
 *
 * Remaining risks (docs/security/risks.md):
 * - Late letters look like a recount if they take the place of miscounted ballots. An observer who knows of the
 *   miscount can then read them.
 */
import { addTo, sumOf } from '../../../../core/base/collections.ts'
import { sortDescending } from '../../../../core/base/lists.ts'
import { equalVoters, isDisclosure, weightGroups } from '../../../../core/election/voters/secrecy.ts'
import { applies } from '../../../../core/ledger/protocol-version.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import { countsEveryBallot, isDistrict } from '../../../../core/ledger/record/secrecy.ts'
import type { ElectionRecord, PaperTotals } from '../../../../core/ledger/types.ts'
import { isPaperAccepted, subtractTotals } from '../../network/queries/sealed-totals.ts'

/** Paper totals, with the voters who were struck off when they were signed. */
export interface PaperStatement {
  readonly totals: PaperTotals
  readonly strikes: number
  /** The weights of these voters; undefined if all voters have one weight. */
  readonly weights: readonly number[] | undefined
}

/** Totals that are public in the election, or in an original of it. */
export interface PublicStatement extends PaperStatement {
  readonly isAgreed: boolean
  readonly isOwn: boolean
}

export interface PaperDisclosure {
  readonly code: 'totals-revealing' | 'difference-revealing'
  /** The totals that keep the subtotal sealed; undefined if the election cannot state such totals. */
  readonly sealing: PaperTotals | undefined
}

/** Says whether new totals are a disclosure that the registrars have not accepted. */
export function findPaperDisclosure(
  record: ElectionRecord,
  stated: PaperStatement,
  earlier: readonly PublicStatement[],
): PaperDisclosure | undefined {
  const { totals } = stated
  if (totals.ballots === 0 || countsEveryBallot(record) || isPaperAccepted(record, totals)) return undefined

  // Only the latest totals are recounted. A letter can bring the ballots back to an earlier number.
  const filled = earlier.filter((other) => other.totals.ballots > 0)
  const agreed = filled.filter(({ isAgreed }) => isAgreed)
  const latest = agreed.findLast(({ isOwn }) => isOwn) ?? agreed.at(-1)
  const isRecount = latest?.totals.ballots === totals.ballots
  if (isRecount && latest.isOwn) return undefined

  const isWhole = !isDistrict(record) && record.voted === 0 && record.reconciliation?.sealed === undefined
  const isFew = totals.ballots < (provisionsOf(record).leastBallots ?? 0) && isWhole
  const isBox = isFew || isSmallSubtotal(totals, stated.weights, isWhole)
  const others = isRecount ? [] : filled
  if (!isBox && !others.some((other) => isSmallDifference(record, other, stated))) return undefined

  const canSeal = applies('secrecy', record)
  const code = isBox ? 'totals-revealing' : 'difference-revealing'
  return { code, sealing: canSeal ? sealFurtherBallots(record, totals, others) : undefined }
}

/** Whether the ballots by which two statements differ are a subtotal of too few voters. */
function isSmallDifference(record: ElectionRecord, earlier: PaperStatement, later: PaperStatement): boolean {
  const [small, large] = earlier.totals.ballots < later.totals.ballots ? [earlier, later] : [later, earlier]
  const ballots = large.totals.ballots - small.totals.ballots
  const difference = subtractTotals(record, large.totals, small.totals)
  const hasSameVoters = small.strikes >= large.strikes

  // Fewer ballots correct a miscount, unless a voter has left the box with them.
  if (ballots === 0 || (small === later && (hasSameVoters || difference === undefined))) return false
  const weights = large.weights && withoutWeights(large.weights, small.weights ?? [])
  return isSmallSubtotal(difference ?? { ballots }, weights, false)
}

/** Judges ballots by the weights of their voters' strikes, which need not match them. */
function isSmallSubtotal(
  { ballots, details }: Pick<PaperTotals, 'ballots' | 'details'>,
  weights: PaperStatement['weights'],
  isWhole: boolean,
): boolean {
  if (weights === undefined) return isDisclosure(equalVoters(ballots), isWhole)

  // A ballot without a strike can have any weight, and so be the only one of that weight.
  const groups = weightGroups(weights)
  const missing = weights.length - ballots
  const [lightest = 0, heaviest = 0] = [groups[0]?.weight, groups.at(-1)?.weight]
  const lacking = details ? sumOf(weights) - Number(details.weight) : missing * lightest
  if (missing < 0 || lacking < missing * lightest || lacking > missing * heaviest) return true

  const fewest = groups.map(({ weight, voters }) => ({ weight, voters: voters - missing }))
  return isDisclosure(fewest, isWhole)
}

/** Removes each of `others` once from `weights`. */
function withoutWeights(weights: readonly number[], others: readonly number[]): readonly number[] {
  const left = new Map(weightGroups(others).map(({ weight, voters }) => [weight, voters]))
  return weights.filter((weight) => {
    addTo(left, weight, -1)
    return left.get(weight)! < 0
  })
}

/**
 * Returns the largest public totals to which further ballots give `totals`, or else empty ones, with these ballots
 * as sealed. Sealed ballots are uncertain, so a verdict that stands is also that of `totals`.
 */
function sealFurtherBallots(
  record: ElectionRecord,
  totals: PaperTotals,
  earlier: readonly PaperStatement[],
): PaperTotals {
  const fitting = earlier.flatMap((other) =>
    subtractTotals(record, totals, other.totals)?.ballots ? other.totals : [],
  )
  const [base = subtractTotals(record, totals, totals)!] = sortDescending(fitting, ({ ballots }) => ballots)
  const { ballots, details } = subtractTotals(record, totals, base)!
  return { ...base, sealed: { ballots, weight: details?.weight ?? BigInt(ballots) } }
}
