/**
 * Funds the projects of a participatory budget by the Method of Equal Shares (of Peters, Pierczyński and
 * Skowron), for ballots that approve projects.
 *
 * Each voter gets an equal share of the money. The supporters of a project pay equal parts of its cost, and a
 * supporter with too little money pays all that is left. Each step funds the project whose supporters pay the
 * smallest part of its cost each. In a tie, the cheaper project goes first, then the one with more votes.
 *
 * This leaves money unspent. The completion "Add1" therefore raises the share to the next whole unit of the
 * currency, counts again, and repeats. The last count before the first one that overspends is the result.
 * All arithmetic is exact. A ballot that is blank or has only withdrawn projects gets no share.
 */

import { sumBigInts, sumOf } from '../../base/index.ts'
import { type BallotGroup, remainingAnswers } from './ballots.ts'
import { compareFractions } from './fraction.ts'
import { tieOrderOf } from './ties.ts'
import type { BrokenTie, Fraction, MethodSettings } from './types.ts'

/** The projects that a ballot approves, each once. */
export type ApprovalBallot = readonly number[]

/** All amounts are integers, for example cents. */
export interface SharesSettings extends Pick<MethodSettings, 'tieOrder' | 'withdrawn'> {
  readonly amount: number
  readonly costs: readonly number[]
  /** A project with fewer votes is not funded, but its supporters keep their shares. The default is 1. */
  readonly minimumVotes?: number
  /** The step by which Add1 raises each share. Without it, the ballots are counted once. */
  readonly raise?: number
  /** Maximum number of times that the count looks at a project or at a voter's money. */
  readonly stepsMax: number
}

export interface SharesOutcome {
  readonly funded: readonly number[]
  /** Each voter's share. Missing if there was nothing to decide. */
  readonly share?: Fraction
  /** The ties that `tieOrder` decided. */
  readonly ties: readonly BrokenTie[]
}

/** The voters with identical ballots. Each of them has `money` left, in the current unit of the count. */
interface Voters {
  readonly count: bigint
  money: bigint
}

interface Project {
  readonly number: number
  readonly cost: bigint
  readonly votes: bigint
  readonly supporters: readonly Voters[]
}

/** A project that its supporters can afford. Each of them pays at most the part `rate` of its cost. */
interface Bid {
  readonly project: Project
  readonly rate: Fraction
  /** The same payment as money, in the unit that the count had when the bid was made. */
  readonly price: Fraction
}

interface Count {
  readonly voters: readonly Voters[]
  /** The projects that have enough votes and fit the whole budget, in the order in which they win ties. */
  readonly projects: readonly Project[]
  stepsLeft: number
}

/** Funds projects by Equal Shares. Blank ballots get no share. Undefined if the count exceeds `stepsMax`. */
export function countEqualShares(
  ballots: readonly ApprovalBallot[],
  settings: SharesSettings,
): SharesOutcome | undefined {
  const { amount, costs, raise } = settings
  const count = prepareCount(ballots, settings)
  const eligible = count.projects.map(({ number }) => number)
  const fits = (projects: readonly number[]): boolean =>
    sumOf(projects, (project) => costs[project]!) <= amount
  // If all projects fit together, no count of Add1 would ever overspend.
  if (eligible.length === 0 || (raise !== undefined && fits(eligible))) return { funded: eligible, ties: [] }

  const people = countPeople(count.voters)
  let outcome = spendShares(count, { numerator: BigInt(amount), denominator: people })
  if (raise === undefined) return outcome

  for (let raises = BigInt(amount) / people / BigInt(raise) + 1n; outcome !== undefined; raises++) {
    const next = spendShares(count, { numerator: raises * BigInt(raise), denominator: 1n })
    if (next !== undefined && !fits(next.funded)) break
    outcome = next
  }
  return outcome
}

/** Counts the ballots that approve more projects of `funding` than of `rival`. */
export function countPreferring(
  ballots: readonly ApprovalBallot[],
  funding: readonly number[],
  rival: readonly number[],
): number {
  const approved = (ballot: ApprovalBallot, funded: readonly number[]): number =>
    ballot.filter((project) => funded.includes(project)).length
  return ballots.filter((ballot) => approved(ballot, funding) > approved(ballot, rival)).length
}

