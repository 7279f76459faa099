/** Finishes a voter's ballot papers after a reload, and restores their overview. Needs no voting code. */

import type { OwnPaper } from '../../../../client/pages.ts'
import { fetchOwnStanding } from '../answer.ts'
import { addEndScripts, findSent } from '../reading.ts'
import type { VoteStep } from '../session.ts'
import { createProgress, electionsOf, type SeriesContext, storedBallot } from './state.ts'

/** Resends the stored ballots of these papers. Returns whether there were any. */
export async function sendStored(
  { session, voter }: SeriesContext,
  uuids: readonly string[],
): Promise<boolean> {
  const pending = uuids.filter((uuid) => session.ownBallots.of(uuid, session.owner)?.sent !== undefined)
  await Promise.all(pending.map((uuid) => findSent(session, voter, uuid)))
  return pending.length > 0
}

/** See `SeriesGuide.resume`. It shows no overview unless the tab or a link says whose ballots these are. */
export async function resume(context: SeriesContext, step: VoteStep): Promise<boolean> {
  const { session } = context
  const { papers: uuids, unready = 0 } = session.ownBallots.of(context.id, session.owner) ?? {}
  if (uuids === undefined) return false
  const wasPending = await sendStored(context, uuids)
  if (session.owner === undefined || !(wasPending || step.name === 'done')) return false

  const papers = await Promise.all(uuids.map((uuid) => fetchStoredPaper(context, uuid)))
  await addEndScripts(session, electionsOf(papers))
  context.progress = { ...createProgress(undefined), papers, unready, isRestored: true }
  return true
}

/** Reads a paper or its corrected copy, and the certified status of this device's ballot in it. */
async function fetchStoredPaper(context: SeriesContext, uuid: string): Promise<OwnPaper> {
  const { voter } = context
  const election = await voter.election(uuid)
  const { successor, phase, height, time } = election
  if (successor !== undefined) return fetchStoredPaper(context, successor)

  const status = { election: uuid, phase, height, time, isOnRoll: true, isStruckOff: false }
  const arrived = storedBallot(context, election)?.arrived
  if (arrived === undefined) return { election, status }

  const { tracker, counts, replacedBy, ...standing } = await fetchOwnStanding(voter, uuid, arrived)
  const counting = counts ? tracker : replacedBy
  const isOnRoll = standing.whyInvalid === undefined
  return { election, status: { ...standing, isOnRoll, ...(counting !== undefined && { tracker: counting }) } }
}
