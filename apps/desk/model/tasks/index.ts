/**
 * Computes the tasks of an election, from the draft to the archive. The tasks are derived only from the
 * election's certified record, this desk's files and the clerk's keys. They are therefore correct at every
 * desk, even after an interruption.
 */

import { isRoster } from '../../../../core/ledger/index.ts'
import { AFTER } from './after.ts'
import { BEFORE } from './before.ts'
import { CHANGES } from './changes.ts'
import { DURING } from './during.ts'
import { MAIL_BEFORE, MAIL_DURING } from './mail.ts'
import { blocked, type Rule, type Situation, type Task, todo } from './task.ts'

export {
  foreignRolls,
  hasSignedForeign,
  isCosigned,
  mayMakeCodes,
  mayReplaceRoll,
  rollsOf,
} from './before.ts'
export type { DeskFiles, Obstacle, Situation, Task, TaskId } from './task.ts'

const meeting: Rule = ({ election }) =>
  election?.record.roll === undefined ? blocked('meeting', 'not-ready') : todo('meeting')

/** Returns all tasks. The clerk's next task is the first required one with the state `todo`. */
export function tasksOf(situation: Situation): readonly Task[] {
  const isMeeting = situation.election !== undefined && isRoster(situation.election.record)
  const parts = {
    before: [...BEFORE, ...MAIL_BEFORE],
    during: isMeeting ? [...CHANGES, meeting] : [...CHANGES, ...DURING, ...MAIL_DURING],
    after: AFTER,
  } as const
  return Object.entries(parts).flatMap(([part, rules]) =>
    rules.flatMap((rule) => {
      const task = rule(situation)
      return task === undefined ? [] : [{ part: part as Task['part'], ...task }]
    }),
  )
}
