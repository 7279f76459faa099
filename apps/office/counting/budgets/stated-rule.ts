/**
 * Finds the funding rule that a Pabulib file states, and applies the user's options to it.
 *
 * Pabulib calls a city's own rule `greedy-custom`, and explains it in a comment. The count takes such a rule only
 * from a sentence that it knows word for word.
 */

import { objectFrom } from '../../../../core/base/collections.ts'
import { compact, intersect, unique, without } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { shell } from '../../../../core/base/shell.ts'
import { findFundingConflict } from '../../../../core/election/rules/parse-budget.ts'
import type { BudgetRule } from '../../../../core/election/rules/types.ts'
import { hasRepeats } from '../../base/lists.ts'
import {
  FUNDINGS,
  type FundingRule,
  GREEDY_CUSTOM,
  GREEDY_WITH_MINIMUM,
  LEFTOVERS,
  PERCENT_FIELDS,
} from './fundings.ts'
import { COMMENTS, MINIMUM_KEY, type PabulibBudget, splitComments, stripNumber } from './read.ts'
import { CENTS } from './sections.ts'

/** The options of a count. They replace what the file says. */
export interface RuleOptions extends Pick<BudgetRule, (typeof PERCENT_FIELDS)[number] | 'minimumVotes'> {
  /** Replaces the file's rule with all its additions, except for its minimum of votes. */
  readonly funding?: FundingRule
  /** Groups of ids. At most one project of a group is funded. */
  readonly exclusive?: readonly (readonly string[])[]
  /** The ids of all projects, in the order in which they win ties. Withdrawn ones may be missing. */
  readonly tieOrder?: readonly string[]
  /** The ids of the projects that are left out. */
  readonly withdraw?: readonly string[]
}

export interface StatedRule {
  readonly funding: FundingRule
  /** The rule, without the limits and the kind of the ballot. Amounts are in units of the currency. */
  readonly rule: BudgetRule
  readonly withdrawn: readonly number[]
  /** The file's comments without those that the rule obeys. */
  readonly unappliedComments: string
  /** Says why the file's rule is unclear, and which option settles it. The rule is then only a placeholder. */
  readonly unclear?: string
}

type Additions = Pick<RuleOptions, 'funding' | 'exclusive' | (typeof PERCENT_FIELDS)[number]> &
  Pick<BudgetRule, 'poolLeftover'>

/** The comments of a file. Those that a rule asks for count as applied. */
interface Comments {
  /** Returns the rest of each comment of a kind, without its full stop. */
  readonly take: (kind: keyof typeof COMMENTS) => readonly string[]
  readonly match: (sentence: RegExp) => RegExpExecArray | undefined
}

const POZNAN =
  /^This special greedy rule works as follows: At the beginning, we sort projects based on the number of votes\. Then, we fund projects that received the highest number of votes until the next project on the list does not fit within the budget\. Finally, if the remaining budget is enough to fund at least (\d\d)% of that project, we fund it as well /
const BIELSKO =
  /^When a project does not fit the remaining budget, the city considers the next affordable project only if it received at least (\d\d?)% of the valid votes\.$/
const AMSTERDAM =
  /^The rule is marked greedy-custom because Amsterdam follows the official outcome, while the standard greedy check would keep filling leftover budget /

/** If the options do not fit the file or each other, the rule is `unclear`. */
export function findStatedRule(budget: PabulibBudget, options: RuleOptions = {}): StatedRule {
  const all = splitComments(budget.meta)
  const applied = new Set<string>()
  const find = (isWanted: (text: string) => boolean): readonly string[] => {
    const found = all.map(stripNumber).filter(isWanted)
    for (const text of found) applied.add(text)
    return found
  }
  const comments: Comments = {
    take: (kind) =>
      find((text) => text.startsWith(COMMENTS[kind])).map((text) => text.slice(COMMENTS[kind].length, -1)),
    match: (sentence) => sentence.exec(find((text) => sentence.test(text))[0] ?? '') ?? undefined,
  }
  const takeIds = (kind: 'withdrawn' | 'tieOrder'): readonly string[] | undefined =>
    comments
      .take(kind)
      .map((listed) => intersect(listed.split(', '), budget.ids))
      .at(-1)

  const stated = options.funding ? {} : readFunding(budget, options, comments)
  const chosen: Additions & RuleOptions = { ...(typeof stated === 'object' && stated), ...options }
  const { funding = 'greedy' } = chosen
  const order = options.tieOrder ?? takeIds('tieOrder')
  const { withdrawn, fault, tieOrder, exclusive } = findProjects(
    budget.ids,
    takeIds('withdrawn'),
    order,
    chosen,
  )
  const minimumVotes = options.minimumVotes ?? budget.minimumVotes
  const categories = budget.categories.map(({ amount, ...category }) =>
    present({ ...category, amount: options.funding ? undefined : amount }),
  )

  const rule: BudgetRule = present({
    kind: 'budget' as const,
    amount: budget.amount / CENTS,
    currency: budget.meta.get('currency')?.text ?? '',
    costs: budget.costs.map((cost) => cost / CENTS),
    tooCostly: funding === 'greedy-no-skip' ? ('stop' as const) : ('skip' as const),
    minimumVotes: minimumVotes > 1 ? minimumVotes : undefined,
    tieOrder,
    categories: categories.length > 0 ? categories : undefined,
    exclusive,
    ...objectFrom(PERCENT_FIELDS, (field) => chosen[field]),
    poolLeftover: chosen.poolLeftover,
    equalShares: parseShares(funding),
  })
  const unappliedComments = all
    .filter((comment) => !applied.has(stripNumber(comment)))
    .join('')
    .trim()
  const unclear = fault ?? (typeof stated === 'string' ? stated : describeConflict(rule))
  return present({ funding, rule, withdrawn, unappliedComments, unclear })
}

