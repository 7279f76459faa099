/** Checks, verifies and counts ballots. A block applies all its ballots together. */

import { assert } from '../../base/assert.ts'
import { equalBytes, toHex } from '../../base/bytes.ts'
import { copyWith } from '../../base/copy-with.ts'
import { ok, refuse } from '../../base/result.ts'
import { headAfterBallots } from '../../election/archive/events.ts'
import { formatPlace } from '../../election/ballots/rejection.ts'
import { verifyReplacement } from '../../election/ballots/replacement.ts'
import { ballotId, tracker } from '../../election/ballots/tracker.ts'
import { verifyAnyBallots } from '../../election/ballots/verify-ballot.ts'
import { limitProofBytes, MAX_LIMIT_PROOF_BYTES } from '../../election/budgets/limit-statement.ts'
import { toLimitClaim, verifyLimitProofs } from '../../election/budgets/verify-limits.ts'
import type { Place } from '../../election/types.ts'
import { PASSED } from '../checks.ts'
import { MAX_BALLOT_BYTES, MAX_BALLOTS, MAX_TRANSACTION_BYTES } from '../limits.ts'
import { storeVoterMixnetCiphertexts } from '../mixing/mixnet.ts'
import { applies } from '../protocol-version.ts'
import { provedLimitsOf } from '../record/ballot-limits.ts'
import { isUnusedSpare, revocationOf } from '../record/course.ts'
import { hasBit } from '../state/bit-set.ts'
import {
  appendToBoard,
  type ElectionState,
  findBoardPosition,
  findCountingId,
  isStruckOff,
  requireElectionListsLoaded,
  withElectionRecordFields,
} from '../state/election-state.ts'
import { encodeBoardDbKey, packBoardEntries } from '../state/image.ts'
import { withRecentBallotsAdded } from '../state/recent-ballots.ts'
import { findBallotRollIndex, voterWeightAt } from '../state/roll.ts'
import { type Decoded, findWrappedBallotId } from '../transactions/decoded.ts'
import type {
  ApplyContext,
  ApplyResult,
  BlockBallots,
  CheckContext,
  KindRules,
  StateContext,
} from '../transactions/kind.ts'
import type { Checked, TransactionOf } from '../transactions/transaction.ts'
import { checkFurtherBallot, ratePeriodAt } from './further-ballot.ts'

assert(
  MAX_BALLOT_BYTES + MAX_LIMIT_PROOF_BYTES + 256 < MAX_TRANSACTION_BYTES,
  'a ballot fits with its limit proof',
)

export const BALLOT: KindRules<'ballot'> = {
  since: 1,
  phases: ['open'],
  explainPhase: (phase) =>
    refuse('not-open', `the election is in phase ${phase}: ballots are taken while it is open`),
  check: checkBallot,
  proofs: { verify: verifyBallot, isLasting: true },
  apply: addBallotToBlock,
  withdraws: listReplacedBallotIds,
  cost: 'none',
}

function checkBallot(
  election: ElectionState,
  transaction: TransactionOf<'ballot'>,
  at: CheckContext,
): Checked {
  const { record, roll } = election
  const { ballot, replacement, limitProof } = transaction
  if (replacement !== undefined && !applies('replacements', record))
    return refuse('wrong-version', 'only a ballot of an election of protocol version 5 names another one')
  if (record.course?.heldUntil !== undefined)
    return refuse('not-open', 'the voting has ended, unless the registrars reopen it')
  if (record.electionHash === undefined || !equalBytes(record.electionHash, ballot.electionHash))
    return refuse('wrong-election', 'the ballot was made for another election')

  const proofBytes = limitProofBytes(provedLimitsOf(record))
  const needed = proofBytes ? `one of ${proofBytes} bytes` : 'none'
  if (limitProof?.length !== (proofBytes || undefined))
    return refuse(
      'ballot-invalid',
      `limit-proof: this election needs ${needed}; reload the page or install a newer psephos`,
    )

  const rollIndex = roll && findBallotRollIndex(roll, ballot)
  if (rollIndex === undefined)
    return refuse('unknown-credential', `the credential ${toHex(ballot.credential)} is not on the roll`)
  if (isStruckOff(election, rollIndex))
    return revocationOf(record, ballot.credential) === undefined
      ? refuse('struck-off', `the voter ${toHex(ballot.credential)} is struck off: voted on paper`)
      : refuse('revoked', `the registrars have revoked the credential ${toHex(ballot.credential)}`)
  if (isUnusedSpare(record, rollIndex))
    return refuse('spare-unused', 'this is a spare code that the registrars have not given out')

  // A ballot's id is a hash that includes the credential. So the ballot can be a duplicate only if this voter
  // has voted before.
  if (hasBit(election.voted, rollIndex)) {
    const id = ballotId(ballot)
    if (findBoardPosition(election, id) !== undefined)
      return refuse('ballot-exists', `the ballot ${tracker(id)} has been on the board before`)
    const further = checkFurtherBallot(election, rollIndex, replacement, at)
    if (!further.ok) return further
  } else if (replacement !== undefined)
    return refuse('other-ballot', 'this ballot names another one, but the credential has no ballot')

  return checkBoardRoom(election.ballots.length)
}

