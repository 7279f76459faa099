/**
 * Decides when the count of an election of protocol version 5 begins. At its closing an election is *closed*:
 * it takes no ballots, but registrars can still strike off voters, cancel it or reopen it.
 *
 *   C1  A closed election has a deadline. Time in which the network stalls does not count towards it, and it
 *       runs only once no other member of the election's poll or series can get ballots.
 *   C2  The election is *due* at its deadline, or if it has no reason to wait (`findCountDelay`). So one
 *       registrar can delay a count, but not block it. A draft that says nothing is due at its closing.
 *   C3  The counts of a poll or series begin in one block, when all members are due.
 *   C4  A copy that still votes is no member of C3. It holds the others until their release or deadline.
 *   C5  With `hasNoDeadline`, only the release makes an election due. Its deadline only ends C4.
 */
import { exchangeIn } from '../../election/exchange/exchange.ts'
import { MAX_COPY_WAIT_MS } from '../limits.ts'
import { applies } from '../protocol-version.ts'
import {
  closingOf,
  countFullySignedStrikes,
  maxCountWaitMs,
  provisionsOf,
  supportersOf,
} from '../record/course.ts'
import {
  type FindRecord,
  isCorrectedElectionCopy,
  listElectionsCountedWith,
  listOriginals,
} from '../record/group.ts'
import { canSealFewBallots, findBallotShortage } from '../record/preconditions.ts'
import { isMeetingMotion } from '../record/series.ts'
import { isBeforeCount } from '../record/status.ts'
import { waitingRequestsOf } from '../requests/waiting.ts'
import type { ElectionState } from '../state/election-state.ts'
import { closeAndHold } from '../state/lifecycle.ts'
import { withElectionEndingFields } from '../state/update.ts'
import { undecidedStrikes } from '../tickets/tickets.ts'
import type { CountAwaits, ElectionRecord, Standstill } from '../types.ts'

/** A block's time, and the time that the network has lost since the previous block. */
export interface ElapsedTime {
  readonly time: number
  readonly stalledMs: number
  readonly standstill?: Standstill
}

/** How a closed election stands in a block. */
export interface CountWait {
  readonly deadline: number
  readonly calmAt: number | undefined
  /** Undefined if the count begins. */
  readonly awaits: CountAwaits | undefined
}

/**
 * The facts about a poll or series on which the wait of each member depends. Times are 0 if there is none.
 */
interface GroupTimes {
  /** The last closing that is still ahead: of a member that is no copy, and of a copy. */
  readonly votesUntil: number
  readonly copyVotesUntil: number
  /** The last cancellation of a member that has no copy yet. */
  readonly cancelledAt: number
}

interface GroupWait {
  readonly groupTimes: GroupTimes
  readonly areAllDue: boolean
}

/**
 * Returns a function that says how an election past its closing stands in a block. `find` gives the records
 * before that block. Each poll or series is looked up once, however many members ask.
 */
export function createCountWaitFinder(
  find: FindRecord,
  at: ElapsedTime,
): (record: ElectionRecord) => CountWait {
  const cache = new Map<string, GroupWait>()
  const findGroupWait = (record: ElectionRecord): GroupWait => {
    const cached = cache.get(record.draft.uuid)
    if (cached !== undefined) return cached

    const members = listElectionsCountedWith(record, find)
    const groupTimes = computeGroupVotingEnds(members, at.time)
    const closed = members.filter((member) => isBeforeCount(member) && !canGetBallots(member, at.time))
    const areAllDue = closed.every(
      (member) => computeElectionCountWait(member, groupTimes, find, at).awaits === undefined,
    )
    const groupWait = { groupTimes, areAllDue }
    for (const { draft } of [record, ...members]) cache.set(draft.uuid, groupWait)
    return groupWait
  }

  return (record) => {
    const { groupTimes, areAllDue } = findGroupWait(record)
    const wait = computeElectionCountWait(record, groupTimes, find, at)
    return wait.awaits === undefined && !areAllDue ? { ...wait, awaits: 'others' } : wait
  }
}

/** An older election can get ballots until its own rules begin its count. */
function canGetBallots(record: ElectionRecord, time: number): boolean {
  return isBeforeCount(record) && (time < closingOf(record) || !applies('endings', record))
}

function computeGroupVotingEnds(members: readonly ElectionRecord[], time: number): GroupTimes {
  const voting = members.filter((member) => canGetBallots(member, time))
  return {
    votesUntil: Math.max(0, ...voting.filter((member) => !isCorrectedElectionCopy(member)).map(closingOf)),
    copyVotesUntil: Math.max(0, ...voting.filter(isCorrectedElectionCopy).map(closingOf)),
    cancelledAt: Math.max(0, ...members.map(({ course }) => course?.cancelledAt ?? 0)),
  }
}

