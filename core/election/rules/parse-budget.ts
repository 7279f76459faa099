/** Reads the rule of a participatory budget from untrusted JSON. A change of what it accepts needs a new protocol version. */
import { list, object, oneOf, text, throwJsonError, wholeNumber } from '../../base/json/strict.ts'
import { MAX_NUMBERS } from '../limits.ts'
import { type AnyQuestion, isLists, isNumbers } from '../question-types.ts'
import { buildBudgetQuestion } from './budget-question.ts'
import * as limits from './limits.ts'
import { costOf, hasCents } from './money.ts'
import { requireOptional, within } from './optional-fields.ts'
import { CONTEST_KEYS, requireContest } from './parse-contest.ts'
import { requireFlag, requireName } from './provisions.ts'
import type { BallotRange, BudgetBallot, BudgetRule, EqualSharesRule, ProjectCategory } from './types.ts'

/** The fields of a budget that need protocol version 7. */
export const CITY_FIELDS = [
  'ballot',
  'spending',
  'categories',
  'exclusive',
  'minimumPercent',
  'minimumAfterSkip',
  'poolLeftover',
  'partFunding',
  'equalShares',
] as const

const POSITIVE = [1, Number.MAX_SAFE_INTEGER] as const
const PERCENTS = [0.01, limits.MAX_SUPPORT_PERCENT] as const
const GROUPS = [1, limits.MAX_PROJECT_GROUPS] as const

type CityFields = Required<Pick<BudgetRule, Exclude<(typeof CITY_FIELDS)[number], 'ballot'>>>
type Read<T> = (json: unknown, where: string) => T

/** Reads the rule, and checks that it fits its question. Call it only inside `checkedJson`. */
export function requireBudget(json: unknown, where: string, question: AnyQuestion): BudgetRule {
  const keys = ['kind', 'amount', 'currency', 'costs', 'tooCostly']
  const fields = object(json, where, keys, ['minimumVotes', ...CONTEST_KEYS, ...CITY_FIELDS])
  const ballot =
    fields.ballot === undefined ? undefined : requireBallot(fields.ballot, `${where}, ballot`, question)
  if (!ballot && (isLists(question) || isNumbers(question)))
    throwJsonError(where, 'the rule does not fit this kind of question')

  const amount = requireAmount(fields.amount, `${where}, budget`, POSITIVE)
  const { length } = ballot?.projects ?? question.answers
  const requireCost: Read<number> = (cost, at) => requireAmount(cost, at, [0, amount])
  const requireGroup = (group: unknown, at: string): readonly number[] =>
    requireProjects(group, at, 2, length)

  const rule: BudgetRule = {
    kind: 'budget',
    amount,
    currency: requireCurrency(fields.currency, `${where}, currency`),
    costs: list(fields.costs, `${where}, costs`, [length, length], requireCost),
    tooCostly: oneOf(fields.tooCostly, `${where}, tooCostly`, ['skip', 'stop']),
    ...requireOptional<{ minimumVotes: number }>(fields, {
      minimumVotes: (votes) => wholeNumber(votes, `${where}, minimumVotes`, POSITIVE),
    }),
    ...requireContest(fields, where, length),
    ...(ballot && { ballot }),
    ...requireOptional<CityFields>(fields, {
      spending: (range) => requireRange(range, `${where}, spending`, requireMoney),
      categories: (all) =>
        list(all, `${where}, categories`, GROUPS, (one, at) => requireCategory(one, at, length)),
      exclusive: (groups) => list(groups, `${where}, exclusive`, GROUPS, requireGroup),
      minimumPercent: (percent) => requireAmount(percent, `${where}, minimumPercent`, PERCENTS),
      minimumAfterSkip: (percent) => requireAmount(percent, `${where}, minimumAfterSkip`, PERCENTS),
      poolLeftover: requireFlag,
      partFunding: (percent) => wholeNumber(percent, `${where}, partFunding`, [0, 99]),
      equalShares: (shares) => requireEqualShares(shares, `${where}, equalShares`),
    }),
  }
  checkCombination(rule, where)
  return rule
}

