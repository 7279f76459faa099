/**
 * The cases in which paper ballots withhold the verdict of an election that was drafted before protocol
 * version 6. Declared results depend on them, so they never change. `../verdict/uncertain.ts` replaces them.
 */

import { sumBigInts } from '../../core/base/collections.ts'
import type { VerdictGap } from '../api/verdict-gap.ts'
import type { ElectionFigures, QuorumFigures } from './figures.ts'

/** Returns the gap that the paper ballots of an election, or of a poll's electorates, have by this rule. */
export function formerPaperGap(parts: readonly ElectionFigures[]): VerdictGap | undefined {
  if (parts.every(({ isReconciled }) => isReconciled)) return undefined
  if (hasExcessBallots(parts)) return 'paper-weight'
  return parts.some(mayCountTwice) ? 'strikes' : undefined
}

/** Whether the quorum depends on counting either the paper ballots or the struck-off voters. */
export function isQuorumUncertain(
  { counts, needed, reached }: QuorumFigures,
  { paper, isReconciled }: ElectionFigures,
): boolean {
  if (isReconciled || paper?.totals === undefined) return false

  const { ballots, details } = paper.totals
  const surplus = BigInt(ballots - paper.struck)
  // The record lacks the weight of struck-off voters, but each surplus or missing ballot weighs at least 1.
  const surplusWeight = paper.struck === 0 ? (details?.weight ?? 0n) : surplus
  const alternative = counts === 'people' ? reached + surplus : reached - surplusWeight
  const isReached = reached >= needed
  return isReached ? alternative < needed : alternative >= needed
}

/** Whether voters whose strikes came too late may count both electronically and on paper. */
function mayCountTwice({ paper }: Pick<ElectionFigures, 'paper'>): boolean {
  return paper?.isCutOff === true && (paper.totals?.ballots ?? 0) > paper.struck
}

/**
 * Whether paper and electronic ballots together exceed the voters, in number or in weight. `parts` is one
 * election, or all electorates of a poll. Abstentions in one electorate do not hide an excess in another.
 *
 * A roll may have only the voters who enrolled, and the others vote on paper with nothing to strike off.
 * Rules without `eligible` declare the roll complete, unless voters outside it are struck off. If the number
 * of voters is unknown, an excess counts only beside half-signed strikes, which allow a double vote.
 */
function hasExcessBallots(parts: readonly ElectionFigures[]): boolean {
  const people: Use[] = []
  const weights: Use[] = []
  for (const { roll, voted, votedWeight = 0n, paper, rules } of parts) {
    if (roll === undefined) continue
    const { totals, offRoll = 0, undecided = 0 } = paper ?? {}
    const areAllKnown = rules !== undefined && (rules.eligible !== undefined || offRoll === 0)
    if (!areAllKnown && undecided === 0) continue

    const onPaper = BigInt(totals?.ballots ?? 0)
    people.push({ known: BigInt(roll.voters + offRoll), cast: BigInt(voted) + onPaper })
    // The weight of voters who are not on the roll is unknown.
    const isWeighed = roll.isWeighted && offRoll === 0
    const cast = isWeighed ? votedWeight + (totals?.details?.weight ?? onPaper) : 0n
    weights.push({ known: roll.totalWeight, cast })
  }

  const stated = parts[0]?.rules?.eligible
  return exceeds(people, stated?.people) || exceeds(weights, stated?.weight)
}

/** The number or weight of an electorate's known voters, and of its ballots. */
interface Use {
  readonly known: bigint
  readonly cast: bigint
}

/** Whether the ballots need more voters than are known, and more than the rules state. */
function exceeds(uses: readonly Use[], stated = 0): boolean {
  const needed = sumBigInts(uses, ({ known, cast }) => (cast > known ? cast : known))
  return needed > stated && uses.some(({ known, cast }) => cast > known)
}
