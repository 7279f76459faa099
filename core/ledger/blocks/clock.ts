/**
 * Updates an election for the time that has passed. This runs at the start of each block. A key ceremony
 * deadline may expire, and the election may open, close or be abandoned.
 */
import { emptyTally } from '../../election/index.ts'
import { atDeadline } from '../ceremony/ceremony.ts'
import type { CeremonyMoment } from '../ceremony/ceremony-time.ts'
import { closed } from '../elections/sorting.ts'
import { atTurnEnd, newMixing } from '../mixing/mixing.ts'
import { type ElectionState, setupHead, withRecord } from '../state/election-state.ts'
import type { ChangeLog } from '../state/image.ts'
import { abandoned, afterAttempt, missingParts } from '../transactions/apply.ts'

/**
 * A block's time, plus `stalledMs`: how long the network has been stalled since the previous block. Stalled
 * time does not count towards deadlines. Both values are in milliseconds.
 */
export interface Moment extends CeremonyMoment {
  readonly stalledMs: number
}

/** Applies the passing of time to an election. Returns the same object if nothing changes. */
export function atTime(election: ElectionState, moment: Moment, log: ChangeLog): ElectionState {
  const { time } = moment
  const { phase, draft } = election.record
  if (phase === 'draft') {
    if (time >= draft.opensAt)
      return abandoned(election, `not ready at its opening: ${missingParts(election)}`, log)
    const outcome = atDeadline(draft, election.ceremony, moment)
    return outcome.ceremony === election.ceremony ? election : afterAttempt(election, outcome, log)
  }
  const opened = phase === 'frozen' && time >= draft.opensAt ? open(election) : election
  if (opened.record.phase === 'open' && time >= draft.closesAt) return closed(opened, moment)
  return phase === 'decrypting' ? atTurnEnd(election, moment, log) : opened
}

/**
 * Opens the election, and starts its board with the Setup event. The election's definition is now fixed
 * (T12).
 */
function open(election: ElectionState): ElectionState {
  const mixing = newMixing(election)
  return withRecord(
    { ...election, tally: emptyTally(election.record.draft.questions) },
    { phase: 'open', board: setupHead(election), ...(mixing && { mixing }) },
  )
}
