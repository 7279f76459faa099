/** Checks, verifies and counts ballots. A block applies all its ballots together. */
import { assert, changed, compareBytes, equalBytes, ok, refuse, toHex } from '../../base/index.ts'
import { ballotId, headAfterBallots, type Place, tracker, verifyAnyBallots } from '../../election/index.ts'
import { MAX_BALLOTS, MAX_BALLOTS_PER_MINUTE } from '../limits.ts'
import { withBallotNumbers } from '../mixing/mixnet.ts'
import { applies } from '../protocol-version.ts'
import { isUnusedSpare, provisionsOf, revocationOf } from '../record/course.ts'
import {
  boardPosition,
  countingBallot,
  type ElectionState,
  isStruckOff,
  withBallots,
  withRecord,
} from '../state/election-state.ts'
import { boardEntries, boardKey } from '../state/image.ts'
import { hasPlace } from '../state/place-set.ts'
import { recentBallotsOf, withRecent } from '../state/recent-ballots.ts'
import { voterOf, weightAt } from '../state/roll.ts'
import type { Decoded } from '../transactions/decoded.ts'
import type { Applied, Applying, Cast, CastBallot, Checking, Kind, Known } from '../transactions/kind.ts'
import type { Checked, TransactionOf } from '../transactions/transaction.ts'
import type { ElectionRecord } from '../types.ts'

export const BALLOT: Kind<'ballot'> = {
  since: 1,
  phases: ['open'],
  explainPhase: (phase) =>
    refuse('not-open', `the election is in phase ${phase}: ballots are taken while it is open`),
  check: checkBallot,
  proofs: { verify: verifyVoter, isLasting: true },
  apply: castBallot,
  withdraws: replacedBallot,
  cost: 'none',
}

function checkBallot(election: ElectionState, { ballot }: TransactionOf<'ballot'>, at: Checking): Checked {
  const { record, roll } = election
  if (record.course?.heldUntil !== undefined)
    return refuse('not-open', 'the voting has ended, unless the registrars reopen it')
  if (record.electionHash === undefined || !equalBytes(record.electionHash, ballot.electionHash))
    return refuse('wrong-election', 'the ballot was made for another election')
  const place = roll && voterOf(roll, ballot)
  if (place === undefined)
    return refuse('unknown-credential', `the credential ${toHex(ballot.credential)} is not on the roll`)
  if (isStruckOff(election, place))
    return revocationOf(record, ballot.credential) === undefined
      ? refuse('struck-off', `the voter ${toHex(ballot.credential)} is struck off: voted on paper`)
      : refuse('revoked', `the registrars have revoked the credential ${toHex(ballot.credential)}`)
  if (isUnusedSpare(record, place))
    return refuse('spare-unused', 'this is a spare code that the registrars have not given out')
  // A ballot's id is a hash that includes the credential. So the ballot can be a duplicate only if this voter
  // has voted before.
  if (hasPlace(election.voted, place)) {
    const id = ballotId(ballot)
    if (boardPosition(election, id) !== undefined)
      return refuse('ballot-exists', `the ballot ${tracker(id)} has been on the board before`)
    const recent = applies('limits', at) ? recentBallotsOf(election.recent, place, at.time) : 0
    const rate = checkFurtherBallot(record, recent)
    if (!rate.ok) return rate
  }
  return checkRoom(election.ballots.length)
}

/**
 * Checks that a voter who has voted may vote again, after `recent` ballots in this minute. The board keeps
 * every ballot, so without a limit one voter could fill the validators' disks. A credential's total has no
 * limit, because a thief of the credential could use it up and lock the voter out.
 */
function checkFurtherBallot(record: ElectionRecord, recent: number): Checked {
  if (provisionsOf(record).oneBallot)
    return refuse('already-voted', 'this credential has a ballot, and the election allows only one')
  if (recent < MAX_BALLOTS_PER_MINUTE) return ok(undefined)
  return refuse(
    'too-often',
    `this credential has cast ${MAX_BALLOTS_PER_MINUTE} ballots in this minute; send the ballot again in a minute`,
  )
}

function checkRoom(ballots: number): Checked {
  return ballots < MAX_BALLOTS
    ? ok(undefined)
    : refuse('board-full', `the board has ${MAX_BALLOTS} ballots and takes no more`)
}

