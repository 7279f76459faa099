/** Moves a voter between the overview of a series and its ballot papers or motions. */
import type { OwnPaper } from '../../../../client/pages.ts'
import { readElection } from '../reading.ts'
import type { ArrivedBallot } from '../receipts.ts'
import { fetchCustody } from '../screens/custody.ts'
import { emptyMemory } from '../session.ts'
import type { VoterProgress, SeriesContext } from './state.ts'

/** Shows the first question of a motion, or says that a ballot of the voting code has arrived. */
export async function enter(way: SeriesContext, turn: VoterProgress, { election: { uuid }, status }: OwnPaper): Promise<void> {
  const { visit, voter } = way
  const { step } = visit
  if (turn.code === undefined) return visit.go({ name: 'code' })
  const election = await readElection(visit, voter, uuid).catch((error: unknown) => {
    turn.trouble = error
  })
  if (visit.step !== step || turn.code === undefined) return
  if (election === undefined) return visit.frame.redraw()
  const standing = status.tracker === undefined ? undefined : 'voted'
  turn.trouble = undefined
  turn.passed.add(uuid)
  visit.election = election
  visit.memory = { ...emptyMemory(), typed: turn.code, isAdmitted: true, standing, replaces: status.tracker }
  fetchCustody(visit)
  visit.go(standing === undefined ? { name: 'question', place: 0 } : { name: 'standing' })
}

/** Notes that a ballot has arrived and counts. */
export function markArrived(turn: VoterProgress, uuid: string, { tracker, time }: ArrivedBallot): void {
  turn.papers &&= turn.papers.map(({ election, status }) => {
    return { election, status: election.uuid === uuid ? { ...status, tracker, time } : status }
  })
}

/** Forgets the voter's choices, and shows the overview. */
export function leave(way: SeriesContext, turn: VoterProgress): void {
  way.visit.memory = emptyMemory()
  turn.forms = []
  way.visit.replace({ name: 'done' })
}

export function forgetCode(way: SeriesContext, turn: VoterProgress): void {
  if (way.visit.memory.typed === turn.code) way.visit.memory = emptyMemory()
  turn.code = undefined
  turn.forms = []
  turn.ending.abort()
}

/** Redraws the overview if the voter is looking at it. */
export function refresh(way: SeriesContext, turn: VoterProgress): void {
  if (way.turn === turn && way.visit.step.name === 'done') way.visit.frame.redraw()
}
