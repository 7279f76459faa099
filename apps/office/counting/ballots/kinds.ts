/** Says what each counting method needs from a ballot. */

import type { CountingMethod } from '../../../../core/election/counting/count.ts'
import type { NumbersBallot } from '../../../../core/election/counting/types.ts'
import { hasRepeats } from '../../base/lists.ts'

/** The meaning of the numbers on a ballot. */
export type BallotKind = 'places' | 'grades' | 'points' | 'marks'

export const KINDS: Readonly<Record<CountingMethod, BallotKind>> = {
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

/** Whether a ballot has the places 1, 2, 3 and so on, each once. It may stop early, or be blank. */
export function isStrictRanking(ballot: NumbersBallot): boolean {
  const places = ballot.filter((place) => place > 0)
  return places.every((place) => place <= places.length) && !hasRepeats(places)
}
