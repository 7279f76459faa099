/**
 * Judges whether the network works or has stopped.
 *
 * A certified block proves that the network worked at the block's time. Nothing proves that no newer block
 * exists, and a rest leaves no signed trace. So the page compares the newest block with the time at which the
 * next one is due. That time follows from certified data, never from a node's report about itself.
 *
 * Remaining risks:
 * - A failure during a rest shows only when the rest must end.
 * - If all servers that answer are behind, or the device's clock is fast, a network can look stopped.
 */
import type { CertifiedGovernance } from '../../../../client/types.ts'
import { minOf } from '../../../../core/base/collections.ts'
import { MIN_STANDSTILL_MS } from '../../../../core/ledger/limits.ts'
import type { ElectionSummary } from '../../../../core/ledger/proofs/outline.ts'
import { longestRestMs, maxAwakeGapMs } from '../../../../core/ledger/protocol-version.ts'
import { closingOf } from '../../../../core/ledger/record/course.ts'
import { isBeforeCount, isUpcoming, statusOf } from '../../../../core/ledger/record/status.ts'
import type { Genesis } from '../../../../core/ledger/types.ts'

/**
 * - `quiet`: a block is overdue, but a rest is allowed. No signature tells a rest from a failure.
 * - `late`: a block is overdue, but the page has not yet watched for long enough to rule out a fast clock.
 * - `unconfirmed`: a block is overdue, but only one server says so.
 * - `mistimed`: the blocks' times contradict the device's clock.
 */
export type NetworkCondition = 'working' | 'quiet' | 'late' | 'stopped' | 'unconfirmed' | 'mistimed'

/** The newest block's time, and the rules under which the next block is made. */
export interface Pace {
  readonly time: number
  readonly version: number | undefined
  readonly parameters: Genesis['parameters']
}

/** The certified facts that can rule out a rest. */
export interface Workload extends Pick<CertifiedGovernance, 'height' | 'governance' | 'amendments'> {
  readonly elections: readonly ElectionSummary[]
  readonly hasMeeting: boolean
  /** Whether one of the latest blocks has transactions. Validators stay awake for a minute after those. */
  readonly hasTransactions: boolean
}

/** What the page has seen of the newest block. */
export interface Sighting extends Pace {
  /** The device's time at which the page asked for the newest block. */
  readonly now: number
  /** The device's time at which the page had that block. */
  readonly receivedAt: number
  /** The latest time at which a rest after this block ends. Undefined if the network may not rest. */
  readonly restEnd: number | undefined
  /** How long the page has seen no newer block. */
  readonly watchedMs: number
  /** Whether the block was already overdue when it appeared under the page's eyes. */
  readonly hasArrivedOld: boolean
  /** Whether a second server has no newer block either, or the network has only one validator. */
  readonly isConfirmed: boolean
}

/** Whether a network that is awake would have made another block by `now`. */
export function isOverdue({ time, version, parameters }: Pace, now: number): boolean {
  return now - time > maxAwakeGapMs(parameters, version) + MIN_STANDSTILL_MS
}

/**
 * Returns the latest time at which a rest after the newest block ends, or undefined if a rest is ruled out.
 * It follows `restsUntil` as far as a light client can see the state, so the true rest may be shorter.
 */
export function latestRestEnd({ time, version }: Pace, workload: Workload): number | undefined {
  const { height, governance, amendments, elections } = workload
  const isGoverning =
    governance.upgrade !== undefined ||
    governance.motions.some(({ approvals }) => approvals.length > 1) ||
    amendments.some(({ measure }) => measure.from > height)
  const isSorting = elections.some((election) => statusOf(election) === 'sorting')
  if (isGoverning || isSorting || workload.hasMeeting || workload.hasTransactions) return undefined

  const restMs = longestRestMs(version)
  const turns = elections
    .filter(isBeforeCount)
    .map((election) =>
      isUpcoming(election) && !election.course?.awaitsOpening ? election.opensAt : closingOf(election),
    )
    .filter((turn) => turn > time)
  const end = minOf(turns, (turn) => turn - restMs, time + restMs)
  return end > time ? end : undefined
}

/** Returns the network's condition. */
export function judgeCondition(sighting: Sighting): NetworkCondition {
  const { time, now, restEnd, version, parameters } = sighting
  if (time - sighting.receivedAt > MIN_STANDSTILL_MS || sighting.hasArrivedOld) return 'mistimed'
  if (!isOverdue(sighting, now)) return 'working'
  if (restEnd !== undefined && now <= restEnd + MIN_STANDSTILL_MS) return 'quiet'
  if (sighting.watchedMs < maxAwakeGapMs(parameters, version) + parameters.roundTimeoutMs) return 'late'
  return sighting.isConfirmed ? 'stopped' : 'unconfirmed'
}
