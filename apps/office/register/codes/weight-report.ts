/**
 * Reports how much a roll's weights reveal about individual votes. The report is available as figures and as
 * a warning text. The commands and pages that make rolls use it.
 */

import { votesText } from '../../../../client/format/index.ts'
import {
  coarserWeights,
  isTooReadable,
  readableVotes,
  weightGroups,
} from '../../../../core/election/index.ts'
import type { TranslatableMessage } from '../../diagnostics/message.ts'

/** Maximum number of weights for which the report lists the effect of rounding. */
const CHANGES_NAMED = 100

/**
 * How much the voters' weights reveal about their votes. `core/election/voters/weight-secrecy.ts` explains
 * the method and its limits.
 */
export interface WeightReport {
  readonly voters: number
  readonly distinctWeights: number
  /**
   * The expected number of voters whose vote can be inferred from the totals with at least 95 % certainty.
   */
  readonly readableVotes: number
  /**
   * A proposal for rounded weights that hide the votes better. Set if the original weights reveal too many
   * votes.
   */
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

const twoDigits = (value: number): number => Math.round(value * 100) / 100

/** Creates the report on the weights of all voters. */
export function weightReport(weights: ArrayLike<bigint | number>): WeightReport {
  const groups = weightGroups(weights)
  const readable = readableVotes(groups)
  const coarser = coarserWeights(groups, readable)
  const changes = (coarser?.changes ?? [])
    .toSorted((a, b) => Math.abs(b.roundedShare - b.share) - Math.abs(a.roundedShare - a.share))
    .slice(0, CHANGES_NAMED)
    .map(({ weight, voters, rounded, share, roundedShare }) => ({
      weight,
      voters,
      rounded,
      percent: twoDigits(100 * share),
      roundedPercent: twoDigits(100 * roundedShare),
    }))

  return {
    voters: weights.length,
    distinctWeights: groups.length,
    readableVotes: twoDigits(readable),
    ...(coarser && {
      coarser: {
        step: coarser.step,
        distinctWeights: coarser.distinct,
        readableVotes: twoDigits(coarser.readable),
        changes,
      },
    }),
  }
}

/** Returns the warning about these weights, if one is needed. */
export function weightWarning(
  { voters, distinctWeights, readableVotes, coarser }: WeightReport,
  scale?: bigint,
): TranslatableMessage | undefined {
  // Equal weights show nothing. The draft's minimum of ballots guards a small count.
  if (distinctWeights < 2 || !isTooReadable(readableVotes)) return undefined
  const text: TranslatableMessage = ({ weights: t }) => {
    const found = t.found({
      about: Math.max(1, Math.round(readableVotes)),
      voters,
      distinct: distinctWeights,
    })
    if (coarser === undefined) return t.noRemedy({ found })

    const {
      step,
      distinctWeights: distinct,
      changes: [most],
    } = coarser
    const readable = Math.round(coarser.readableVotes)
    const rounded = t.rounded({
      found,
      step: votesText(step, scale),
      isEqual: distinct === 1,
      distinct,
      readable,
    })

    if (most === undefined) return rounded
    return t.largestChange({
      rounded,
      weight: votesText(most.weight, scale),
      after: most.roundedPercent,
      before: most.percent,
    })
  }

  return (t) => t.weights.sentence({ text: text(t) })
}
