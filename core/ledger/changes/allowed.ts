/**
 * Decides from an election's record whether a change is possible. Clients use the same rules to explain a
 * refusal before a registrar signs. `spares.ts` has the rules that need the roll.
 */

import { unreachable } from '../../base/assert.ts'
import { equalBytes } from '../../base/bytes.ts'
import { memoize } from '../../base/memoize.ts'
import { exchangeIn } from '../../election/exchange/exchange.ts'
import { isLists } from '../../election/question-types.ts'
import { abstentionsOf } from '../../election/rules/base.ts'
import { shownAnswers } from '../../election/rules/budget-question.ts'
import type { ClosingRange } from '../../election/rules/provisions.ts'
import * as limits from '../limits.ts'
import { canResultBeVoided } from '../paper/uncertain.ts'
import { applies } from '../protocol-version.ts'
import { isPlanChange } from '../record/changes-ssz.ts'
import { companionOf } from '../record/companion.ts'
import * as course from '../record/course.ts'
import { isRoster } from '../record/series.ts'
import { type ElectionStatus, statusOf } from '../record/status.ts'
import type { Act, ElectionRecord, PendingChange, PlanChange, VoterChange, Withdrawal } from '../types.ts'
import { type ActFault, actFault } from './fault.ts'

const cachedExchangeIn = memoize(exchangeIn)

const BEFORE_COUNT: readonly ElectionStatus[] = ['draft', 'frozen', 'open', 'closed']
const COUNTING: readonly ElectionStatus[] = ['sorting', 'decrypting']

/**
 * The statuses in which an election of protocol version 5 takes each act. docs/specification/requests.md has
 * the same table.
 */
const ACT_STATUSES: Readonly<Record<Act['kind'], readonly ElectionStatus[]>> = {
  roll: ['draft'],
  open: ['frozen'],
  close: ['open'],
  move: BEFORE_COUNT,
  withdraw: BEFORE_COUNT,
  replace: BEFORE_COUNT,
  proxy: BEFORE_COUNT,
  add: BEFORE_COUNT,
  remove: BEFORE_COUNT,
  strike: ['frozen', 'open', 'closed'],
  ticketStrike: ['frozen', 'open', 'closed'],
  unstrike: ['frozen', 'open', 'closed'],
  totals: ['closed', ...COUNTING, 'tallied'],
  release: ['closed'],
  cancel: [...BEFORE_COUNT, ...COUNTING],
  declare: ['tallied'],
  succeed: [...BEFORE_COUNT, ...COUNTING, 'tallied', 'cancelled', 'abandoned', 'failed'],
  dispose: ['tallied', 'declared', 'cancelled', 'abandoned', 'failed'],
}

/** Says for each status why an act that belongs to another one is refused. */
const STATUS_ERRORS: Readonly<Record<ElectionStatus, ActFault>> = {
  draft: { code: 'notReady', detail: 'the election lacks its key or its roll' },
  frozen: { code: 'notOpened', detail: 'the election has not opened' },
  open: { code: 'running', detail: 'the voting is running' },
  'on-hold': { code: 'ended', detail: 'the voting has ended' },
  closed: { code: 'closed', detail: 'the voting has ended, and the count has not begun' },
  sorting: { code: 'counting', detail: 'the count has begun' },
  decrypting: { code: 'counting', detail: 'the count has begun' },
  tallied: { code: 'counted', detail: 'the ballots are counted' },
  declared: { code: 'declared', detail: 'the result is declared, and can never change' },
  cancelled: { code: 'cancelled', detail: 'the election is cancelled or abandoned' },
  abandoned: { code: 'cancelled', detail: 'the election is cancelled or abandoned' },
  failed: { code: 'failed', detail: 'the count has failed' },
}

/**
 * Describes why an election's status allows no such act at `time`; undefined if it does. Past its closing, an
 * election counts as closed even if no block has closed it yet.
 */
export function findActStatusError(
  record: ElectionRecord,
  kind: Act['kind'],
  time: number,
): ActFault | undefined {
  const recorded = statusOf(record)
  const isPastClosing = recorded === 'on-hold' || (recorded === 'open' && time >= course.closingOf(record))
  const status = isPastClosing ? 'closed' : recorded
  return ACT_STATUSES[kind].includes(status) ? undefined : STATUS_ERRORS[status]
}

/** Describes why an election of protocol version 4 is past the time for a change. */
function findVersion4PhaseError(record: ElectionRecord, { kind }: PlanChange): ActFault | undefined {
  const { phase } = record
  if (phase === 'abandoned') return actFault('cancelled', 'the election is cancelled or abandoned')
  if (phase === 'decrypting' || phase === 'tallied') return actFault('counting', 'the count has begun')
  if (kind === 'cancel') return undefined
  if (phase === 'sorting') return actFault('ended', 'the election has closed')

  const isHeld = record.course?.heldUntil !== undefined
  return isHeld && kind !== 'move' && kind !== 'close'
    ? actFault('ended', 'the voting has ended; reopen it first')
    : undefined
}

