/**
 * Decides from a list of voters who gets which ballot paper.
 *
 * A voter has one value in each column, so a list cannot put a voter in two wards.
 */

import { setOf } from '../../../../../core/base/collections.ts'
import { collect, compact, sortBy, sortNumbers, unique, without } from '../../../../../core/base/lists.ts'
import { CHOOSERS, choicesIn } from '../../../../../core/election/rules/choice.ts'
import type { PaperAudience, PaperSeries } from '../../../../../core/election/rules/provisions.ts'
import { say, someOf, type TranslatableMessage } from '../../../base/diagnostics/message.ts'
import { Refusal } from '../../../base/diagnostics/refusal.ts'
import { oneLine } from '../../../base/format/text.ts'
import { nameKey } from '../../../importing/voters/names.ts'
import { groupValues, valueKey, valuesMessage } from '../../../importing/voters/values.ts'
import type { ListedVoter, VoterList } from '../../../importing/voters/voter-list.ts'
import { labelOf } from '../../codes/compare.ts'

type List = Pick<VoterList, 'voters' | 'otherColumns'> & Partial<Pick<VoterList, 'paperColumns'>>

export interface Allotment {
  /** For each paper, the places of its voters on the list, in ascending order. */
  readonly places: readonly (readonly number[])[]
  /** The reasons why the list cannot be used. */
  readonly faults: readonly TranslatableMessage[]
  /** Warnings about values that no paper names. Such a value may be mistyped. */
  readonly doubts: readonly TranslatableMessage[]
}

/** Returns the voters who get a paper; undefined if all voters get it. */
export function audienceOf({ audiences }: PaperSeries, paper: number): PaperAudience | undefined {
  return audiences?.[paper] ?? undefined
}

/** Returns a paper's name for a warning about its voters; undefined if all voters get it. */
export function limitedPaperName(series: PaperSeries, paper: number): string | undefined {
  return audienceOf(series, paper) && oneLine(series.papers[paper]!)
}

/** Returns the headings of the columns that decide who gets which paper. */
export function audienceColumns(series: PaperSeries | undefined): readonly string[] {
  return without(
    collect(series?.audiences ?? [], (audience) => audience?.column),
    [CHOOSERS.column],
  )
}

/** Writes an audience as `Ward = 3 | 4`. */
export function audienceText(audience: PaperAudience | undefined): string {
  if (audience?.column === CHOOSERS.column) return 'the voters who choose it'
  return audience ? oneLine(`${audience.column} = ${audience.values.join(' | ')}`) : 'all voters'
}

/** Returns those of `papers` that are limited by one column, but share no value in it. */
export function exclusivePapers(series: PaperSeries, papers: readonly number[]): readonly string[] {
  const audiences = collect(papers, (paper) => audienceOf(series, paper))
  const isMet = ({ column, values }: PaperAudience): boolean => {
    const rivals = audiences.filter((rival) => nameKey(rival.column) === nameKey(column))
    return values.some((value) =>
      rivals.every((rival) => rival.values.map(valueKey).includes(valueKey(value))),
    )
  }
  return series.papers.filter((_, paper) => {
    const audience = audienceOf(series, paper)
    return papers.includes(paper) && audience !== undefined && !isMet(audience)
  })
}

/**
 * Gives each voter the papers that name the voter's value, and all that the voter could choose. Ignores case, spaces
 * and leading zeros.
 */
export function allot(series: PaperSeries, { voters, otherColumns, paperColumns = [] }: List): Allotment {
  const choices = choicesIn(series)
  const audiences = series.papers.map((_, i) => (choices.includes(i) ? undefined : audienceOf(series, i)))
  const limited = compact(audiences)

  // If the mapping has one column that the draft does not name, it stands for the draft's remaining one.
  const named = setOf(limited, ({ column }) => nameKey(column))
  const mapped = paperColumns.map(nameKey)
  const open = without([...named], mapped)
  const spare = without(mapped, named)
  const keyOf = (key: string): string =>
    open.length === 1 && spare.length === 1 && key === open[0] ? spare[0]! : key
  const columnOf = ({ column }: PaperAudience): number =>
    otherColumns.map(nameKey).indexOf(keyOf(nameKey(column)))
  const lacking = limited.find((audience) => columnOf(audience) < 0)
  if (lacking) return { places: [], faults: [say.papers.noColumn({ column: lacking.column })], doubts: [] }

  const groups = new Map(unique(limited.map(columnOf)).map((at) => [at, groupsIn(voters, at)]))
  const placesOf = (audience: PaperAudience, value: string): readonly number[] =>
    groups.get(columnOf(audience))!.get(valueKey(value))?.places ?? []
  const indexes = audiences.map((audience) => {
    const voterIndexes = audience?.values.flatMap((value) => placesOf(audience, value)) ?? voters.keys()
    return sortNumbers(unique(voterIndexes))
  })

  const served = new Set(indexes.flat())
  const unserved = voters.filter((_, i) => !served.has(i)).map(labelOf)
  const empty = series.papers.filter((_, i) => indexes[i]!.length === 0)
  const faults: TranslatableMessage[] = []
  if (unserved.length > 0) faults.push((t) => t.papers.noPaper({ names: someOf(t, unserved, quoted) }))
  if (empty.length > 0) faults.push((t) => t.papers.noVoters({ papers: someOf(t, empty, quoted) }))

  const doubts = [...groups].flatMap(([at, valueGroups]) => {
    const named = limited.filter((audience) => columnOf(audience) === at).flatMap(({ values }) => values)
    return findDoubts(otherColumns[at]!, named, valueGroups)
  })
  return { places: indexes, faults, doubts }
}

type Groups = ReturnType<typeof groupValues>

function groupsIn(voters: readonly ListedVoter[], column: number): Groups {
  return groupValues(voters.map(({ others }) => others?.[column] ?? ''))
}

/** Names the values that only the list has, rarest first, and the values that only the papers have. */
function findDoubts(
  column: string,
  named: readonly string[],
  valueGroups: Groups,
): readonly TranslatableMessage[] {
  const keys = setOf(named, valueKey)
  const unused = sortBy(
    [...valueGroups.values()].filter(({ value }) => !keys.has(valueKey(value))),
    ({ places }) => places.length,
  )
  const unmet = unique(named).filter((value) => !valueGroups.has(valueKey(value)))

  const doubts: TranslatableMessage[] = []
  if (unused.length > 0) doubts.push((t) => t.papers.unused({ column, values: valuesMessage(unused)(t) }))
  if (unmet.length > 0) doubts.push((t) => t.papers.unmet({ column, values: someOf(t, unmet, quoted) }))
  return doubts
}

function quoted(text: string): string {
  return `"${oneLine(text)}"`
}

/** Returns the places of each paper's voters. Throws if the list does not fit. */
export function requireAllotment(series: PaperSeries, list: List): Allotment['places'] {
  const { places, faults } = allot(series, list)
  if (faults.length > 0)
    throw new Refusal('voters-invalid', (texts) => faults.map((fault) => fault(texts)).join(' '))
  return places
}