/** Returns the file's own rule, or a sentence that says why it is unclear. */
function readFunding(budget: PabulibBudget, options: RuleOptions, comments: Comments): Additions | string {
  const { meta, usedNames } = budget
  const remedy = `say how to count with --funding: ${FUNDINGS.join(', ')}`
  if (meta.get('comment')?.text.includes(COMMENTS.undecided))
    return `the file says that its election has funded no project; to count it anyway, ${remedy}`
  const division = [...meta.keys()].find((key) => key.startsWith('budget_per_') && !usedNames.includes(key))
  if (division) return `${division} does not fit the projects; to ignore it, ${remedy}`

  const stated = meta.get('rule')?.text
  switch (stated) {
    case undefined:
    case 'unknown':
      return `the file names no rule; ${remedy}`
    case GREEDY_WITH_MINIMUM:
      if (meta.has(MINIMUM_KEY) || (options.minimumVotes ?? options.minimumPercent) !== undefined) return {}
      return `the file's rule is ${stated}, but it names no minimum; give one with --minimum-votes`
    case 'greedy-exclusive':
      if (options.exclusive) return {}
      return `the file's rule is ${stated}, but only its comment can name the projects; name each group with --exclusive, or ${remedy}`
  }
  const funding = FUNDINGS.find((name) => name === stated)
  const custom = stated === GREEDY_CUSTOM ? readCustomRule(budget, comments) : undefined
  return custom ?? (funding ? { funding } : `psephos does not know the file's rule "${stated}"; ${remedy}`)
}

function readCustomRule(
  { meta, categories }: PabulibBudget,
  { take, match }: Comments,
): Additions | undefined {
  const leftover = meta.get('leftover_budget')?.text
  const isPooled = leftover === LEFTOVERS.pool && categories.some(({ amount }) => amount !== undefined)
  const pool = isPooled && ({ poolLeftover: true } as const)

  const own = take('funding').at(-1)
  if (own !== undefined) {
    const funding = FUNDINGS.find((name) => name === own)
    const groups = take('exclusive').map((ids) => ids.split(', '))
    const percents = PERCENT_FIELDS.flatMap((field) => take(field).map((text) => [field, text] as const))
    if (!funding || percents.some(([, text]) => !/^\d\d?(\.\d\d?)?$/.test(text))) return undefined
    const numbers = Object.fromEntries(percents.map(([field, text]) => [field, Number(text)]))
    return { funding, ...pool, ...numbers, ...(groups.length > 0 && { exclusive: groups }) }
  }

  if (leftover === LEFTOVERS.pool)
    return pool ? { funding: 'greedy-no-skip', ...pool } : { funding: 'greedy' }
  if (leftover === LEFTOVERS.part) return { funding: 'greedy-no-skip', partFunding: 0 }
  if (leftover !== undefined) return undefined
  const [part, support] = [match(POZNAN), match(BIELSKO)]
  if (part) return { funding: 'greedy-no-skip', partFunding: Number(part[1]) }
  if (support) return { funding: 'greedy', minimumAfterSkip: Number(support[1]) }
  return match(AMSTERDAM) && { funding: 'greedy-no-skip' }
}

function parseShares(funding: FundingRule): BudgetRule['equalShares'] {
  if (funding.startsWith('greedy')) return undefined
  const completion = funding.includes('add1') ? 'add1' : 'none'
  return funding.endsWith('comparison') ? { completion, comparison: true } : { completion }
}

/** Words a conflict with the names of the options. */
function describeConflict(rule: BudgetRule): string | undefined {
  const conflict = findFundingConflict(rule)
  return (
    conflict &&
    `${conflict.field} ${conflict.fault}; change the options`
      .replace('tooCostly: stop', '--funding greedy-no-skip')
      .replace('tooCostly: skip', '--funding greedy')
      .replace('equalShares', 'Equal Shares')
      .replace('poolLeftover', 'leftover_budget')
      .replace(
        /partFunding|minimum[A-Z]\w+|exclusive/g,
        (field) => `--${field.replace(/[A-Z]/g, '-$&').toLowerCase()}`,
      )
  )
}

/** Converts the ids that a rule names into indexes. A list with a fault is left out, and the first fault is returned. */
function findProjects(
  ids: readonly string[],
  commented: readonly string[] = [],
  ties: readonly string[] | undefined,
  options: RuleOptions,
) {
  const faults: string[] = []
  const refuse = (text: string): undefined => void faults.push(text)
  const find = (named: readonly string[], option: string): number[] | undefined => {
    const [unknown] = without(named, ids)
    if (unknown !== undefined)
      return refuse(`${option}: there is no project_id "${unknown}"; the file has ${ids.join(', ')}`)
    return hasRepeats(named)
      ? refuse(`${option}: name each project only once`)
      : named.map((id) => ids.indexOf(id))
  }

  const withdrawn = unique(
    compact([find(commented, 'comment'), find(options.withdraw ?? [], '--withdraw')]).flat(),
  )
  const ordered = ties && find(ties, '--tie-order')
  const order = ordered && unique([...ordered, ...withdrawn])
  const missing = ids.filter((_, project) => order && !order.includes(project))
  const tieOrder =
    missing.length > 0 ? refuse(shell`--tie-order: name every project, also ${missing.join(', ')}`) : order

  const groups = options.exclusive?.map((named) =>
    named.length < 2
      ? refuse('--exclusive: name at least two projects, such as "4, 17"')
      : find(named, '--exclusive')?.sort((a, b) => a - b),
  )
  return { withdrawn, tieOrder, exclusive: groups && compact(groups), fault: faults[0] }
}
