/**
 * Reads the fields of a budget in a draft file: its money, its kind of ballot, the limits of a ballot, and the
 * rules of funding. Projects are named as in the question's answers.
 */

import { list, object, oneOf, throwJsonError } from '../../../../../core/base/json/strict.ts'
import { sortNumbers } from '../../../../../core/base/lists.ts'
import { present } from '../../../../../core/base/present.ts'
import { isObject } from '../../../../../core/base/unknown.ts'
import { splitIntoDigits } from '../../../../../core/election/rules/budget-question.ts'
import {
  MAX_BALLOT_POINTS,
  MAX_CURRENCY_LENGTH,
  MAX_PACKED_PROJECTS,
  MAX_PROJECT_GROUPS,
  MAX_PROJECT_NAME_LENGTH,
  MAX_SERIES_NAME_LENGTH,
  MAX_SUPPORT_PERCENT,
} from '../../../../../core/election/rules/limits.ts'
import { findFundingConflict, requireCurrency } from '../../../../../core/election/rules/parse-budget.ts'
import { isPlainLine } from '../../../../../core/election/rules/provisions.ts'
import type {
  BallotRange,
  BudgetBallot,
  BudgetRule,
  ProjectCategory,
} from '../../../../../core/election/rules/types.ts'
import type { Question } from '../../../../../core/election/types.ts'
import { MAX_ANSWERS, MAX_NUMBERS } from '../../../../../core/ledger/limits.ts'
import { amountIn, listAmounts } from '../../tables/amounts.ts'
import { nameKey } from '../../voters/names.ts'
import type { DraftField } from '../draft-field.ts'
import { isNo, isYes } from '../provisions.ts'
import { requireAnswer } from '../questions.ts'
import { BALLOT_KINDS, CATEGORY, EQUAL_SHARES } from '../schema.ts'
import { votes, whole } from '../shares.ts'
import { mayKeepLimits } from './possible.ts'

type Fields = Readonly<Record<string, unknown>>

/** A budget's question as the file words it. With points, its `min` and `max` are still among the rule's fields. */
export interface AskedBudget {
  readonly question: Question
  readonly cannotWin: readonly number[] | undefined
  /** The `weightScale`. */
  readonly scale: number
}

export const COSTS_EXAMPLE = '{Park: 40000, Pool: 75000}'

/** Converts all fields but those for ties. The result is only complete if `field` has no problem. */
export function parseBudget(fields: Fields, field: DraftField, asked: AskedBudget): BudgetRule {
  const read = createReader(fields, field)
  const { answers: names, min, max } = asked.question
  const currency = `${fields.currency}`
  const money: ReadNumber = (written, at) => parseAmount(written, at, currency, 1)

  const amount = money(fields.budget, field.at('budget'))
  const costs = listCosts(fields.costs, field.at('costs').where, asked).map((written, k) => {
    const cost = parseAmount(written, field.at('costs', k), currency, 0) ?? 0
    if (cost > (amount ?? Infinity))
      field.at('costs', k).refuse('cost-high', `must be an amount from 0 to ${amount}`, { number: k + 1 })
    return cost
  })

  const rule = present({
    kind: 'budget',
    amount,
    currency: field
      .at('currency')
      .read((at) => requireCurrency(fields.currency, at), 'currency-invalid', { max: MAX_CURRENCY_LENGTH }),
    costs,
    tooCostly: fields.tooCostly,
    minimumVotes: read('minimumVotes', (written, at) =>
      at.read(votes(written, 1, asked.scale), 'number-invalid'),
    ),
    ballot: parseBallot(fields, field, asked),
    spending: read('spending', (written, at) => parseRange(written, at, money)),
    categories: read('categories', (written, at) => parseCategories(written, at, names, money)),
    exclusive: read('exclusive', (written, at) => parseExclusive(written, at, names)),
    minimumPercent: read('minimumPercent', parsePercent),
    minimumAfterSkip: read('minimumAfterSkip', parsePercent),
    poolLeftover: parseFlag(fields.poolLeftover, field.at('poolLeftover').where),
    partFunding: read('partFunding', (written, at) => parseWhole(stripPercent(written), at, 0, 99)),
    equalShares: read('equalShares', () => parseEqualShares(fields, field)),
  }) as BudgetRule

  const conflict = field.isValid && findFundingConflict(rule)
  if (conflict)
    field
      .at(conflict.field)
      .refuse('funding-unfit', conflict.fault.replace(/\ban amount|amounts/, 'a budget'), {
        cause: conflict.cause,
      })
  if (rule.ballot?.kind === 'points') refuseLimits(rule, field)
  else if (field.isValid && !mayKeepLimits(rule, min, max))
    field.at(rule.spending ? 'spending' : 'categories').note('limits-unmet')
  return rule
}

type ReadNumber = (written: unknown, field: DraftField) => number | undefined

/** Returns a function that parses a field by its name, unless the file leaves it out. */
function createReader(fields: Fields, parent: DraftField) {
  return <T>(key: string, parse: (written: unknown, field: DraftField) => T): T | undefined =>
    fields[key] === undefined ? undefined : parse(fields[key], parent.at(key))
}

