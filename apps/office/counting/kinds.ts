/** Says what each counting method needs from a ballot. */
import type { Ballot, Method, Mistakes } from '../../../core/election/counting/index.ts'

/** The meaning of the numbers on a ballot. */
export type Kind = 'places' | 'grades' | 'points' | 'marks'

export const KINDS: Readonly<Record<Method, Kind>> = {
  'instant-runoff': 'places',
  stv: 'places',
  'scottish-stv': 'places',
  schulze: 'places',
  borda: 'places',
  'majority-judgment': 'grades',
  'majority-judgment-belenios': 'grades',
  score: 'points',
  approval: 'marks',
}

/** Returns the rule for mistakes that a count uses; undefined if the method does not count in rounds. */
export function mistakesOf(method: Method, chosen?: Mistakes): Mistakes | undefined {
  if (method === 'scottish-stv') return chosen ?? 'count-until'
  return method === 'stv' || method === 'instant-runoff' ? (chosen ?? 'invalid') : undefined
}

/** Whether a ballot has the places 1, 2, 3 and so on, each once. It may stop early, or be blank. */
export function isStrictRanking(ballot: Ballot): boolean {
  const places = ballot.filter((place) => place > 0)
  return places.every((place) => place <= places.length) && new Set(places).size === places.length
}
