/** Links tasks to their pages, and draws their deadlines there and in the list of tasks. */
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/html.ts'
import { deadlineOf } from '../../model/tasks/deadlines.ts'
import { type Situation, type Task, type TaskId, tasksOf } from '../../model/tasks/index.ts'
import { paragraph } from '../frame/components.ts'
import { formatOf } from '../frame/format.ts'

/** The page on which the clerk does each task. */
export const TASK_PAGES: Readonly<Partial<Record<TaskId, string>>> = {
  draft: 'draft',
  trial: 'trial',
  publish: 'publish',
  voters: 'voters',
  codes: 'codes',
  compare: 'compare',
  'return-key': 'return-key',
  letters: 'letters',
  enrolment: 'enrolment',
  exchanged: 'exchanged',
  requests: 'changes',
  hold: 'changes',
  voting: 'voting',
  calls: 'calls',
  meeting: 'meeting',
  paper: 'paper',
  attendance: 'attendance',
  totals: 'totals',
  result: 'result',
  'put-away': 'put-away',
  mail: 'mail',
  remind: 'mail',
  unreached: 'unreached',
}

/** Says by when a task must be done; undefined if it has no deadline ahead. */
export function deadlineHtml(texts: Texts, situation: Situation, task: Task): Html | undefined {
  const deadline = deadlineOf(task, situation)
  if (deadline === undefined) return undefined
  const { kind, at } = deadline
  const format = formatOf(texts)
  const time = kind === 'day' ? format.day(new Date(at).toISOString()) : format.time(at)
  return paragraph(texts.deadlines[kind]({ time }), {
    class: kind === 'vital' || kind === 'key' ? 'deadline' : 'deadline quiet',
  })
}

/** Draws the deadline of the task that the clerk does on the page `path`. */
export function pageDeadline(texts: Texts, situation: Situation, path: string): Html | undefined {
  return tasksOf(situation)
    .filter(({ id }) => TASK_PAGES[id] === path)
    .map((task) => deadlineHtml(texts, situation, task))
    .find(Boolean)
}
