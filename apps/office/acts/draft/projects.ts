/** Imports the projects of a budget from a workbook, a CSV file or a Pabulib file, which also proposes rules. */

import { compact, without } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { type CodedError, ok, type Result } from '../../../../core/base/result.ts'
import { say, someOf, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { describeEncoding, readTextBytes } from '../../base/files/decode-text.ts'
import { LIMIT_KEYS } from '../../counting/budgets/ballots.ts'
import { MINIMUM_KEY, readPabulib } from '../../counting/budgets/read.ts'
import { deriveVote } from '../../counting/budgets/vote.ts'
import { groupByLabel, type ListedProject, tidyProjects } from '../../importing/drafts/budgets/projects.ts'
import { type ProjectTableOptions, readProjectTable } from '../../importing/drafts/budgets/table.ts'
import { writeBudget } from '../../importing/drafts/budgets/write.ts'
import { isFields } from '../../importing/drafts/rules.ts'
import { nameKey } from '../../importing/voters/names.ts'

type Fields = Readonly<Record<string, unknown>>

export interface ImportedProjects {
  readonly projects: readonly ListedProject[]
  /** The other fields of the question that a Pabulib file states. */
  readonly proposed: Fields
  /** What the clerk must know, because the election will differ from the file. */
  readonly doubts: readonly TranslatableMessage[]
  /** How the file was read, in English. */
  readonly account: readonly string[]
}

/** Reads a file of projects. A Pabulib file loses the projects that neither its own nor this `budget` can fund. */
export function readProjects(
  bytes: Uint8Array,
  options: ProjectTableOptions & { readonly budget?: number | undefined } = {},
): Result<ImportedProjects, CodedError> {
  if (/^\W*META\W*\n/i.test(new TextDecoder().decode(bytes.subarray(0, 64)))) {
    const decoded = readTextBytes(bytes, options.encoding)
    return decoded.ok ? readPabulibProjects(decoded.value.text, options.budget) : decoded
  }

  const table = readProjectTable(bytes, options)
  if (!table.ok) return table
  const { projects, totals, falseTotals, unused, encoding } = table.value
  const names = projects.map(({ name }) => name)
  const account = compact([
    encoding && describeEncoding(encoding, names, '"encoding"'),
    unused.length > 0 && `these columns are not read: ${unused.join(', ')}`,
  ])
  const doubts = compact<TranslatableMessage>([
    totals.length > 0 && say.projects.totals({ names: quoteRows(totals) }),
    falseTotals.length > 0 && say.projects.noTotals({ names: quoteRows(falseTotals) }),
  ])
  return ok({ projects, proposed: {}, doubts, account })
}

function quoteRows(rows: readonly ListedProject[]): string {
  return rows.map(({ name, cost }) => (name === cost ? cost : `"${name}" (${cost})`)).join(', ')
}

function readPabulibProjects(text: string, budget = 0): Result<ImportedProjects, CodedError> {
  const file = readPabulib(text)
  if (!file.ok) return file
  const { rule, title, choices, withdrawn, unclear, unsupported, ...vote } = deriveVote(file.value)
  const all = tidyProjects(
    vote.projects.map(({ id, description = '' }, k) => ({
      id,
      name: file.value.names[k]!,
      cost: `${rule.costs[k]}`,
      categories: (rule.categories ?? []).flatMap(({ name, projects }) => (projects.includes(k) ? name : [])),
      statement: description,
      picture: '',
    })),
  )

  const names = all.map(({ name }) => name)
  const gone = names.filter((_, k) => withdrawn.includes(k) || rule.costs[k]! > Math.max(rule.amount, budget))
  const keep = (named: unknown): readonly string[] => without(named as string[], gone)
  const { answers: _answers, costs: _costs, publicBallots: _public, ...written } = writeBudget(rule, names)
  const groups = ((written.exclusive ?? []) as unknown[]).map(keep).filter(({ length }) => length > 1)
  const max = Math.min(choices.max, keep(names).length)
  const proposed = present({
    question: title || undefined,
    ...choices,
    ...written,
    ...(rule.ballot?.kind !== 'points' && { max, placeValues: rule.ballot?.values?.slice(0, max) }),
    currency: rule.currency || undefined,
    tooCostly: unclear ? undefined : rule.tooCostly,
    ties: written.ties === 'open' ? undefined : written.ties,
    tieOrder: written.tieOrder && keep(written.tieOrder),
    exclusive: groups.length > 0 ? groups : undefined,
  })

  const { meta, usedNames } = file.value
  const used = [...usedNames, ...LIMIT_KEYS, MINIMUM_KEY]
  const unapplied = compact([
    ...[...meta].map(
      ([key, { text }]) => /^(?:min|max|budget_per)_/.test(key) && !used.includes(key) && `"${key};${text}"`,
    ),
    vote.unappliedComments !== '' && `"comment;${vote.unappliedComments}"`,
  ])
  const doubts = compact<TranslatableMessage>([
    gone.length > 0 && ((t) => t.projects.leftOut({ names: someOf(t, gone, String) })),
    unclear !== undefined && say.projects.unclearRule,
    unsupported.length > 0 && say.projects.unsupported({ limits: unsupported.join(', ') }),
    unapplied.length > 0 && say.projects.unapplied({ lines: unapplied.join(', ') }),
  ])
  return ok({ projects: all.filter(({ name }) => !gone.includes(name)), proposed, doubts, account: [] })
}

/** Gives each imported category the settings that `sources` have for its name. A later source wins. */
export function joinCategories(
  projects: readonly Pick<ListedProject, 'name' | 'categories'>[],
  ...sources: readonly unknown[]
): readonly Fields[] {
  const stated = sources.flat().filter(isFields)
  const named = groupByLabel(projects.map(({ name, categories }) => [name, categories] as const))
  return named.map((category) => {
    const own = stated.filter(({ name }) => nameKey(`${name}`) === nameKey(category.name))
    return Object.assign({}, ...own, category)
  })
}

/** The proposals that belong to a file's own kind of ballot. */
export const OF_BALLOT: readonly string[] = ['ballot', 'maxPerProject', 'placeValues', 'equalShares']