function verifyVoter({ ballot }: TransactionOf<'ballot'>, { find }: Known): Checked {
  const election = find(ballot.uuid)?.election
  if (election === undefined) return refuse('not-open', 'the election has no key yet')
  const verified = verifyAnyBallots(election, [ballot])[0]!
  if (verified.ok) return ok(undefined)
  const { code, detail, place } = verified.error
  return refuse('ballot-invalid', `${code}: ${detail}${inWords(place)}`)
}

/** Describes a position in a ballot or decryption. Questions and choices are numbered from 1. */
export function inWords({ question, choice, proof }: Place): string {
  const words = [
    question === undefined ? '' : `question ${question + 1}`,
    choice === undefined ? '' : `choice ${choice + 1}`,
    proof === undefined ? '' : `proof ${proof}`,
  ].filter((word) => word !== '')
  return words.length === 0 ? '' : ` (${words.join(', ')})`
}

/**
 * Adds a ballot to the block's ballots. Checks the limits again, because `election` does not know the block's
 * earlier ballots.
 */
function castBallot(
  election: ElectionState,
  { ballot }: TransactionOf<'ballot'>,
  block: Applying,
  { hash, id, accelerator }: Decoded,
): Applied {
  const place = election.roll && voterOf(election.roll, ballot)
  assert(place !== undefined, "a checked ballot's credential is on a roll")
  const cast: Cast = block.cast.get(election.index) ?? { ballots: [], counts: new Map() }
  const room = checkRoom(election.ballots.length + cast.ballots.length)
  if (!room.ok) return room
  const own = cast.counts.get(place) ?? 0
  if (own > 0 && applies('limits', block)) {
    const rate = checkFurtherBallot(
      election.record,
      own + recentBallotsOf(election.recent, place, block.time),
    )
    if (!rate.ok) return rate
  }
  cast.ballots.push({ ballot, hash, id, accelerator })
  cast.counts.set(place, own + 1)
  block.cast.set(election.index, cast)
  return ok(election)
}

function replacedBallot(election: ElectionState, { ballot }: TransactionOf<'ballot'>): readonly Uint8Array[] {
  const place = election.roll && voterOf(election.roll, ballot)
  const id = place === undefined ? undefined : countingBallot(election, place)
  // A ballot that is already on the board will be refused, so it needs nothing loaded. Without this check,
  // a proposer could make validators read many ballots from disk needlessly.
  return id === undefined || boardPosition(election, ballotId(ballot)) !== undefined ? [] : [id]
}

/**
 * Appends a block's ballots to the board. From now on, the ballot that counts for each voter is the last one
 * in chain order (T13).
 */
export function applyBallots(
  election: ElectionState,
  { ballots, counts }: Cast,
  { moment, tallyOf, log }: Applying,
): ElectionState {
  const tally = tallyOf(election)
  const { roll, record } = election
  assert(roll !== undefined && record.board !== undefined, 'an open election has a roll and a board')
  const last = new Map<number, CastBallot>()
  const places = ballots.map((cast) => {
    const place = voterOf(roll, cast.ballot)
    assert(place !== undefined, "a checked ballot's credential is on the roll")
    last.set(place, cast)
    return place
  })
  let { voted, votedWeight } = record
  const recent = withRecent(election.recent, counts, election.ballots.length, moment.time)
  const next = withBallotNumbers(changed(election, { recent }), last, log)
  for (const [place, { ballot, accelerator }] of last) {
    const weight = record.roll?.isWeighted === false ? 1n : weightAt(roll, place)
    const replaced = countingBallot(election, place)
    if (replaced === undefined) {
      voted += 1
      votedWeight += weight
    } else tally.withdraw(replaced, weight)
    tally.add(ballot, weight, accelerator)
  }
  const ids = ballots.map(({ hash }) => hash)
  for (let i = 1; i < ids.length; i++)
    assert(compareBytes(ids[i - 1]!, ids[i]!) < 0, 'a block has its ballots once each, ascending by id')
  const board = headAfterBallots(
    record.board,
    ballots.map(({ id }) => id),
  )
  log.put(boardKey(election.index, election.ballots.length), boardEntries(ids, places))
  return withRecord(withBallots(next, ids, places), { board, voted, votedWeight })
}
