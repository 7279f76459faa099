/**
 * Decides a budget by Equal Shares, with its comparison and its ties.
 *
 * A tie between projects with the same cost and votes often changes only the order of the winners. So if neither the
 * rule nor a lot decides it, the count tries each way, and the tie stays open only if the winners differ. It also
 * stays open if there are too many ways to try.
 */
import { groupBy, sumBigInts } from '../../base/collections.ts'
import { unique } from '../../base/lists.ts'
import { present } from '../../base/present.ts'
import { toCents } from '../budgets/limits.ts'
import {
  countEqualShares,
  countPreferring,
  type SharesOutcome,
  traceSupporters,
} from '../counting/equal-shares.ts'
import { MAX_TIE_WORK, MIN_TIE_WAYS } from '../counting/limits.ts'
import {
  type ApprovalBallot,
  areSharesFirm,
  groupApprovals,
  type SharesElection,
} from '../counting/share-bounds.ts'
import type { BudgetRule } from '../rules/types.ts'
import type { BudgetVerdict, ProjectOutcome } from './budget-types.ts'
import { buildVerdict, dropVotes, fundProjects, listOutcomes, runFunding } from './funding.ts'
import { fromCents, prepareTerms } from './purse.ts'
import { type WithLot, winningOrder, wonBy } from './ties.ts'

type Rule = BudgetRule & WithLot
type Comparison = NonNullable<BudgetVerdict['comparison']>

interface Cast {
  readonly votes: readonly bigint[]
  readonly approvals: readonly ApprovalBallot[]
  readonly withdrawn: readonly number[]
}

/** The count with one way to decide the ties. */
interface Way {
  readonly funded: readonly number[]
  readonly outcome: SharesOutcome
  readonly comparison?: Comparison
  /** Set if the funding by votes has won the comparison: the order of its ties. */
  readonly lot?: readonly number[]
}

/** Prepares the count of a rule with Equal Shares, in cents. */
export function prepareShares(
  rule: BudgetRule,
  approvals: readonly ApprovalBallot[],
  withdrawn: readonly number[],
): SharesElection {
  return groupApprovals(approvals, {
    amount: toCents(rule.amount),
    costs: rule.costs.map(toCents),
    minimumVotes: rule.minimumVotes ?? 1,
    withdrawn: [...withdrawn, ...(rule.cannotWin ?? [])],
    ...(rule.equalShares?.completion === 'add1' && { raise: 100n }),
  })
}

export function compareFundings(
  approvals: readonly ApprovalBallot[],
  byShares: readonly number[],
  byVotes: readonly number[],
): Comparison {
  return {
    forShares: countPreferring(approvals, byShares, byVotes),
    forVotes: countPreferring(approvals, byVotes, byShares),
  }
}

export function fundByShares(rule: Rule, cast: Cast): BudgetVerdict {
  const election = prepareShares(rule, cast.approvals, cast.withdrawn)
  const { ways, isComplete, open, decided } = tryTies(rule, cast, election)
  const { funded, outcome, comparison, lot } = ways[0]!
  const isCertain = (project: number): boolean =>
    isComplete && ways.every((way) => way.funded.includes(project))
  const isPossible = (project: number): boolean =>
    !isComplete || ways.some((way) => way.funded.includes(project))
  const isOpen = !isComplete || ways.some((way) => !way.funded.every(isCertain))

  // A lot names all projects that could ever tie with these, so that no later lot names one of them again.
  const keyOf = (project: number): string =>
    `${cast.votes[project]} ${rule.equalShares?.comparison ? '' : rule.costs[project]}`
  const widen = (tied: ReadonlySet<number>): readonly number[] => {
    const keys = new Set([...tied].map(keyOf))
    return election.projects.map(({ number }) => number).filter((project) => keys.has(keyOf(project)))
  }
  const winners = funded.filter(isCertain)
  const ties: BudgetVerdict['ties'][number][] = []
  for (const answers of groupBy(widen(decided), keyOf).values()) {
    const chosen = answers.filter(isCertain)
    if (rule.tieOrder === undefined || (chosen.length > 0 && chosen.length < answers.length))
      ties.push({ answers, ...wonBy(chosen, rule) })
  }

  if (!isOpen && lot !== undefined) {
    const verdict = fundProjects({ ...rule, lot }, cast.votes, cast.withdrawn)
    return { ...verdict, ties, ...(comparison && { comparison }) }
  }

  const tied = isOpen ? widen(open) : []
  const explain = explainShares(rule, election, outcome)
  const projects = listOutcomes(rule, cast, (project) => {
    const own = explain(project)
    if (!isOpen || own.reason === 'too-few-votes') return own
    if (isCertain(project)) return { reason: 'funded' }
    if (tied.includes(project)) return { reason: 'tied' }
    return { reason: isPossible(project) ? 'undecided' : 'supporters-spent' }
  })
  const left = election.amount - sumBigInts(winners, (project) => toCents(rule.costs[project]!))
  if (isOpen) ties.push({ answers: tied })
  const verdict = buildVerdict(rule, { funded: winners, left, ties, isOpen, projects })
  if (isOpen) return verdict

  const { share, turns, isBisected } = outcome
  const shares =
    share && present({ share: fromCents(share.numerator / share.denominator), turns, isBisected })
  return present({ ...verdict, shares, comparison })
}

