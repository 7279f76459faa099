/**
 * Applies the rule for mistakes to marks that a number for each answer cannot express: a scanner's overvote,
 * and an answer that is ranked twice. The counting methods deal with all other mistakes.
 *
 * The place of a repeated answer counts as empty, but not towards the limit `skipAtMost`.
 */

import { mistakesOf } from '../../../../client/counting/explain.ts'
import { compact, countWhere, sortNumbers, unique, without } from '../../../../core/base/lists.ts'
import type { CountingMethod } from '../../../../core/election/counting/count.ts'
import type { MistakeRule } from '../../../../core/election/counting/preferences.ts'
import type { NumbersBallot } from '../../../../core/election/counting/types.ts'
import { count } from '../../base/format/text.ts'
import { hasRepeats } from '../../base/lists.ts'
import { type FileRankings, placesToBallot, type RankGroup } from './rankings.ts'

export interface IrregularMarkOptions {
  readonly method: CountingMethod
  readonly mistakes?: MistakeRule | undefined
  /** Maximum number of empty places in a row that a ballot passes over. */
  readonly skipAtMost?: number
  /** The indexes of the withdrawn answers. Their marks are never a mistake. */
  readonly withdrawn?: readonly number[]
}

export interface SettledBallots extends FileRankings {
  /** The lines of the ballots that these marks make invalid. They are not in `ballots`. */
  readonly spoiled: readonly number[]
}

/** Ends each ballot where the rule says, and sets aside those of which nothing counts. */
export function settleBallots(read: FileRankings, options: IrregularMarkOptions): SettledBallots {
  const { method, mistakes, skipAtMost, withdrawn = [] } = options
  const isBlank = (ballot: NumbersBallot): boolean =>
    ballot.every((place, at) => !place || withdrawn.includes(at))
  const rule = mistakesOf(method, mistakes)

  const ballots: NumbersBallot[] = []
  const lines: number[] = []
  const spoiled: number[] = []
  let overvotes = 0
  let repeats = 0

  for (const [i, ballot] of read.ballots.entries()) {
    const written = read.irregular?.get(ballot)
    const places = written && dropWithdrawn(written, withdrawn)
    let counting: NumbersBallot | undefined = ballot
    if (places) {
      const named = places.flat().filter((answer) => answer !== 'overvote')
      overvotes += Number(places.includes('overvote'))
      repeats += Number(hasRepeats(named))
      if (rule) counting = cutAtOvervote(places, ballot.length, rule)
      else if (places.includes('overvote')) counting = undefined
    }

    if (skipAtMost !== undefined) {
      const marked = places?.map((place, at) => (place.length > 0 ? at + 1 : 0))
      const end = marked ? firstAfterGap(marked, skipAtMost) : firstAfterGap(ballot, skipAtMost, withdrawn)
      if (end !== undefined) counting = counting?.map((place) => (place < end ? place : 0))
    }

    const line = read.lines?.[i] ?? i + 1
    const isMarked = !isBlank(ballot) || places?.includes('overvote')
    if (!counting || (isMarked && isBlank(counting))) spoiled.push(line)
    else {
      ballots.push(counting)
      lines.push(line)
    }
  }

  const account = compact([
    ...read.account,
    overvotes > 0 && `${count(overvotes, 'ballot')} with an overvote: it is a shared place`,
    repeats > 0 &&
      `${count(repeats, 'ballot')} with an answer twice: it keeps its best place, the other is empty`,
    skipAtMost !== undefined && `a ballot ends at more than ${count(skipAtMost, 'empty place')} in a row`,
  ])
  return { ...read, ballots, ...(read.lines && { lines }), spoiled, account }
}

/** Removes withdrawn answers. If a place had no others, the later places move up. */
function dropWithdrawn(places: readonly RankGroup[], withdrawn: readonly number[]): readonly RankGroup[] {
  return places.flatMap((place): readonly RankGroup[] => {
    if (place === 'overvote' || place.length === 0) return [place]
    const standing = without(place, withdrawn)
    return standing.length === 0 ? [] : [standing]
  })
}

function cutAtOvervote(
  written: readonly RankGroup[],
  answers: number,
  rule: MistakeRule,
): NumbersBallot | undefined {
  // A shared place stays shared, even if one of its answers also has a better place.
  const places = written.map((place) =>
    place !== 'overvote' && new Set(place).size > 1 ? 'overvote' : place,
  )
  const first = places.indexOf('overvote')
  if (first === -1 || rule === 'skip-all') return placesToBallot(places, answers)
  return rule === 'invalid' ? undefined : placesToBallot(places.slice(0, first), answers)
}

/** Returns the first marked place that follows more than `max` empty ones, not counting withdrawn answers. */
function firstAfterGap(
  marked: readonly number[],
  max: number,
  withdrawn: readonly number[] = [],
): number | undefined {
  const sorted = sortNumbers(marked.filter((_, at) => !withdrawn.includes(at)))
  const vacated = unique(withdrawn.map((answer) => marked[answer] ?? 0))
  return sorted.find((place, i) => {
    const before = sorted[i - 1] ?? 0
    return place - before - 1 - countWhere(vacated, (empty) => empty > before && empty < place) > max
  })
}