function parseWhole(written: unknown, field: DraftField, min: number, max: number): number | undefined {
  return field.read(whole(written, min, max), 'number-range', { min, max })
}

function parseFlag(written: unknown, where: string): true | undefined {
  return isYes(written) || (isNo(written ?? false) ? undefined : throwJsonError(where, 'write true or false'))
}

function stripPercent(written: unknown): string {
  return `${written}`.replace(/\s*[%％٪]$/, '')
}

function parsePercent(written: unknown, field: DraftField): number | undefined {
  const percent = amountIn(stripPercent(written)) ?? 0
  return percent > 0 && percent <= MAX_SUPPORT_PERCENT
    ? percent
    : field.note('percent-invalid', { max: MAX_SUPPORT_PERCENT })
}

/** Reads an amount of at least `min`. It refuses leading zeros, because YAML splits [1,000] into 1 and 000. */
function parseAmount(written: unknown, field: DraftField, currency: string, min: number): number | undefined {
  const text = typeof written === 'string' || typeof written === 'number' ? `${written}` : ''
  const [large = '', small] = listAmounts(text, currency)
  const advice = 'like 1500 or 99.50'
  if (small)
    return field.refuse('amount-unclear', `${text} can mean ${large} or ${small}; write it ${advice}`, {
      text,
    })

  const amount = /^0\d/.test(text) ? undefined : amountIn(text, currency)
  if (amount !== undefined && amount >= min) return amount
  return field.refuse('amount-invalid', `must be an amount from ${min} on, written ${advice}`, { min })
}

/** Returns the written cost of each answer. The file has them by name, or in the order of the answers. */
function listCosts(costs: unknown, where: string, asked: AskedBudget): readonly unknown[] {
  const { question, cannotWin = [] } = asked
  const names = question.answers
  if (Array.isArray(costs) && costs.length === names.length)
    return costs.map((cost, k) => (cost === '' && cannotWin.includes(k) ? 0 : cost))
  if (!isObject(costs) || Array.isArray(costs))
    throwJsonError(where, `each of the ${names.length} answers needs one: ${COSTS_EXAMPLE}`)
  for (const name of Object.keys(costs)) requireAnswer(name, where, names)
  return names.map((name, k) => {
    if (Object.hasOwn(costs, name)) return (costs as Fields)[name]
    return cannotWin.includes(k) ? 0 : throwJsonError(where, `"${name}" has none`)
  })
}

/** Reads how voters mark the projects; undefined for ticks of which only the sums become public. */
function parseBallot(fields: Fields, field: DraftField, asked: AskedBudget): BudgetBallot | undefined {
  const { answers: projects, blank, ...stated } = asked.question
  const usual = fields.equalShares === undefined ? 'ticks' : 'approvals'
  const kind = oneOf(fields.ballot ?? usual, field.at('ballot').where, BALLOT_KINDS)
  const isPublic = kind === 'ranks' || kind === 'approvals'

  const needs = { maxPerProject: 'points', placeValues: 'ranks', equalShares: 'approvals' }
  for (const [key, needed] of Object.entries(needs))
    if (fields[key] !== undefined && kind !== needed)
      field.at(key).refuse('ballot-unfit', `needs ballot: ${needed}; write that, or leave this field out`)
  if (isPublic && !isYes(fields.publicBallots)) field.at('publicBallots').refuse('public-unasked', PUBLIC)
  if (!isPublic && !isNo(fields.publicBallots ?? false))
    field.at('publicBallots').refuse('ballot-unfit', `with ${kind}, only sums become public; leave it out`)
  if (isPublic && asked.scale > 1) field.at('ballot').note('public-weights')
  if (kind === 'ticks') return undefined

  for (const [k, name] of projects.entries()) checkName(name, field.at('answers', k), MAX_PROJECT_NAME_LENGTH)
  if (projects.length > MAX_PACKED_PROJECTS) field.note('answers-many', { max: MAX_PACKED_PROJECTS })
  const { min, max, most } =
    kind === 'points' ? parsePoints(fields, field, projects.length) : { ...stated, most: undefined }
  return present({
    kind,
    projects,
    // An empty ballot is a blank vote.
    min: min || 1,
    max,
    blank: blank || min === 0 || undefined,
    most,
    values: kind === 'ranks' ? parsePlaceValues(fields.placeValues, field, max) : undefined,
  }) as BudgetBallot
}

const PUBLIC =
  'with ranks or Equal Shares, each ballot becomes public without a name, and a buyer of votes could ' +
  'recognise a pattern; add publicBallots: true to accept that'

function checkName(name: string, field: DraftField, most: number): void {
  if (name.length > most) field.note('text-long', { count: name.length - most })
  else if (!isPlainLine(name)) field.refuse('text-unprintable', 'must be one line of text')
}

