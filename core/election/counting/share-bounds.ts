/**
 * Bounds the winners of Equal Shares for a whole range of shares, every order of ties, and some unknown ballots. Add1
 * uses the bounds to pass over many shares at once.
 *
 * The count funds projects by rising rate, which is the part of the cost that one supporter pays at most. So this sweeps
 * over the rates, with an upper and a lower bound for each voter's money. A project becomes *possible* at the lowest
 * rate that the upper bounds can pay. It becomes *certain* at a rate that the lower bounds can pay, even if all other
 * possible projects were funded before.
 *
 * The sweep uses floating-point numbers, and widens each bound by far more than their rounding errors. It only adds,
 * multiplies and divides, which gives the same result in every engine.
 */
import { sumBigInts, sumOf } from '../../base/collections.ts'
import { MAX_FIRM_TRIES } from './limits.ts'

/** The projects that a ballot approves, each once. */
export type ApprovalBallot = readonly number[]

/** All amounts are in the same unit, for example cents. */
export interface SharesSettings {
  readonly amount: bigint
  readonly costs: readonly bigint[]
  /** A project with fewer votes is not funded, but its supporters keep their shares. */
  readonly minimumVotes: number
  readonly withdrawn: readonly number[]
  /** The step by which Add1 raises each share. Without it, the ballots are counted once. */
  readonly raise?: bigint
}

export interface SharesProject {
  readonly number: number
  readonly cost: bigint
  readonly votes: number
  /** The groups that approve it. */
  readonly supporters: readonly number[]
}

/** The ballots, in groups of identical ones. A ballot that is blank or has only withdrawn projects is in none. */
export interface SharesElection extends SharesSettings {
  /** The number of ballots in each group, and in all. */
  readonly sizes: readonly number[]
  readonly people: number
  /** The projects that are not withdrawn and fit the whole budget, and those of them that have enough votes. */
  readonly running: readonly SharesProject[]
  readonly projects: readonly SharesProject[]
}

/** How many unknown ballots may be added, and how many of the known ones removed. */
export interface BallotChanges {
  readonly added: number
  readonly removed: number
}

/** Every count funds the `certain` projects, and only `possible` ones. */
export interface WinnerBounds {
  readonly certain: readonly number[]
  readonly possible: readonly number[]
}

interface Claim {
  readonly project: SharesProject
  readonly cost: number
  /** The project is not funded at a lower rate. */
  rate: number
}

const [WIDER, NARROWER] = [1 + 1e-8, 1 - 1e-8]
/** The search for a rate needs few steps. If it ends early, the bounds are only wider. */
const SEARCH_STEPS = 16

export function groupApprovals(ballots: readonly ApprovalBallot[], settings: SharesSettings): SharesElection {
  const { amount, costs, minimumVotes } = settings
  const withdrawn = new Set(settings.withdrawn)
  const groups = new Map<string, { readonly content: ApprovalBallot; size: number }>()
  for (const ballot of ballots) {
    const content = ballot.filter((project) => !withdrawn.has(project)).sort((a, b) => a - b)
    const group = groups.get(content.join())
    if (group !== undefined) group.size++
    else if (content.length > 0) groups.set(content.join(), { content, size: 1 })
  }

  // A fixed order makes the rounding independent of the order of the ballots.
  const sorted = [...groups.keys()].sort().map((key) => groups.get(key)!)
  const sizes = sorted.map(({ size }) => size)
  const supportersOf = costs.map((): number[] => [])
  for (const [group, { content }] of sorted.entries())
    for (const project of content) supportersOf[project]!.push(group)

  const running = supportersOf
    .map((supporters, number) => {
      return { number, cost: costs[number]!, votes: sumOf(supporters, (group) => sizes[group]!), supporters }
    })
    .filter(({ number, cost }) => !withdrawn.has(number) && cost <= amount)
  const projects = running.filter(({ votes }) => votes >= minimumVotes)
  return { ...settings, sizes, people: sumOf(sizes), running, projects }
}

export function fitsBudget({ amount, costs }: SharesSettings, projects: readonly number[]): boolean {
  return sumBigInts(projects, (project) => costs[project]!) <= amount
}

