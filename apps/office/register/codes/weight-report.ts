/**
 * Reports how much a roll's weights reveal about individual votes. The report is available as figures and as
 * a warning text. The commands and pages that make rolls use it.
 */

import { votesText } from '../../../../client/format/index.ts'
import { sortDescending } from '../../../../core/base/index.ts'
import {
  coarserWeights,
  isTooReadable,
  readableVotes,
  weightGroups,
  weightsEndangerVotes,
} from '../../../../core/election/index.ts'
import {
  countsEveryBallot,
  isRoster,
  provisionsOf,
  type WithCompanion,
} from '../../../../core/ledger/index.ts'
import type { TranslatableMessage } from '../../base/diagnostics/message.ts'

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
  const changes = sortDescending(coarser?.changes ?? [], (item) => Math.abs(item.roundedShare - item.share))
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

/** What a warning about weights can take into account. */
export interface WeightContext {
  /** The weight of one vote, unless it is 1. */
  readonly scale?: bigint | undefined
  /** The election or its draft, if it is known. */
  readonly election?: WithCompanion | undefined
  /** The report on the weights, if it is already computed. */
  readonly report?: WeightReport
}

/** Warns if trustees would hold a count in which all these voters take part, and says what that count needs. */
export function weightWarning(
  weights: ArrayLike<bigint | number>,
  { scale, election, report }: WeightContext = {},
): TranslatableMessage | undefined {
  if (!weightsEndangerVotes(weights)) return undefined
  const figures = report ?? weightReport(weights)
  const isHeld = election === undefined || !countsEveryBallot(election)
  // A meeting's closing carries the acceptance.
  const canAccept = election === undefined || provisionsOf(election).release || isRoster(election)

  return ({ weights: t }) => {
    const text = describeRisk(t, figures, scale)
    if (!isHeld) return t.sentence({ text })
    return t.sentence({ text: canAccept ? t.needsAcceptance({ text }) : t.needsOperators({ text }) })
  }
}

function describeRisk(
  t: Parameters<TranslatableMessage>[0]['weights'],
  { voters, distinctWeights, readableVotes, coarser }: WeightReport,
  scale: bigint | undefined,
): string {
  if (!isTooReadable(readableVotes)) return t.possible({ voters })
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

export function weightsOf(voters: readonly { readonly weight: bigint }[]): bigint[] {
  return voters.map(({ weight }) => weight)
}
