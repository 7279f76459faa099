/**
 * Computes the tasks of an election, from the draft to the archive. The tasks are derived only from the
 * election's model, this desk's files and the clerk's keys. They are therefore correct at every
 * desk, even after an interruption.
 */

import { collect, sortBy, unique } from '../../../../core/base/lists.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import { awaitsAdministrator } from '../../../office/acts/succession.ts'
import { isTooOld } from '../../../office/network/require-version.ts'
import { AFTER, BEFORE_RESULT } from './after.ts'
import { BEFORE } from './before.ts'
import { deadlineOf } from './deadlines.ts'
import { DURING } from './during.ts'
import { successor } from './ending.ts'
import { cast, mail } from './mail.ts'
import { requestTasks } from './requests.ts'
import { deleteCodes, passRegister, restore, SAFEKEEPING, saveCodes } from './safekeeping.ts'
import {
  blocked,
  type ClerkTask,
  type ElectionSnapshot,
  isOwnKey,
  requestsIn,
  signing,
  type TaskId,
  type TaskRule,
  todo,
} from './task.ts'

export {
  hasCodesElsewhere,
  hasSignedOthersRoll,
  isCosigned,
  mayMakeCodes,
  mayReplaceRoll,
  othersRolls,
} from './before.ts'
export type { ClerkTask, DeskFiles, ElectionSnapshot, TaskId, TaskObstacle } from './task.ts'

/** The tasks that interrupt the course of an election. */
const URGENT: readonly TaskId[] = [
  'successor',
  'requests',
  'finish-change',
  'hold',
  'too-few',
  'count-others',
  'disposal-due',
]
/** The tasks that remain if an election has ended without a result, as the roster of each meeting does. */
const AFTER_THE_END: readonly TaskId[] = [
  'successor',
  'release',
  'lot',
  'declare-all',
  'declaration',
  'delete-codes',
  'put-away',
  'disposal',
  'disposal-due',
]
/** The tasks that remain for a registrar whose key is removed. */
const WITHOUT_KEY: readonly TaskId[] = ['delete-codes', 'put-away', 'attendance']
/** The tasks that remain for an election from before protocol version 6, which the desk only shows. */
const READ_ONLY: readonly TaskId[] = [
  ...WITHOUT_KEY,
  'provisional',
  'result',
  'declaration',
  'disposal',
  'disposal-due',
]

const meeting: TaskRule = (snapshot) => {
  if (snapshot.acceptedRoll === undefined) return blocked('meeting', 'not-ready')
  const motions = requestsIn(snapshot, 'motion')
  return motions.length === 0 ? todo('meeting') : signing('meeting', motions, snapshot)
}

/** Returns all tasks, in the order of an election's course. */
export function tasksOf(snapshot: ElectionSnapshot): readonly ClerkTask[] {
  const { slowest } = snapshot
  const parts = {
    before: [...BEFORE, saveCodes, mail],
    during: [
      successor,
      restore,
      requestTasks,
      ...(slowest?.isVotedOn === false ? [meeting] : DURING),
      passRegister,
    ],
    after: [...BEFORE_RESULT, cast, deleteCodes, ...AFTER],
  } as const
  const isReadOnly = slowest && isTooOld(slowest)
  return (Object.entries(parts) as [ClerkTask['part'], readonly TaskRule[]][])
    .flatMap(([part, rules]) => collect(rules, (rule) => rule(snapshot)).map((task) => ({ part, ...task })))
    .filter(({ id }) => !isReadOnly || READ_ONLY.includes(id))
}

/**
 * Picks the tasks that need action now. Those that interrupt the election's course come first, by their
 * deadlines. Then come the clerk's follow-ups, next step, and other signatures.
 */
export function dueTasks(
  snapshot: ElectionSnapshot,
  tasks: readonly ClerkTask[] = tasksOf(snapshot),
): readonly ClerkTask[] {
  const standsIn = snapshot.vacancies?.some((seat) => awaitsAdministrator(seat, snapshot.administrator))
  const open = tasks
    .filter((task) => (task.state === 'todo' ? !task.isOptional : task.awaited && task.request))
    .filter(({ id }) => !snapshot.isRemoved || WITHOUT_KEY.includes(id) || (id === 'successor' && standsIn))
  const followUps = open.filter(({ request }) => request?.missing === 0)
  if (hasEndedWithoutResult(snapshot.slowest))
    return open.filter((task) => followUps.includes(task) || AFTER_THE_END.includes(task.id))

  const urgent = sortBy(
    open.filter(({ id }) => URGENT.includes(id) || (id === 'paper' && snapshot.files.paper?.step)),
    (task) => deadlineOf(task, snapshot)?.at ?? 0,
  )
  const aside = open.filter(({ id }) => SAFEKEEPING.includes(id))
  const others = open.filter((task) => ![...urgent, ...followUps, ...aside].includes(task))
  // The publisher of the roll has the letters. Other desks only keep its follow-ups in sight.
  const ownFollowUps = followUps.filter(({ request }) => isOwnKey(snapshot, request!.member.roll!.registrar))
  // The result is incomplete until the totals are signed, so no later step leads.
  const next = others.filter(({ id, state }) => state === 'todo' || id === 'totals').slice(0, 1)

  return unique([
    ...urgent,
    ...ownFollowUps,
    ...next,
    ...others.filter(({ request }) => request),
    ...aside,
    ...followUps,
  ])
}

/** Returns the first task with this id; undefined if this desk has none. */
export function findTask(snapshot: ElectionSnapshot, id: ClerkTask['id']): ClerkTask | undefined {
  return tasksOf(snapshot).find((task) => task.id === id)
}

/** Whether the clerk can do a task now. */
export function isToDo(snapshot: ElectionSnapshot, id: ClerkTask['id']): boolean {
  return findTask(snapshot, id)?.state === 'todo'
}
