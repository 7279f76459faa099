/** Says what each counting method needs from a ballot. */
import type { Method, Mistakes } from '../../../core/election/counting/index.ts'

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
