/** Makes a change of plans that has enough signatures, and lists it in the election's record. */
import * as limits from '../limits.ts'
import { causeOf } from '../reasons.ts'
import { closingOf } from '../record/course.ts'
import { asLive, type ElectionEntry } from '../state/election-state.ts'
import { beginVoting, cancelElection, endCountWait, failElection } from '../state/lifecycle.ts'
import {
  voidRequestSignatures,
  withChanges,
  withCourse,
  withNewRevision,
  withoutRolls,
} from '../state/update.ts'
import type { ApplyContext } from '../transactions/kind.ts'
import type { ChangeRequest } from '../types.ts'
import { giveUpTimeOf, isVoterChange } from './allowed.ts'
import { changedWeightOf, withVoterChange } from './spares.ts'

export function makePlanChange(
  election: ElectionEntry,
  request: ChangeRequest,
  signers: readonly number[],
  block: ApplyContext,
): ElectionEntry {
  const next = applyChangeEffect(election, request, block)

  const madeChange = {
    request,
    signers,
    time: block.time,
    ballots: election.record.ballots,
    weight: isVoterChange(request.change) ? changedWeightOf(asLive(election), request.change) : 0n,
    hadBallot: next.record.voted < election.record.voted,
  }
  return withChanges(withNewRevision(next), ({ made }) => ({ made: [...made, madeChange] }))
}

const CLOSING_CHANGES = ['close', 'move'] as const

function applyChangeEffect(
  election: ElectionEntry,
  { change, reason }: ChangeRequest,
  block: ApplyContext,
): ElectionEntry {
  const { time, log } = block
  switch (change.kind) {
    case 'cancel':
      return giveUpTimeOf(election.record) === undefined
        ? cancelElection(withoutRolls(election, log), reason, time)
        : failElection(election, causeOf('countGivenUp', { reason }))
    case 'open':
      return withCourse(beginVoting(asLive(election)), { awaitsOpening: undefined, openedAt: time })
    case 'close': {
      const closesAt = Math.min(closingOf(election.record), time + limits.CLOSING_NOTICE_MS)
      return withCourse(voidRequestSignatures(asLive(election), CLOSING_CHANGES), {
        closesAt,
        reopenUntil: undefined,
      })
    }
    case 'move':
      return withCourse(voidRequestSignatures(endCountWait(asLive(election)), CLOSING_CHANGES), {
        reopenUntil: undefined,
        closesAt: change.to,
      })
    case 'withdraw':
      // Ballots and tally stay as they are. The count reads the withdrawal from the list of changes.
      return election
    default:
      return withVoterChange(asLive(election), change, block)
  }
}
