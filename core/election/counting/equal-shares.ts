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
 * Each count is exact, and Add1 passes over a share only if share-bounds.ts shows that it cannot overspend.
 *
 * Add1 always ends. After `MAX_ADD1_TRIES`, it searches by halving for a share that fits while the next one does
 * not. That share may not be the first such share, so the outcome says so.
 */

import { sumOf } from '../../base/collections.ts'
import { compareFractions } from './fraction.ts'
import { MAX_ADD1_TRIES } from './limits.ts'
import {
  type ApprovalBallot,
  boundWinners,
  fitsBudget,
  type SharesElection,
  type SharesProject,
} from './share-bounds.ts'
import type { Fraction } from './types.ts'

/** Chooses the project that goes first among some with the same rate, cost and votes. */
type ChooseFirst = (tied: readonly number[]) => number

/** One count. */
interface Spending {
  readonly funded: readonly number[]
  /** For each funded project, the most that one supporter paid, rounded. */
  readonly prices: readonly number[]
  /** Each voter's share. Missing if there was nothing to decide. */
  readonly share?: Fraction
  /** The ties for a turn in which the order could matter. */
  readonly turns: readonly { readonly answers: readonly number[]; readonly chosen: readonly number[] }[]
}

export interface SharesOutcome extends Spending {
  readonly isBisected?: true
  /** The number of counts and sweeps, times the size of the election. */
  readonly work: number
}

/** What a project's supporters had, what they had left at its turn or at the end, and what each winner took. */
export interface SupportersAccount {
  readonly had: bigint
  readonly left: bigint
  readonly paid: readonly (readonly [number, bigint])[]
}

/** A project that its supporters can afford. Each of them pays at most the part `rate` of its cost. */
interface Bid {
  readonly project: SharesProject
  readonly rate: Fraction
  /** The same payment as money, in the unit that the count had when the bid was made. */
  readonly price: Fraction
}

/** The money of one voter in each group, as numerators over `unit`. */
interface Wallets {
  readonly sizes: readonly number[]
  money: bigint[]
  unit: bigint
}

/** Funds projects by Equal Shares. */
export function countEqualShares(
  election: SharesElection,
  chooseFirst: ChooseFirst,
  maxTries: number = MAX_ADD1_TRIES,
): SharesOutcome {
  const { amount, raise, projects } = election
  const size = sumOf(projects, ({ supporters }) => supporters.length + projects.length)
  const eligible = projects.toSorted(compareTied).map(({ number }) => number)
  // If all projects fit together, no count of Add1 would ever overspend.
  if (eligible.length === 0 || (raise !== undefined && fitsBudget(election, eligible)))
    return { funded: eligible, prices: [], turns: [], work: size }

  const start = { numerator: amount, denominator: BigInt(election.people) }
  if (raise === undefined) return { ...spendShares(election, start, chooseFirst), work: size }

  const first = amount / start.denominator / raise
  const shareAfter = (raises: bigint): Fraction =>
    raises === 0n ? start : { numerator: (first + raises) * raise, denominator: 1n }
  const fits = (raises: bigint): boolean =>
    fitsBudget(election, spendShares(election, shareAfter(raises), chooseFirst).funded)

  let [done, width, tries] = [0n, 1n, 0]
  for (; tries < maxTries; tries++) {
    const range = [
      Number(shareAfter(done + 1n).numerator),
      Number(shareAfter(done + width).numerator),
    ] as const
    if (fitsBudget(election, boundWinners(election, range).possible))
      [done, width] = [done + width, 2n * width]
    else if (width > 1n) width = (width + 3n) / 4n
    else if (fits(done + 1n)) done++
    else break
  }

  const isBisected = tries === maxTries
  if (isBisected) {
    for (width = 1n; fits(done + width); width *= 2n) done += width
    for (width /= 2n; width > 0n; width /= 2n) if (fits(done + width)) done += width
  }
  const spending = spendShares(election, shareAfter(done), chooseFirst)
  return { ...spending, ...(isBisected && { isBisected }), work: size * (tries + 2) }
}

/** Counts the ballots that approve more projects of `funding` than of `rival`. */
export function countPreferring(
  ballots: readonly ApprovalBallot[],
  funding: readonly number[],
  rival: readonly number[],
): number {
  const [own, other] = [new Set(funding), new Set(rival)]
  const gain = (project: number): number => Number(own.has(project)) - Number(other.has(project))
  return ballots.filter((ballot) => sumOf(ballot, gain) > 0).length
}

