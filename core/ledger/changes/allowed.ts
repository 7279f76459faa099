/**
 * Decides from an election's record whether a change is possible. Clients use the same rules to explain a
 * refusal before a registrar signs. `spares.ts` has the rules that need the roll.
 */
import { equalBytes, remembered, unreachable } from '../../base/index.ts'
import { isLists } from '../../election/index.ts'
import { exchangeIn } from '../../election/internal.ts'
import type { ClosingRange } from '../../election/rules/index.ts'
import * as limits from '../limits.ts'
import { applies } from '../protocol-version.ts'
import { companionOf } from '../record/companion.ts'
import * as course from '../record/course.ts'
import { isRoster } from '../record/series.ts'
import type { ElectionRecord, PendingChange, PlanChange, VoterChange, Withdrawal } from '../types.ts'

const exchangeOf = remembered(exchangeIn)

/** Describes why a change cannot be made at `time`; undefined if the record allows it. */
export function faultOfChange(record: ElectionRecord, change: PlanChange, time: number): string | undefined {
  const { phase, draft } = record
  if (!applies('changes', record)) return 'the election was drafted before protocol version 4'
  if (exchangeOf(draft.questions) !== undefined) return 'an exchange cannot change; change its election'
  if (phase === 'abandoned') return 'the election is cancelled or abandoned'
  if (phase === 'decrypting' || phase === 'tallied') return 'the count has begun'
  if (change.kind === 'cancel') return undefined
  if (phase === 'sorting') return 'the election has closed'
  const isHeld = record.course?.heldUntil !== undefined
  if (isHeld && change.kind !== 'move' && change.kind !== 'close')
    return 'the voting has ended; reopen it first'
  // The last place in the list is kept for a cancellation.
  if (course.madeChanges(record).length >= limits.MAX_MADE_CHANGES - 1) return 'the list of changes is full'
  switch (change.kind) {
    case 'open':
      return faultOfOpening(record, time)
    case 'close':
      return faultOfClosing(record, time)
    case 'move':
      return faultOfMove(record, change, time)
    case 'withdraw':
      return faultOfWithdrawal(record, change)
    case 'replace':
    case 'proxy':
    case 'add':
    case 'remove':
      return faultOfVoterChange(record, change)
    default:
      return unreachable(change)
  }
}

/** Returns the requests that have a signature, have not expired, and ask for a change that is possible. */
export function openRequests(record: ElectionRecord, time: number): readonly PendingChange[] {
  return (record.changes?.pending ?? []).filter((pending) => {
    const { change, expiresAt } = pending.request
    const isSupported = course.supportersOf(pending).length > 0
    return isSupported && time < expiresAt && faultOfChange(record, change, time) === undefined
  })
}

export function isVoterChange(change: PlanChange): change is VoterChange {
  return 'credential' in change || 'spare' in change
}

function countOf(record: ElectionRecord, kind: PlanChange['kind']): number {
  return course.madeChanges(record).filter(({ request }) => request.change.kind === kind).length
}

function faultOfOpening(record: ElectionRecord, time: number): string | undefined {
  if (record.course?.awaitsOpening !== true) return 'the election does not wait to be opened by hand'
  if (isRoster(record)) return 'this election only holds the roll of a meeting; open a motion'
  if (record.phase !== 'frozen') return 'the election lacks its key or its roll'
  return time < course.closingOf(record) ? undefined : 'the closing has passed'
}

const FIXED_CLOSING = 'the draft does not allow another closing'

function faultOfClosing(record: ElectionRecord, time: number): string | undefined {
  const { closing } = course.provisionsOf(record)
  if (closing === undefined) return FIXED_CLOSING
  if (record.phase !== 'open') return 'the election has not opened'
  const { heldUntil, reopenUntil = 0 } = record.course ?? {}
  if (heldUntil !== undefined && time < reopenUntil) return undefined
  const to = time + limits.CLOSING_NOTICE_MS
  return to < course.closingOf(record) ? faultOfNewClosing(record, closing, to) : 'the voting has ended'
}

function faultOfMove(
  record: ElectionRecord,
  { from, to }: Extract<PlanChange, { kind: 'move' }>,
  time: number,
): string | undefined {
  const { closing } = course.provisionsOf(record)
  if (closing === undefined) return FIXED_CLOSING
  if (from !== course.closingOf(record)) return 'the closing has moved since this request'
  if (to === from) return 'the election closes at that time already'
  if (to < time + limits.CLOSING_NOTICE_MS) return 'the new closing has passed'
  if (countOf(record, 'move') >= limits.MAX_MOVES) return `the closing has moved ${limits.MAX_MOVES} times`
  return faultOfNewClosing(record, closing, to)
}

function faultOfNewClosing(record: ElectionRecord, range: ClosingRange, to: number): string | undefined {
  if (to < range.earliest) return 'that is before the earliest closing that the draft states'
  if (to > range.latest) return 'that is after the latest closing that the draft states'
  const isEarly = to < record.draft.closesAt && to < course.closingOf(record)
  return isEarly && record.voted < range.leastVoters
    ? `an early closing needs ${range.leastVoters} ballots to keep them secret, and the election has ${record.voted}`
    : undefined
}

function faultOfWithdrawal(
  record: ElectionRecord,
  { question, answer, candidate }: Withdrawal,
): string | undefined {
  const { provisions, rules } = companionOf(record)
  if (provisions?.withdrawals !== true) return 'the draft does not allow candidates to withdraw'
  const asked = record.draft.questions[question]
  if (asked === undefined || answer >= asked.answers.length) return 'the election has no such answer'
  const candidates = isLists(asked) ? asked.answers[answer]!.length - 1 : 0
  if (candidate !== undefined && candidate >= candidates) return 'the election has no such candidate'
  if (rules?.questions[question]?.kind === 'motion') return 'an answer to a motion cannot withdraw'
  const all = course.withdrawalsOf(record)
  const earlier = all.filter((one) => one.question === question)
  if (earlier.some((one) => one.answer === answer && (one.candidate ?? candidate) === candidate))
    return 'this candidate has withdrawn already'
  const left = asked.answers.length - earlier.filter((one) => one.candidate === undefined).length
  if (candidate === undefined && left === 1) return 'no other answer is left; cancel the election instead'
  return all.length < limits.MAX_WITHDRAWALS ? undefined : `${all.length} candidates have withdrawn already`
}

function faultOfVoterChange(record: ElectionRecord, change: VoterChange): string | undefined {
  const { spares } = course.provisionsOf(record)
  if (spares === undefined) return 'the draft allows no spare codes, so its voters cannot change'
  if (record.roll === undefined) return 'no roll is accepted yet; change the list of voters instead'
  if ('credential' in change && course.revocationOf(record, change.credential) !== undefined)
    return 'this code is revoked already'
  if ('spare' in change && course.issueOf(record, change.spare) !== undefined)
    return 'this spare code is given out already'
  if (change.kind === 'add' && isAdded(record, change.person)) return 'this person was added already'
  if (change.kind !== 'remove') return undefined
  if (course.eligibleOf(record)?.voters === 1) return 'this is the last voter; cancel the election instead'
  return countOf(record, 'remove') < spares ? undefined : `the draft allows no more than ${spares} removals`
}

function isAdded(record: ElectionRecord, person: Uint8Array): boolean {
  return course
    .madeChanges(record)
    .some(({ request: { change } }) => change.kind === 'add' && equalBytes(change.person, person))
}