/** Counts once for each way to decide the open ties. Also returns the projects of open ties and of decided ones. */
function tryTies(
  rule: Rule,
  cast: Cast,
  election: SharesElection,
): { ways: readonly Way[]; isComplete: boolean; open: ReadonlySet<number>; decided: ReadonlySet<number> } {
  const [open, decided] = [new Set<number>(), new Set<number>()]
  const ways: Way[] = []
  /** Each way to try, as the pairs "winner loser" that it assumes. */
  const waiting = [new Set<string>()]

  // Often the order is not needed at all, or the bounds show that it does not matter.
  let isOrdered = false
  const plain = countEqualShares(election, (tied) => {
    isOrdered = true
    return winningOrder(tied, rule)?.[0] ?? tied[0]!
  })
  const isSettled = !isOrdered || areSharesFirm(election, plain.funded, { added: 0, removed: 0 })

  for (let work = 0; waiting.length > 0 && (ways.length < MIN_TIE_WAYS || work < MAX_TIE_WORK);) {
    let assumed = waiting.pop()!
    const chooseFirst = (tied: readonly number[]): number => {
      const order = winningOrder(tied, rule)
      for (const project of tied) (order ? decided : open).add(project)
      if (order) return order[0]!

      const [first = tied[0]!, ...others] = tied.filter(
        (one) => !tied.some((by) => assumed.has(`${by} ${one}`)),
      )
      const assume = (winner: number): Set<string> =>
        new Set([...assumed, ...tied.filter((one) => one !== winner).map((one) => `${winner} ${one}`)])
      waiting.push(...others.map(assume))
      assumed = assume(first)
      return first
    }

    const way = compareOneWay(
      rule,
      cast,
      isSettled ? plain : countEqualShares(election, chooseFirst),
      chooseFirst,
    )
    ways.push(way)
    work +=
      (isSettled ? 0 : way.outcome.work) + cast.approvals.length + rule.costs.length * (1 + assumed.size)
  }
  return { ways, isComplete: waiting.length === 0, open, decided }
}

function compareOneWay(
  rule: Rule,
  { votes, approvals, withdrawn }: Cast,
  outcome: SharesOutcome,
  chooseFirst: (tied: readonly number[]) => number,
): Way {
  if (!rule.equalShares?.comparison) return { funded: outcome.funded, outcome }

  const { tieOrder: _, ...unordered } = rule
  const terms = prepareTerms(rule)
  const lot: number[] = []
  for (;;) {
    const funding = runFunding({ ...unordered, lot }, terms, dropVotes(rule, votes, withdrawn))
    if (funding.isOpen) {
      let tied = funding.ties.at(-1)!.answers
      for (; tied.length > 1; tied = tied.filter((project) => project !== lot.at(-1)))
        lot.push(chooseFirst(tied))
      lot.push(...tied)
      continue
    }

    const byVotes = [...funding.purse.funded]
    const comparison = compareFundings(approvals, outcome.funded, byVotes)
    if (comparison.forVotes > comparison.forShares) return { funded: byVotes, outcome, comparison, lot }
    return { funded: outcome.funded, outcome, comparison }
  }
}

function explainShares(
  rule: Rule,
  election: SharesElection,
  outcome: SharesOutcome,
): (project: number) => Omit<ProjectOutcome, 'project' | 'votes'> {
  const accounts = traceSupporters(election, outcome)
  const losers = unique(outcome.turns.flatMap(({ answers }) => answers))
  return (project) => {
    const cost = toCents(rule.costs[project]!)
    const isFunded = outcome.funded.includes(project)
    const account = accounts.get(project)
    if (account === undefined) {
      if (isFunded) return { reason: 'funded' }
      if (cost <= election.amount) return { reason: 'too-few-votes', minimum: BigInt(election.minimumVotes) }
      return { reason: 'too-costly', left: rule.amount, lacksMoney: fromCents(cost - election.amount) }
    }

    const paid = account.paid.map(([winner, cents]) => ({ project: winner, amount: fromCents(cents) }))
    const common = { left: fromCents(account.left), supporters: { had: fromCents(account.had), paid } }
    if (isFunded) return { reason: 'funded', ...common }
    const lacksMoney = fromCents(cost - account.left)
    return {
      reason: 'supporters-spent',
      ...common,
      lacksMoney,
      ...(losers.includes(project) && { hasLostTie: true }),
    }
  }
}