function prepareCount(ballots: readonly ApprovalBallot[], settings: SharesSettings): Count {
  const { amount, costs, minimumVotes = 1, stepsMax } = settings
  const question = { ...settings, answers: costs.length }
  const remaining = new Set(remainingAnswers(question))

  const groups = new Map<string, BallotGroup<ApprovalBallot>>()
  for (const ballot of ballots) {
    const content = ballot.filter((project) => remaining.has(project)).sort((a, b) => a - b)
    const key = content.join()
    if (content.length > 0) groups.set(key, { content, count: (groups.get(key)?.count ?? 0) + 1 })
  }

  const supportersOf = costs.map((): Voters[] => [])
  const voters = [...groups.values()].map(({ content, count }) => {
    const group = { count: BigInt(count), money: 0n }
    for (const project of content) supportersOf[project]!.push(group)
    return group
  })

  const projects = tieOrderOf(question)
    .map((number) => {
      const supporters = supportersOf[number]!
      return { number, cost: BigInt(costs[number]!), votes: countPeople(supporters), supporters }
    })
    .filter(({ cost, votes }) => votes > 0n && votes >= minimumVotes && cost <= amount)
    .sort(compareTied)
  return { voters, projects, stepsLeft: stepsMax }
}

function compareTied(a: Project, b: Project): number {
  return Number(a.cost - b.cost) || Number(b.votes - a.votes)
}

/** Counts once, with the given share for each voter. Undefined if the count has no steps left. */
function spendShares(count: Count, share: Fraction): SharesOutcome | undefined {
  // All money is a numerator over this common denominator.
  let unit = share.denominator
  for (const group of count.voters) group.money = share.numerator

  const funded = count.projects.filter(({ cost }) => cost === 0n).map(({ number }) => number)
  const open = count.projects.filter(({ cost }) => cost > 0n)
  const rates = new Map(open.map((project) => [project, { numerator: 1n, denominator: project.votes }]))
  const ties: BrokenTie[] = []

  while (count.stepsLeft >= 0) {
    count.stepsLeft -= count.voters.length + count.projects.length
    const bids = findBestBids(count, rates, unit)
    if (bids.length === 0) return { funded, share, ties }
    const { project, price } = bids[0]!
    const answers = bids
      .filter((bid) => compareTied(bid.project, project) === 0)
      .map((bid) => bid.project.number)
    if (answers.length > 1) ties.push({ answers, chosen: [project.number], about: 'turn', by: 'order' })

    unit *= price.denominator
    for (const group of count.voters) group.money *= price.denominator
    for (const group of project.supporters)
      group.money = group.money > price.numerator ? group.money - price.numerator : 0n
    funded.push(project.number)
    rates.delete(project)
  }
  return undefined
}

/**
 * Finds the bids with the lowest rate, in the order for ties. `rates` has the last known rate of each open
 * project, and is updated. A rate can only rise, so most projects need no new bid.
 */
function findBestBids(count: Count, rates: Map<Project, Fraction>, unit: bigint): readonly Bid[] {
  let best: Bid[] = []
  const versusBest = (rate: Fraction): number => (best[0] ? compareFractions(rate, best[0].rate) : -1)
  for (const [project, lastRate] of [...rates].sort(([, a], [, b]) => compareFractions(a, b))) {
    if (versusBest(lastRate) > 0) break
    const bid = computeBid(count, project, unit)
    if (bid === undefined) {
      rates.delete(project)
      continue
    }
    rates.set(project, bid.rate)
    if (versusBest(bid.rate) < 0) best = [bid]
    else if (versusBest(bid.rate) === 0) best.push(bid)
  }

  return best.sort((a, b) => count.projects.indexOf(a.project) - count.projects.indexOf(b.project))
}

/** Divides a project's cost among its supporters. Undefined if they cannot afford it. */
function computeBid(count: Count, project: Project, unit: bigint): Bid | undefined {
  const cost = project.cost * unit
  let unpaid = cost
  let payers = project.supporters
  while (payers.length > 0) {
    count.stepsLeft -= payers.length
    const people = countPeople(payers)
    const enough = (unpaid + people - 1n) / people
    const short = payers.filter(({ money }) => money < enough)
    if (short.length === 0) {
      const price = { numerator: unpaid, denominator: people }
      return { project, price, rate: { numerator: unpaid, denominator: people * cost } }
    }
    for (const group of short) unpaid -= group.count * group.money
    payers = payers.filter(({ money }) => money >= enough)
  }
  return undefined
}

function countPeople(voters: readonly Voters[]): bigint {
  return sumBigInts(voters, ({ count }) => count)
}
