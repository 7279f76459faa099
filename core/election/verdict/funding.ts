/**
 * Funds the projects of a participatory budget in the order of their votes.
 *
 * Projects with equal votes are a tie only if some of them can be funded and their order can matter.
 */

import { sumBigInts } from '../../base/collections.ts'
import { present } from '../../base/present.ts'
import { toCents } from '../budgets/limits.ts'
import type { BudgetRule } from '../rules/types.ts'
import type { BudgetVerdict, ProjectOutcome } from './budget-types.ts'
import {
  copyPurse,
  countMinimum,
  createPurse,
  doesNotFit,
  type FundingTerms,
  fromCents,
  getsMoney,
  judgeProject,
  type Purse,
  poolTerms,
  prepareTerms,
  queueOf,
  type Turn,
  takeTurn,
} from './purse.ts'
import { compareVotes, groupByVotes, type WithLot, winningOrder, wonBy } from './ties.ts'

type Rule = BudgetRule & WithLot

/** A count by votes, as far as it has come. */
export interface Funding {
  readonly purse: Purse
  /** The last turn of each project that has had one. */
  readonly turns: Map<number, Turn>
  readonly ties: BudgetVerdict['ties'][number][]
  /** Whether an open tie has stopped the count. */
  isOpen: boolean
}

/** Funds projects from the votes for each. A project without a vote is never funded. */
export function fundProjects(
  rule: Rule,
  votes: readonly bigint[],
  withdrawn: readonly number[] = [],
): BudgetVerdict {
  const terms = prepareTerms(rule)
  const counted = dropVotes(rule, votes, withdrawn)
  const { purse, turns, ties, isOpen } = runFunding(rule, terms, counted)
  const minimum = countMinimum(rule, sumBigInts(counted), false)
  const losers = ties.flatMap(({ answers, chosen }) => (chosen === undefined ? [] : answers))

  const projects = listOutcomes(rule, { votes, withdrawn }, (project) => {
    const turn = turns.get(project) ?? { reason: 'too-few-votes', minimum }
    const { left, reason } = turn
    const lack = left === undefined ? 0n : terms.costs[project]! - left
    const isSettled = reason !== 'funded' && reason !== 'tied' && reason !== 'undecided'
    return present({
      ...turn,
      left: left === undefined ? undefined : fromCents(left),
      lacksMoney: lack > 0n ? fromCents(lack) : undefined,
      lacksVotes: isSettled ? countLackingVotes(rule, terms, counted, project) : undefined,
      hasLostTie: (!getsMoney(turn) && losers.includes(project)) || undefined,
    })
  })
  const turnOrder = new Map([...turns.keys()].map((project, i) => [project, i]))
  const placeOf = ({ project }: ProjectOutcome): number => turnOrder.get(project) ?? turnOrder.size
  projects.sort((a, b) => placeOf(a) - placeOf(b))

  return buildVerdict(rule, { funded: [...purse.funded], left: purse.left, ties, isOpen, projects })
}

/** Returns the votes that count. A project that is withdrawn or cannot win has none. */
export function dropVotes(
  { cannotWin = [] }: BudgetRule,
  votes: readonly bigint[],
  withdrawn: readonly number[],
): readonly bigint[] {
  return votes.map((own, project) => (withdrawn.includes(project) || cannotWin.includes(project) ? 0n : own))
}

/** Lists all projects in the order of a verdict. `explain` gives the outcome of each one that can win. */
export function listOutcomes(
  { cannotWin = [] }: BudgetRule,
  { votes, withdrawn }: { readonly votes: readonly bigint[]; readonly withdrawn: readonly number[] },
  explain: (project: number) => Omit<ProjectOutcome, 'project' | 'votes'>,
): ProjectOutcome[] {
  const isOut = (project: number): boolean => withdrawn.includes(project) || cannotWin.includes(project)
  return [...votes.keys()]
    .sort((a, b) => Number(isOut(a)) - Number(isOut(b)) || compareVotes(votes[a]!, votes[b]!))
    .map((project) => {
      const reason = withdrawn.includes(project) ? 'withdrawn' : 'cannot-win'
      return { project, votes: votes[project]!, ...(isOut(project) ? { reason } : explain(project)) }
    })
}

/** Completes a verdict. `left` is in cents. */
export function buildVerdict(
  { amount }: BudgetRule,
  parts: Pick<BudgetVerdict, 'funded' | 'ties' | 'projects'> & Pick<Funding, 'isOpen'> & Pick<Purse, 'left'>,
): BudgetVerdict {
  const { funded, left, ties, isOpen, projects } = parts
  const decided = funded.length === 0 ? 'nobody' : 'funded'
  return {
    kind: 'budget',
    status: isOpen ? 'tied' : decided,
    funded,
    spent: fromCents(toCents(amount) - left),
    left: fromCents(left),
    ties,
    undecided: projects.filter(({ reason }) => reason === 'undecided').map(({ project }) => project),
    projects,
  }
}