/** Bounds the winners of one count, whose share is between `lowest` and `highest`. */
export function boundWinners(
  { sizes, running, minimumVotes }: SharesElection,
  [lowest, highest]: readonly [number, number],
  { added, removed }: BallotChanges = { added: 0, removed: 0 },
): WinnerBounds {
  const share = highest * WIDER
  const upper = new Float64Array(sizes.length).fill(share)
  const lower = new Float64Array(sizes.length).fill(lowest * NARROWER)
  /** For each group, the cost of its projects that are possible but not certain. */
  const load = new Float64Array(sizes.length)

  /** Raises a claim's rate to the lowest that the upper bounds could pay. Their sum is concave, so no step passes it. */
  const raiseRate = (claim: Claim): void => {
    const { project, cost } = claim
    for (let step = 0; step < SEARCH_STEPS; step++) {
      const price = claim.rate * cost
      let [paid, payers] = [added * Math.min(share, price), share > price ? added : 0]
      for (const group of project.supporters) {
        const money = upper[group]!
        if (money > price) payers += sizes[group]!
        paid += sizes[group]! * Math.min(money, price)
      }
      if (paid >= cost * NARROWER * NARROWER) return
      claim.rate += (cost * NARROWER - paid) / (payers * cost)
      if (payers === 0) return
    }
  }

  /** Finds a rate that the lower bounds can pay. It is infinite if the search finds none. */
  const findSafeRate = ({ project, cost, rate: start }: Claim): number => {
    for (let [step, rate] = [0, start]; step < SEARCH_STEPS; step++) {
      const price = rate * cost
      let [paid, payers] = [-removed * Math.min(share, price), 0]
      for (const group of project.supporters) {
        const money = lower[group]! - rate * (load[group]! - cost) * WIDER
        if (money > price) payers += sizes[group]!
        if (money > 0) paid += sizes[group]! * Math.min(money, price)
      }
      if (paid >= cost * WIDER) return rate
      if (payers <= removed) break
      rate += (cost * WIDER * WIDER - paid) / ((payers - removed) * cost)
    }
    return Number.POSITIVE_INFINITY
  }

  const mayQualify = running.filter(({ votes }) => votes + added >= minimumVotes)
  const mustQualify = ({ votes }: SharesProject): boolean => votes - removed >= minimumVotes
  const free = mayQualify.filter(({ cost }) => cost === 0n)
  const possible = free.map(({ number }) => number)
  const certain = free.filter(mustQualify).map(({ number }) => number)
  const open = mayQualify
    .filter(({ cost }) => cost > 0n)
    .map(
      (project): Claim => ({ project, cost: Number(project.cost), rate: NARROWER / (project.votes + added) }),
    )
  let pending: Claim[] = []

  for (;;) {
    // A rate can only rise, so most claims need no new search.
    let next: Claim | undefined
    for (const claim of open.sort((a, b) => (a.rate < b.rate ? -1 : Number(a.rate > b.rate)))) {
      if (claim.rate >= (next?.rate ?? Number.POSITIVE_INFINITY)) break
      raiseRate(claim)
      if (claim.rate < (next?.rate ?? Number.POSITIVE_INFINITY)) next = claim
    }

    const rates = pending.map(findSafeRate)
    const safeRate = Math.min(...rates)
    const first =
      safeRate < (next?.rate ?? Number.POSITIVE_INFINITY) ? pending[rates.indexOf(safeRate)] : undefined
    pending = pending.filter((claim, i) => claim !== first && Number.isFinite(rates[i]))

    if (first !== undefined) {
      certain.push(first.project.number)
      for (const group of first.project.supporters) {
        upper[group] = Math.max(0, upper[group]! - first.rate * first.cost)
        lower[group]! -= safeRate * first.cost
        load[group]! -= first.cost
      }
    } else if (next !== undefined) {
      possible.push(next.project.number)
      open.splice(open.indexOf(next), 1)
      if (mustQualify(next.project)) pending.push(next)
      for (const group of next.project.supporters) load[group]! += next.cost
    } else return { certain, possible }
  }
}

/** Whether the winners of the count stay the same with any such changes of the ballots. It can deny that wrongly. */
export function areSharesFirm(
  election: SharesElection,
  winners: readonly number[],
  changes: BallotChanges,
): boolean {
  const { people, running, minimumVotes } = election
  const { added, removed } = changes
  const fits = (projects: readonly number[]): boolean => fitsBudget(election, projects)
  const listEligible = (more: number): readonly number[] =>
    running.filter(({ votes }) => votes + more >= minimumVotes).map(({ number }) => number)
  const [fewest, most] = [listEligible(-removed), listEligible(added)]
  if (most.length === 0 || (election.raise !== undefined && fits(fewest)))
    return fewest.length === most.length
  if (people <= removed) return false

  // A result never overspends, so a possible project that does not fit beside the certain ones is no winner.
  const isSettled = ({ certain, possible }: WinnerBounds): boolean =>
    certain.length === winners.length &&
    winners.every((project) => certain.includes(project)) &&
    possible.every((project) => certain.includes(project) || !fits([...certain, project]))
  const amount = Number(election.amount)
  const start = [amount / (people + added), amount / (people - removed)] as const
  const isFirstSettled = isSettled(boundWinners(election, start, changes))
  if (election.raise === undefined) return isFirstSettled

  // After each share, Add1 must go on, or end with these winners.
  const raise = Number(election.raise)
  const nextAfter = (share: number): number => (Math.floor(share / raise) + 1) * raise
  const goesOn = (next: readonly [number, number]): boolean =>
    fits(boundWinners(election, next, changes).possible)
  let from = nextAfter(start[0] * NARROWER)
  if (!isFirstSettled && !goesOn([from, nextAfter(start[1] * WIDER)])) return false

  for (let [tries, width] = [0, 1]; tries < MAX_FIRM_TRIES; tries++) {
    const to = from + (width - 1) * raise
    const own = goesOn([from + raise, to + raise]) ? undefined : boundWinners(election, [from, to], changes)
    const overspends = own !== undefined && !fits(own.certain)
    if (overspends && to > start[1] * WIDER) return true
    if (own === undefined || overspends || isSettled(own)) [from, width] = [to + raise, 2 * width]
    else if (width > 1) width = Math.ceil(width / 4)
    else return false
  }
  return false
}
