/** Reads the categories of a Pabulib file, with their budgets and their limits for a ballot. */

import { includesAll, indexesWhere, unique } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import type { ProjectCategory } from '../../../../core/election/rules/types.ts'
import { amountIn } from '../../importing/tables/amounts.ts'
import { nameKey } from '../../importing/voters/names.ts'
import { columnOf, type PabulibCell, type PabulibSection, splitItems } from './sections.ts'

/** The columns that divide projects, each with the key of META that lists its values. */
const DIVISIONS = { category: 'categories', neighborhood: 'neighborhoods' } as const
/** How the keys of META begin that have a number for each value of a column, or one for all. */
const PREFIXES = ['budget', 'min_sum_cost', 'max_sum_cost', 'min_length', 'max_length'] as const

export interface PabulibCategories {
  /** Amounts are in units of the currency. */
  readonly categories: readonly ProjectCategory[]
  /** The keys and columns from which the categories have their numbers. */
  readonly usedNames: readonly string[]
}

/** Reads the column `category`, and `neighborhood` if META has numbers for it. A key that does not fit them stays unused. */
export function extractCategories(
  meta: ReadonlyMap<string, PabulibCell>,
  section: PabulibSection,
): PabulibCategories {
  const usedNames: string[] = []
  const categories = Object.entries(DIVISIONS).flatMap(([column, listKey]) => {
    const listed = splitItems(meta.get(listKey)).map(({ text }) => text)
    const spell = ({ text }: PabulibCell): string =>
      listed.includes(text) ? text : (listed.find((name) => nameKey(name) === nameKey(text)) ?? text)
    const cells = columnOf(section, column)?.map((cell) => splitItems(cell).map(spell))
    if (!cells) return []
    const names = unique([...listed, ...cells.flat()])
    const isListed = includesAll(listed, names)

    const [amounts, minCosts, maxCosts, minLengths, maxLengths] = PREFIXES.map((prefix) => {
      const key = `${prefix}_per_${column}`
      const numbers = splitItems(meta.get(key)).map(({ text }) => amountIn(text))
      const isForAll = numbers.length === 1 && prefix !== 'budget'
      const fits = numbers.length === listed.length ? isListed && numbers.length > 0 : isForAll
      if (!fits || numbers.includes(undefined)) return undefined
      usedNames.push(key, listKey, column)
      return isForAll ? names.map(() => numbers[0]) : numbers
    })
    if (column !== 'category' && !usedNames.includes(column)) return []

    return names.flatMap((name, i): ProjectCategory[] => {
      const projects = indexesWhere(cells, (cell) => cell.includes(name))
      const spending = toRange(minCosts?.[i], maxCosts?.[i])
      const choices = toRange(minLengths?.[i], maxLengths && Math.min(maxLengths[i]!, projects.length))
      const isEmpty = name === '' || projects.length === 0
      return isEmpty ? [] : [present({ name, projects, amount: amounts?.[i], spending, choices })]
    })
  })
  return { categories, usedNames }
}

/** Returns a range without a minimum of 0, or undefined if it has no end. */
export function toRange(min: number | undefined, max: number | undefined): ProjectCategory['spending'] {
  return min || max !== undefined ? present({ min: min || undefined, max }) : undefined
}
