/** The tasks after the vote. */

import type { Member } from '../../../../client/group/member.ts'
import {
  awaitsCount,
  hasCountBegun,
  hasEndedWithoutResult,
  hasResult,
  isBeforeCount,
} from '../../../../core/ledger/record/status.ts'
import { isDeclarable } from '../../../office/acts/declaration/declaration.ts'
import { hasTooFewBallots } from '../../../office/acts/release/release.ts'
import { awaitedForResult } from '../../../office/acts/standing.ts'
import { CONTEST_MS } from '../../limits.ts'
import { isDue } from '../../store/attendance.ts'
import { liveAmong } from '../members.ts'
import { declare, disposal, lacksDeclaration, print, release } from './ending.ts'
import {
  blocked,
  done,
  doneIf,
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
export function areTotalsDue(
  { terms, votersOnPaper, hasStrikes }: Member,
  { files }: ElectionSnapshot,
): boolean {
  // One registrar's claim alone must not make the result look incomplete at other desks.
  const hasOwnVoters = Boolean(files.paper?.waiting || files.paper?.sent)
  return terms.paper === true || votersOnPaper > 0 || (hasStrikes && hasOwnVoters)
}

/** The task of reporting the totals of the paper ballots. It exists if the draft or a registrar speaks of any. */
export const totalsTask: TaskRule = (snapshot) => {
  const requests = requestsIn(snapshot, 'totals')
  // Agreed totals would rule out the reopening that too few ballots call for.
  const ready = requests.filter(({ member, waiting }) => waiting || !hasTooFewBallots(member))
  if (ready.length > 0) return signing('totals', ready, snapshot)
  if (requests.length > 0) return blocked('totals', 'too-few')

  const due = liveAmong(snapshot.members).filter(
    (member) => areTotalsDue(member, snapshot) || member.hasPaperTotals,
  )
  if (due.length === 0) return undefined
  const missing = due.filter(({ hasPaperTotals, status }) => !hasPaperTotals && status !== 'declared')
  if (missing.some(hasCountBegun)) return todo('totals')
  if (missing.length === 0) return done('totals')
  return blocked(
    'totals',
    missing.every((member) => awaitsCount(member) && member.waitsFor === 'voting')
      ? 'others-vote'
      : 'not-closed',
  )
}

const result: TaskRule = ({ slowest, files }) => {
  if (slowest === undefined) return blocked('result', 'not-closed')
  if (!slowest.isVotedOn) return undefined

  if (hasResult(slowest)) {
    if (isDeclarable(slowest) && slowest.status === 'tallied') return doneIf('provisional', files.isRecounted)
    // An older result stays in reach while it lacks its paper totals.
    return files.isRecounted ? done('result') : optional(todo('result'), slowest.lacksPaperTotals)
  }

  if (hasEndedWithoutResult(slowest)) return blocked('result', 'abandoned')
  if (awaitsCount(slowest)) return blocked('result', 'held')
  if (!hasCountBegun(slowest)) return blocked('result', 'not-closed')
  return { id: 'result', state: 'awaited', awaited: { ...awaitedForResult(slowest), until: 0 } }
}

/** A result is announced before its declaration. The declared one is announced again, with the final report. */
function resultWhen(isDeclared: boolean): TaskRule {
  return (snapshot) =>
    (snapshot.slowest?.declaredAt !== undefined) === isDeclared ? result(snapshot) : undefined
}

const putAway: TaskRule = (snapshot) => {
  const { slowest, files, now } = snapshot
  if (!files.hasDraft && !isRegistrar(snapshot)) return undefined
  if (slowest === undefined || isBeforeCount(slowest))
    return blocked('put-away', awaitsCount(slowest) ? 'no-result' : 'not-closed')

  // The voters' data must be deleted even if the result never becomes final, or the election was cancelled. So
  // wait only until `CONTEST_MS` after voting closes.
  if (now < slowest.closesAt + CONTEST_MS) {
    if (!hasResult(slowest) && slowest.isVotedOn) return blocked('put-away', 'no-result')
    if (liveAmong(snapshot.members).some(({ lacksPaperTotals }) => lacksPaperTotals))
      return blocked('put-away', 'no-totals')
    if (lacksDeclaration(snapshot)) return blocked('put-away', 'not-declared')
  }
  return doneIf('put-away', files.isPutAway)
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
