/** Turns a Pabulib file into the question of an election, and its ballots into marks. */

import { maxOf } from '../../../../core/base/collections.ts'
import { compact, tabulate } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import type { ProjectMarks } from '../../../../core/election/budgets/marks.ts'
import type { BudgetBallot } from '../../../../core/election/rules/types.ts'
import { oneLine } from '../../base/format/text.ts'
import { type FileBallot, wholeAt } from './ballots.ts'
import { toRange } from './categories.ts'
import type { PabulibBudget } from './read.ts'
import { CENTS, columnOf, toCents } from './sections.ts'
import { findStatedRule, type RuleOptions, type StatedRule } from './stated-rule.ts'

/** Its rule also has the limits and the kind of the ballot. `parseRules` has not checked it. */
export interface PabulibVote extends StatedRule {
  readonly title: string
  /** The projects in the order of the file. If names are equal, each ends with its id. */
  readonly projects: readonly { readonly id: string; readonly name: string; readonly description?: string }[]
  /** The fields of the plain question, if the rule has no `ballot`. */
  readonly choices: { readonly min: number; readonly max: number; readonly blank: boolean }
  /** What the file states about its ballots, but an election cannot, such as `min_points 2`. */
  readonly unsupported: readonly string[]
}

/** Check `unclear` before you rely on the funding rule. */
export function deriveVote(budget: PabulibBudget, options: RuleOptions = {}): PabulibVote {
  const { meta, type, ids, ballots = [] } = budget
  const stated = findStatedRule(budget, options)
  const [minLength, maxLength, minPoints, maxPoints, minSum, maxSum] = [
    'length',
    'points',
    'sum_points',
  ].flatMap((name) => [wholeAt(meta, `min_${name}`), wholeAt(meta, `max_${name}`)])
  const [minCost, maxCost] = [meta.get('min_sum_cost'), meta.get('max_sum_cost')].map(
    (cell) => cell && toCents(cell) / CENTS,
  )

  const lines = budget.names.map((name) => oneLine(name).trim())
  const names = lines.map((name, i) =>
    lines.indexOf(name) === lines.lastIndexOf(name) ? name : `${name} (${ids[i]})`,
  )
  const descriptions = columnOf(budget.sections.PROJECTS, 'description')
  const max = Math.min(maxLength ?? ids.length, type === 'choose-1' ? 1 : ids.length)
  const blank = ballots.some(({ projects }) => projects.length === 0) || (minLength ?? minSum) === 0
  const choices = { min: Math.min(minLength || 1, max), max, blank }
  const common = { projects: names, min: choices.min, max, ...(blank && { blank }) }

  let ballot: BudgetBallot | undefined
  let unsupported: readonly string[] = []
  if (type === 'ordinal') {
    const values = tabulate(
      max,
      (place) => ballots.find(({ points }) => place < points.length)?.points[place] ?? max - place,
    )
    ballot = { kind: 'ranks', ...common, values }
    if (ballots.some(({ points }) => points.some((value, place) => place < max && value !== values[place])))
      unsupported = ['places that give different points on different ballots']
  } else if (type === 'cumulative' || type === 'scoring') {
    const most = maxPoints ?? maxSum ?? maxOf(ballots, ({ points }) => Math.max(...points), 1)
    const total = Math.min(maxSum ?? Infinity, most * ids.length)
    ballot = {
      kind: 'points',
      ...common,
      min: Math.min(minSum || 1, total),
      max: total,
      most: Math.min(most, total),
    }
    unsupported = compact([
      (minPoints ?? 0) > 1 && `min_points ${minPoints}`,
      choices.min > 1 && `min_length ${minLength}`,
      max < Math.min(total, ids.length) && `max_length ${maxLength}`,
    ])
  } else if (stated.rule.equalShares) ballot = { kind: 'approvals', ...common }

  return {
    ...stated,
    rule: present({ ...stated.rule, ballot, spending: toRange(minCost, maxCost) }),
    title: meta.get('description')?.text ?? '',
    projects: ids.map((id, i) =>
      present({ id, name: names[i]!, description: descriptions?.[i]?.text || undefined }),
    ),
    choices,
    unsupported,
  }
}

/** Returns a ballot's marks. An election would refuse those of the ballots in `budget.faulty`, except for a repeated project. */
export function marksOf({ ids, type }: PabulibBudget, { projects, points }: FileBallot): ProjectMarks {
  const marks = ids.map(() => 0)
  for (const [i, project] of projects.entries()) marks[project] ||= type === 'ordinal' ? i + 1 : points[i]!
  return marks
}
