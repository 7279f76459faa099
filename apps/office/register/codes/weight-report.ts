/**
 * Says which voters of a list the rule of secrecy (`core/election/voters/secrecy.ts`) exposes, and what would
 * help. The commands and pages that make rolls use it.
 */

import { votesText } from '../../../../client/format/votes.ts'
import type { Member } from '../../../../client/group/member.ts'
import { groupBy, sumOf } from '../../../../core/base/collections.ts'
import { sortDescending } from '../../../../core/base/lists.ts'
import {
  isDisclosureLikely,
  MIN_SUBTOTAL_VOTERS,
  type WeightGroup,
  weightGroups,
} from '../../../../core/election/voters/secrecy.ts'
import type { WithCompanion } from '../../../../core/ledger/record/companion.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import { countsEveryBallot } from '../../../../core/ledger/record/secrecy.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { findFinerScale, requiredScale, rescaleList } from '../../importing/voters/scale.ts'
import type { VoterList } from '../../importing/voters/voter-list.ts'

/** Maximum number of weights for which the report lists the effect of rounding. */
const CHANGES_NAMED = 100
/** Maximum number of rare weights that a warning names. */
const WEIGHTS_NAMED = 5

/** How much the voters' weights reveal about their votes. */
export interface WeightReport {
  readonly voters: number
  readonly distinctWeights: number
  /** The number of voters whose weight is so rare that the result is likely to be a disclosure. */
  readonly readableVotes: number
  /** A proposal for rounded weights, none of which is too rare. Set if `readableVotes` is above 0. */
  readonly coarser?: {
    /** Weights are rounded to multiples of this number. */
    readonly step: number
    readonly distinctWeights: number
    readonly readableVotes: number
    /**
     * The effect of rounding on each weight, largest change first. `rounded` is the weight after rounding.
     * `percent` is the share of all votes held by the voters with this weight, and `roundedPercent` is their
     * share after rounding.
     */
    readonly changes: readonly {
      readonly weight: number
      readonly voters: number
      readonly rounded: number
      readonly percent: number
      readonly roundedPercent: number
    }[]
  }
}

/** Creates the report on the weights of all voters. */
export function weightReport(weights: ArrayLike<bigint | number>): WeightReport {
  const groups = weightGroups(weights)
  const readableVotes = countVoters(findRare(groups))
  const report = { voters: weights.length, distinctWeights: groups.length, readableVotes }
  return readableVotes === 0 ? report : { ...report, coarser: proposeRounding(groups) }
}

function countVoters(groups: readonly WeightGroup[]): number {
  return sumOf(groups, ({ voters }) => voters)
}

function findRare(groups: readonly WeightGroup[]): readonly WeightGroup[] {
  return groups.filter((group) => isDisclosureLikely([group], groups.length === 1))
}

/** Finds the smallest step (2, 5, 10, 20 and so on) that leaves no rare weight. A large one makes all equal. */
function proposeRounding(groups: readonly WeightGroup[]): NonNullable<WeightReport['coarser']> {
  for (let i = 1; ; i++) {
    const step = [1, 2, 5][i % 3]! * 10 ** Math.floor(i / 3)
    const round = ({ weight }: WeightGroup): number => Math.max(1, Math.round(weight / step)) * step
    const merged = [...groupBy(groups, round)].map(([weight, alike]) => ({
      weight,
      voters: countVoters(alike),
    }))
    if (isDisclosureLikely(merged, true)) continue

    const [before, after] = [groups, merged].map((all) => sumOf(all, ({ weight, voters }) => weight * voters))
    const changes = groups.map((group) => ({
      ...group,
      rounded: round(group),
      percent: Math.round((10_000 * group.weight * group.voters) / before!) / 100,
      roundedPercent: Math.round((10_000 * round(group) * group.voters) / after!) / 100,
    }))
    const largest = sortDescending(changes, ({ percent, roundedPercent }) =>
      Math.abs(roundedPercent - percent),
    )
    return {
      step,
      distinctWeights: merged.length,
      readableVotes: 0,
      changes: largest.slice(0, CHANGES_NAMED),
    }
  }
}

