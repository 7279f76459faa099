/**
 * Reads whether a voter is on the roll, which ballots are on the board, and which ballot counts for a
 * credential. If a voter or ballot is absent, the response proves that, too.
 */
import { equalBytes, fromBase64 } from '../../core/base/bytes.ts'
import { ballotId, tracker as trackerOf } from '../../core/election/ballots/tracker.ts'
import type { AnyBallot } from '../../core/election/question-types.ts'
import { countedBallotIn } from '../../core/ledger/proofs/verify-proofs.ts'
import { hasEndedWithoutResult } from '../../core/ledger/record/status.ts'
import type { ReadAt, Standing, VoterStatus } from '../api.ts'
import { PsephosError } from '../error.ts'
import type { CertifiedElection, CertifiedVoter } from '../types.ts'
import { withoutBlanks } from './ballot-name.ts'
import {
  type ChainReader,
  type ProvedBallot,
  readBallot,
  requireElection,
  requireUuid,
  retryWhileAway,
} from './certified-reads.ts'
import { knownOrRead, readElectionStatus, whyInvalidOf } from './status.ts'
import { readTransaction } from './transactions.ts'

/**
 * Reads whether a public credential (32 bytes) is on the roll, what weight it has, and which of its ballots
 * counts. Spares are on the roll, and revoked credentials are struck off: tell voters {@link readStatus}.
 */
export async function readVoter(
  reader: ChainReader,
  uuid: string,
  credential: Uint8Array,
): Promise<CertifiedVoter> {
  requireUuid(uuid)
  if (credential.length !== 32)
    throw new PsephosError('unknown-credential', 'a public credential has 32 bytes')
  return certifiedVoterIn(uuid, await readBallot(reader, { uuid, credential }))
}

/** Returns what a proof about a credential says. Throws if it proves that there is no such election. */
export function certifiedVoterIn(uuid: string, proved: Omit<ProvedBallot, 'proof'>): CertifiedVoter {
  const read = requireElection(uuid, proved)
  const { counting, height, time } = read
  const about = { election: uuid, phase: read.election.phase, height, time }
  if (counting === undefined) return { ...about, isOnRoll: false, isStruckOff: false }

  const { weight } = counting.entry
  const { ballotId, isStruckOff } = countedBallotIn(counting)
  const isSealed = read.election.reconciliation?.sealed !== undefined
  const tracker = ballotId && (isSealed ? { isSealed } : { tracker: trackerOf(ballotId) })
  return { ...about, isOnRoll: true, weight, place: counting.place, isStruckOff, ...tracker }
}

/** Reads the status of a public credential after all changes. Pass the election as `known` to save a read. */
export async function readStatus(
  reader: ChainReader,
  uuid: string,
  credential: Uint8Array,
  known?: CertifiedElection,
): Promise<VoterStatus> {
  return statusFrom(reader, await readVoter(reader, uuid, credential), credential, known)
}

/** Like {@link readStatus}, for a credential whose status is already proved. */
export async function statusFrom(
  reader: ChainReader,
  standing: CertifiedVoter,
  credential: Uint8Array,
  known?: CertifiedElection,
): Promise<VoterStatus> {
  const mayBeInvalid = standing.isOnRoll && standing.tracker === undefined
  const read = mayBeInvalid ? await knownOrRead(reader, standing.election, known) : known
  const status = await readElectionStatus(reader, standing, read)
  if (!standing.isOnRoll) return { ...standing, ...status }

  const { weight, place, tracker, ...voter } = { ...standing, ...status }
  if (tracker !== undefined) return hasEndedWithoutResult(voter) ? voter : { ...voter, tracker }
  const whyInvalid = await whyInvalidOf(reader, { ...standing, credential }, read)
  return whyInvalid === undefined ? voter : { ...voter, isOnRoll: false, isStruckOff: false, whyInvalid }
}

/**
 * Looks up a ballot by its tracker (in Belenios' base64), and returns the ballot's position on the board.
 * `position` is missing if the ballot is not on the board. Replaced ballots stay on the board.
 */
export async function readBallotPosition(
  reader: ChainReader,
  uuid: string,
  tracker: string,
): Promise<ReadAt & { readonly position?: number }> {
  requireUuid(uuid)
  const ballotId = ballotIdOf(tracker)
  const { onBoard, height, time } = requireElection(uuid, await readBallot(reader, { uuid, ballotId }))
  return { ...(onBoard && { position: onBoard.position }), height, time }
}

