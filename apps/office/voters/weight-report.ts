/**
 * Reports how much the weights of a roll reveal about individual votes, in numbers and in words, for the
 * commands and pages that make rolls.
 */
import { coarserWeights, isTooReadable, readableVotes, weightGroups } from '../../../core/election/index.ts'

/** Maximum number of weights in the list of changes. */
const CHANGES_NAMED = 100

/** How much weights reveal. `core/election/weight-secrecy.ts` explains the method and its limits. */
export interface WeightReport {
  readonly voters: number
  readonly distinctWeights: number
  /** The expected number of voters whose vote the totals reveal with a certainty of at least 95 percent. */
  readonly readableVotes: number
  /** Rounded weights that hide the votes better, if the original ones reveal too many. */
  readonly coarser?: {
    /** Weights are rounded to multiples of this number. */
    readonly step: number
    readonly distinctWeights: number
    readonly readableVotes: number
    /**
     * How each weight changes, and the percentage of all votes that its voters have together. The largest
     * changes come first.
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
export function weightReport(weights: readonly bigint[]): WeightReport {
  const groups = weightGroups(weights)
  const readable = readableVotes(groups)
  const coarser = coarserWeights(groups, readable)
  const changes = (coarser?.changes ?? [])
    .toSorted((a, b) => Math.abs(b.roundedShare - b.share) - Math.abs(a.roundedShare - a.share))
    .slice(0, CHANGES_NAMED)
    .map(({ weight, voters, rounded, share, roundedShare }) => {
      return {
        weight,
        voters,
        rounded,
        percent: twoDigits(100 * share),
        roundedPercent: twoDigits(100 * roundedShare),
      }
    })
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
export function weightWarning({
  voters,
  distinctWeights,
  readableVotes,
  coarser,
}: WeightReport): string | undefined {
  if (!isTooReadable(readableVotes)) return undefined
  if (distinctWeights < 2)
    return `with ${voters} voters, the result may well be unanimous, and then it shows how each of them voted`
  const about = Math.max(1, Math.round(readableVotes))
  const found =
    `the result is likely to show how about ${about} of ${voters} voters voted, ` +
    `because their weights differ so much (${distinctWeights} different weights)`
  if (coarser === undefined) return `${found}; rounding the weights does not help`
  const [most] = coarser.changes
  const rest =
    coarser.distinctWeights === 1
      ? 'all weights are equal'
      : `${coarser.distinctWeights} different weights remain`
  const share =
    most === undefined
      ? ''
      : `; the largest change is that of weight ${most.weight}, ` +
        `whose voters then have ${most.roundedPercent}% of all votes instead of ${most.percent}%`
  return (
    `${found}. Rounded to multiples of ${coarser.step}, ${rest}, ` +
    `and the result shows about ${Math.round(coarser.readableVotes)} votes${share}`
  )
}
