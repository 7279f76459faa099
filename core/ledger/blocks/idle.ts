/**
 * Decides how long the network may rest after a block, and how slow its heartbeat may be while it is awake
 * (docs/specification/blocks.md, "Rests"). The answers depend only on the state, so all validators can tell
 * a rest from a standstill. An earlier block is always valid.
 *
 * Remaining risks (docs/security/risks.md):
 * - An election records standstills of about 20 seconds or more, but no outage of the pages. During a rest,
 *   ten minutes can go unrecorded. Each faulty validator can hide ten more minutes.
 * - Even one validator can cause a standstill that delays the count.
 * - Any officer can keep the network from resting.
 */
import { openRequests } from '../changes/allowed.ts'
import { createCountWaitFinder } from '../count/closed.ts'
import { maxOfficeLeadBlocks } from '../governance/measure-rules.ts'
import { applies, maxAwakeGapMs, NEWEST_VERSION, type RestTimes } from '../protocol-version.ts'
import { companionOf } from '../record/companion.ts'
import { statusOf } from '../record/status.ts'
import { genesisAt } from '../state/amendments.ts'
import {
  createRecordFinder,
  type ElectionEntry,
  type ElectionState,
  requireLiveElection,
} from '../state/election-state.ts'
import { nextTurnOf } from '../state/lifecycle.ts'
import type { State } from '../state/state.ts'
import {
  createElectionFinder,
  governance,
  listActiveElections,
  nextBlockRulesOf,
  nextGenesisOf,
  nextHeightOf,
  nextVersionContextOf,
  sumLiveElectionAgendas,
} from '../state/state.ts'
import type { ElectionRecord } from '../types.ts'

/** Returns the times of rests, or undefined if the next block's protocol version has no rests. */
export function restTimesOf(state: State): RestTimes | undefined {
  return nextBlockRulesOf(state)?.rest
}

/** Returns the time at which the next block is due, or undefined if it is due after a heartbeat. */
export function restsUntil(state: State): number | undefined {
  const times = restTimesOf(state)
  if (times === undefined || isGoverning(state) || hasOutdatedWait(state)) return undefined

  const { head } = state
  const agenda = sumLiveElectionAgendas(state)
  if (head.time < computeBallotsExpectedUntil(agenda.openedAt, agenda.ballotMinute, times)) return undefined

  // Wake a whole rest early, so that the chain shows every standstill shortly before a deadline.
  let until = Math.min(head.time + times.restMs, agenda.turnAt - times.restMs)
  for (const election of listActiveElections(state).map(requireLiveElection)) {
    if (keepsNetworkAwake(election, head.time) || expectsBallots(election, head.time, times)) return undefined
    until = Math.min(until, computeNextElectionDeadline(election) - times.restMs)
  }
  return until > head.time + nextGenesisOf(state).parameters.heartbeatMs ? until : undefined
}

/**
 * Returns the milliseconds after which an empty block is due if the network does not rest. A slow heartbeat
 * is so much shorter than a standstill that it hides none.
 */
export function computeHeartbeatMs(state: State): number {
  const { head } = state
  const { parameters } = nextGenesisOf(state)
  const times = restTimesOf(state)
  if (times === undefined || !applies('slowHeartbeat', nextVersionContextOf(state)))
    return parameters.heartbeatMs

  const soon = head.time + times.quietMs
  const isUrgent = (election: ElectionEntry): boolean =>
    computeNextElectionDeadline(election) <= soon || keepsNetworkAwake(election, head.time)
  const isAnyUrgent =
    sumLiveElectionAgendas(state).turnAt <= soon || listActiveElections(state).some(isUrgent)
  const needsUsualHeartbeat = isGoverning(state) || isAnyUrgent || hasOutdatedWait(state)
  return needsUsualHeartbeat ? parameters.heartbeatMs : maxAwakeGapMs(parameters, NEWEST_VERSION)
}

/**
 * Whether a motion or a decision waits for its height. A rest would stretch its notice, which counts blocks.
 * From protocol version 6 on, a distant motion counts only once a second validator has approved it.
 */
export function isGoverning(state: State): boolean {
  const { motions, upgrade } = governance(state)
  const hasPendingAmendment = state.inside.amendments.some(({ measure }) => measure.from > state.head.height)
  const nextHeight = nextHeightOf(state)
  const hasWaitingMotion = motions.some(
    ({ measure, approvals }) =>
      approvals.length > 1 ||
      !applies('overtaking', nextVersionContextOf(state)) ||
      measure.from <= nextHeight + maxOfficeLeadBlocks(genesisAt(state, nextHeight)),
  )
  return hasWaitingMotion || upgrade !== undefined || hasPendingAmendment
}

/** Whether the last block has changed why a count waits, so that the next block must note that or count. */
export function hasOutdatedWait(state: State): boolean {
  const waitOf = createCountWaitFinder(createRecordFinder(createElectionFinder(state)), {
    time: state.head.time,
    stalledMs: 0,
  })
  return listActiveElections(state).some(
    ({ record }) => statusOf(record) === 'closed' && waitOf(record).awaits !== record.ending?.awaits,
  )
}

function keepsNetworkAwake({ record }: ElectionEntry, time: number): boolean {
  const { phase, mixing } = record
  if (phase === 'sorting') return true
  if (phase === 'decrypting') return mixing !== undefined
  // A standstill voids the signatures under a request to close, so a rest must not hide one.
  return openRequests(record, time).some(({ request }) => request.change.kind === 'close')
}

function expectsBallots({ record, recent }: ElectionState, time: number, times: RestTimes): boolean {
  const { phase, draft } = record
  // A meeting dates its motions by the newest block, and its hall screen warns if that block is old.
  if (phase !== 'decrypting' && companionOf(record).series?.kind === 'meeting') return true
  return phase === 'open' && time < computeBallotsExpectedUntil(draft.opensAt, recent.minute, times)
}

function computeBallotsExpectedUntil(openedAt: number, ballotMinute: number, { quietMs }: RestTimes): number {
  // The state knows only the minute of the last ballot, so the minute after it must pass, too.
  return Math.max(openedAt + quietMs, ballotMinute * 60_000 + 2 * quietMs)
}

/** Returns the time at which a count stops waiting because of a standstill, if it does wait for that. */
function computeStandstillWaitEnd({ ending, course }: ElectionRecord): number {
  return ending?.awaits === 'standstill'
    ? Math.max(ending.calmAt ?? 0, course?.reopenUntil ?? 0)
    : Number.POSITIVE_INFINITY
}

function computeNextElectionDeadline({ record, ceremony }: ElectionEntry): number {
  const isInCeremony = record.phase === 'draft' && ceremony.step !== 'done'
  return isInCeremony
    ? Math.min(ceremony.deadline, record.draft.opensAt)
    : Math.min(nextTurnOf(record), computeStandstillWaitEnd(record))
}