function checkCombination(rule: BudgetRule, where: string): void {
  const { ballot, categories = [] } = rule
  if (hasCents(rule) && rule.amount > limits.MAX_BUDGET_WITH_CENTS)
    throwJsonError(
      `${where}, budget`,
      `above ${limits.MAX_BUDGET_WITH_CENTS}, all amounts must be whole numbers`,
    )
  if (rule.cannotWin?.some((answer) => rule.costs[answer] !== 0))
    throwJsonError(`${where}, costs`, 'an answer that cannot win must cost 0')
  if (ballot?.kind === 'points' && (rule.spending || categories.some((one) => one.spending ?? one.choices)))
    throwJsonError(where, 'a ballot with points has no further limits')
  if (rule.equalShares && ballot?.kind !== 'approvals')
    throwJsonError(`${where}, equalShares`, 'needs a ballot of the kind approvals')
  if (ballot?.values?.some((value, place, all) => value > (all[place - 1] ?? value) || all[0] === 0))
    throwJsonError(`${where}, ballot, values`, 'must begin above 0, and must not rise')

  for (const { projects, spending, choices } of [
    { projects: [...rule.costs.keys()], ...rule },
    ...categories,
  ] as ProjectCategory[]) {
    const { min = 0, max = Number.POSITIVE_INFINITY } = spending ?? {}
    const isTooLow = projects.every((project) => rule.costs[project]! > max)
    if (isTooLow || min > costOf(rule, projects) || (choices?.min ?? 0) > projects.length)
      throwJsonError(where, 'no choice of projects keeps the limits of a ballot')
  }

  const conflict = findFundingConflict(rule)
  if (conflict !== undefined) throwJsonError(`${where}, ${conflict.field}`, conflict.fault)
}

/** Finds a field of the funding rule that the count cannot apply together with the others. `cause` is a key for texts. */
export function findFundingConflict(
  rule: BudgetRule,
): { readonly field: keyof BudgetRule; readonly cause: string; readonly fault: string } | undefined {
  const capped = (rule.categories ?? []).flatMap((one) => (one.amount === undefined ? [] : one.projects))
  const hasAmounts = capped.length > 0
  const isStopping = rule.tooCostly === 'stop'
  const byVotes = (['exclusive', 'minimumPercent', 'minimumAfterSkip', 'partFunding'] as const).find(
    (field) => rule[field] !== undefined,
  )

  const conflicts: readonly (readonly [
    field: keyof BudgetRule,
    applies: boolean,
    cause: string,
    fault: string,
  ])[] = [
    ['equalShares', byVotes !== undefined, `${byVotes}`, `cannot be combined with ${byVotes}`],
    ['equalShares', hasAmounts, 'amounts', 'cannot be combined with amounts for categories'],
    ['equalShares', isStopping, 'stop', 'needs tooCostly: skip'],
    ['partFunding', !isStopping, 'skip', 'needs tooCostly: stop'],
    ['partFunding', hasAmounts, 'amounts', 'cannot be combined with amounts for categories'],
    ['minimumAfterSkip', isStopping, 'stop', 'needs tooCostly: skip'],
    ['poolLeftover', !hasAmounts, 'noAmounts', 'needs a category with an amount'],
    [
      'poolLeftover',
      rule.minimumAfterSkip !== undefined,
      'minimumAfterSkip',
      'cannot be combined with minimumAfterSkip',
    ],
    [
      'categories',
      isStopping && new Set(capped).size < capped.length,
      'shared',
      'with an amount must not share a project under tooCostly: stop',
    ],
  ]
  const found = conflicts.find(([field, applies]) => applies && rule[field] !== undefined)
  return found && { field: found[0], cause: found[2], fault: found[3] }
}

