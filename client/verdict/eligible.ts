/** Computes the quorum and the majorities that are shares of the eligible voters. A removal lowers them. */
import { majoritiesOf } from '../../core/election/rules/base.ts'
import type { TurnoutQuorum } from '../../core/election/rules/types.ts'
import { neededFor } from '../../core/election/verdict/shares.ts'
import { type ElectionFigures, type QuorumFigures, statedEligible } from '../result/figures.ts'
import { turnoutOf } from '../result/model.ts'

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

/** How near an election is to its quorum before the count. */
export interface QuorumProgress extends QuorumFigures {
  /** Whether `reached` lacks the weight of the voters on paper, which only their totals state. */
  readonly lacksPaper: boolean
}

/** Measures the quorum of an election, or of all electorates of a poll. Undefined without a quorum or a roll. */
export function measureQuorum(electorates: readonly ElectionFigures[]): QuorumProgress | undefined {
  const rules = electorates[0]?.rules
  if (rules?.quorum === undefined || electorates.some(({ roll }) => roll === undefined)) return undefined

  const { counts } = rules.quorum
  const whole = { voters: 0, totalWeight: 0n, isWeighted: false }
  let [reached, lacksPaper] = [0n, false]
  for (const figures of electorates) {
    const { voters, weights } = turnoutOf(figures)
    const isByWeight = counts === 'weights' && weights !== undefined
    const paperWeight = figures.paper?.totals?.details?.weight
    whole.voters += figures.roll!.voters
    whole.totalWeight += figures.roll!.totalWeight
    reached += isByWeight ? weights.voted + (paperWeight ?? 0n) : voters.sum
    lacksPaper ||= isByWeight && paperWeight === undefined && (voters.paper ?? 0n) > 0n
  }

  return { counts, needed: countNeeded(rules.quorum, { rules, roll: whole }), reached, lacksPaper }
}

/** Returns the number or weight of the voters that a quorum needs. */
export function countNeeded({ counts, needs }: TurnoutQuorum, figures: Electorate): bigint {
  return typeof needs === 'number' ? BigInt(needs) : neededFor(needs, countEligible(figures, counts))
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
