/**
 * Estimates how many votes the published totals of a weighted election reveal.
 *
 * Each voter's weight, the list of voters who voted, and each answer's total are public. With weights 1, 2, 4
 * and 8, for example, a total of 5 can only come from the first and the third voter. This module computes the
 * number of voters whose vote an observer can infer with at least 95 percent certainty. It assumes that every
 * voter chose one of two equally likely answers.
 *
 * For small electorates the number is exact: the code enumerates all combinations of votes, and groups them
 * by their total.
 *
 * For larger electorates the number is an estimate. The code goes through the weights from smallest to
 * largest. Adding the voters of one weight has two effects: there are more possible combinations of votes,
 * and there are more possible totals. Both are measured in bits of entropy, using a normal approximation.
 * Votes are revealed if the number of totals grows faster than the number of combinations. If 2^D
 * combinations give the same total, the probability that a given voter votes the same way in all of them is
 * about exp(-2^(D-1)). A vote is also revealed if its weight is far larger than the standard deviation of the
 * total that all lighter voters contribute.
 *
 * Limits: observers can learn more than this number suggests in these cases:
 * - The result is lopsided. A unanimous result reveals every vote.
 * - Many voters do not vote.
 * - There are more than two answers, or several questions.
 * - The observers already know some votes.
 *
 * The estimate can also be off by a few voters, and it misses some arithmetic patterns in the weights.
 *
 * Remaining risks (docs/security/risks.md):
 * - With 16 voters and random weights up to 100,000, the totals reveal nearly all votes. A voter who
 *   outweighs the others is always exposed.
 * - A voter with a rare weight can get a victim to vote with that voter's code, and read the victim's choice
 *   in the result.
 */
import { assert, sumOf } from '../../base/index.ts'
import { type WeightGroup, weightGroups } from './secrecy.ts'

export interface CoarserWeights {
  /** Weights are rounded to multiples of this step, but never to 0. */
  readonly step: number
  readonly distinct: number
  /** Number of voters whose vote the totals still reveal. */
  readonly readable: number
  /**
   * One entry for each group of voters with the same weight. It gives the weight and its share of all votes
   * (0 to 1), both before and after rounding.
   */
  readonly changes: readonly {
    readonly weight: number
    readonly voters: number
    readonly rounded: number
    readonly share: number
    readonly roundedShare: number
  }[]
}

/** A vote counts as revealed if it is known with this certainty. */
const CERTAINTY = 0.95
/**
 * Maximum number of vote combinations that are enumerated for an exact result. This covers 18 voters with
 * different weights, and takes 50 ms.
 */
const MAX_COUNTED = 2 ** 18
/**
 * Threshold for a warning, as an average number of revealed votes. If the average is below this value, at
 * least half of all outcomes reveal no vote.
 */
const FEW_VOTES = 0.5
/** Maximum number of votes that unequal weights may show on average: one in a hundred elections. */
const MAX_READABLE_VOTES = 0.01

/**
 * Returns the number of voters whose votes the totals reveal, averaged over all combinations of votes.
 * `groups` must be in the form that {@link weightGroups} returns.
 */
export function readableVotes(groups: readonly WeightGroup[], maxCounted: number = MAX_COUNTED): number {
  if (groups.length === 0) return 0
  const ways = groups.reduce((product, { voters }) => product * (voters + 1), 1)
  return ways <= maxCounted ? countReadable(groups, ways) : estimateReadable(groups)
}

/** Whether a result of ballots with these weights is likely to show a vote, whatever its figures are. */
export function weightsEndangerVotes(weights: ArrayLike<bigint | number>): boolean {
  const groups = weightGroups(weights)
  return groups.length > 1 && (hasOddWeight(groups) || readableVotes(groups) >= MAX_READABLE_VOTES)
}

/** Whether one voter's weight is no multiple of a divisor of all others. A sum's remainder then shows that vote. */
function hasOddWeight(groups: readonly WeightGroup[]): boolean {
  const weights = groups.map(({ weight }) => weight)
  const divisorsAfter = [...weights, 0]
  for (let i = weights.length - 1; i >= 0; i--)
    divisorsAfter[i] = gcd(weights[i] ?? 0, divisorsAfter[i + 1] ?? 0)

  let divisorBefore = 0
  return groups.some(({ weight, voters }, i) => {
    const divisor = gcd(divisorBefore, divisorsAfter[i + 1] ?? 0)
    divisorBefore = gcd(divisorBefore, weight)
    return voters === 1 && weight % divisor !== 0
  })
}

