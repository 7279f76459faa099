/**
 * Limits how often a trustee announces work for review (review.ts), because all nodes store every piece.
 *
 * The ledger cannot tell a restart from cheating, so it never excludes a trustee. It imposes a pause that
 * doubles with each attempt. A block ends the pause in the record, so a trustee needs no clock to obey it.
 */

import { FREE_ATTEMPTS } from '../limits.ts'
import type { ElectionState } from '../state/election-state.ts'
import type { BlockMoment, ElectionRecord, Review } from '../types.ts'
import { computeShuffleTurnMs, requireCountReview, withMixingFields, withReviewFields } from './turns.ts'

/** Whether a trustee has announced work so often that it has to wait. */
export function isPaused({ review }: Pick<ElectionRecord, 'review'>, owner: number): boolean {
  return review?.attempts.some((attempt) => attempt.owner === owner && attempt.pausedUntil !== 0) === true
}

/** Returns the attempts after one more announcement of this trustee. */
export function countAnnouncementWithBackoff(
  election: ElectionState,
  owner: number,
  moment: BlockMoment,
): Review['attempts'] {
  const { attempts } = requireCountReview(election.record)
  const times = (attempts.find((attempt) => attempt.owner === owner)?.times ?? 0) + 1
  const pausedUntil =
    times < FREE_ATTEMPTS
      ? 0
      : moment.time + computeShuffleTurnMs(election, moment) * 2 ** (times - FREE_ATTEMPTS)
  return [...attempts.filter((attempt) => attempt.owner !== owner), { owner, times, pausedUntil }]
}

/** Ends the pauses that have run out. Returns the same object if nothing changes. */
export function endExpiredTrusteePauses(election: ElectionState, moment: BlockMoment): ElectionState {
  const { review, mixing } = election.record
  if (review === undefined || mixing === undefined) return election

  const ended = review.attempts.filter(({ pausedUntil }) => pausedUntil !== 0 && pausedUntil <= moment.time)
  if (ended.length === 0) return election

  const attempts = review.attempts.map((attempt) =>
    ended.includes(attempt) ? { ...attempt, pausedUntil: 0 } : attempt,
  )
  // The turn begins again, because the rest of it could be too short for the pieces after every pause.
  const hasTurn = ended.some(({ owner }) => owner === mixing.turn)
  const deadline = hasTurn ? moment.time + computeShuffleTurnMs(election, moment) : mixing.deadline
  return withMixingFields(withReviewFields(election, { attempts }), { deadline })
}
