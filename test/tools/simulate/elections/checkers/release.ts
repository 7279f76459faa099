/**
 * From protocol version 5 on, a count with a reason to wait begins only after a release or its deadline. A
 * release holds only for the figures that its signers saw, and the deadline counts only while the network
 * runs. No count has fewer ballots than the draft's minimum, and the record admits strikes that a deadline
 * cut off. With `reconcile`, the release follows the paper totals, and no deadline replaces it.
 */
import type { CreateElectionChecker } from '../types.ts'
import type { Minutes } from './minutes.ts'
import { byMinutes, type MinutedProceedings } from './proceedings.ts'

/** The number of docs/specification/life.md, written down again. */
const DEFAULT_RELEASE_MS = 86_400_000

export const release: CreateElectionChecker = byMinutes((minutes, proceedings) => {
  const { releaseMs = DEFAULT_RELEASE_MS, closing } = minutes.provisions
  let wait: { deadline: number; calmAt: number } | undefined
  /** How the election stood at the beginning of the block, which is when a count begins. */
  let start = { obstacle: undefined as string | undefined, isBelowMinimum: false, cutOff: 0 }
  let isJudged = false
  return {
    begin: () => {
      const { time, stalledMs, isReleased, isBelowMinimum } = minutes
      start = { ...start, obstacle: 'its voting has not ended' }
      if (isJudged || time < minutes.closing) return
      const members = proceedings.membersWith(minutes)
      const voting = members.filter((one) => one.isLive && time < one.closing)
      const own = wait === undefined ? time + releaseMs : wait.deadline + stalledMs
      const isShaken = minutes.hasStoodStill && voting.length === 0
      wait = {
        deadline: Math.max(own, ...voting.map((one) => one.closing + releaseMs)),
        calmAt: isShaken ? time + (closing?.reopenMs || releaseMs) : (wait?.calmAt ?? 0),
      }
      const isFree = isReleased || (time >= wait.deadline && !minutes.provisions.reconcile)
      const obstacle = isFree ? undefined : reasonToWait(minutes, proceedings, wait.calmAt, releaseMs)
      start = { obstacle, isBelowMinimum, cutOff: isReleased ? 0 : missingStrikes(minutes, proceedings) }
    },
    made: ({ act, isOutdated }) => {
      if (act.kind === 'move') wait = undefined
      if (act.kind !== 'release') return undefined
      if (minutes.time < minutes.closing) return 'it is released before its closing'
      if (minutes.provisions.reconcile && !minutes.totals) return 'it is released without its paper totals'
      return isOutdated ? 'it is released with a signature under other figures' : undefined
    },
    record: ({ ending, voted }) => {
      if (ending?.release !== undefined && !minutes.isReleased)
        return 'the record has a release that does not hold'
      if (isJudged || (ending?.count ?? ending?.failedIn) === undefined) return undefined
      isJudged = true
      if (start.obstacle !== undefined) return `the count has begun, although ${start.obstacle}`
      if (start.isBelowMinimum && ending?.failedIn === undefined && !(minutes.canSeal && voted === 0))
        return 'it counts fewer ballots than its minimum'
      return (ending?.unfinishedStrikes ?? 0) < start.cutOff
        ? `the record does not say that the deadline has cut off ${start.cutOff} strikes`
        : undefined
    },
  }
}, 'hasEndings')

/** Counts the strikes that are half signed, or that a copy lacks of its original. */
function missingStrikes(minutes: Minutes, proceedings: MinutedProceedings): number {
  const original = proceedings.of(minutes.contest.original?.draft.uuid)
  return Math.max(minutes.halfStruck.length, (original?.onPaper.length ?? 0) - minutes.onPaper.length)
}

/** Of the requests, it knows only cancellations, because these are possible in every closed election. */
function reasonToWait(
  minutes: Minutes,
  proceedings: MinutedProceedings,
  calmAt: number,
  releaseMs: number,
): string | undefined {
  const { time, closing } = minutes
  const members = proceedings.membersWith(minutes)
  if (minutes.provisions.release) return 'the draft asks for a release'
  if (minutes.isBelowMinimum) return 'a reopening could bring enough ballots'
  if (missingStrikes(minutes, proceedings) > 0) return 'strikes are missing'
  if (minutes.isAskedFor('cancel')) return 'a registrar asks for its cancellation'
  if (time < Math.max(calmAt, minutes.reopenUntil)) return 'the network has just stood still'
  if (members.some((one) => one.isLive && time < one.closing)) return 'another member can still get ballots'
  return members.some(({ cancelledAt }) => cancelledAt > closing - releaseMs)
    ? 'a cancelled member may get a copy'
    : undefined
}