// ---- small electorates ------------------------------------------------------------------------------------

/**
 * Computes the exact average by enumerating all ways of voting. A *way* says how many voters of each weight
 * chose the first answer. These numbers are the mixed-radix digits of the way's index.
 */
function countReadable(groups: readonly WeightGroup[], ways: number): number {
  const totals = new Float64Array(ways)
  const chances = new Float64Array(ways).fill(1)
  let stride = 1
  for (const { weight, voters } of groups) {
    const binomial = computeBinomials(voters)
    for (let way = 0; way < ways; way++) {
      const chosen = Math.floor(way / stride) % (voters + 1)
      totals[way]! += chosen * weight
      chances[way]! *= binomial[chosen]!
    }
    stride *= voters + 1
  }

  const order = Uint32Array.from(totals.keys()).sort((a, b) => totals[a]! - totals[b]!)
  let readable = 0
  for (let from = 0; from < ways;) {
    let to = from
    while (to < ways && totals[order[to]!] === totals[order[from]!]) to += 1
    readable += countReadableAt(groups, order.subarray(from, to), chances)
    from = to
  }
  return readable
}

/**
 * Computes what one possible total contributes to the average number of revealed votes. `ways` lists the ways
 * of voting that give this total.
 */
function countReadableAt(groups: readonly WeightGroup[], ways: Uint32Array, chances: Float64Array): number {
  const chance = sumOf(ways, (way) => chances[way]!)
  let readable = 0
  let stride = 1
  for (const { voters } of groups) {
    let chosen = 0
    for (const way of ways) chosen += chances[way]! * (Math.floor(way / stride) % (voters + 1))
    if (isKnown(chosen / chance / voters)) readable += voters
    stride *= voters + 1
  }
  return readable * chance
}

const isKnown = (share: number): boolean => Math.max(share, 1 - share) >= CERTAINTY - 1e-9

/**
 * Computes, for each k, the probability that exactly k of the voters choose the first answer. Uses
 * logarithms, because 2^-voters underflows to 0 for 1,075 or more voters.
 */
function computeBinomials(voters: number): readonly number[] {
  const logarithms = [-voters]
  for (let chosen = 1; chosen <= voters; chosen++)
    logarithms.push(logarithms[chosen - 1]! + Math.log2((voters - chosen + 1) / chosen))
  return logarithms.map((logarithm) => 2 ** logarithm)
}

// ---- large electorates ------------------------------------------------------------------------------------

/** Returns the entropy, in bits, of a normal distribution over whole numbers with this variance. */
const rangeBits = (variance: number): number => Math.max(0, 0.5 * Math.log2(2 * Math.PI * Math.E * variance))

function estimateReadable(groups: readonly WeightGroup[]): number {
  const unit = groups.reduce((divisor, { weight }) => gcd(divisor, weight), 0)
  const weights = groups.map(({ weight }) => weight / unit)
  const bits = groups.map(({ voters }) => (voters === 1 ? 1 : rangeBits(voters / 4)))

  /**
   * Entry i of each array covers groups 0..i together. `variances[i]` is the variance of their total.
   * `surplus[i]` is the entropy of their votes minus the entropy of their total, in bits.
   */
  const variances: number[] = []
  const surplus: number[] = []
  let variance = 0
  let sum = 0
  for (const [i, { voters }] of groups.entries()) {
    variance += (voters * weights[i]! ** 2) / 4
    sum += bits[i]!
    variances.push(variance)
    surplus.push(sum - rangeBits(variance))
  }

  const best = surplus.slice()
  for (let i = best.length - 2; i >= 0; i--) best[i] = Math.max(best[i]!, best[i + 1]!)

  let readable = 0
  let below = 0
  let before = 0
  for (const [i, { voters }] of groups.entries()) {
    const explanations = 2 ** (below - before + best[i]!)
    const lighter = i === 0 ? 0 : variances[i - 1]!
    const isSmooth = i > 0 && below >= rangeBits(lighter) - 0.5
    const hidden = isSmooth ? outweighing(weights[i]! / Math.sqrt(lighter)) : 1
    readable += voters * Math.min(Math.exp(-explanations / 2), hidden) * nearlyUnanimous(voters)
    before += bits[i]!
    below = Math.min(below + bits[i]!, rangeBits(variances[i]!))
  }
  return readable
}

