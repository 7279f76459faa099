/**
 * Applies the rule for mistakes to marks that a number for each answer cannot express: a scanner's overvote,
 * and an answer that is ranked twice. The counting methods deal with all other mistakes.
 */
import type { Ballot, Method, Mistakes } from '../../../core/election/counting/index.ts'
import { count } from '../text.ts'
import { mistakesOf } from './kinds.ts'
import { ballotOf, type Place, type Rankings } from './rankings.ts'

export interface MistakeOptions {
  readonly method: Method
  readonly mistakes?: Mistakes
  /** Maximum number of empty places in a row that a ballot passes over. */
  readonly skipAtMost?: number
}

export interface Settled extends Rankings {
  /** The lines of the ballots that these marks make invalid. They are not in `ballots`. */
  readonly spoiled: readonly number[]
}

/** Ends each ballot where the rule says, and sets aside those of which nothing counts. */
export function settled(read: Rankings, { method, mistakes, skipAtMost }: MistakeOptions): Settled {
  const rule = mistakesOf(method, mistakes)
  const ballots: Ballot[] = []
  const lines: number[] = []
  const spoiled: number[] = []
  let overvotes = 0
  let repeats = 0
  for (const [i, ballot] of read.ballots.entries()) {
    const places = read.irregular?.get(ballot)
    let counting: Ballot | undefined = ballot
    if (places !== undefined) {
      const named = places.flat().filter((answer) => answer !== 'overvote')
      overvotes += Number(places.includes('overvote'))
      repeats += Number(new Set(named).size < named.length)
      if (rule !== undefined) counting = upToOvervote(places, ballot.length, rule)
      else if (places.includes('overvote')) counting = undefined
    }
    if (skipAtMost !== undefined) {
      const end = firstAfterGap(
        places?.map((place, at) => (place.length > 0 ? at + 1 : 0)) ?? ballot,
        skipAtMost,
      )
      if (end !== undefined) counting = counting?.map((place) => (place < end ? place : 0))
    }
    const line = read.lines?.[i] ?? i + 1
    if (counting === undefined || (counting !== ballot && counting.every((place) => place === 0)))
      spoiled.push(line)
    else {
      ballots.push(counting)
      lines.push(line)
    }
  }
  const account = [...read.account]
  if (overvotes > 0) account.push(`${count(overvotes, 'ballot')} with an overvote: it is a shared place`)
  if (repeats > 0)
    account.push(
      `${count(repeats, 'ballot')} with an answer twice: it keeps its best place, the other is empty`,
    )
  if (skipAtMost !== undefined)
    account.push(`a ballot ends at more than ${count(skipAtMost, 'empty place')} in a row`)
  return { ...read, ballots, ...(read.lines !== undefined && { lines }), spoiled, account }
}

function upToOvervote(written: readonly Place[], answers: number, rule: Mistakes): Ballot | undefined {
  // A shared place stays shared, even if one of its answers also has a better place.
  const places = written.map((place) =>
    place !== 'overvote' && new Set(place).size > 1 ? 'overvote' : place,
  )
  const first = places.indexOf('overvote')
  if (first === -1 || rule === 'skip-all') return ballotOf(places, answers)
  return rule === 'invalid' ? undefined : ballotOf(places.slice(0, first), answers)
}

/** Returns the first marked place that follows more than `most` empty ones. */
function firstAfterGap(marked: readonly number[], most: number): number | undefined {
  const sorted = [...marked].sort((one, other) => one - other)
  return sorted.find((place, i) => place - (sorted[i - 1] ?? 0) - 1 > most)
}