function requireBallot(json: unknown, where: string, question: AnyQuestion): BudgetBallot {
  const kind = oneOf(Object(json).kind, `${where}, kind`, ['points', 'ranks', 'approvals'])
  const own = { points: ['most'], ranks: ['values'], approvals: [] }[kind]
  const fields = object(json, where, ['kind', 'projects', 'min', 'max', ...own], ['blank'])
  const projects = list(fields.projects, `${where}, projects`, [1, limits.MAX_PACKED_PROJECTS], (name, at) =>
    requireName(name, at, limits.MAX_PROJECT_NAME_LENGTH),
  )

  const places = Math.min(projects.length, kind === 'ranks' ? MAX_NUMBERS : projects.length)
  const max = wholeNumber(fields.max, `${where}, max`, [
    1,
    kind === 'points' ? limits.MAX_BALLOT_POINTS : places,
  ])
  const ballot: BudgetBallot = {
    kind,
    projects,
    min: wholeNumber(fields.min, `${where}, min`, [1, max]),
    max,
    ...requireOptional(fields, {
      blank: requireFlag,
      most: (most) => wholeNumber(most, `${where}, most`, [Math.ceil(max / projects.length), max]),
      values: (values) => list(values, `${where}, values`, [max, max], within([0, limits.MAX_BALLOT_POINTS])),
    }),
  }

  const built: object = buildBudgetQuestion(question.question, ballot)
  const isSame = Object.entries(built).every(
    ([key, value]) => JSON.stringify(value) === JSON.stringify(Object(question)[key]),
  )
  return isSame ? ballot : throwJsonError(where, 'the question does not encode this ballot')
}

function requireCategory(json: unknown, where: string, projects: number): ProjectCategory {
  const fields = object(json, where, ['name', 'projects'], ['amount', 'spending', 'choices'])
  return {
    name: requireName(fields.name, `${where}, name`),
    projects: requireProjects(fields.projects, `${where}, projects`, 1, projects),
    ...requireOptional<Required<Omit<ProjectCategory, 'name' | 'projects'>>>(fields, {
      amount: (amount) => requireMoney(amount, `${where}, amount`),
      spending: (range) => requireRange(range, `${where}, spending`, requireMoney),
      choices: (range) => requireRange(range, `${where}, choices`, within([1, projects])),
    }),
  }
}

function requireProjects(json: unknown, where: string, least: number, projects: number): readonly number[] {
  const named = list(json, where, [least, projects], within([0, projects - 1]))
  return named.every((project, i) => project > (named[i - 1] ?? -1))
    ? named
    : throwJsonError(where, 'must ascend')
}

function requireRange(json: unknown, where: string, read: Read<number>): BallotRange {
  const range: BallotRange = requireOptional(object(json, where, [], ['min', 'max']), {
    min: (min) => read(min, `${where}, min`),
    max: (max) => read(max, `${where}, max`),
  })
  const { min, max = min } = range
  return max !== undefined && (min ?? 0) <= max
    ? range
    : throwJsonError(where, 'needs a max, or a min of at most that')
}

function requireEqualShares(json: unknown, where: string): EqualSharesRule {
  const fields = object(json, where, ['completion'], ['comparison'])
  return {
    completion: oneOf(fields.completion, `${where}, completion`, ['none', 'add1']),
    ...requireOptional(fields, { comparison: requireFlag }),
  }
}

function requireMoney(json: unknown, where: string): number {
  return requireAmount(json, where, [1, limits.MAX_BUDGET_WITH_CENTS])
}

function requireAmount(json: unknown, where: string, [min, max]: readonly [number, number]): number {
  const isDecimal = typeof json === 'number' && /^\d+\.\d\d?$/.test(String(json))
  return isDecimal && json >= min && json <= max ? json : wholeNumber(json, where, [Math.ceil(min), max])
}

/**
 * Matches the characters of a currency. It excludes Latin and Arabic digits, spaces and direction marks,
 * which could change the amount beside it. The ranges are spelled out, because Unicode's classes differ
 * between engines.
 */
const CURRENCY =
  /^[A-Za-z$.\u00a2-\u00a5\u00c0-\u02af\u0370-\u05ff\u0620-\u064a\u0900-\u0e4f\u20a0-\u20cf\u3041-\ud7a3\uffe0-\uffe6]+$/

/** Reads the currency of a budget. Call it only inside `checkedJson`. */
export function requireCurrency(json: unknown, where: string): string {
  const currency = text(json, where)
  if (currency.length > limits.MAX_CURRENCY_LENGTH || !CURRENCY.test(currency))
    throwJsonError(
      where,
      `must be a sign or a word of at most ${limits.MAX_CURRENCY_LENGTH} letters, such as EUR`,
    )
  return currency
}