/** Counts, without explaining the result. `votes` are those that count. */
export function runFunding(rule: Rule, terms: FundingTerms, votes: readonly bigint[]): Funding {
  const funding: Funding = { purse: createPurse(rule), turns: new Map(), ties: [], isOpen: false }
  const { purse, turns } = funding
  const total = sumBigInts(votes)
  const groups = groupByVotes(votes, countMinimum(rule, total, false))

  const minimum = countMinimum(rule, total, true)
  let hasSkipped = false
  for (const group of groups) {
    if (hasSkipped && votes[group[0]!]! < minimum)
      for (const project of group) turns.set(project, { reason: 'too-few-votes', minimum })
    else fundGroup(rule, terms, funding, group)
    hasSkipped ||= group.some((project) => doesNotFit(turns.get(project)!))
  }
  if (!rule.poolLeftover) return funding

  const pooled = poolTerms(terms)
  for (const group of groups) {
    const waiting = group.filter((one) => !purse.funded.has(one) && turns.get(one)!.reason !== 'tied')
    fundGroup(rule, pooled, funding, waiting)
    for (const project of waiting) turns.set(project, { ...turns.get(project)!, isLeftover: true })
  }
  return funding
}

/** Gives projects with equal votes their turns. */
function fundGroup(rule: Rule, terms: FundingTerms, funding: Funding, group: readonly number[]): void {
  const { purse, turns, ties } = funding
  if (funding.isOpen) {
    for (const project of group) {
      const turn = judgeProject(terms, purse, project)
      turns.set(project, getsMoney(turn) ? { reason: 'undecided' } : turn)
    }
    return
  }

  const rivals = group.length > 1 ? listRivals(terms, purse, group) : group
  const trial = rivals.length > 1 ? copyPurse(purse) : undefined
  const isTie = trial && !rivals.every((project) => takeTurn(terms, trial, project).reason === 'funded')
  // One lot must serve both rounds, so it names all projects with these votes.
  const answers = isTie && rule.poolLeftover ? group : rivals
  // A lot orders only the projects of a tie, whereas the rule's own order also lists the other ones.
  const inOrder = isTie || rule.tieOrder !== undefined ? winningOrder(answers, rule) : answers
  const others = group.filter((project) => !answers.includes(project))

  if (inOrder === undefined) {
    ties.push({ answers })
    funding.isOpen = true
    for (const project of answers) turns.set(project, { reason: 'tied' })
    // Whoever wins the tie, one of its projects stops a count that has no other rule.
    const isPlain = !rule.exclusive && terms.capped.every(({ length }) => length === 0)
    if (terms.isStopping && isPlain) purse.stops.set(undefined, answers[0]!)
    fundGroup(rule, terms, funding, others)
    return
  }

  for (const project of [...inOrder, ...others]) turns.set(project, takeTurn(terms, purse, project))
  const chosen = isTie && inOrder.filter((project) => purse.funded.has(project))
  if (chosen) ties.push({ answers, ...wonBy(chosen, rule) })
}

/** Lists the projects of a group that can be funded now, and those that could stop the count for one of them. */
function listRivals(terms: FundingTerms, purse: Purse, group: readonly number[]): readonly number[] {
  const fundable = group.filter((project) => getsMoney(judgeProject(terms, purse, project)))
  if (!terms.isStopping) return fundable

  const meetsFundable = (project: number): boolean =>
    fundable.some(
      (other) =>
        queueOf(terms, other) === queueOf(terms, project) || terms.excluders[project]!.includes(other),
    )
  return group.filter(
    (project) =>
      fundable.includes(project) ||
      (doesNotFit(judgeProject(terms, purse, project)) && meetsFundable(project)),
  )
}

/** Searches for the further votes that fund a project in full, while one vote fewer does not. */
function countLackingVotes(
  rule: Rule,
  terms: FundingTerms,
  votes: readonly bigint[],
  project: number,
): bigint | undefined {
  const isEnough = (more: bigint): boolean =>
    runFunding(rule, terms, votes.with(project, votes[project]! + more)).turns.get(project)?.reason ===
    'funded'
  const most = votes.reduce((max, own) => (own > max ? own : max))

  // These votes put it first, and reach any minimum, which asks for at most half of all votes.
  let enough = most + 1n + 2n * countMinimum(rule, sumBigInts(votes), false)
  if (!isEnough(enough)) return undefined
  // More votes can also harm, by an open tie or a higher minimum. So halving could miss that one vote is enough.
  if (isEnough(1n)) return 1n
  for (let tooFew = 1n; enough - tooFew > 1n;) {
    const middle = (tooFew + enough) / 2n
    if (isEnough(middle)) enough = middle
    else tooFew = middle
  }
  return enough
}
