/**
 * The form fields of a city's budget: its kind of ballot, the limits of a ballot, the categories and the rules of
 * funding. The style sheet shows those that fit the chosen kind, and the draft keeps only these and the limits.
 */

import { isDeepStrictEqual } from 'node:util'
import { present } from '../../../../core/base/present.ts'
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
import type { SubmittedForm } from '../forms.ts'
import { block, type PageContent, remark } from '../frame/components.ts'
import { checkbox, errorAt, field, foldedFields, hidden, selectField } from '../frame/fields.ts'
import { toOptions } from '../frame/patterns.ts'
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

function kindOf({ ballot, equalShares }: PlainQuestion): Kind {
  return equalShares === undefined ? (KINDS.find((kind) => kind === ballot) ?? 'ticks') : 'shares'
}

/** Returns both ends of a written range. A single value is its most. */
function endsOf(range: unknown): Readonly<Record<string, unknown>> {
  return typeof range === 'object' ? fieldsIn(range) : { max: range }
}

/** Wraps the fields of limits. Those that have a value also show with points, so that the clerk can empty them. */
function onlyForLimits(written: unknown, fields: PageContent): Html {
  return onlyFor(written === undefined ? LIMITED : KINDS, fields)
}

function drawNumber({ texts, number, errors }: QuestionFormView, key: Label, value: unknown): Html {
  const text = [value].flat().map(textIn).join(' ').replace(/%$/, '')
  const more = key === 'placeValues' ? {} : MONEY
  return field({ name: `${key}-${number}`, label: texts.budgets.labels[key], value: text, more }, errors)
}

/** Draws the place of an error that belongs to no single field. */
function drawError({ number, errors }: QuestionFormView, key: string): Html {
  return block({ id: `${key}-${number}` }, errorAt(`${key}-${number}`, errors))
}

/** Draws the kind of ballot, with the fields that each kind needs. */
export function drawBallotKind(view: QuestionFormView): PageContent {
  const { texts, question, number, errors } = view
  const t = texts.budgets
  const kind = kindOf(question)
  const { completion, comparison } = fieldsIn(question.equalShares)
  const options = toOptions(kind === 'approvals' ? KINDS : KINDS.slice(0, -1), t.kinds)
  const completions = toOptions(['add1', 'none'], t.completions)

  return [
    selectField({ name: `ballot-${number}`, label: t.kind, chosen: kind, options }, errors),
    onlyFor(
      ['points'],
      [
        drawNumber(view, 'pointsMax', kind === 'points' ? question.max : ''),
        drawNumber(view, 'pointsMin', kind === 'points' ? question.min : 1),
        drawNumber(view, 'maxPerProject', question.maxPerProject),
      ],
    ),
    onlyFor(['ranks'], drawNumber(view, 'placeValues', question.placeValues)),
    onlyFor(
      ['shares'],
      [
        selectField({
          name: `completion-${number}`,
          label: t.completion,
          chosen: textIn(completion),
          options: completions,
        }),
        checkbox(`comparison-${number}`, t.comparison, isYes(comparison)),
      ],
    ),
    onlyFor(PUBLIC, [
      remark(t.publicHint),
      drawError(view, 'publicBallots'),
      checkbox(`public-${number}`, t.labels.publicBallots, isYes(question.publicBallots)),
    ]),
    drawError(view, 'spending'),
    onlyForLimits(question.spending, drawNumber(view, 'spendingMax', endsOf(question.spending).max)),
    drawCategories(view),
  ]
}

/** Draws the limits and the rules of funding that few budgets have. */
export function drawRareBudgetFields(view: QuestionFormView): PageContent {
  const { texts, question, number } = view
  const isUsualMin = question.min === 0 || question.min === 1
  return [
    // Any other minimum has its field beside the maximum.
    onlyFor(LIMITED, isUsualMin && drawNumber(view, 'leastProjects', question.min)),
    onlyForLimits(question.spending, drawNumber(view, 'spendingMin', endsOf(question.spending).min)),
    onlyFor(BY_VOTES, [
      PERCENTS.map((key) => drawNumber(view, key, question[key])),
      drawError(view, 'poolLeftover'),
      checkbox(`pools-${number}`, texts.budgets.poolLeftover, isYes(question.poolLeftover)),
    ]),
  ]
}

