/** Reads or invents the rankings of a city, and counts them without the product's counting methods. */
import { readFileSync } from 'node:fs'
import { ofFile } from '../../../../apps/office/base/error.ts'
import { prepareKnownBallots } from '../../../../apps/office/counting/ballots/known.ts'
import { readRankings } from '../../../../apps/office/counting/ballots/read.ts'
import { listPreferences } from '../../../../core/election/counting/preferences.ts'
import { seededRandom } from '../../../support/basics/parties.ts'
import { say } from '../steps.ts'

export interface CityRankings {
  readonly candidates: readonly string[]
  /** For each voter, the indexes of the ranked candidates, best first. */
  readonly orders: readonly (readonly number[])[]
}

/** Each candidate's votes in one round; null for a candidate who is out. */
export type RunoffVotes = readonly (number | null)[]

/** Minneapolis passes over an overvote and over one empty place. */
const RULES = { method: 'instant-runoff', mistakes: 'skip-all', skipAtMost: 1 } as const
/** The size of its election of a mayor in 2017. */
const MINNEAPOLIS = { ballots: 105_928, candidates: 18, places: 3 }

/**
 * Reads any file that `psephos count` reads. A spoiled ballot becomes a blank one, because a device cannot
 * cast it. With `count`, ballots are left out or repeated evenly.
 */
export function rankingsIn(path: string, count?: number): CityRankings {
  const read = ofFile(path, readRankings(readFileSync(path), RULES))
  const { answers, ballots, spoiled, account, warnings } = prepareKnownBallots(read, {
    ...RULES,
    answers: read.answers,
  })
  for (const line of [...account, ...warnings]) say(line)
  const all = [
    ...ballots.map((ballot) => listPreferences(ballot, RULES.mistakes, read.withdrawn) ?? []),
    ...spoiled.map(() => []),
  ]
  const length = count ?? all.length
  return {
    candidates: answers,
    orders: Array.from({ length }, (_, i) => all[Math.floor((i * all.length) / length)]!),
  }
}

/** Invents the same rankings in every run. A few candidates get most of the votes. */
export function inventedRankings(count: number = MINNEAPOLIS.ballots): CityRankings {
  const random = seededRandom('city')
  const candidateOf = (byte: number): number => Math.floor(MINNEAPOLIS.candidates ** (byte / 255)) - 1
  return {
    candidates: Array.from({ length: MINNEAPOLIS.candidates }, (_, i) => `Candidate ${i + 1}`),
    orders: Array.from({ length: count }, () => [...new Set(random(MINNEAPOLIS.places).map(candidateOf))]),
  }
}

/** Returns what each voter encrypts: a rank for each candidate, or 0. */
export function ranksOf({ candidates, orders }: CityRankings): readonly (readonly number[])[] {
  return orders.map((order) => candidates.map((_, candidate) => order.indexOf(candidate) + 1))
}

/** Counts an instant runoff. Of tied candidates, the last one drops out. */
export function plainRounds({ candidates, orders }: CityRankings): readonly RunoffVotes[] {
  const running = new Set(orders.flat())
  const rounds: RunoffVotes[] = []
  while (running.size > 0) {
    const firsts = orders.flatMap((order) => order.find((one) => running.has(one)) ?? [])
    const votes = candidates.map((_, one) =>
      running.has(one) ? firsts.filter((first) => first === one).length : null,
    )
    rounds.push(votes)
    const totals = votes.filter((total) => total !== null)
    if (running.size === 2 || 2 * Math.max(...totals) > firsts.length) break
    running.delete(votes.lastIndexOf(Math.min(...totals)))
  }
  return rounds
}
