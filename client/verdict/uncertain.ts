/**
 * The rule for uncertain ballots: a verdict stands only if they cannot change it, or if the registrars accept
 * them. Each electorate has its own, so the differences of a poll never cancel out.
 *
 * - A paper ballot without a strike is one ballot too many in its electorate, online or on paper.
 * - A strike without a paper ballot, and a sealed ballot, is a missing ballot that can say anything.
 * - A code that was revoked elsewhere in a series, but not here, may have cast one ballot too many.
 *
 * It assumes the fewest mistakes that explain the figures. A wrong strike and a forgotten one in the same
 * electorate hide each other, unless the weights of their voters differ.
 */

import { sumBigInts, sumOf } from '../../core/base/collections.ts'
import { countWhere } from '../../core/base/lists.ts'
import { MAX_TOTAL_WEIGHT } from '../../core/ledger/limits.ts'
import type { Uncertainty } from '../api/decision.ts'
import { type ElectionFigures, isTurnoutByBallots, type QuorumFigures } from '../result/figures.ts'
import { type ResultModel, resultModel } from '../result/model.ts'

/** The maximum weights of the ballots that a result should not have, and that it lacks. */
interface Weights {
  readonly tooMany: bigint
  readonly tooFew: bigint
}

/** The figures of an election, a poll or an electorate, with their rows. */
export interface FiguresWithRows {
  readonly figures: ElectionFigures
  readonly result: ResultModel
}

export interface UncertaintyBounds extends Weights {
  readonly uncertainty: Uncertainty
  /** The number of electorates whose weights show that one voter is struck off in place of another. */
  readonly mixUps: number
  /** The part of `tooFew` that is sealed. */
  readonly sealedWeight: bigint
  /** The electorates that may have too many ballots. */
  readonly surpluses: readonly (FiguresWithRows & Weights)[]
}

/** Adds up the uncertain ballots of an election or a poll; undefined if it has none. */
export function boundsOf(whole: ElectionFigures): UncertaintyBounds | undefined {
  const parts = (whole.uncertainParts ?? [whole]).flatMap((figures) => {
    const { uncertain } = figures
    if (uncertain === undefined) return []
    const { tooMany, tooFew } = paperWeights(figures)
    const { revoked, sealedPaper } = uncertain
    // The voter of a sealed letter without a strike may also have an online ballot that counts.
    const unstruck = sealedPaper?.unstruck.weight ?? 0n
    const extra = tooMany + (revoked?.weight ?? 0n) + unstruck
    return [{ figures, ...uncertain, tooMany: extra, tooFew: tooFew + unstruck }]
  })
  if (parts.length === 0) return undefined

  const add = (kind: 'surplus' | 'missing' | 'sealed'): number => sumOf(parts, (part) => part[kind])
  const mixUps = countWhere(parts, ({ figures }) => hasOtherWeight(figures))
  const revoked = sumOf(parts, (part) => part.revoked?.ballots ?? 0)
  const sealedPaper = sumOf(parts, (part) => part.sealedPaper?.ballots ?? 0)
  const unstruck = sumOf(parts, (part) => part.sealedPaper?.unstruck.ballots ?? 0)
  const canOpen = parts.some((part) => part.canOpen)
  return {
    mixUps,
    sealedWeight: sumBigInts(parts, ({ sealedWeight }) => sealedWeight),
    uncertainty: {
      surplus: add('surplus'),
      missing: add('missing') + unstruck - sealedPaper,
      sealed: add('sealed'),
      ...(sealedPaper > 0 && { sealedPaper }),
      ...(canOpen && { canOpen }),
      ...(revoked > 0 && { revoked }),
      hasOtherWeight: mixUps > 0,
      // Before protocol version 6, the declaration itself accepts.
      isAccepted: whole.isAccepted ?? (!whole.isReconciled && whole.finality?.status === 'declared'),
    },
    surpluses: parts
      .filter(({ tooMany }) => tooMany > 0n)
      .map((part) => ({ ...part, result: resultModel(part.figures) })),
    tooMany: sumBigInts(parts, ({ tooMany }) => tooMany),
    tooFew: sumBigInts(parts, ({ tooFew, sealedWeight }) => tooFew + sealedWeight),
  }
}

/** Whether the difference in number cannot explain that in weight, as after a mix-up of voters. */
function hasOtherWeight({ uncertain }: ElectionFigures): boolean {
  const { surplus, missing, weightDifference } = uncertain!
  if (weightDifference === undefined) return false
  if (surplus + missing === 0) return weightDifference !== 0n
  return surplus > 0 ? weightDifference < surplus : -weightDifference < missing
}

function paperWeights(figures: ElectionFigures): Weights {
  const { uncertain, paper, roll, votedWeight = 0n } = figures
  const { surplus, missing, weightDifference: difference } = uncertain!
  const all = paper?.offRoll || roll === undefined ? MAX_TOTAL_WEIGHT : roll.totalWeight
  const onPaper = paper?.totals?.details?.weight ?? all
  if (difference === undefined)
    return { tooMany: surplus > 0 ? onPaper : 0n, tooFew: missing > 0 ? all - votedWeight : 0n }
  if (hasOtherWeight(figures)) return { tooMany: onPaper, tooFew: onPaper - difference }
  return difference > 0n ? { tooMany: difference, tooFew: 0n } : { tooMany: 0n, tooFew: -difference }
}

/** Whether the uncertain ballots can decide the quorum. */
export function canChangeQuorum(
  { counts, needed, reached }: QuorumFigures,
  bounds: UncertaintyBounds,
  figures: ElectionFigures,
): boolean {
  const { surplus, sealedPaper = 0, revoked = 0 } = bounds.uncertainty
  const missing = bounds.uncertainty.missing + sealedPaper
  const [extra, lacking] = isTurnoutByBallots(figures) ? [surplus, missing] : [missing, surplus]
  const { mixUps, tooMany, tooFew, sealedWeight } = bounds

  const [fewer, more] =
    counts === 'people' ? [extra + mixUps + revoked, lacking + mixUps] : [tooMany, tooFew - sealedWeight]
  return reached - BigInt(fewer) < needed && reached + BigInt(more) >= needed
}
