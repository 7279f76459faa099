/** Joins the tasks of all papers and corrections of a vote into its one list. */

import { unique, without } from '../../../../core/base/lists.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import type { DeskElection } from '../desk-election.ts'
import { cancellationsOf, correctionStage, correctionTask, type PendingCorrection } from './correction.ts'
import { dueTasks, tasksOf } from './index.ts'
import { blocked, type ClerkTask, type TaskId } from './task.ts'

/** The current election or ballot papers of a vote, with the corrections that have tasks. */
export interface CurrentElection extends DeskElection {
  readonly corrections: readonly PendingCorrection[]
  /** The corrected papers that have other codes than the rest, and so letters of their own. */
  readonly reissued: readonly DeskElection[]
}

export interface VoteTask extends ClerkTask {
  /** The election on whose page the clerk does the task. */
  readonly election: DeskElection
  readonly correction?: PendingCorrection
}

export interface VoteTasks {
  /** The tasks that need action now, the most urgent first. */
  readonly due: readonly VoteTask[]
  /** All other tasks, in the order of the vote's course. */
  readonly others: readonly VoteTask[]
}

const OF_NEW_CODES: readonly TaskId[] = ['return-key', 'letters', 'mail', 'remind', 'unreached']

export function voteTasks(current: CurrentElection): VoteTasks {
  const { snapshot, corrections, reissued } = current
  const steps = corrections.map((correction): VoteTask => {
    const election = correctionStage(correction, snapshot.now) === 'roll' ? correction.copy! : current
    return { part: 'before', ...correctionTask(correction, snapshot), election, correction }
  })

  // A result could influence the people who are still to vote on the corrected paper.
  const lacksPaper = corrections.some(({ original }) => hasEndedWithoutResult(original))
  const ownTasks = tasksOf(snapshot).map((task) =>
    lacksPaper && task.id === 'release' && task.state === 'todo'
      ? { ...task, ...blocked(task.id, 'others-vote') }
      : task,
  )
  const lists = [
    split(current, ownTasks),
    ...reissued.map((paper) =>
      split(
        paper,
        tasksOf(paper.snapshot).filter(({ id }) => OF_NEW_CODES.includes(id)),
      ),
    ),
  ]

  const isApart = (task: VoteTask): boolean => !steps.some((step) => covers(step, task))
  // A correction needs the old codes and the old register.
  const due = lists
    .flatMap((list) => list.due)
    .filter((task) => isApart(task) && !(lacksPaper && task.id === 'delete-codes'))
  const restoring = steps.length > 0 ? due.filter(({ id }) => id === 'restore') : []
  return {
    due: unique([...restoring, ...steps, ...due]),
    others: lists.flatMap(({ others }) => others).filter(isApart),
  }
}

function split(election: DeskElection, tasks: readonly ClerkTask[]): VoteTasks {
  const placed = tasks.map((task) => ({ ...task, election }))
  const due = dueTasks(election.snapshot, placed) as readonly VoteTask[]
  return { due, others: without(placed, due) }
}

/** Whether a correction's step stands for a task. Voters hear of a correction once, when the copy is ready. */
function covers(step: VoteTask, { id, election, request }: VoteTask): boolean {
  if (id === step.id && (election.snapshot === step.election.snapshot || id === 'successor')) return true
  const correction = step.correction!
  if (request?.member.uuid !== correction.original.uuid) return false
  if (id === 'tell-voters') return hasEndedWithoutResult(correction.original)
  return cancellationsOf(correction, election.snapshot.now).some(
    (cancellation) => cancellation.id === request.id,
  )
}