/** Converts a tracker into a ballot id. Ignores whitespace, which people add when they copy a tracker. */
export function ballotIdOf(tracker: string): Uint8Array {
  const id = fromBase64(withoutBlanks(tracker), 32)
  if (id !== undefined) return id
  const text = `"${tracker.slice(0, 64)}" is not a tracker: a tracker has 43 characters of base64`
  throw new PsephosError('refused', text)
}

/**
 * Reads the status of a ballot. `claimed` is the ballot's public credential. If it is missing, the client
 * fetches the ballot from peers to find the credential. Pass the election as `known` to get its status.
 */
export async function readBallotStatus(
  reader: ChainReader,
  uuid: string,
  id: Uint8Array,
  claimed?: Uint8Array,
  known?: CertifiedElection,
): Promise<Standing> {
  requireUuid(uuid)
  const proved = await retryWhileAway(reader, async () => {
    const credential = claimed ?? (await fetchBallot(reader, uuid, id))?.credential
    return readBallot(reader, { uuid, ballotId: id, ...(credential && { credential }) })
  })
  const { election, onBoard, counting, height, time } = requireElection(uuid, proved)
  const isOnBoard = onBoard !== undefined
  if (isOnBoard && counting === undefined)
    throw new PsephosError(
      'untrusted-answer',
      'the ballot is on the board, but no peer shows which credential cast it; try again, or name other peers',
    )

  const counted = counting && countedBallotIn(counting)
  const isLast = isOnBoard && counted?.ballotId !== undefined && equalBytes(counted.ballotId, id)
  if (isOnBoard && !isLast && claimed !== undefined) {
    // Check that the ballot was cast with the given credential. This is needed because anyone can combine the
    // proof for a ballot with the proof for an unrelated credential.
    const actual = (await fetchBallot(reader, uuid, id))?.credential
    if (actual !== undefined && !equalBytes(actual, claimed))
      throw new PsephosError('bad-proof', 'the receipt names another credential than the one of its ballot')
  }

  const isCancelled = hasEndedWithoutResult(election)
  const isSealed = isLast && election.reconciliation?.sealed !== undefined
  const isStruckOff = counted?.isStruckOff === true
  const entry = counting && { ...counting.entry, election: uuid, place: counting.place, isStruckOff, height }
  const whyInvalid = entry && isStruckOff ? await whyInvalidOf(reader, entry) : undefined
  const about = { election: uuid, tracker: trackerOf(id), height, time, phase: election.phase }

  return {
    ...about,
    ...(await readElectionStatus(reader, about, known)),
    isOnBoard,
    counts: isLast && !isCancelled && !isSealed,
    ...(isSealed && { isSealed }),
    isStruckOff: isStruckOff && whyInvalid === undefined,
    ...(whyInvalid && { whyInvalid }),
    ...(isOnBoard &&
      !isLast &&
      !isCancelled &&
      counted?.ballotId && { replacedBy: trackerOf(counted.ballotId) }),
  }
}

/** Returns the ballot with this id; undefined if no peer has it. */
async function fetchBallot(
  reader: ChainReader,
  uuid: string,
  id: Uint8Array,
): Promise<AnyBallot | undefined> {
  const transaction = await readTransaction(reader, id)
  if (transaction?.kind !== 'ballot' || transaction.ballot.uuid !== uuid) return undefined
  return equalBytes(ballotId(transaction.ballot), id) ? transaction.ballot : undefined
}

/**
 * Reads the ballot that currently counts for a public credential; undefined if no ballot counts. Used to
 * check that a challenged ballot was not cast.
 */
export async function readCounting(
  reader: ChainReader,
  uuid: string,
  credential: Uint8Array,
): Promise<AnyBallot | undefined> {
  const { value } = await readBallot(reader, { uuid, credential })
  const id = value?.counting && countedBallotIn(value.counting).ballotId
  if (id === undefined) return undefined

  const ballot = await fetchBallot(reader, uuid, id)
  if (ballot !== undefined) return ballot
  const text = `ballot ${trackerOf(id)} counts for this credential, but no peer shows it; try again, or name other peers`
  throw new PsephosError('untrusted-answer', text)
}