function checkBoardRoom(ballots: number): Checked {
  return ballots < MAX_BALLOTS
    ? PASSED
    : refuse('board-full', `the board has ${MAX_BALLOTS} ballots and takes no more`)
}

function verifyBallot(transaction: TransactionOf<'ballot'>, { find }: StateContext): Checked {
  const { ballot, replacement, limitProof } = transaction
  const entry = find(ballot.uuid)
  const election = entry && requireElectionListsLoaded(entry).election
  if (entry === undefined || election === undefined) return refuse('not-open', 'the election has no key yet')

  let verified = verifyAnyBallots(election, [ballot])[0]!
  if (verified.ok && replacement) verified = verifyReplacement(ballot, replacement)
  if (verified.ok && limitProof) {
    const claim = toLimitClaim(ballot, ballotId(ballot), limitProof)
    verified = verifyLimitProofs(election, provedLimitsOf(entry.record), [claim])[0]!
  }
  if (verified.ok) return ok(undefined)

  const { code, detail, place } = verified.error
  return refuse('ballot-invalid', `${code}: ${detail}${formatPlaceWithinBallot(place)}`)
}

/** Describes a position in a ballot or decryption. Questions and choices are numbered from 1. */
export function formatPlaceWithinBallot(place: Place): string {
  const words = formatPlace({ ...place, proof: place.proof && `proof ${place.proof}` })
  return words === '' ? '' : ` (${words})`
}

/**
 * Adds a ballot to the block's ballots. Checks the limits again, because `election` does not know the block's
 * earlier ballots.
 */
function addBallotToBlock(
  election: ElectionState,
  { ballot, replacement }: TransactionOf<'ballot'>,
  block: ApplyContext,
  decoded: Decoded,
): ApplyResult {
  const rollIndex = election.roll && findBallotRollIndex(election.roll, ballot)
  assert(rollIndex !== undefined, "a checked ballot's credential is on a roll")
  const cast: BlockBallots = block.cast.get(election.index) ?? { ballots: [], counts: new Map(), further: 0 }
  const room = checkBoardRoom(election.ballots.length + cast.ballots.length)
  if (!room.ok) return room

  const ballotsInBlock = cast.counts.get(rollIndex) ?? 0
  if (ballotsInBlock > 0 || hasBit(election.voted, rollIndex)) {
    const further = checkFurtherBallot(election, rollIndex, replacement, block, cast)
    if (!further.ok) return further
    cast.further += 1
  }

  const innerId = findWrappedBallotId(decoded)
  const { hash, id, accelerator } = decoded
  cast.ballots.push({
    ballot,
    rollIndex,
    hash: innerId ?? hash,
    id: innerId ? toHex(innerId) : id,
    accelerator,
  })
  cast.counts.set(rollIndex, ballotsInBlock + 1)
  block.cast.set(election.index, cast)
  return ok(election)
}

function listReplacedBallotIds(
  election: ElectionState,
  { ballot }: TransactionOf<'ballot'>,
): readonly Uint8Array[] {
  const rollIndex = election.roll && findBallotRollIndex(election.roll, ballot)
  const id = rollIndex === undefined ? undefined : findCountingId(election, rollIndex)
  // A ballot that is already on the board will be refused, so it needs nothing loaded. Without this check,
  // a proposer could make validators read many ballots from disk needlessly.
  return id === undefined || findBoardPosition(election, ballotId(ballot)) !== undefined ? [] : [id]
}

/**
 * Appends a block's ballots to the board. From now on, the ballot that counts for each voter is the last one
 * in chain order (T13).
 */
export function applyBallots(
  election: ElectionState,
  { ballots, counts }: BlockBallots,
  { moment, tallyOf, log }: ApplyContext,
): ElectionState {
  const tally = tallyOf(election)
  const { roll, record } = election
  assert(roll !== undefined && record.board !== undefined, 'an open election has a roll and a board')

  const lastBallots =
    counts.size === ballots.length
      ? ballots
      : [...new Map(ballots.map((cast) => [cast.rollIndex, cast])).values()]

  const { time } = moment
  const recentCounts = applies('replacements', record) ? undefined : counts
  const since = ratePeriodAt(record, time).from
  const recent = withRecentBallotsAdded(election.recent, recentCounts, election.ballots.length, {
    time,
    since,
  })
  const next = storeVoterMixnetCiphertexts(copyWith(election, { recent }), lastBallots, log)

  let { voted, votedWeight } = record
  for (let i = 0; i < lastBallots.length; i++) {
    const { rollIndex, ballot, accelerator } = lastBallots[i]!
    const weight = record.roll?.isWeighted === false ? 1n : voterWeightAt(roll, rollIndex)
    const replaced = findCountingId(election, rollIndex)
    if (replaced === undefined) {
      voted += 1
      votedWeight += weight
    } else tally.withdraw(replaced, weight)
    tally.add(ballot, weight, accelerator)
  }

  const ids = ballots.map(({ hash }) => hash)
  const rollIndexes = ballots.map(({ rollIndex }) => rollIndex)
  const board = headAfterBallots(
    record.board,
    ballots.map(({ id }) => id),
  )
  log.put(encodeBoardDbKey(election.index, election.ballots.length), packBoardEntries(ids, rollIndexes))
  return withElectionRecordFields(appendToBoard(next, ids, rollIndexes), {
    board,
    voted,
    votedWeight,
  })
}
