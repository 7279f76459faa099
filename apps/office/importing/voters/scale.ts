/**
 * Keeps all weights of an election in one unit. The ledger counts whole numbers, so a weight is a number of
 * votes multiplied by a *scale*. Lists, lines of spares and roll files carry their scale, and a draft can state
 * one (`Rules.weightScale`). People type and read votes; only the ledger and JSON have the whole numbers.
 */

import { votesText } from '../../../../client/format/votes.ts'
import { unique } from '../../../../core/base/lists.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import { companionOf, type WithCompanion } from '../../../../core/ledger/record/companion.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { sharesWeights } from '../../base/group-rules.ts'
import type { ListedVoter, VoterList } from './voter-list.ts'
import { commonMultiple } from './weights.ts'

type Weighted = Pick<ListedVoter, 'weight' | 'weightScale'>

/** Returns the scale that an election's draft states, if any. */
export function statedScale(election: WithCompanion): bigint | undefined {
  const scale = companionOf(election).rules?.weightScale
  return scale === undefined ? undefined : BigInt(scale)
}

/** Returns the smallest scale that is a multiple of all these lines' scales. */
export function scaleOf(lines: readonly Weighted[]): bigint {
  return unique(lines.map(({ weightScale = 1n }) => weightScale)).reduce(commonMultiple, 1n)
}

/** Writes a voter's number of votes, in the same way for every notation of the list. */
export function ownVotes({ weight, weightScale }: Weighted): string {
  return votesText(weight, weightScale)
}

export function haveSameVotes(a: Weighted, b: Weighted): boolean {
  return a.weight * (b.weightScale ?? 1n) === b.weight * (a.weightScale ?? 1n)
}

/** Converts weights to `scale`. Fails if one of them would not be whole. */
export function rescale<T extends Weighted>(
  lines: readonly T[],
  scale: bigint = scaleOf(lines),
): readonly T[] {
  const finer = findFinerScale(lines, scale)
  if (finer) throw needsDraft(finer)
  return lines.map((line) => {
    const { weight, weightScale = 1n } = line
    return weightScale === scale
      ? line
      : { ...line, weight: (weight * scale) / weightScale, weightScale: scale }
  })
}

/** Converts a list like {@link rescale}. Without a scale, the list keeps its own. */
export function rescaleList<T extends VoterList>(list: T, scale: bigint | number | undefined): T {
  const weightScale = BigInt(scale ?? list.weightScale)
  if (weightScale === list.weightScale) return list
  return { ...list, voters: rescale(list.voters, weightScale), weightScale, isWeighted: true }
}

/**
 * Returns the scale that a roll must have. Undefined if any will do, because the draft states none and only
 * the proportions of the weights count. For an exchange, `election` is the election that it belongs to.
 */
export function requiredScale(record: ElectionRecord, election: ElectionRecord = record): bigint | undefined {
  const { rules, provisions } = companionOf(election)
  const hasOtherNumbers =
    provisions?.paper !== false ||
    exchangeIn(record.draft.questions) ||
    sharesWeights(election) ||
    rules?.eligible ||
    (rules?.quorum?.counts === 'weights' && typeof rules.quorum.needs === 'number') ||
    rules?.questions.some((rule) => 'minimumVotes' in rule)
  return statedScale(election) ?? (hasOtherNumbers ? 1n : undefined)
}

/** Returns the scale that a new draft needs, if these weights would not be whole at the `required` one. */
export function findFinerScale(lines: readonly Weighted[], required: bigint | undefined): bigint | undefined {
  if (required === undefined) return undefined
  const fits = lines.every(({ weight, weightScale = 1n }) => (weight * required) % weightScale === 0n)
  return fits ? undefined : commonMultiple(required, scaleOf(lines))
}

/** Fails unless a roll has the required scale. */
export function requireScale(ofRoll: bigint, required: bigint = ofRoll): void {
  if (ofRoll === required) return
  if (required % ofRoll !== 0n) throw needsDraft(commonMultiple(ofRoll, required))
  throw new Refusal('scale-differs', say.scale.newRoll({ scale: `${required}` }), 'rescale-roll')
}

function needsDraft(scale: bigint): Refusal {
  return new Refusal('scale-differs', say.scale.newDraft({ scale: `${scale}` }))
}
