/**
 * Tests whether the verdict on a budget stands, although some ballots may be too many or missing.
 *
 * The test never lets a verdict stand that these ballots could change, but it can refuse a close one that would hold.
 * Declared results depend on its answers, so a sharper test needs a new protocol version.
 */
import { sumBigInts, sumOf } from '../../base/collections.ts'
import { countEqualShares } from '../counting/equal-shares.ts'
import { areSharesFirm } from '../counting/share-bounds.ts'
import type { BudgetRule } from '../rules/types.ts'
import { addUpBallots } from './budget.ts'
import { compareFundings, prepareShares } from './budget-shares.ts'
import type { BudgetVotes } from './budget-types.ts'
import { dropVotes, runFunding } from './funding.ts'
import {
  copyPurse,
  countMinimum,
  createPurse,
  type FundingTerms,
  getsMoney,
  judgeProject,
  type Purse,
  poolTerms,
  prepareTerms,
  queueOf,
  type Turn,
  takeTurn,
} from './purse.ts'
import { staysAhead, type VoteRange } from './ties.ts'

/** The uncertain ballots. If voters have weights, the numbers are sums of weights. */
export interface BudgetDoubt {
  /** For each electorate with a surplus: how many ballots may be too many, and its votes for each project, if known. */
  readonly surpluses: readonly { readonly tooMany: bigint; readonly votes?: readonly bigint[] }[]
  /** How many ballots may be missing or sealed. */
  readonly tooFew: bigint
}

/** A project's votes, and the votes that it may need at least and at most. */
interface Prospects {
  readonly ranges: readonly VoteRange[]
  readonly minimum: Omit<VoteRange, 'index'>
  readonly afterSkip: Omit<VoteRange, 'index'>
}

/** Whether the same projects are funded, whatever the uncertain ballots say. It ignores lots. */
export function isBudgetFirm(rule: BudgetRule, cast: BudgetVotes, doubt: BudgetDoubt): boolean {
  const { votes, approvals } = addUpBallots(rule, cast)
  const { withdrawn = [] } = cast
  if (rule.equalShares === undefined) return findFirmFunding(rule, votes, withdrawn, doubt) !== undefined

  const [added, removed] = [Number(doubt.tooFew), sumOf(doubt.surpluses, ({ tooMany }) => Number(tooMany))]
  const election = prepareShares(rule, approvals, withdrawn)
  // The bounds hold for every order of ties, so any order serves.
  const { funded: byShares, isBisected } = countEqualShares(election, (tied) => tied[0]!)
  if (isBisected || !areSharesFirm(election, byShares, { added, removed })) return false
  if (!rule.equalShares.comparison) return true

  const byVotes = findFirmFunding(rule, votes, withdrawn, doubt)
  if (byVotes === undefined) return false
  if (byVotes.length === byShares.length && byVotes.every((project) => byShares.includes(project)))
    return true
  const { forShares, forVotes } = compareFundings(approvals, byShares, byVotes)
  return forVotes - forShares > added + removed || forShares - forVotes >= added + removed
}

/** Returns the projects that are funded by votes in every case, or undefined if the result could change. */
function findFirmFunding(
  rule: BudgetRule,
  votes: readonly bigint[],
  withdrawn: readonly number[],
  doubt: BudgetDoubt,
): readonly number[] | undefined {
  const terms = prepareTerms(rule)
  const { purse, turns, isOpen } = runFunding(rule, terms, dropVotes(rule, votes, withdrawn))
  if (isOpen) return undefined

  const prospects = boundProspects(rule, votes, withdrawn, doubt)
  const funded = [...purse.funded]
  const start = createPurse(rule)
  for (const round of rule.poolLeftover ? [terms, poolTerms(terms)] : [terms]) {
    const winners = funded.filter(
      (project) => (turns.get(project)!.isLeftover === true) === (round !== terms),
    )
    if (!isRoundFirm(rule, round, start, winners, prospects)) return undefined
    for (const project of winners) takeTurn(round, start, project)
  }

  const part = funded.find((project) => turns.get(project)!.reason === 'part-funded')
  const isAheadOfPart = (project: number): boolean =>
    part === undefined ||
    project === part ||
    staysAhead(prospects.ranges[project]!, prospects.ranges[part]!, rule)
  return funded.every(isAheadOfPart) ? funded : undefined
}

