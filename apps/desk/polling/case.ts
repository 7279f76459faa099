/** Decides how a voter stands whose code does not work. */
import type { VoterStanding } from '../../../client/index.ts'

/** How a voter stands whose code does not work. */
export type VoterCase = 'not-on-roll' | 'on-paper' | 'ticked' | 'voted' | 'not-voted'

/**
 * Decides what the clerk says. `isTicked`: whether the polling station has ticked the voter off, so that a
 * strike will follow.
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