/** Says where the money of each project's supporters went. The amounts are rounded, and decide nothing. */
export function traceSupporters(
  { sizes, projects }: SharesElection,
  { share, funded, prices }: SharesOutcome,
): ReadonlyMap<number, SupportersAccount> {
  const accounts = new Map<number, SupportersAccount>()
  if (share === undefined) return accounts
  const start = Number(share.numerator) / Number(share.denominator)
  const money = sizes.map(() => start)
  const payments = new Map(projects.map((project) => [project, [] as (readonly [number, bigint])[]]))
  const addUp = ({ supporters }: SharesProject, amounts: readonly number[]): bigint =>
    BigInt(Math.round(sumOf(supporters, (group) => sizes[group]! * amounts[group]!)))

  const close = (project: SharesProject): void => {
    const { number, cost, votes } = project
    const rounded = addUp(project, money)
    // Rounding must not contradict the count.
    const edge = funded.includes(number) ? cost : cost - 1n
    const left = funded.includes(number) === rounded >= cost ? rounded : edge
    const paid = payments.get(project)!.filter(([, amount]) => amount > 0n)
    accounts.set(number, {
      had: BigInt(Math.round(start * votes)),
      left,
      paid: paid.sort((a, b) => Number(b[1] - a[1])),
    })
    payments.delete(project)
  }

  for (const [i, number] of funded.entries()) {
    const winner = projects.find((project) => project.number === number)!
    close(winner)
    const taken = sizes.map(() => 0)
    for (const group of winner.supporters) {
      taken[group] = Math.min(money[group]!, prices[i]!)
      money[group]! -= taken[group]
    }
    for (const [project, paid] of payments) paid.push([number, addUp(project, taken)])
  }
  for (const project of payments.keys()) close(project)
  return accounts
}

function compareTied(a: SharesProject, b: SharesProject): number {
  return Number(a.cost - b.cost) || b.votes - a.votes
}

/** Counts once, with the given share for each voter. */
function spendShares(
  { sizes, projects }: SharesElection,
  share: Fraction,
  chooseFirst: ChooseFirst,
): Spending {
  const wallets: Wallets = { sizes, money: sizes.map(() => share.numerator), unit: share.denominator }
  const free = projects.filter(({ cost }) => cost === 0n).sort(compareTied)
  const funded = free.map(({ number }) => number)
  const prices = free.map(() => 0)
  const open = projects.filter(({ cost }) => cost > 0n)
  const rates = new Map(
    open.map((project) => [project, { numerator: 1n, denominator: BigInt(project.votes) }]),
  )
  const turns: Spending['turns'][number][] = []

  for (;;) {
    const bids = findBestBids(wallets, rates)
    if (bids.length === 0) return { funded, prices, share, turns }
    const answers = bids.map(({ project }) => project.number)
    const harmless = findHarmlessBid(wallets, bids)?.project.number
    const first = harmless ?? chooseFirst(answers)
    if (harmless === undefined) turns.push({ answers, chosen: [first] })

    const { project, price } = bids[answers.indexOf(first)]!
    wallets.unit *= price.denominator
    const money = wallets.money.map((own) => own * price.denominator)
    for (const group of project.supporters)
      money[group] = money[group]! > price.numerator ? money[group]! - price.numerator : 0n
    wallets.money = money
    funded.push(first)
    prices.push(Number((price.numerator << 64n) / wallets.unit) / Number(1n << 64n))
    rates.delete(project)
  }
}

/**
 * Finds the bids with the lowest rate, and among them with the lowest cost and the most votes. `rates` has the last
 * known rate of each open project, and is updated. A rate can only rise, so most projects need no new bid.
 */
function findBestBids(wallets: Wallets, rates: Map<SharesProject, Fraction>): readonly Bid[] {
  let best: Bid[] = []
  for (const [project, lastRate] of [...rates].sort(([, a], [, b]) => compareFractions(a, b))) {
    if (best[0] && compareFractions(lastRate, best[0].rate) > 0) break
    const bid = computeBid(wallets, project)
    if (bid === undefined) {
      rates.delete(project)
      continue
    }
    rates.set(project, bid.rate)
    const order = best[0]
      ? compareFractions(bid.rate, best[0].rate) || compareTied(project, best[0].project)
      : -1
    if (order < 0) best = [bid]
    else if (order === 0) best.push(bid)
  }

  return best.sort((a, b) => a.project.number - b.project.number)
}

/** Finds a tied bid that can go first in any case, because it takes no money that the other ones need. */
function findHarmlessBid({ money }: Wallets, bids: readonly Bid[]): Bid | undefined {
  if (bids.length === 1) return bids[0]
  const claims = money.map(() => 0n)
  for (const { project } of bids) for (const group of project.supporters) claims[group]!++
  return bids.find(({ project, price }) =>
    project.supporters.every(
      (group) =>
        claims[group] === 1n ||
        money[group] === 0n ||
        money[group]! * price.denominator >= claims[group]! * price.numerator,
    ),
  )
}

/** Divides a project's cost among its supporters. Undefined if they cannot afford it. */
function computeBid({ sizes, money, unit }: Wallets, project: SharesProject): Bid | undefined {
  const cost = project.cost * unit
  let [unpaid, people, payers] = [cost, BigInt(project.votes), project.supporters]
  while (people > 0n) {
    const enough = (unpaid + people - 1n) / people
    const short = payers.filter((group) => money[group]! < enough)
    if (short.length === 0) {
      const price = { numerator: unpaid, denominator: people }
      return { project, price, rate: { numerator: unpaid, denominator: people * cost } }
    }
    for (const group of short) unpaid -= BigInt(sizes[group]!) * money[group]!
    people -= BigInt(sumOf(short, (group) => sizes[group]!))
    payers = payers.filter((group) => money[group]! >= enough)
  }
  return undefined
}