function boundProspects(
  rule: BudgetRule,
  votes: readonly bigint[],
  withdrawn: readonly number[],
  { surpluses, tooFew }: BudgetDoubt,
): Prospects {
  const { ballot, costs } = rule
  const forOne = BigInt(ballot?.values ? Math.max(...ballot.values) : (ballot?.most ?? 1))
  const forAll = BigInt(ballot?.values ? sumOf(ballot.values) : (ballot?.max ?? costs.length))
  const atMost = (a: bigint, b: bigint): bigint => (a < b ? a : b)

  const lowest = votes.map((own, project) => {
    const lost = sumBigInts(surpluses, (part) => atMost(part.tooMany * forOne, part.votes?.[project] ?? own))
    return own - atMost(own, lost)
  })
  const highest = votes.map((own) => own + tooFew * forOne)
  const [min, max] = [dropVotes(rule, lowest, withdrawn), dropVotes(rule, highest, withdrawn)]

  const total = sumBigInts(dropVotes(rule, votes, withdrawn))
  const lost = atMost(total, forAll * sumBigInts(surpluses, ({ tooMany }) => tooMany))
  const boundMinimum = (isAfterSkip: boolean): Prospects['minimum'] => ({
    min: countMinimum(rule, total - lost, isAfterSkip),
    max: countMinimum(rule, total + tooFew * forAll, isAfterSkip),
  })
  return {
    ranges: votes.map((_, index) => ({ index, min: min[index]!, max: max[index]! })),
    minimum: boundMinimum(false),
    afterSkip: boundMinimum(true),
  }
}

/**
 * Whether a round funds the same projects in every possible order. The winners fit together. So it is enough that
 * each of them gets its turn, and that each rival fails after the winners that are certainly ahead of it.
 */
function isRoundFirm(
  rule: BudgetRule,
  terms: FundingTerms,
  start: Purse,
  funded: readonly number[],
  { ranges, minimum, afterSkip }: Prospects,
): boolean {
  const winners = funded.map((project) => ranges[project]!)
  const bestTurns = new Map<VoteRange, Turn>()
  for (const rival of ranges) {
    if (rival.max < minimum.min || winners.includes(rival) || start.funded.has(rival.index)) continue
    const purse = copyPurse(start)
    for (const winner of winners) if (staysAhead(winner, rival, rule)) takeTurn(terms, purse, winner.index)
    bestTurns.set(rival, judgeProject(terms, purse, rival.index))
  }

  // A rival that is not funded stops the count or is skipped, unless it is excluded or has too few votes.
  const mayFail = [...bestTurns.keys()].filter((rival) => bestTurns.get(rival)!.reason !== 'excluded')
  const mustFail = mayFail.filter(
    (rival) => rival.min >= minimum.max && !terms.excluders[rival.index]!.some((one) => funded.includes(one)),
  )
  const canStop = (rival: VoteRange, other: VoteRange): boolean =>
    terms.isStopping && queueOf(terms, rival.index) === queueOf(terms, other.index)

  const hasTurn = (winner: VoteRange): boolean =>
    winner.min >= minimum.max &&
    (winner.min >= afterSkip.max || mayFail.every((rival) => rival.max <= winner.min)) &&
    mayFail.every((rival) => !canStop(rival, winner) || staysAhead(winner, rival, rule))
  const hasNoTurn = (rival: VoteRange): boolean =>
    mustFail.some((other) =>
      canStop(other, rival)
        ? staysAhead(other, rival, rule)
        : rival.max < afterSkip.min && other.min > rival.max,
    )
  return (
    winners.every(hasTurn) && mayFail.every((rival) => !getsMoney(bestTurns.get(rival)!) || hasNoTurn(rival))
  )
}
