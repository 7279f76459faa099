/** Makes a change of plans that has enough signatures, and lists it in the election's record. */
import * as limits from '../limits.ts'
import { createFailureCause } from '../reasons.ts'
import { closingOf } from '../record/course.ts'
import { type ElectionEntry, requireLiveElection } from '../state/election-state.ts'
import { beginVoting, cancelElection, failOrAbandonElection, reopenHeldElection } from '../state/lifecycle.ts'
import {
  bumpRevision,
  dropPendingRolls,
  voidRequestSignatures,
  withElectionCourseFields,
  withPlanChanges,
} from '../state/update.ts'
import type { ApplyContext } from '../transactions/kind.ts'
import type { ChangeRequest } from '../types.ts'
import { earliestGiveUpTime, isVoterChange } from './allowed.ts'
import { applyVoterChange, weightOfChangedVoter } from './spares.ts'

export function applyPlanChange(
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
    weight: isVoterChange(request.change)
      ? weightOfChangedVoter(requireLiveElection(election), request.change)
      : 0n,
    hadBallot: next.record.voted < election.record.voted,
  }
  return withPlanChanges(bumpRevision(next), ({ made }) => ({
    made: [...made, madeChange],
  }))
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
      return earliestGiveUpTime(election.record) === undefined
        ? cancelElection(dropPendingRolls(election, log), reason, time)
        : failOrAbandonElection(election, createFailureCause('countGivenUp', { reason }))
    case 'open':
      return withElectionCourseFields(beginVoting(requireLiveElection(election)), {
        awaitsOpening: undefined,
        openedAt: time,
      })
    case 'close': {
      const closesAt = Math.min(closingOf(election.record), time + limits.CLOSING_NOTICE_MS)
      return withElectionCourseFields(voidRequestSignatures(requireLiveElection(election), CLOSING_CHANGES), {
        closesAt,
        reopenUntil: undefined,
      })
    }
    case 'move':
      return withElectionCourseFields(
        voidRequestSignatures(reopenHeldElection(requireLiveElection(election)), CLOSING_CHANGES),
        {
          reopenUntil: undefined,
          closesAt: change.to,
        },
      )
    case 'withdraw':
      // Ballots and tally stay as they are. The count reads the withdrawal from the list of changes.
      return election
    default:
      return applyVoterChange(requireLiveElection(election), change, block)
  }
}
