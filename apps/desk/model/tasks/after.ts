/** The tasks after the vote. */

import { awaitsValidators } from '../../../../core/ledger/mixing/review.ts'
import { agreedTotals, lacksRequiredPaperTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { closingOf, provisionsOf, votersOnPaper } from '../../../../core/ledger/record/course.ts'
import { isRoster } from '../../../../core/ledger/record/series.ts'
import {
  awaitsCount,
  hasCountBegun,
  hasEndedWithoutResult,
  hasResult,
  isBeforeCount,
  statusOf,
} from '../../../../core/ledger/record/status.ts'
import { allTrustees, missingDecryptions } from '../../../../core/ledger/record/trustees.ts'
import { missingForTickets } from '../../../../core/ledger/trustee/awaited-tickets.ts'
import { mayNeedOperators } from '../../../../core/ledger/trustee/held-count.ts'
import { missingNames } from '../../../../core/ledger/trustee/waiting-text.ts'
import type { ElectionRecord, ElectionWithCeremony } from '../../../../core/ledger/types.ts'
import { isDeclarable } from '../../../office/acts/declaration/declaration.ts'
import { hasTooFewBallots } from '../../../office/acts/release/release.ts'
import { CONTEST_MS } from '../../limits.ts'
import { isDue } from '../../store/attendance.ts'
import { liveAmong, recordsOf } from '../members.ts'
import { disposal } from './disposal.ts'
import { declare, lacksDeclaration, print, release } from './ending.ts'
import {
  blocked,
  type ClerkTask,
  done,
  type ElectionSnapshot,
  isRegistrar,
  optional,
  requestsIn,
  signing,
  type TaskRule,
  todo,
} from './task.ts'

/**
 * Whether this desk knows that some people voted on paper. If so, the result needs the totals of the paper
 * ballots.
 */
export function areTotalsDue(record: ElectionRecord, { files }: ElectionSnapshot): boolean {
  // Count only the voters whom enough registrars have struck off, and the voters who are ticked off at this
  // desk. One registrar's claim alone must not make the result look incomplete at other desks.
  const hasOwnVoters = (files.paper?.waiting ?? 0) + (files.paper?.sent ?? 0) > 0
  return (
    provisionsOf(record).paper === true ||
    votersOnPaper(record) > 0 ||
    (record.paper !== undefined && hasOwnVoters)
  )
}

/** The task of reporting the totals of the paper ballots. It exists if the draft or a registrar speaks of any. */
export const totalsTask: TaskRule = (snapshot) => {
  const requests = requestsIn(snapshot, 'totals')
  // Agreed totals would rule out the reopening that too few ballots call for.
  const ready = requests.filter(({ record, waiting }) => waiting || !hasTooFewBallots(record))
  if (ready.length > 0) return signing('totals', ready, snapshot)
  if (requests.length > 0) return blocked('totals', 'too-few')

  const due = liveAmong(recordsOf(snapshot)).filter(
    (record) => areTotalsDue(record, snapshot) || agreedTotals(record),
  )
  if (due.length === 0) return undefined
  const missing = due.filter((record) => !agreedTotals(record) && statusOf(record) !== 'declared')
  if (missing.some(hasCountBegun)) return todo('totals')
  if (missing.length === 0) return done('totals')
  return blocked(
    'totals',
    missing.every(({ ending }) => ending?.awaits === 'voting') ? 'others-vote' : 'not-closed',
  )
}

const result: TaskRule = (snapshot) => {
  const { slowest, files } = snapshot
  if (slowest === undefined) return blocked('result', 'not-closed')
  const { record } = slowest
  if (isRoster(record)) return undefined

  if (hasResult(record)) {
    if (isDeclarable(record) && statusOf(record) === 'tallied')
      return files.isRecounted ? done('provisional') : todo('provisional')
    // An older result stays in reach while it lacks its paper totals.
    return files.isRecounted ? done('result') : optional(todo('result'), lacksRequiredPaperTotals(record))
  }

  if (hasEndedWithoutResult(record)) return blocked('result', 'abandoned')
  if (awaitsCount(record)) return blocked('result', 'held')
  if (!hasCountBegun(record)) return blocked('result', 'not-closed')
  return { id: 'result', state: 'awaited', awaited: awaitedForResult(slowest) }
}

/** A result is announced before its declaration. The declared one is announced again, with the final report. */
function resultWhen(isDeclared: boolean): TaskRule {
  return (snapshot) =>
    (snapshot.slowest?.record.ending?.declaration !== undefined) === isDeclared ? result(snapshot) : undefined
}

/** Returns the trustees that a closed election or exchange is still waiting for. */
export function awaitedForResult(election: ElectionWithCeremony): NonNullable<ClerkTask['awaited']> {
  const { record, ceremony } = election
  if (awaitsValidators(record)) return { names: [], needed: 0, until: 0 }
  const isSorting = statusOf(record) === 'sorting'
  // The trustees shuffle ranked ballots in turn, so during this step the election waits for only one trustee
  // at a time.
  if (!isSorting && (record.mixing?.turn ?? 0) !== 0)
    return { names: missingNames(election), needed: 1, until: 0 }

  const { mandatory, members, needed } = isSorting
    ? missingForTickets(election)
    : missingDecryptions(record, ceremony)
  const names = [...mandatory, ...members].map((index) => allTrustees(record.draft)[index]?.name ?? '')
  const awaited = { names, needed: mandatory.length + needed, mandatory: mandatory.length, until: 0 }
  return !isSorting && mayNeedOperators(record) ? { ...awaited, mayNeedOperators: true } : awaited
}

const putAway: TaskRule = (snapshot) => {
  const { slowest, files, now } = snapshot
  if (!files.hasDraft && !isRegistrar(snapshot)) return undefined
  const record = slowest?.record
  if (record === undefined || isBeforeCount(record))
    return blocked('put-away', awaitsCount(record) ? 'no-result' : 'not-closed')

  // The voters' data must be deleted even if the result never becomes final, or the election was cancelled. So
  // wait only until `CONTEST_MS` after voting closes.
  if (now < closingOf(record) + CONTEST_MS) {
    if (!hasResult(record) && !isRoster(record)) return blocked('put-away', 'no-result')
    if (liveAmong(recordsOf(snapshot)).some(lacksRequiredPaperTotals)) return blocked('put-away', 'no-totals')
    if (lacksDeclaration(snapshot)) return blocked('put-away', 'not-declared')
  }
  return files.isPutAway === true ? done('put-away') : todo('put-away')
}

/** The task of deleting the list of people who have voted. The task exists only as long as the list does. */
const attendance: TaskRule = ({ files, now }) => {
  if (files.attendance === undefined) return undefined
  return isDue(files.attendance, now) ? todo('attendance') : { id: 'attendance', state: 'awaited' }
}

export const BEFORE_RESULT: readonly TaskRule[] = [totalsTask, release]
export const AFTER: readonly TaskRule[] = [
  resultWhen(false),
  declare,
  print,
  resultWhen(true),
  putAway,
  attendance,
  disposal,
]
