/** Says why certified state refuses a voter's ballot, before the ballot is made and after it was sent. */
import { equalBytes } from '../../core/base/bytes.ts'
import { isoTime } from '../../core/base/iso-time.ts'
import { tracker } from '../../core/election/ballots/tracker.ts'
import type { BallotQuestion } from '../../core/ledger/proofs/queries.ts'
import { countedBallotIn } from '../../core/ledger/proofs/verify-proofs.ts'
import { applies } from '../../core/ledger/protocol-version.ts'
import { cancellationOf, closingOf, openingOf, provisionsOf } from '../../core/ledger/record/course.ts'
import {
  hasCountBegun,
  hasEndedWithoutResult,
  isOpenOrAwaitingCount,
  isUpcoming,
  statusOf,
  takesBallots,
} from '../../core/ledger/record/status.ts'
import type { CountingProof, ElectionRecord } from '../../core/ledger/types.ts'
import type { SubmitOutcome } from '../../network/messages/transactions.ts'
import { PsephosError } from '../error.ts'
import { type ChainReader, electionWithoutVotes, queryBallot } from '../queries/certified-reads.ts'
import { invalidText, whyInvalidOf } from '../queries/status.ts'
import type { CertifiedElection } from '../types.ts'
import type { PeerRejection } from './submit.ts'

/** Returns why an election takes no ballots now; undefined if it takes them. */
export function notOpenText(record: ElectionRecord, isBallotSent = false): string | undefined {
  const { draft, course, ending } = record
  const election = `election ${draft.uuid}`
  if (hasEndedWithoutResult(record)) return `${election} ${endText(record)}`
  if (course?.awaitsOpening) return `${election} opens when the registrars open it`
  if (isUpcoming(record)) return `${election} opens at ${isoTime(openingOf(record))}`
  if (takesBallots(record)) return undefined

  const closed = `it is too late to vote: ${election} closed at ${isoTime(closingOf(record))}`
  if (course?.heldUntil === undefined) return closed
  const wait = ending === undefined ? `is on hold until ${isoTime(course.heldUntil)}` : 'has not begun'
  const canReopen = (provisionsOf(record).closing?.latest ?? 0) > closingOf(record)
  const late =
    canReopen && isBallotSent
      ? '. If the registrars reopen it, a ballot that was sent too late can still arrive'
      : ''
  return `${closed}, and its count ${wait}${late}`
}

function endText(record: ElectionRecord): string {
  const { reason = 'no reason is given', course } = record
  const cancellation = cancellationOf(record)?.request
  const otherwise = statusOf(record) === 'failed' ? 'has failed' : 'was abandoned'
  const end = cancellation ? `was cancelled: "${cancellation.reason}"` : `${otherwise}: ${reason}`
  if (course?.successor === undefined) return end
  return (
    `${end}. No ballot of it counts. Vote in its corrected copy, ${course.successor}. ` +
    'If your code is not valid there, wait for a new letter or ask the registrars'
  )
}

/** Returns why a credential cannot cast a new ballot. `counting` is its proof at `height`. */
export async function fetchVoterRejection(
  reader: ChainReader,
  read: CertifiedElection,
  counting: CountingProof,
  height: number,
): Promise<PsephosError | undefined> {
  const { isStruckOff, ballotId } = countedBallotIn(counting)
  const { place, entry } = counting
  const proved = {
    election: read.record.draft.uuid,
    credential: entry.credential,
    place,
    isStruckOff,
    height,
  }
  const why = await whyInvalidOf(reader, proved, read)

  if (why !== undefined) return new PsephosError('code-invalid', invalidText(why))
  if (isStruckOff)
    return new PsephosError(
      'struck-off',
      'the registrars recorded that you voted on paper, so no electronic ballot of this credential counts. ' +
        'If that is a mistake, tell the registrars, then vote on paper',
    )

  if (ballotId === undefined || !provisionsOf(read.record).oneBallot) return undefined
  return new PsephosError(
    'already-voted',
    `ballot ${tracker(ballotId)} counts for this credential, and this election allows one ballot only. ` +
      'If you did not cast it, tell the registrars at once',
  )
}

/** The refusal codes that certified state can prove. */
export const PROVABLE_REJECTIONS: ReadonlySet<string> = new Set([
  'not-open',
  'wrong-phase',
  'struck-off',
  'unknown-credential',
  'revoked',
  'spare-unused',
  'already-voted',
  'other-ballot',
])

/** Returns the error for a reason that most peers give, and that no proof can show. */
export function agreedRejection({ code, detail, peer }: PeerRejection): PsephosError {
  const reason = `${detail} (peer ${peer})`
  if (code === 'slowed-down')
    return new PsephosError(code, `${reason}. If these ballots were not yours, tell the registrars at once`)
  return code === 'board-full'
    ? new PsephosError(code, reason)
    : new PsephosError('refused', `${code}: ${reason}`)
}

/** Replaces a peer's message for `other-ballot`, because it advises clients that cannot name a ballot. */
export function withOwnMessage(outcome: SubmitOutcome): SubmitOutcome {
  if (outcome.code !== 'other-ballot') return outcome
  return { ...outcome, detail: 'this ballot does not name the one that counts' }
}

/**
 * Returns the error to throw if certified state proves that the network refuses the ballot. A state in
 * which the election has not yet opened proves nothing, because it might have opened since. `replaced`
 * is the ballot that this one names.
 */
export async function fetchProvedRejection(
  reader: ChainReader,
  query: BallotQuestion,
  replaced: Uint8Array | undefined,
): Promise<PsephosError | undefined> {
  const { uuid } = query
  const { value, head } = await queryBallot(reader, query)
  if (value === undefined || value.onBoard !== undefined) return undefined

  const { election, counting } = value
  if (isUpcoming(election)) return undefined
  if (hasCountBegun(election))
    return new PsephosError(
      'not-open',
      `this ballot came too late, and does not count: election ${uuid} had closed when it arrived`,
    )
  if (counting === undefined)
    return new PsephosError('unknown-credential', `this credential is not on the roll of election ${uuid}`)

  const read = await electionWithoutVotes(reader, uuid)
  const { height, time } = head.header
  // A waiting count proves nothing if it began after the proof about the ballot.
  const isHeld = time >= closingOf(read.record)
  const closed = isHeld || hasEndedWithoutResult(read.record) ? notOpenText(read.record, true) : undefined
  if (closed !== undefined) return new PsephosError('not-open', closed)
  if (!isOpenOrAwaitingCount(election)) return undefined

  const rejection = await fetchVoterRejection(reader, read, counting, height)
  const countingId = countedBallotIn(counting).ballotId
  if (rejection !== undefined || countingId === undefined || !applies('replacements', read.record))
    return rejection
  if (replaced === undefined) return otherBallotError(countingId)
  if (equalBytes(countingId, replaced)) return undefined
  // A state from before the named ballot proves nothing, because it shows that ballot's predecessor.
  const named = (await queryBallot(reader, { uuid, ballotId: replaced })).value?.onBoard
  return named !== undefined && named.position < election.ballots ? otherBallotError(countingId) : undefined
}

function otherBallotError(id: Uint8Array): PsephosError {
  const text =
    `this ballot was not cast, because another ballot of this credential has arrived and counts: ${tracker(id)}. ` +
    'You may have sent it earlier, here or on another device. To replace it, vote again. If you sent none, ' +
    'vote again now, then tell the registrars'
  return Object.assign(new PsephosError('other-ballot', text), { tracker: tracker(id) })
}
