/** The tasks while people vote. */

import { reconciliationOf } from '../../../../client/result/reconciliation.ts'
import { agreedTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { closingOf, provisionsOf } from '../../../../core/ledger/record/course.ts'
import {
  awaitsCount,
  hasCountBegun,
  hasEndedWithoutResult,
  isDraft,
  isOpenOrAwaitingCount,
  statusOf,
} from '../../../../core/ledger/record/status.ts'
import { undecidedStrikes } from '../../../../core/ledger/tickets/tickets.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { hasTooFewBallots } from '../../../office/acts/release/release.ts'
import { reopenableAmong } from '../../../office/acts/requests/changes.ts'
import { recordsOf } from '../members.ts'
import { mayLackStrikes } from '../paper/status.ts'
import { hasDigits } from './return-codes.ts'
import {
  awaiting,
  done,
  hasOwnKey,
  isRegistrar,
  jointRecords,
  optional,
  requestsIn,
  type TaskRule,
  todo,
  waiting,
} from './task.ts'

/**
 * The task of deciding on a reopening: after an outage over the closing, or with too few ballots. A colleague's
 * request is only a proposal, so the task stays beside it.
 */
const hold: TaskRule = (snapshot) => {
  const closed = recordsOf(snapshot).filter(awaitsCount)
  if (!isRegistrar(snapshot)) return undefined
  const hasChosen = requestsIn(snapshot, 'change').some(
    ({ asked, signed }) => ['move', 'cancel'].includes(asked!.change.kind) && hasOwnKey(snapshot, signed),
  )
  if (hasChosen) return undefined

  if (closed.some(hasTooFewBallots) || reopenableAmong(jointRecords(snapshot), snapshot.now).length > 0)
    return todo('too-few')
  return closed.some((record) => snapshot.now < reopeningUntil(record)) ? todo('hold') : undefined
}

/** Returns the time until which an outage over the closing calls for a decision; 0 if none does. */
export function reopeningUntil(record: ElectionRecord): number {
  const { changes, ending } = record
  const closing = closingOf(record)
  const hasLostTime = changes?.standstills.some(({ from, to }) => from < closing && closing <= to)
  if (!ending || !hasLostTime || ending.totals || ending.release) return 0
  return Math.min(ending.calmAt ?? 0, provisionsOf(record).closing?.latest ?? 0)
}

/** The task of striking off the people who vote on paper. It is optional while the desk knows of none. */
const paper: TaskRule = (snapshot) => {
  const { slowest, files } = snapshot
  const records = recordsOf(snapshot)
  if (records.every((record) => isDraft(record) || hasEndedWithoutResult(record)) || !isRegistrar(snapshot))
    return undefined

  const { step, waiting: unsent = 0, sent = 0, isChecked } = files.paper ?? {}
  if (hasCountBegun(slowest!.record)) {
    // The search for double votes stays possible, but it cannot change a declared result.
    const search = optional(todo('paper'), statusOf(slowest!.record) === 'declared')
    if (step !== undefined) return search
    if (unsent + sent === 0) return undefined
    if (isChecked || (unsent === 0 && !mayLackStrikes(records, sent))) return done('paper')
    return unsent === 0 && records.every((record) => hasEndedWithoutResult(record) || isReconciled(record))
      ? optional(search)
      : search
  }

  if (step === undefined) {
    if (files.allowsPaper === false) return undefined
    // After the closing, the next step is the count, unless the clerk has further voters to tick off.
    if (!files.allowsPaper || statusOf(slowest!.record) === 'closed') return optional(todo('paper'))
    // Paper voters can come until the end, so the task stays in sight, but it is not the next step.
    return records.some(isOpenOrAwaitingCount) ? awaiting('paper', [], 0) : { id: 'paper', state: 'awaited' }
  }

  const [request] = requestsIn(snapshot, 'strikes')
  return request && step === 'awaits-others'
    ? waiting('paper', request, snapshot)
    : { ...todo('paper'), request }
}

/** Whether the agreed totals have exactly one paper ballot for each strike, and no strike is unfinished. */
function isReconciled(record: ElectionRecord): boolean {
  return (
    undecidedStrikes(record) === 0 && agreedTotals(record)?.ballots === reconciliationOf(record).struckOff
  )
}

/** The task of helping voters with wrong check numbers. Voters can also call after the closing. */
const calls: TaskRule = (snapshot) =>
  hasDigits(snapshot) && snapshot.slowest!.record.board !== undefined ? optional(todo('calls')) : undefined

export const DURING: readonly TaskRule[] = [hold, calls, paper]
