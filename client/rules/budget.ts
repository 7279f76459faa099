/** Writes the rule of a participatory budget as sentences: its ballot, its limits and its funding. */

import { compact, itemsAt } from '../../core/base/lists.ts'
import type { BallotRange, BudgetRule, QuestionRule } from '../../core/election/rules/types.ts'
import { amountText } from './money.ts'
import { type RuleLocale, weightText } from './texts.ts'

/** Says how voters mark the projects; undefined if they tick the answers of a plain question. */
export function markingText(
  { ballot }: BudgetRule,
  { rules: { budgets: t } }: RuleLocale,
): string | undefined {
  if (ballot === undefined) return undefined
  const { kind, min, max, most = max } = ballot
  const task = t.marking[kind]({ isExact: min === max, min, max })
  return most < max ? `${task} ${t.mostPoints({ most })}` : task
}

/** Returns the names of a project's categories. */
export function categoriesOf(project: number, rule: QuestionRule | undefined): readonly string[] {
  const categories = (rule?.kind === 'budget' && rule.categories) || []
  return categories.flatMap(({ name, projects }) => (projects.includes(project) ? name : []))
}

/** Whether the projects that a voter chooses may cost more than the budget. Clerks often assume otherwise. */
export function mayExceedBudget(rule: QuestionRule | undefined): boolean {
  return (
    rule?.kind === 'budget' &&
    rule.ballot?.kind !== 'points' &&
    (rule.spending?.max ?? Infinity) > rule.amount
  )
}

/** Says what the projects on one ballot may cost, and how many of a category it may have. */
export function limitLines(rule: BudgetRule, locale: RuleLocale): readonly string[] {
  const t = locale.rules.budgets
  const spendingLines = ({ min, max }: BallotRange = {}): readonly string[] =>
    compact([
      max !== undefined && t.spending.max({ amount: amountText(max, rule, locale) }),
      min !== undefined && t.spending.min({ amount: amountText(min, rule, locale) }),
    ])

  const ofCategories = (rule.categories ?? []).flatMap(({ name, spending, choices: { min, max } = {} }) =>
    compact([
      ...spendingLines(spending),
      max !== undefined && t.choices.max({ count: max }),
      min !== undefined && t.choices.min({ count: min }),
    ]).map((text) => t.inCategory({ name: locale.name(name), text })),
  )
  return [...spendingLines(rule.spending), ...ofCategories]
}

/** Says how the count funds the projects, which have these names. It leaves out what decides a tie. */
export function fundingLines(
  names: readonly string[],
  rule: BudgetRule,
  locale: RuleLocale,
): readonly string[] {
  const { rules, format, name } = locale
  const t = rules.budgets
  const { ballot, equalShares, minimumVotes, partFunding, categories = [], exclusive = [] } = rule
  const amount = amountText(rule.amount, rule, locale)
  const percent = (numerator: number) => ({ share: format.fraction({ numerator, denominator: 100 }) })
  const method = equalShares
    ? [
        t.equalShares({ amount }),
        t.completion[equalShares.completion],
        equalShares.comparison && t.comparison,
      ]
    : [rules.budget({ amount }), rules.tooCostly[rule.tooCostly]]

  return compact([
    ...method,
    ballot?.kind === 'points' && t.pointIsVote,
    ballot?.values &&
      t.placeValues({ values: format.all(ballot.values.map((value) => format.number(value))) }),
    partFunding !== undefined && (partFunding === 0 ? t.anyRest : t.partFunding(percent(partFunding))),
    rule.minimumPercent !== undefined && t.minimumPercent(percent(rule.minimumPercent)),
    rule.minimumAfterSkip !== undefined && t.minimumAfterSkip(percent(rule.minimumAfterSkip)),
    minimumVotes !== undefined && rules.minimumVotes({ votes: weightText(minimumVotes, locale) }),
    ...categories.map(
      (category) =>
        category.amount !== undefined &&
        t.categoryBudget({ name: name(category.name), amount: amountText(category.amount, rule, locale) }),
    ),
    rule.tooCostly === 'stop' && categories.some((category) => 'amount' in category) && t.stopsEach,
    rule.poolLeftover && t.poolLeftover,
    equalShares && t.equalClaims,
    ...exclusive.map((group) => t.exclusive({ names: format.all(itemsAt(names, group).map(name)) })),
  ])
}
