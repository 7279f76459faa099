/** The tasks while people vote. */

import {
  awaitsCount,
  hasCountBegun,
  hasEndedWithoutResult,
  isDraft,
  isOpenOrAwaitingCount,
} from '../../../../core/ledger/record/status.ts'
import { hasTooFewBallots } from '../../../office/acts/release/release.ts'
import { reopenableAmong } from '../../../office/acts/requests/changes.ts'
import { isReconciled, reopeningUntil } from '../../../office/acts/standing.ts'
import { mayLackStrikes } from '../paper/status.ts'
import { hasDigits } from './return-codes.ts'
import {
  awaiting,
  done,
  hasOwnKey,
  isRegistrar,
  jointMembers,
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
  const closed = snapshot.members.filter(awaitsCount)
  if (!isRegistrar(snapshot)) return undefined
  const hasChosen = requestsIn(snapshot, 'change').some(
    ({ asked, signed }) => ['move', 'cancel'].includes(asked!.change.kind) && hasOwnKey(snapshot, signed),
  )
  if (hasChosen) return undefined

  if (closed.some(hasTooFewBallots) || reopenableAmong(jointMembers(snapshot), snapshot.now).length > 0)
    return todo('too-few')
  return closed.some((member) => snapshot.now < reopeningUntil(member)) ? todo('hold') : undefined
}

/** The task of striking off the people who vote on paper. It is optional while the desk knows of none. */
const paper: TaskRule = (snapshot) => {
  const { slowest, members, files } = snapshot
  if (members.every((member) => isDraft(member) || hasEndedWithoutResult(member)) || !isRegistrar(snapshot))
    return undefined

  const { step, waiting: unsent = 0, sent = 0, isChecked } = files.paper ?? {}
  if (hasCountBegun(slowest)) {
    // The search for double votes stays possible, but it cannot change a declared result.
    const search = optional(todo('paper'), slowest!.status === 'declared')
    if (step !== undefined) return search
    if (unsent + sent === 0) return undefined
    if (isChecked || (unsent === 0 && !mayLackStrikes(members, sent))) return done('paper')
    return unsent === 0 && members.every((member) => hasEndedWithoutResult(member) || isReconciled(member))
      ? optional(search)
      : search
  }

  if (step === undefined) {
    if (files.allowsPaper === false) return undefined
    // After the closing, the next step is the count, unless the clerk has further voters to tick off.
    if (!files.allowsPaper || slowest!.status === 'closed') return optional(todo('paper'))
    // Paper voters can come until the end, so the task stays in sight, but it is not the next step.
    return members.some(isOpenOrAwaitingCount) ? awaiting('paper', [], 0) : { id: 'paper', state: 'awaited' }
  }

  const [request] = requestsIn(snapshot, 'strikes')
  return request && step === 'awaits-others'
    ? waiting('paper', request, snapshot)
    : { ...todo('paper'), request }
}

/** The task of helping voters with wrong check numbers. Voters can also call after the closing. */
const calls: TaskRule = (snapshot) =>
  hasDigits(snapshot) && snapshot.slowest!.hasBoard ? optional(todo('calls')) : undefined

export const DURING: readonly TaskRule[] = [hold, calls, paper]
