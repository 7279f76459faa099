/** Makes a change of plans that has enough signatures, and lists it in the election's record. */
import * as limits from '../limits.ts'
import { causeOf } from '../reasons.ts'
import { closingOf } from '../record/course.ts'
import type { ElectionState } from '../state/election-state.ts'
import { cancelled, failed, opened, resumed } from '../state/life.ts'
import { revised, withChanges, withCourse, withoutRequests, withoutRolls } from '../state/update.ts'
import type { Applying } from '../transactions/kind.ts'
import type { ChangeRequest } from '../types.ts'
import { givingUpFrom, isVoterChange } from './allowed.ts'
import { weightOf, withVoterChange } from './spares.ts'

export function withMade(
  election: ElectionState,
  request: ChangeRequest,
  signers: readonly number[],
  block: Applying,
): ElectionState {
  const next = withEffect(election, request, block)
  const entry = {
    request,
    signers,
    time: block.time,
    ballots: election.ballots.length,
    weight: isVoterChange(request.change) ? weightOf(election, request.change) : 0n,
    hadBallot: next.record.voted < election.record.voted,
  }
  return withChanges(revised(next), ({ made }) => ({ made: [...made, entry] }))
}

const CLOSINGS = ['close', 'move'] as const

function withEffect(
  election: ElectionState,
  { change, reason }: ChangeRequest,
  block: Applying,
): ElectionState {
  const { time, log } = block
  switch (change.kind) {
    case 'cancel':
      return givingUpFrom(election.record) === undefined
        ? cancelled(withoutRolls(election, log), reason, time)
        : failed(election, causeOf('countGivenUp', { reason }))
    case 'open':
      return withCourse(opened(election), { awaitsOpening: undefined, openedAt: time })
    case 'close': {
      const closesAt = Math.min(closingOf(election.record), time + limits.CLOSING_NOTICE_MS)
      return withCourse(withoutRequests(election, CLOSINGS), { closesAt, reopenUntil: undefined })
    }
    case 'move':
      return withCourse(withoutRequests(resumed(election), CLOSINGS), {
        reopenUntil: undefined,
        closesAt: change.to,
      })
    case 'withdraw':
      // Ballots and tally stay as they are. The count reads the withdrawal from the list of changes.
      return election
    default:
      return withVoterChange(election, change, block)
  }
}