/**
 * Returns the time from which registrars can give up a count; undefined if the election is not being counted.
 */
export function earliestGiveUpTime(record: ElectionRecord): number | undefined {
  const count = COUNTING.includes(statusOf(record)) ? record.ending?.count : undefined
  return count && count.failsAt - Math.max(0, course.maxCountDurationMs(record) - limits.GIVE_UP_MS)
}

/** Returns the sentence of {@link findChangeFault}. */
export function faultOfChange(record: ElectionRecord, change: PlanChange, time: number): string | undefined {
  return findChangeFault(record, change, time)?.detail
}

/** Says why a change cannot be made at `time`; undefined if the record allows it. */
export function findChangeFault(
  record: ElectionRecord,
  change: PlanChange,
  time: number,
): ActFault | undefined {
  if (!applies('changes', record))
    return actFault('tooOld', 'the election was drafted before protocol version 4', { version: 4 })
  if (cachedExchangeIn(record.draft.questions) !== undefined)
    return actFault('exchange', 'an exchange cannot change; change its election')

  if (change.kind === 'cancel' && canResultBeVoided(record)) return undefined

  const phaseError = applies('endings', record)
    ? findActStatusError(record, change.kind, time)
    : findVersion4PhaseError(record, change)
  if (phaseError !== undefined) return phaseError

  if (change.kind === 'cancel')
    return time < (earliestGiveUpTime(record) ?? 0)
      ? actFault('giveUpLater', 'the count has begun, and can be given up only after a day')
      : undefined

  // The last place in the list is kept for a cancellation.
  if (course.madeChanges(record).length >= limits.MAX_MADE_CHANGES - 1)
    return actFault('tooManyChanges', 'the list of changes is full')

  switch (change.kind) {
    case 'open':
      return findManualOpeningError(record, time)
    case 'close':
      return findManualClosingError(record, time)
    case 'move':
      return findClosingMoveError(record, change, time)
    case 'withdraw':
      return findCandidateWithdrawalError(record, change)
    case 'replace':
    case 'proxy':
    case 'add':
    case 'remove':
      return findVoterChangeError(record, change, time)
    default:
      return unreachable(change)
  }
}

/**
 * Returns the requests that have a signature here, have not expired, and ask for a possible change of plans.
 */
export function openRequests(record: ElectionRecord, time: number): readonly PendingChange[] {
  const planChanges = (record.requests?.waiting ?? []).flatMap(
    ({ act, reason, expiresAt, signers, retracted }) =>
      isPlanChange(act) ? [{ request: { change: act, reason, expiresAt }, signers, retracted }] : [],
  )
  return [...(record.changes?.pending ?? []), ...planChanges].filter((pending) => {
    const { change, expiresAt } = pending.request
    const isSupported = course.supportersOf(pending).length > 0
    return isSupported && time < expiresAt && faultOfChange(record, change, time) === undefined
  })
}

export function isVoterChange(change: Act): change is VoterChange {
  return 'credential' in change || 'spare' in change
}

/** Counts the changes of one kind that were made. */
export function countPlanChanges(record: ElectionRecord, kind: PlanChange['kind']): number {
  return course.madeChanges(record).filter(({ request }) => request.change.kind === kind).length
}

function findManualOpeningError(record: ElectionRecord, time: number): ActFault | undefined {
  if (record.course?.awaitsOpening !== true)
    return actFault('notByHand', 'the election does not wait to be opened by hand')
  if (isRoster(record))
    return actFault('roster', 'this election only holds the roll of a meeting; open a motion')
  if (record.phase !== 'frozen') return actFault('notReady', 'the election lacks its key or its roll')
  return time < course.closingOf(record) ? undefined : actFault('closingPassed', 'the closing has passed')
}

const FIXED_CLOSING: ActFault = { code: 'fixedClosing', detail: 'the draft does not allow another closing' }

function findManualClosingError(record: ElectionRecord, time: number): ActFault | undefined {
  const { closing } = course.provisionsOf(record)
  if (closing === undefined) return FIXED_CLOSING
  if (record.phase !== 'open') return actFault('notOpened', 'the election has not opened')

  const { heldUntil, reopenUntil = 0 } = record.course ?? {}
  if (heldUntil !== undefined && time < reopenUntil) return undefined

  const closesAt = time + limits.CLOSING_NOTICE_MS
  return closesAt < course.closingOf(record)
    ? findNewClosingError(record, closing, closesAt)
    : actFault('ended', 'the voting has ended')
}

function findClosingMoveError(
  record: ElectionRecord,
  { from, to }: Extract<PlanChange, { kind: 'move' }>,
  time: number,
): ActFault | undefined {
  const { closing } = course.provisionsOf(record)
  if (closing === undefined) return FIXED_CLOSING
  if (record.ending?.totals !== undefined)
    return actFault('paperCounted', 'the paper ballots are counted, so the voting cannot reopen')

  if (from !== course.closingOf(record))
    return actFault('closingMoved', 'the closing has moved since this request')
  if (to === from) return actFault('sameClosing', 'the election closes at that time already')
  if (to < time + limits.CLOSING_NOTICE_MS) return actFault('newClosingPassed', 'the new closing has passed')
  if (countPlanChanges(record, 'move') >= limits.MAX_MOVES)
    return actFault('tooManyMoves', `the closing has moved ${limits.MAX_MOVES} times`, {
      count: limits.MAX_MOVES,
    })
  return findNewClosingError(record, closing, to)
}

