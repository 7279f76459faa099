/**
 * The form fields of a city's budget: its kind of ballot, the limits of a ballot, the categories and the rules of
 * funding. The style sheet shows those that fit the chosen kind, and the draft keeps only these and the limits.
 */

import { isDeepStrictEqual } from 'node:util'
import { hasFields, objectFrom } from '../../../../core/base/collections.ts'
import { includesAny } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { isObject } from '../../../../core/base/unknown.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { groupByLabel } from '../../../office/importing/drafts/budgets/projects.ts'
import { isYes } from '../../../office/importing/drafts/provisions.ts'
import { nameKey } from '../../../office/importing/voters/names.ts'
import {
  fieldsIn,
  listIn,
  type PlainQuestion,
  type RuleFields,
  storedNumber,
  textIn,
} from '../../store/draft.ts'
import { oneOf } from '../../store/lists.ts'
import { type PageContent, remark } from '../frame/components.ts'
import { foldedFields } from '../frame/fields.ts'
import { toOptions } from '../frame/patterns.ts'
import type { FieldReader } from './numbered.ts'
import { numbersIn } from './order.ts'
import { MONEY, onlyFor, type QuestionFormView, takeAmount } from './rule-parts.ts'

const KINDS = ['ticks', 'points', 'ranks', 'shares', 'approvals'] as const
type Kind = (typeof KINDS)[number]
/** The kinds whose ballots can have limits on their projects. */
const LIMITED: readonly Kind[] = ['ticks', 'ranks', 'shares', 'approvals']
/** The kinds that fund in the order of the votes. */
export const BY_VOTES: readonly Kind[] = ['ticks', 'points', 'ranks', 'approvals']
const PUBLIC: readonly Kind[] = ['ranks', 'shares', 'approvals']
const PERCENTS = ['minimumPercent', 'minimumAfterSkip', 'partFunding'] as const
const SEPARATORS = /[;；؛]/g

type Label = Exclude<keyof QuestionFormView['texts']['budgets']['labels'], 'publicBallots'>

/** Returns both ends of a written range. A single value is its most. */
function endsOf(range: unknown): Readonly<Record<string, unknown>> {
  return isObject(range) ? range : { max: range }
}

/** Wraps the fields of limits. Those that have a value also show with points, so that the clerk can empty them. */
function onlyForLimits(written: unknown, fields: PageContent): Html {
  return onlyFor(written === undefined ? LIMITED : KINDS, fields)
}

function drawNumber(
  { texts, draw, question }: QuestionFormView,
  key: Label,
  value = fieldsIn(question)[key],
): Html {
  const text = [value].flat().map(textIn).join(' ').replace(/%$/, '')
  return draw.input(key, texts.budgets.labels[key], text, key === 'placeValues' ? {} : MONEY)
}

/** Draws the kind of ballot, with the fields that each kind needs. */
export function drawBallotKind(view: QuestionFormView): PageContent {
  const { texts, question, draw } = view
  const t = texts.budgets
  const { ballot, equalShares, spending } = question
  const kind = equalShares === undefined ? (KINDS.find((known) => known === ballot) ?? 'ticks') : 'shares'
  const { completion, comparison } = fieldsIn(equalShares)
  const points = kind === 'points' ? question : { min: 1, max: '' }

  return [
    draw.select(
      'ballot',
      t.kind,
      toOptions(kind === 'approvals' ? KINDS : KINDS.slice(0, -1), t.kinds),
      kind,
    ),
    onlyFor(
      ['points'],
      [
        drawNumber(view, 'pointsMax', points.max),
        drawNumber(view, 'pointsMin', points.min),
        drawNumber(view, 'maxPerProject'),
      ],
    ),
    onlyFor(['ranks'], drawNumber(view, 'placeValues')),
    onlyFor(
      ['shares'],
      [
        draw.select('completion', t.completion, toOptions(['add1', 'none'], t.completions), completion),
        draw.box('comparison', t.comparison, isYes(comparison)),
      ],
    ),
    onlyFor(PUBLIC, [
      remark(t.publicHint),
      draw.error('publicBallots'),
      draw.box('public', t.labels.publicBallots, isYes(question.publicBallots)),
    ]),
    draw.error('spending'),
    onlyForLimits(spending, drawNumber(view, 'spendingMax', endsOf(spending).max)),
    draw.error('categories'),
    draw.error('exclusive'),
    drawCategories(view),
  ]
}

/** Draws the limits and the rules of funding that few budgets have. */
export function drawRareBudgetFields(view: QuestionFormView): PageContent {
  const { texts, question, draw } = view
  const { min, spending } = question
  return [
    // Any other minimum has its field beside the maximum.
    onlyFor(LIMITED, (min === 0 || min === 1) && drawNumber(view, 'leastProjects', min)),
    onlyForLimits(spending, drawNumber(view, 'spendingMin', endsOf(spending).min)),
    onlyFor(BY_VOTES, [
      PERCENTS.map((key) => drawNumber(view, key)),
      draw.error('poolLeftover'),
      draw.box('pools', texts.budgets.poolLeftover, isYes(question.poolLeftover)),
    ]),
  ]
}

