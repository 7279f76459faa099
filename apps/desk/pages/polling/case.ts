/** Finds out why a voter's code does not work. */
import type { VoterStanding } from '../../../../client/index.ts'

/** The state of a voter whose code does not work. */
export type VoterCase = 'not-on-roll' | 'on-paper' | 'ticked' | 'voted' | 'not-voted'

/**
 * Returns the state of a voter. `isTicked` says whether this desk has ticked the voter off for voting on
 * paper.
 */
export function caseOf(
  { isOnRoll, isStruckOff, tracker }: Pick<VoterStanding, 'isOnRoll' | 'isStruckOff' | 'tracker'>,
  isTicked: boolean,
): VoterCase {
  if (!isOnRoll) return 'not-on-roll'
  if (isStruckOff) return 'on-paper'
  if (isTicked) return 'ticked'
  return tracker === undefined ? 'not-voted' : 'voted'
}
