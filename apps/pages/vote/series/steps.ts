/** Moves a voter between the overview of a series and its ballot papers or motions. */
import type { OwnPaper } from '../../../../client/pages.ts'
import { readElection } from '../reading.ts'
import type { ArrivedBallot } from '../receipts.ts'
import { fetchCustody } from '../screens/custody.ts'
import { admittedMemory, emptyMemory } from '../session.ts'
import type { SeriesContext, VoterProgress } from './state.ts'

/** Shows the first question of a motion, or says that a ballot of the voting code has arrived. */
export async function enter(
  context: SeriesContext,
  progress: VoterProgress,
  { election: { uuid }, status }: OwnPaper,
): Promise<void> {
  const { session, voter } = context
  const { step } = session
  if (progress.code === undefined) return session.go({ name: 'code' })

  const election = await readElection(session, voter, uuid).catch((error: unknown) => {
    progress.trouble = error
  })
  if (session.step !== step || progress.code === undefined) return
  if (election === undefined) return session.frame.redraw()

  progress.trouble = undefined
  progress.passed.add(uuid)
  session.election = election
  session.memory = admittedMemory(progress.code, status.tracker)

  fetchCustody(session)
  session.go(status.tracker === undefined ? { name: 'question', place: 0 } : { name: 'standing' })
}

/** Notes that a ballot has arrived and counts. */
export function markArrived(progress: VoterProgress, uuid: string, { tracker, time }: ArrivedBallot): void {
  progress.papers &&= progress.papers.map(({ election, status }) => ({
    election,
    status: election.uuid === uuid ? { ...status, tracker, time } : status,
  }))
}

/** Forgets the voter's choices, and shows the overview. */
export function leave(context: SeriesContext, progress: VoterProgress): void {
  context.session.memory = emptyMemory()
  progress.forms = []
  context.session.replace({ name: 'done' })
}

export function forgetCode(context: SeriesContext, progress: VoterProgress): void {
  if (context.session.memory.typed === progress.code) context.session.memory = emptyMemory()
  progress.code = undefined
  progress.forms = []
  progress.ending.abort()
}

/** Redraws the overview if the voter is looking at it. */
export function refresh(context: SeriesContext, progress: VoterProgress): void {
  if (context.progress === progress && context.session.step.name === 'done') context.session.frame.redraw()
}