/** Draws the amount and the limits of each category that the projects name. */
function drawCategories({ texts, question, draw }: QuestionFormView): PageContent {
  const t = texts.budgets.category
  return listIn(question.categories).map((category, i) => {
    const { name, projects, budget, spending, choices } = fieldsIn(category)
    const rows = question.answers.flatMap((_, k) => (hasProject(question, projects, k) ? k + 1 : []))
    const own = draw.item(i)
    const values = {
      Budget: budget,
      SpendingMax: endsOf(spending).max,
      SpendingMin: endsOf(spending).min,
      ChoicesMax: endsOf(choices).max,
      ChoicesMin: endsOf(choices).min,
    }
    const [amount, ...limits] = Object.entries(values).map(([key, value]) =>
      own.input(`categories${key}`, t[key as keyof typeof values], value, MONEY),
    )
    const content = [
      own.hidden('categoryName', name),
      own.hidden('categoryRows', rows.join()),
      amount,
      onlyForLimits(spending ?? choices, limits),
    ]
    const isSet = Object.values(values).some((value) => value !== undefined)
    return foldedFields(t.title({ name: textIn(name) }), content, isSet)
  })
}

function hasProject({ answers }: PlainQuestion, projects: unknown, k: number): boolean {
  return includesAny([k, answers[k]], listIn(projects))
}

export function listCategories(question: PlainQuestion, k: number): readonly string[] {
  return listIn(question.categories)
    .map(fieldsIn)
    .flatMap(({ name, projects }) => (hasProject(question, projects, k) ? textIn(name) : []))
}

/** Returns a category's name as a project's field has it, where a semicolon would divide it. */
function toLabel(name: string): string {
  return name.replace(SEPARATORS, ',')
}

/** Draws the categories of project `k`, and the numbers of the groups whose projects exclude each other. */
export function drawProjectFields({ texts, question, draw }: QuestionFormView, k: number): PageContent {
  const groups = listIn(question.exclusive).flatMap((group, i) =>
    hasProject(question, group, k) ? i + 1 : [],
  )
  const drawList = (key: 'category' | 'excludes', values: readonly unknown[]): Html => {
    const { label, hint } = texts.budgets.project[key]
    return draw.item(k).input(key, label({ number: k + 1 }), values.join('; '), { hint })
  }
  return [drawList('category', listCategories(question, k).map(toLabel)), drawList('excludes', groups)]
}

/** Lists the amounts that these fields have. */
export function listLimitAmounts({ spending, categories }: PlainQuestion): readonly unknown[] {
  return [{ spending }, ...listIn(categories).map(fieldsIn)].flatMap((one: Record<string, unknown>) => [
    one.budget,
    ...Object.values(endsOf(one.spending)),
  ])
}

/** Reads these fields. `projects` has the number of each answer in the form, and its name in the draft. */
export function takeBudgetFields(
  read: FieldReader,
  projects: readonly (readonly [row: number, project: unknown])[],
): RuleFields {
  const { text, isYes: isTicked } = read
  const kind = oneOf(KINDS, text('ballot')) ?? 'ticks'
  const typed = (amount: string): number | string | undefined =>
    amount ? takeAmount(read, amount) : undefined
  const range = (key: string, at: FieldReader): object | undefined => {
    const [min, max] = ['Min', 'Max'].map((end) => typed(at.text(key + end)))
    return (min ?? max) !== undefined ? present({ min, max }) : undefined
  }
  const group = (key: string, separator: RegExp) =>
    groupByLabel(
      projects.map(([row, project]) => {
        const labels = read.row(row).text(key).split(separator)
        return [project, labels.flatMap((label) => label.trim() || [])] as const
      }),
    )

  const named = group('category', SEPARATORS)
  const known = numbersIn(read.form, read.nameOf('categoryName'))
    .map(read.row)
    .map((at) => {
      const name = at.text('categoryName')
      return { at, name, same: named.find((one) => nameKey(one.name) === nameKey(toLabel(name))) }
    })
  const added = new Set(named.filter((one) => !known.some(({ same }) => same === one)))
  const kept = known.flatMap(({ at, name, same }) => {
    const limits = present({
      budget: typed(at.text('categoriesBudget')),
      spending: range('categoriesSpending', at),
      choices: range('categoriesChoices', at),
    })
    if (same) return { ...same, ...(name !== toLabel(name) && { name }), ...limits }

    // A new name for the same projects renames the category. Limits without projects stay, and show as a mistake.
    const rows = at.text('categoryRows').split(',')
    const had = projects.flatMap(([row, project]) => (rows.includes(`${row}`) ? [project] : []))
    const renamed = added.values().find((one) => isDeepStrictEqual(one.projects, had))
    if (renamed) added.delete(renamed)
    return renamed || hasFields(limits) ? { name, projects: [], ...renamed, ...limits } : []
  })
  const ordered = [...kept, ...added]
  const exclusive = group('excludes', /[;；؛,\s]/)
    .toSorted((a, b) => Number(a.name) - Number(b.name) || 0)
    .map((one) => one.projects)

  const own = {
    ticks: {},
    approvals: { ballot: kind },
    points: {
      ballot: kind,
      min: read.number('pointsMin'),
      max: read.number('pointsMax'),
      maxPerProject: typed(text('maxPerProject')),
    },
    ranks: {
      ballot: kind,
      placeValues: text('placeValues')
        .split(/[\s,;、،]+/)
        .filter(Boolean)
        .map(storedNumber),
    },
    shares: {
      tooCostly: 'skip',
      equalShares: present({
        completion: text('completion'),
        comparison: isTicked('comparison') || undefined,
      }),
    },
  }[kind]
  return {
    ...(text('leastProjects') && { min: read.number('leastProjects') }),
    ...own,
    publicBallots: (PUBLIC.includes(kind) && isTicked('public')) || undefined,
    spending: range('spending', read),
    categories: ordered.length > 0 ? ordered : undefined,
    exclusive: exclusive.length > 0 ? exclusive : undefined,
    ...(BY_VOTES.includes(kind) && {
      ...objectFrom(PERCENTS, (key) => text(key) || undefined),
      poolLeftover: isTicked('pools') || undefined,
    }),
  }
}
