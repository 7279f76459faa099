/** Compares a registrar's paper totals with signed ones that leave some ballots sealed. */
import { present } from '../../../../core/base/present.ts'
import {
  budgetsOf,
  faultOfTotals,
  toProjectPoints,
  toStoredPoints,
} from '../../../../core/ledger/paper/budget-totals.ts'
import { areSameTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { countKnownPaper } from '../../../../core/ledger/record/secrecy.ts'
import type { ElectionRecord, PaperDetails, PaperTotals } from '../../../../core/ledger/types.ts'

/** Returns the totals of the ballots that `totals` have beyond `base`; undefined if no ballots can give them. */
export function subtractTotals(
  record: ElectionRecord,
  totals: PaperTotals,
  base: PaperTotals,
): PaperTotals | undefined {
  const shapeOf = ({ counts, details }: PaperTotals): string =>
    `${counts.map(({ length }) => length)} ${!details}`
  if (shapeOf(totals) !== shapeOf(base)) return undefined

  const ballots = totals.ballots - base.ballots
  const budgets = budgetsOf(record)
  const before = toProjectPoints(budgets, base).counts
  const counts = toProjectPoints(budgets, totals).counts.map((row, i) =>
    row.map((votes, choice) => votes - before[i]![choice]!),
  )
  const details = totals.details && subtractDetails(totals.details, base.details!)
  const piles = details?.numbers.flat().map(({ count }) => count) ?? []
  const figures = [ballots, ...counts.flat(), details?.weight ?? 0, ...(details?.invalid ?? []), ...piles]
  if (figures.some((figure) => figure < 0)) return undefined

  const difference = toStoredPoints(budgets, { ballots, counts, ...present({ details }) })
  return faultOfTotals(record, difference) === undefined ? difference : undefined
}

/** A pile that only `base` has is dropped, so the piles then add up to too many ballots. */
function subtractDetails(details: PaperDetails, base: PaperDetails): PaperDetails {
  const numbers = details.numbers.map((piles, i) => {
    const before = new Map(base.numbers[i]?.map(({ numbers, count }) => [numbers.join(), count]))
    return piles
      .map(({ numbers, count }) => ({ numbers, count: count - (before.get(numbers.join()) ?? 0) }))
      .filter(({ count }) => count !== 0)
  })
  const invalid = details.invalid.map((weight, i) => weight - (base.invalid[i] ?? 0n))
  return { weight: details.weight - base.weight, invalid, numbers }
}

/** Whether the registrars have accepted the disclosure of so many paper ballots, after the roll. */
export function isPaperAccepted(
  { secrecy }: ElectionRecord,
  { ballots }: Pick<PaperTotals, 'ballots'>,
): boolean {
  return ballots <= (secrecy?.acceptedPaper ?? -1)
}

/** Whether the agreed totals leave out sealed ballots that the registrars have opened since. */
export function hasOpenedPaper(record: ElectionRecord): boolean {
  return (
    record.secrecy?.sealedPaper !== undefined && isPaperAccepted(record, { ballots: countKnownPaper(record) })
  )
}

/** Whether an election has sealed ballots whose disclosure the registrars can accept, and have not. */
export function hasSealedBallots(record: ElectionRecord): boolean {
  const { sealedCount, sealedPaper } = record.secrecy ?? {}
  return sealedCount !== undefined || (sealedPaper !== undefined && !hasOpenedPaper(record))
}

/** Whether signed totals are a registrar's own, or leave those of its ballots sealed that must stay so. */
export function standsFor(record: ElectionRecord, signed: PaperTotals, own: PaperTotals): boolean {
  if (signed.sealed === undefined || own.sealed !== undefined) return areSameTotals(signed, own)
  return (
    !isPaperAccepted(record, own) && subtractTotals(record, own, signed)?.ballots === signed.sealed.ballots
  )
}
