/** Warns a voter shortly before voting closes. */

import { notice } from '../../parts/notices.ts'
import { closesByHand, electionOf, networkTime, type VoterSession } from '../session.ts'

/**
 * How long before the close of voting the page starts to show the warning. This leaves enough time to finish
 * without hurrying, or to reach a polling station.
 */
const SOON_MS = 30 * 60_000

/** Returns the warning if voting closes soon. */
export function drawEndsSoon(session: VoterSession): HTMLElement | undefined {
  const election = electionOf(session)
  const { closesAt } = election
  if (closesByHand(election) || closesAt - networkTime(session) > SOON_MS) return undefined
  return notice('know', session.texts().endsSoon({ time: session.time(closesAt) }))
}