function computeElectionCountWait(
  record: ElectionRecord,
  groupTimes: GroupTimes,
  find: FindRecord,
  at: ElapsedTime,
): CountWait {
  const { time, stalledMs, standstill } = at
  const releaseMs = maxCountWaitMs(record)
  const before = record.course?.heldUntil
  const copyUntil = Math.min(groupTimes.copyVotesUntil, closingOf(record) + MAX_COPY_WAIT_MS)
  const ownDeadline = before === undefined ? time + releaseMs : before + stalledMs
  const deadline = Math.max(ownDeadline, Math.max(groupTimes.votesUntil, copyUntil) + releaseMs) // [C1]

  // A standstill while others still vote has not kept the registrars from acting before the count.
  const wasInterrupted = standstill !== undefined && groupTimes.votesUntil + groupTimes.copyVotesUntil === 0
  const calmAt = wasInterrupted
    ? time + (provisionsOf(record).closing?.reopenMs || releaseMs)
    : record.ending?.calmAt

  if (groupTimes.votesUntil > 0) return { deadline, calmAt, awaits: 'voting' }
  if (record.reconciliation?.hasNoDeadline && !isCountReleased(record)) {
    const isCopyAwaited = groupTimes.copyVotesUntil > 0 && time < deadline
    return { deadline, calmAt, awaits: isCopyAwaited ? 'voting' : 'release' } // [C5]
  }

  const isDue = time >= deadline || exchangeIn(record.draft.questions) !== undefined
  return {
    deadline,
    calmAt,
    awaits: isDue ? undefined : findCountDelay(record, groupTimes, find, time, calmAt),
  }
}

function findCountDelay(
  record: ElectionRecord,
  groupTimes: GroupTimes,
  find: FindRecord,
  time: number,
  calmAt = 0,
): CountAwaits | undefined {
  if (groupTimes.copyVotesUntil > 0 && !isCountReleased(record)) return 'voting' // [C4]
  if (findBallotShortage(record) && !(isCountReleased(record) && canSealFewBallots(record))) return 'ballots'
  if (isCountReleased(record)) return undefined

  if (provisionsOf(record).release) return 'release'
  if (countUnfinishedVoterStrikes(record, find) > 0) return 'strikes'
  const requests = waitingRequestsOf(record, time).filter(({ act }) => act.kind !== 'release')
  if (requests.some((request) => supportersOf(request).length > 0)) return 'request'

  if (time < Math.max(calmAt, record.course?.reopenUntil ?? 0)) return 'standstill'
  return groupTimes.cancelledAt > Math.max(0, closingOf(record) - maxCountWaitMs(record)) ? 'copy' : undefined
}

/** Whether the registrars have released the count. Closing a motion by hand does, unless it needs totals. */
function isCountReleased(record: ElectionRecord): boolean {
  const isClosedByHand = record.changes?.made.at(-1)?.request.change.kind === 'close'
  return (
    record.ending?.release !== undefined ||
    (isClosedByHand && isMeetingMotion(record) && !provisionsOf(record).reconcile)
  )
}

/**
 * Counts the strikes that lack signatures, even if these have lapsed, and those that a copy lacks of any of
 * its originals. The ledger cannot carry them over, because a voter has an unrelated credential in each
 * election.
 */
export function countUnfinishedVoterStrikes(record: ElectionRecord, find: FindRecord): number {
  const originals = provisionsOf(record).paper === false ? [] : listOriginals(record, find)
  return Math.max(
    undecidedStrikes(record),
    ...originals.map(
      (original) =>
        undecidedStrikes(original) + countFullySignedStrikes(original) - countFullySignedStrikes(record),
    ),
  )
}

/** Closes an election, or notes how its wait has changed. Returns the same object if nothing changes. */
export function closeElectionUntilCount(
  election: ElectionState,
  { deadline, calmAt, awaits }: CountWait,
): ElectionState {
  const closed = closeAndHold(election, deadline)
  const { ending } = closed.record
  return ending?.awaits === awaits && ending?.calmAt === calmAt
    ? closed
    : withElectionEndingFields(closed, { awaits, calmAt })
}

/** Notes the strikes that a deadline has cut off, because their voters may count twice. */
export function recordUnfinishedVoterStrikes(election: ElectionState, find: FindRecord): ElectionState {
  const missing = isCountReleased(election.record) ? 0 : countUnfinishedVoterStrikes(election.record, find)
  return missing === 0 ? election : withElectionEndingFields(election, { unfinishedStrikes: missing })
}