/** Draws the amount and the limits of each category that the projects name. */
function drawCategories(view: QuestionFormView): PageContent {
  const { texts, question, number, errors } = view
  const t = texts.budgets
  const folds = listIn(question.categories).map((category, i) => {
    const { name, projects, budget, spending, choices } = fieldsIn(category)
    const rows = question.answers.flatMap((_, k) => (hasProject(question, projects, k) ? k + 1 : []))
    const values = {
      Budget: budget,
      SpendingMax: endsOf(spending).max,
      SpendingMin: endsOf(spending).min,
      ChoicesMax: endsOf(choices).max,
      ChoicesMin: endsOf(choices).min,
    }
    const [amount, ...limits] = Object.entries(values).map(([key, value]) => {
      const label = t.category[key as keyof typeof values]
      return field(
        { name: `categories${key}-${number}-${i + 1}`, label, value: textIn(value), more: MONEY },
        errors,
      )
    })
    const content = [
      hidden(`categoryName-${number}-${i + 1}`, textIn(name)),
      hidden(`categoryRows-${number}-${i + 1}`, `${rows}`),
      amount,
      onlyForLimits(spending ?? choices, limits),
    ]
    const isSet = Object.values(values).some((value) => value !== undefined)
    return foldedFields(t.category.title({ name: textIn(name) }), content, isSet)
  })
  return [drawError(view, 'categories'), drawError(view, 'exclusive'), folds]
}

function hasProject({ answers }: PlainQuestion, projects: unknown, k: number): boolean {
  return listIn(projects).some((project) => project === k || project === answers[k])
}

export function listCategories(question: PlainQuestion, k: number): readonly string[] {
  const own = listIn(question.categories).filter((one) => hasProject(question, fieldsIn(one).projects, k))
  return own.map((category) => textIn(fieldsIn(category).name))
}

/** Returns a category's name as a project's field has it, where a semicolon would divide it. */
function toLabel(name: string): string {
  return name.replace(SEPARATORS, ',')
}

/** Draws the categories of project `k`, and the numbers of the groups whose projects exclude each other. */
export function drawProjectFields({ texts, question, number }: QuestionFormView, k: number): PageContent {
  const groups = listIn(question.exclusive).flatMap((group, i) =>
    hasProject(question, group, k) ? i + 1 : [],
  )
  const values = { category: listCategories(question, k).map(toLabel), excludes: groups }
  return (['category', 'excludes'] as const).map((key) => {
    const { label, hint } = texts.budgets.project[key]
    const value = values[key].join('; ')
    return field({ name: `${key}-${number}-${k + 1}`, label: label({ number: k + 1 }), hint, value })
  })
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
  form: SubmittedForm,
  number: number,
  projects: readonly (readonly [row: number, project: unknown])[],
): RuleFields {
  const text = (key: string): string => form.text(`${key}-${number}`)
  const kind = KINDS.find((known) => known === text('ballot')) ?? 'ticks'
  const typed = (name: string): number | string | undefined =>
    form.text(name) === '' ? undefined : takeAmount(form, name, number)
  const range = (key: string, at: string | number): object | undefined => {
    const [min, max] = ['Min', 'Max'].map((end) => typed(`${key}${end}-${at}`))
    return (min ?? max) !== undefined ? present({ min, max }) : undefined
  }
  const group = (key: string, separator: RegExp) =>
    groupByLabel(
      projects.map(([row, project]) => {
        const labels = form.text(`${key}-${number}-${row}`).split(separator)
        return [project, labels.flatMap((label) => label.trim() || [])] as const
      }),
    )

  const named = group('category', SEPARATORS)
  const known = numbersIn(form, `categoryName-${number}`).map((i) => {
    const name = form.text(`categoryName-${number}-${i}`)
    return {
      at: `${number}-${i}`,
      name,
      same: named.find((one) => nameKey(one.name) === nameKey(toLabel(name))),
    }
  })
  const added = new Set(named.filter((one) => !known.some(({ same }) => same === one)))
  const kept = known.flatMap(({ at, name, same }) => {
    const limits = present({
      budget: typed(`categoriesBudget-${at}`),
      spending: range('categoriesSpending', at),
      choices: range('categoriesChoices', at),
    })
    if (same) return { ...same, ...(name !== toLabel(name) && { name }), ...limits }

    // A new name for the same projects renames the category. Limits without projects stay, and show as a mistake.
    const rows = form.text(`categoryRows-${at}`).split(',')
    const had = projects.flatMap(([row, project]) => (rows.includes(`${row}`) ? [project] : []))
    const renamed = added.values().find((one) => isDeepStrictEqual(one.projects, had))
    if (renamed) added.delete(renamed)
    return renamed || Object.keys(limits).length > 0 ? { name, projects: [], ...renamed, ...limits } : []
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
      min: storedNumber(text('pointsMin')),
      max: storedNumber(text('pointsMax')),
      maxPerProject: typed(`maxPerProject-${number}`),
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
        comparison: text('comparison') === 'yes' || undefined,
      }),
    },
  }[kind]
  return {
    ...(text('leastProjects') !== '' && { min: storedNumber(text('leastProjects')) }),
    ...own,
    publicBallots: (PUBLIC.includes(kind) && text('public') === 'yes') || undefined,
    spending: range('spending', number),
    categories: ordered.length > 0 ? ordered : undefined,
    exclusive: exclusive.length > 0 ? exclusive : undefined,
    ...(BY_VOTES.includes(kind) && {
      ...Object.fromEntries(PERCENTS.map((key) => [key, text(key) || undefined])),
      poolLeftover: text('pools') === 'yes' || undefined,
    }),
  }
}
