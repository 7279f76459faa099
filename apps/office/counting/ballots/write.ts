/** Writes ballots as BLT or CSV, so that other programs can count them again. */

import { mistakesOf } from '../../../../client/counting/explain.ts'
import { addTo } from '../../../../core/base/collections.ts'
import { csvLine } from '../../../../core/base/csv.ts'
import { indexesWhere, itemsAt, sortNumbers, unique, without } from '../../../../core/base/lists.ts'
import { listPreferences } from '../../../../core/election/counting/preferences.ts'
import type { NumbersBallot } from '../../../../core/election/counting/types.ts'
import { joinLines } from '../../base/lists.ts'
import { type CountNote, formatNote, OWN_HEADING } from './count-note.ts'
import { KINDS } from './kinds.ts'

interface NamedBallots {
  readonly answers: readonly string[]
  readonly ballots: readonly NumbersBallot[]
}

export interface BallotsToWrite extends NamedBallots, CountNote {
  readonly title?: string | undefined
}

/**
 * Writes a row for each ballot, valid or not, and a column for each answer. This is the layout that RCTab
 * calls generic CSV.
 */
export function formatBallotsCsv(content: NamedBallots | BallotsToWrite): string {
  const { answers, ballots } = content
  const heading = 'method' in content ? formatNote(content) : OWN_HEADING
  const rows = ballots.map((ballot, i) => [i + 1, ...ballot.map((number) => number || '')].join(','))
  return `${[csvLine([heading, ...answers]), ...rows].join('\r\n')}\r\n`
}

/**
 * Writes a BLT file; undefined if the method does not count rankings. BLT cannot state a rule for mistakes,
 * so the file has each ballot as far as it counts, and no invalid ballots.
 */
export function formatBallotsBlt(content: BallotsToWrite): string | undefined {
  const { title, answers, ballots, method, settings } = content
  if (KINDS[method] !== 'places') return undefined

  const { mistakes: _, withdrawn = [], ...rules } = settings
  const counts = new Map<string, number>()
  for (const ballot of ballots) {
    const places = listCountingPlaces(ballot, content)
    if (places)
      addTo(counts, [...places.map((equal) => equal.map((answer) => answer + 1).join('=')), 0].join(' '))
  }

  return joinLines(
    `${answers.length} ${settings.seats ?? 1}`,
    withdrawn.length > 0 && withdrawn.map((answer) => -answer - 1).join(' '),
    ...[...counts.keys()].sort().map((line) => `${counts.get(line)} ${line}`),
    '0',
    ...[...answers, title || 'Ballots'].map(quoteName),
    `# ${formatNote({ ...content, settings: rules })}`,
    '',
  )
}

/** Returns the answers in each place that counts, best first; undefined for an invalid ballot. */
function listCountingPlaces(
  ballot: NumbersBallot,
  { method, settings: { mistakes, withdrawn = [] } }: BallotsToWrite,
): readonly (readonly number[])[] | undefined {
  const ranked = without(indexesWhere(ballot, Boolean), withdrawn)
  const rule = mistakesOf(method, mistakes)
  if (rule && ranked.length > 0) return listPreferences(ballot, rule, withdrawn)?.map((answer) => [answer])
  const places = sortNumbers(unique(itemsAt(ballot, ranked)))
  return places.map((place) => ranked.filter((answer) => ballot[answer] === place))
}

/** Quotes a name. BLT has no way to write a line break or a straight quotation mark inside it. */
function quoteName(name: string): string {
  return `"${name.replace(/\s+/g, ' ').replaceAll('"', '”')}"`
}