function parsePoints(
  fields: Fields,
  field: DraftField,
  projects: number,
): { readonly min: number; readonly max: number; readonly most: number } {
  const max = parseWhole(fields.max, field.at('max'), 1, MAX_BALLOT_POINTS) ?? MAX_BALLOT_POINTS
  const min = parseWhole(fields.min, field.at('min'), 0, max) ?? 1
  const perProject = field.at('maxPerProject')
  const most = parseWhole(fields.maxPerProject ?? max, perProject, Math.ceil(max / projects), max) ?? 1

  const room = Math.floor(MAX_ANSWERS / splitIntoDigits(BigInt(most)).length)
  if (projects > room && field.isValid)
    perProject.note('points-many', { most, room, fitting: 2 ** Math.floor(MAX_ANSWERS / projects) - 1 })
  return { min, max, most }
}

function parsePlaceValues(
  written: unknown,
  question: DraftField,
  count: number,
): readonly number[] | undefined {
  if (count > MAX_NUMBERS) return question.at('max').note('number-range', { min: 1, max: MAX_NUMBERS })

  const read = (where: string): readonly number[] => {
    const values = [written ?? []].flat().map((value) => whole(value, 0, MAX_BALLOT_POINTS)(where))
    return values.length === count &&
      values[0]! > 0 &&
      values.every((value, i) => value >= (values[i + 1] ?? 0))
      ? values
      : throwJsonError(where, `write the votes for each of the ${count} places, highest first: [3, 2, 1]`)
  }
  return question.at('placeValues').read(read, 'places-invalid', { count })
}

/** Reads a least and a most. A single number is the most. */
function parseRange(written: unknown, field: DraftField, parse: ReadNumber): BallotRange | undefined {
  const read = createReader(
    isObject(written) ? object(written, field.where, [], ['min', 'max']) : { max: written },
    field,
  )
  const min = read('min', (end, at) => (`${end}` === '0' ? undefined : parse(end, at)))
  const max = read('max', parse)
  if (min && max && min > max) field.at('min').note('range-invalid')
  return (min ?? max) ? present({ min, max }) : undefined
}

function parseProjects(written: unknown, where: string, names: readonly string[]): readonly number[] {
  const projects = [written].flat().map((name) => requireAnswer(name, where, names))
  return sortNumbers(new Set(projects))
}

function listGroups(written: unknown, field: DraftField): readonly unknown[] {
  const groups = list(written, field.where, [1, Infinity], (group) => group)
  if (groups.length > MAX_PROJECT_GROUPS) field.note('groups-many', { max: MAX_PROJECT_GROUPS })
  return groups
}

function parseCategories(
  written: unknown,
  field: DraftField,
  names: readonly string[],
  money: ReadNumber,
): readonly ProjectCategory[] {
  const seen = new Set<string>()
  return listGroups(written, field).map((category, i) => {
    const at = field.at(i)
    const fields = object(category, at.where, ['name', 'projects'], Object.keys(CATEGORY.shape))
    const name = `${fields.name}`
    checkName(name, at, MAX_SERIES_NAME_LENGTH)
    if (seen.has(nameKey(name))) at.note('groups-same', { name })
    seen.add(nameKey(name))
    if ([fields.projects].flat().length === 0)
      at.refuse('category-empty', 'list its projects, or leave it out', { name })

    return present({
      name,
      projects: parseProjects(fields.projects, at.at('projects').where, names),
      amount: createReader(fields, at)('budget', money),
      spending: parseRange(fields.spending, at.at('spending'), money),
      choices: parseRange(fields.choices, at.at('choices'), (end, of) =>
        parseWhole(end, of, 1, names.length),
      ),
    }) as ProjectCategory
  })
}

function parseExclusive(written: unknown, field: DraftField, names: readonly string[]): readonly unknown[] {
  return listGroups(written, field).map((group, i) => {
    const projects = parseProjects(group, field.at(i).where, names)
    const advice = 'write each group as a list of two or more projects: [[Pool, Lido]]'
    if (projects.length < 2) field.at(i).refuse('exclusive-alone', advice, { name: `${group}` })
    return projects
  })
}

function parseEqualShares({ equalShares, ties, tieOrder }: Fields, field: DraftField): object {
  const { where } = field.at('equalShares')
  if (Object(equalShares).completion === undefined)
    throwJsonError(where, 'say how the rest of the money is spent: {completion: add1} or {completion: none}')
  if ((ties ?? tieOrder) === undefined)
    throwJsonError(field.where, 'Equal Shares needs a rule for ties; add ties: cheaper-first, or ties: open')

  const { completion, comparison } = object(equalShares, where, [], Object.keys(EQUAL_SHARES.shape))
  return present({ completion, comparison: parseFlag(comparison, `${where}, comparison`) })
}

/** Refuses the limits that a ballot with points cannot prove. */
function refuseLimits({ spending, categories = [] }: BudgetRule, field: DraftField): void {
  const reason = 'a ballot with points is limited only by its points; leave this field out'
  if (spending) field.at('spending').refuse('ballot-unfit', reason)
  for (const [i, category] of categories.entries())
    for (const key of ['spending', 'choices'] as const)
      if (category[key]) field.at('categories', i, key).refuse('ballot-unfit', reason)
}
