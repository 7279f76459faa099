/** Computes the quorum and the majorities that are shares of the eligible voters. A removal lowers them. */
import { majoritiesOf, type TurnoutQuorum } from '../../core/election/rules/index.ts'
import { neededFor } from '../../core/election/verdict/index.ts'
import { type ElectionFigures, statedEligible } from '../result/index.ts'

type Electorate = Pick<ElectionFigures, 'rules' | 'roll' | 'isPart'>

/** A quorum or a majority before and after the removal of some voters. */
export interface LoweredHurdle {
  /** The index of the majority's question. Missing for the quorum. */
  readonly question?: number
  readonly counts: TurnoutQuorum['counts']
  readonly before: bigint
  readonly after: bigint
}

/** Returns the number or weight of the voters on the roll, or the greater one that the rules state. */
export function countEligible(figures: Electorate, counts: TurnoutQuorum['counts']): bigint {
  const { voters = 0, totalWeight = 0n } = figures.roll ?? {}
  const { people = 0, weight = 0 } = statedEligible(figures) ?? {}
  if (counts === 'people') return BigInt(Math.max(voters, people))
  return totalWeight > weight ? totalWeight : BigInt(weight)
}

/** Lists each hurdle that is a share of the eligible voters, before and after these voters leave the roll. */
export function lowerHurdles(
  figures: Electorate,
  removed: { readonly voters: number; readonly weight: bigint },
): readonly LoweredHurdle[] {
  const { rules, roll } = figures
  if (rules === undefined || roll === undefined) return []
  const voters = roll.voters - removed.voters
  const smaller = { ...figures, roll: { ...roll, voters, totalWeight: roll.totalWeight - removed.weight } }
  const lower = (share: Parameters<typeof neededFor>[0], counts: TurnoutQuorum['counts']): LoweredHurdle => ({
    counts,
    before: neededFor(share, countEligible(figures, counts)),
    after: neededFor(share, countEligible(smaller, counts)),
  })

  const majorities = rules.questions.flatMap((rule, question) =>
    majoritiesOf(rule)
      .filter(({ base }) => base === 'eligible')
      .map((majority) => ({ question, ...lower(majority, 'weights') })),
  )
  const { quorum } = rules
  return typeof quorum?.needs === 'object' ? [lower(quorum.needs, quorum.counts), ...majorities] : majorities
}