/** Returns the greatest common divisor. */
function gcd(a: number, b: number): number {
  return b === 0 ? a : gcd(b, a % b)
}

/**
 * Computes the probability that the total reveals a heavily weighted voter's vote with at least CERTAINTY.
 * The total of all lighter voters is assumed to be normally distributed. `deviations` is the voter's weight
 * divided by the standard deviation of that total.
 */
function outweighing(deviations: number): number {
  const odds = Math.log(CERTAINTY / (1 - CERTAINTY))
  return normal(deviations / 2 - odds / deviations)
}

/** The normal distribution function, approximated by the logistic one (error at most 0.01). */
const normal = (x: number): number => 1 / (1 + Math.exp(-1.702 * x))

/**
 * Computes the probability that the voters in one weight group vote almost unanimously. In that case, the
 * group's vote count for an answer reveals each member's vote.
 */
function nearlyUnanimous(voters: number): number {
  if (voters === 1) return 1
  if (voters > 1000) return 0
  const chances = computeBinomials(voters)
  return chances.reduce((sum, chance, chosen) => sum + (isKnown(chosen / voters) ? chance : 0), 0)
}

// ---- coarser weights --------------------------------------------------------------------------------------

export function isTooReadable(readable: number): boolean {
  return readable >= FEW_VOTES
}

/**
 * Finds the smallest rounding step (1, 2 or 5 times a power of ten) with which the totals reveal few votes.
 * Returns undefined if no rounding is needed, or if no step helps.
 */
export function coarserWeights(
  groups: readonly WeightGroup[],
  readable: number = readableVotes(groups),
): CoarserWeights | undefined {
  const heaviest = groups.at(-1)?.weight ?? 0
  if (groups.length < 2 || !isTooReadable(readable)) return undefined

  const voters = sumOf(groups, (group) => group.voters)
  const enough = Math.max(FEW_VOTES, readableVotes([{ weight: 1, voters }]) * 1.5)
  for (let power = 1; power <= heaviest; power *= 10)
    for (const step of [2 * power, 5 * power, 10 * power]) {
      const rounded = groups.map((group) => ({ ...group, weight: roundTo(group.weight, step) }))
      const merged = mergeEqual(rounded)
      const left = readableVotes(merged)
      if (left <= enough)
        return { step, distinct: merged.length, readable: left, changes: listChanges(groups, rounded) }
    }
  return undefined
}

/**
 * Rounds a weight to the nearest multiple of `step`, with halves going up. The result is at least `step`, so
 * that no voter's weight becomes 0.
 */
function roundTo(weight: number, step: number): number {
  return Math.max(1, Math.round(weight / step)) * step
}

/** Merges groups with the same weight. The groups must be sorted by weight, lightest first. */
function mergeEqual(groups: readonly WeightGroup[]): readonly WeightGroup[] {
  const merged: WeightGroup[] = []
  for (const group of groups) {
    const last = merged.at(-1)
    if (last?.weight === group.weight)
      merged[merged.length - 1] = { ...last, voters: last.voters + group.voters }
    else merged.push(group)
  }
  return merged
}

function listChanges(
  groups: readonly WeightGroup[],
  rounded: readonly WeightGroup[],
): CoarserWeights['changes'] {
  assert(groups.length === rounded.length, 'every weight is rounded')
  const sumWeights = (weighted: readonly WeightGroup[]): number =>
    sumOf(weighted, ({ weight, voters }) => weight * voters)
  const before = sumWeights(groups)
  const after = sumWeights(rounded)
  return groups.map(({ weight, voters }, i) => ({
    weight,
    voters,
    rounded: rounded[i]!.weight,
    share: (weight * voters) / before,
    roundedShare: (rounded[i]!.weight * voters) / after,
  }))
}
