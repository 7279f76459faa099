/** Notes that a made request accepts a disclosure, and counts the online ballots that were sealed [S3]. */

import { beginTallying } from '../mixing/mixing.ts'
import { unseal } from '../mixing/sealing.ts'
import { countFullySignedStrikes, supportersOf } from '../record/course.ts'
import {
  canOpenOnlineBallots,
  canOpenSealedBallots,
  countKnownPaper,
  isDisclosureReason,
} from '../record/secrecy.ts'
import { type ElectionEntry, requireElectionListsLoaded } from '../state/election-state.ts'
import { dropMatchingRequests, withSecrecy } from '../state/update.ts'
import type { ApplyContext } from '../transactions/kind.ts'
import type { WaitingRequest } from '../types.ts'

/** Changes only an election of protocol version 7. An acceptance lapses if the closing moves. */
export function applyAcceptance(
  election: ElectionEntry,
  made: WaitingRequest,
  { time, moment, log }: ApplyContext,
): ElectionEntry {
  const { act, reason } = made
  if (act.kind === 'move') return withSecrecy(election, () => ({ acceptedPaper: undefined }))
  if (!isDisclosureReason(reason) || (act.kind !== 'release' && act.kind !== 'close')) return election

  const { record } = election
  // A strike without a ballot must leave no room for a later letter.
  const acceptedPaper = record.ending?.totals ? countKnownPaper(record) : countFullySignedStrikes(record)
  const opened = canOpenSealedBallots(record, time) ? { time, signers: supportersOf(made) } : undefined
  const accepted = withSecrecy(election, () => ({ acceptedPaper, opened }))
  if (!canOpenOnlineBallots(accepted.record, time)) return accepted

  // The signers of a voiding have not seen the new result.
  const sealed = dropMatchingRequests(requireElectionListsLoaded(accepted), ({ kind }) => kind === 'cancel')
  return beginTallying(unseal(sealed, time, log), moment)
}
