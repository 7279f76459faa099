/** Warns a voter shortly before voting closes. */

import { notice } from '../../parts/notices.ts'
import { electionOf, networkTime, type VoterSession } from '../session.ts'

/**
 * How long before the close of voting the page starts to show the warning. This leaves enough time to finish
 * without hurrying, or to reach a polling station.
 */
const SOON_MS = 30 * 60_000

/** Returns the warning if voting closes soon. */
export function drawEndsSoon(session: VoterSession): HTMLElement | undefined {
  const { closesAt, series } = electionOf(session)
  // The chair closes a motion by hand, so its planned closing would mislead.
  if (series?.kind === 'meeting' || closesAt - networkTime(session) > SOON_MS) return undefined
  return notice('know', session.texts().endsSoon({ time: session.time(closesAt) }))
}