/** Whether a draft promises a result to which no paper ballots and no other district add. */
export function isWholeResult(election: WithCompanion, isDistrict: boolean): boolean {
  return !isDistrict && provisionsOf(election).paper !== true
}

/** Says whose votes a count is likely to show, and what would help. `scale` is the weight of one vote. */
export function describeExposure(
  groups: readonly WeightGroup[],
  isWhole: boolean,
  scale?: bigint,
): TranslatableMessage | undefined {
  if (!isDisclosureLikely(groups, isWhole)) return undefined
  const voters = countVoters(groups)
  const least = 2 * MIN_SUBTOTAL_VOTERS
  if (!isWhole && voters < least) return say.weights.few({ voters, least })

  const rare = findRare(groups)
  const named = rare.slice(0, WEIGHTS_NAMED).map(({ weight }) => votesText(weight, scale))
  const weights = [...named, ...(rare.length > WEIGHTS_NAMED ? ['…'] : [])].join(', ')
  const { step, distinctWeights: distinct, changes } = proposeRounding(groups)
  const { weight, percent, roundedPercent } = changes[0]!
  return say.weights.rounded({
    found: say.weights.found({ exposed: countVoters(rare), voters, least, weights }),
    step: votesText(step, scale),
    isEqual: distinct === 1,
    distinct,
    weight: votesText(weight, scale),
    after: roundedPercent,
    before: percent,
  })
}

/** What a warning about a list can take into account. */
export interface WeightContext {
  /** The weight of one vote, unless it is 1. */
  readonly scale?: bigint | undefined
  /** The election or its draft, if it is known. */
  readonly election?: WithCompanion | undefined
  readonly isDistrict?: boolean
}

/** Warns that the roll of these voters will need an acceptance. If the draft gives it, only names rare weights. */
export function weightWarning(
  weights: ArrayLike<bigint | number>,
  { scale, election, isDistrict = false }: WeightContext = {},
): TranslatableMessage | undefined {
  const groups = weightGroups(weights)
  const isDecided = election !== undefined && countsEveryBallot(election)
  const text = describeExposure(groups, !election || isDecided || isWholeResult(election, isDistrict), scale)
  return (
    text &&
    (isDecided ? say.weights.sentence({ text }) : say.weights.needsAcceptance({ text, isStored: true }))
  )
}

export function weightsOf(voters: readonly { readonly weight: bigint }[]): bigint[] {
  return voters.map(({ weight }) => weight)
}

/** Like {@link weightWarning}, for a list of voters and the election that it is for, if that is published. */
export function listWeightWarning(
  { voters, isWeighted, weightScale }: VoterList,
  member?: Member,
): TranslatableMessage | undefined {
  return isWeighted
    ? weightWarning(weightsOf(voters), { scale: weightScale, election: member?.record })
    : undefined
}

/** Returns a list in the scale that its election needs. */
export function fitList<L extends VoterList>(list: L, { record }: Member): L {
  return rescaleList(list, requiredScale(record))
}

/** Finds the first voter whose votes the election cannot count, and the parts of one vote that the list needs. */
export function findTooFine(
  { voters }: VoterList,
  { record }: Member,
): { readonly index: number; readonly scale: bigint } | undefined {
  const required = requiredScale(record)
  const scale = findFinerScale(voters, required)
  if (scale === undefined) return undefined
  return { scale, index: voters.findIndex((voter) => findFinerScale([voter], required) !== undefined) }
}

/** Returns the weight of one vote, if the election states it. */
export function voteWeightOf({ rules }: Member): bigint | undefined {
  return rules?.weightScale === undefined ? undefined : BigInt(rules.weightScale)
}
