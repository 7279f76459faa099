/** Types the totals of a ballot box, with the clerks' slips. */
import { isDeepStrictEqual } from 'node:util'
import { pilesOf } from '../../../core/ledger/record/piles.ts'
import type { PaperTotals } from '../../../core/ledger/types.ts'
import type { CountingSlip } from './observer.ts'
import { CHOICES, type PersonVote, sums, type TownContest } from './people.ts'
import type { TownChances } from './setting.ts'
import { boxOf, type DraftingContext, marksOf, type TownWard, type TypedTotals } from './ward.ts'

export function isMiscount(slip: TypedTotals['slip']): slip is CountingSlip {
  return slip?.startsWith('a ballot') === true
}

/** Returns the paper ballots as the clerks type them first. */
export function typeTotals(
  { dice, setting, happens }: DraftingContext & TownChances,
  ward: TownWard,
): TypedTotals {
  const votes = boxOf(ward)
  const slips = (slip: NonNullable<TypedTotals['slip']>, chance: number, typed: readonly PersonVote[]) =>
    !isDeepStrictEqual(typed, votes) && happens(slip, chance) ? { votes: typed, slip } : undefined
  if (votes.length === 0) return { votes }

  const index = dice.between(0, votes.length - 1)
  const ballot = votes[index]!
  const misfiled = { ...ballot, choice: dice.pick(CHOICES[setting.contest]) }
  const swapped = votes.map((vote) => ({ ...vote, choice: vote.choice.map((one) => [1, 0, 2][one]!) }))
  const [first = 0] = sums(votes, CHOICES[setting.contest].flat())
  const chance = setting.fault === 'inferred-invalid' ? 1 : 0.15
  if (setting.contest !== 'ranking' && first >= 10 && happens('a lost digit', chance))
    return { votes, slip: 'a lost digit' }
  return (
    slips('a ballot left in the box', 0.04, votes.toSpliced(index, 1)) ??
    slips('a ballot counted twice', 0.04, [...votes, ballot]) ??
    slips('a ballot on the wrong pile', 0.04, votes.with(index, misfiled)) ??
    slips('swapped columns', 0.08, swapped) ?? { votes }
  )
}

/** Returns typed totals. They state no invalid ballots, also if the first answer has lost its last digit. */
export function totalsOf(contest: TownContest, { votes, slip }: TypedTotals): PaperTotals {
  const isRanked = contest === 'ranking'
  const piles = pilesOf(votes.map(({ choice }) => ({ numbers: marksOf(contest, choice), count: 1 })))
  const counts = isRanked ? [] : sums(votes, CHOICES[contest].flat()).map(BigInt)
  return {
    ballots: votes.length,
    counts: [slip === 'a lost digit' ? counts.with(0, counts[0]! / 10n) : counts],
    details: {
      weight: BigInt(votes.reduce((sum, { weight }) => sum + weight, 0)),
      invalid: [0n],
      numbers: [isRanked ? piles : []],
    },
  }
}

/** Finds the ballots behind public figures, among those that have been public in a ward or its originals. */
export function findStatement(
  contest: TownContest,
  { published }: TownWard,
  { sealed: _, ...totals }: PaperTotals,
): TypedTotals | undefined {
  return [{ votes: [] }, ...published].find((typed) => isDeepStrictEqual(totalsOf(contest, typed), totals))
}
