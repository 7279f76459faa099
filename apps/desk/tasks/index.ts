/**
 * What there is to do for an election, in the order of the way from the draft to the archive. It follows from
 * the certified record, from the files of this desk and from the offices that the clerk holds, and from
 * nothing else. So it is right after any interruption, and at every desk.
 */
import { AFTER } from './after.ts'
import { BEFORE } from './before.ts'
import { DURING } from './during.ts'
import { MAIL_BEFORE, MAIL_DURING } from './mail.ts'
import type { Situation, Task } from './task.ts'

export {
  foreignRolls,
  hasSignedForeign,
  isCosigned,
  mayMakeCodes,
  mayReplaceRoll,
  rollsOf,
} from './before.ts'
export type { DeskFiles, Obstacle, Situation, Task, TaskId } from './task.ts'

/**
 * Returns all tasks. The first one with the state `todo` that is not optional is what the clerk does next.
 */
export function tasksOf(situation: Situation): readonly Task[] {
  const parts = {
    before: [...BEFORE, ...MAIL_BEFORE],
    during: [...DURING, ...MAIL_DURING],
    after: AFTER,
  } as const
  return Object.entries(parts).flatMap(([part, rules]) =>
    rules.flatMap((rule) => {
      const task = rule(situation)
      return task === undefined ? [] : [{ part: part as Task['part'], ...task }]
    }),
  )
}