function findNewClosingError(record: ElectionRecord, range: ClosingRange, to: number): ActFault | undefined {
  if (to < range.earliest)
    return actFault('beforeEarliest', 'that is before the earliest closing that the draft states', {
      time: range.earliest,
    })
  if (to > range.latest)
    return actFault('afterLatest', 'that is after the latest closing that the draft states', {
      time: range.latest,
    })

  const isEarly = to < record.draft.closesAt && to < course.closingOf(record)
  return isEarly && record.voted < range.leastVoters
    ? actFault(
        'tooFewToClose',
        `an early closing needs ${range.leastVoters} ballots to keep them secret, and the election has ${record.voted}`,
        { least: range.leastVoters, voted: record.voted },
      )
    : undefined
}

function findCandidateWithdrawalError(
  record: ElectionRecord,
  { question, answer, candidate }: Withdrawal,
): ActFault | undefined {
  const { provisions, rules } = companionOf(record)
  if (provisions?.withdrawals !== true)
    return actFault('noWithdrawals', 'the draft does not allow candidates to withdraw')

  const asked = record.draft.questions[question]
  const rule = rules?.questions[question] ?? { kind: 'none' }
  const answers = asked ? shownAnswers(asked, rule).length : 0
  if (asked === undefined || answer >= answers) return actFault('noAnswer', 'the election has no such answer')
  const candidates = isLists(asked) ? asked.answers[answer]!.length - 1 : 0
  if (candidate !== undefined && candidate >= candidates)
    return actFault('noCandidate', 'the election has no such candidate')

  if (rule.kind === 'motion') return actFault('motionAnswer', 'an answer to a motion cannot withdraw')
  const abstentions = abstentionsOf(rule, asked)
  if (abstentions.includes(answer))
    return actFault('abstention', 'this answer is an abstention, so it cannot withdraw')

  const withdrawals = course.withdrawalsOf(record)
  const earlier = withdrawals.filter((other) => other.question === question)
  if (earlier.some((other) => other.answer === answer && (other.candidate ?? candidate) === candidate))
    return actFault('withdrawn', 'this candidate has withdrawn already')

  const withdrawnAnswers = earlier.filter((other) => other.candidate === undefined)
  const answersLeft = answers - abstentions.length - withdrawnAnswers.length
  if (candidate === undefined && answersLeft === 1)
    return actFault('lastAnswer', 'no other answer is left; cancel the election instead')
  return withdrawals.length < limits.MAX_WITHDRAWALS
    ? undefined
    : actFault('tooManyWithdrawals', `${withdrawals.length} candidates have withdrawn already`, {
        count: withdrawals.length,
      })
}

/** Returns how many voters the registrars may remove. */
export function maxVoterRemovals(record: ElectionRecord): number {
  return applies('removals', record) ? limits.MAX_REMOVALS : (course.provisionsOf(record).spares ?? 0)
}

function findVoterChangeError(
  record: ElectionRecord,
  change: VoterChange,
  time: number,
): ActFault | undefined {
  const max = maxVoterRemovals(record)
  if (course.provisionsOf(record).spares === undefined && ('spare' in change || max === 0))
    return actFault('noSpares', 'the draft allows no spare codes, so its voters cannot change')

  // A client's clock can be behind the block that closed the election.
  const hasClosed = statusOf(record) === 'closed' || time >= course.closingOf(record)
  if ('spare' in change && applies('removals', record) && hasClosed)
    return actFault('codeTooLate', 'the voting has ended, so a new code could not vote')

  if (record.roll === undefined)
    return actFault('noRoll', 'no roll is accepted yet; change the list of voters instead')
  if ('credential' in change && course.revocationOf(record, change.credential) !== undefined)
    return actFault('revoked', 'this code is revoked already')
  if ('spare' in change && course.issueOf(record, change.spare) !== undefined)
    return actFault('spareUsed', 'this spare code is given out already')
  if (change.kind === 'add' && isPersonAlreadyAdded(record, change.person))
    return actFault('added', 'this person was added already')

  if (change.kind !== 'remove') return undefined
  if (course.eligibleOf(record)?.voters === 1)
    return actFault('lastVoter', 'this is the last voter; cancel the election instead')
  return countPlanChanges(record, 'remove') < max
    ? undefined
    : actFault('tooManyRemovals', `the draft allows no more than ${max} removals`, { count: max })
}

function isPersonAlreadyAdded(record: ElectionRecord, person: Uint8Array): boolean {
  return course
    .madeChanges(record)
    .some(({ request: { change } }) => change.kind === 'add' && equalBytes(change.person, person))
}
