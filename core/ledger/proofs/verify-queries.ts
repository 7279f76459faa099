/**
 * Verifies the proofs of `queries.ts` and `listing.ts`. The functions are safe to call with hostile input. They
 * return undefined if the proof shows that the election does not exist.
 */
import { equalBytes } from '../../base/bytes.ts'
import { present } from '../../base/present.ts'
import { ok } from '../../base/result.ts'
import { ELECTIONS_DEPTH } from '../limits.ts'
import { RECORD_FIELDS } from '../record/record.ts'
import { encodeSszLengthChunk, type ProofResult, refuseProof } from '../trees/merkle.ts'
import type { BoardProof, Ceremony, CountingProof, ElectionRecord } from '../types.ts'
import type { NoElectionProof } from './absence.ts'
import type { BoardSize } from './consistency.ts'
import type { Listed } from './listing.ts'
import {
  type ElectionSummary,
  type Outline,
  type OutlineField,
  SUMMARY_FIELDS,
  verifyOutline,
} from './outline.ts'
import {
  BALLOT_FIELDS,
  type BallotProof,
  type BallotQuestion,
  BOARD_FIELDS,
  type BoardGrowthProof,
  type CredentialProof,
  type ElectionProof,
  type SummaryProof,
  type VotersProof,
} from './queries.ts'
import { verifyNoElection, verifyNoElections, verifyNotOnBoard, verifyNotOnRoll } from './verify-absence.ts'
import {
  verifyCeremony,
  verifyCounting,
  verifyExtends,
  verifyOnBoard,
  verifyRecord,
} from './verify-proofs.ts'

export function verifyElection(
  stateRoot: Uint8Array,
  uuid: string,
  proof: ElectionProof,
): ProofResult<{ readonly record: ElectionRecord; readonly ceremony: Ceremony } | undefined> {
  if (proof.record === undefined) return verifyElectionAbsent(stateRoot, uuid, proof.absence)
  const record = verifyRecord(stateRoot, proof.record)
  if (!record.ok) return refuseProof('record', record.error)
  if (record.value.draft.uuid !== uuid)
    return refuseProof(`the record is of election ${record.value.draft.uuid}`)

  if (proof.ceremony === undefined) return refuseProof('a record without its ceremony')
  const ceremony = verifyCeremony(record.value, proof.ceremony)
  return ceremony.ok
    ? ok({ record: record.value, ceremony: ceremony.value })
    : refuseProof('ceremony', ceremony.error)
}

function verifyElectionAbsent(
  stateRoot: Uint8Array,
  uuid: string,
  proof: NoElectionProof | undefined,
): ProofResult<undefined> {
  if (proof === undefined) return refuseProof('neither an election nor a proof that there is none')
  const verified = verifyNoElection(stateRoot, uuid, proof)
  return verified.ok ? ok(undefined) : verified
}

export function verifySummary(
  stateRoot: Uint8Array,
  uuid: string,
  proof: SummaryProof,
): ProofResult<ElectionSummary | undefined> {
  return verifyElectionFields(stateRoot, uuid, proof, SUMMARY_FIELDS)
}

function verifyElectionFields<F extends OutlineField>(
  stateRoot: Uint8Array,
  uuid: string,
  { outline, absence }: SummaryProof,
  fields: readonly (F | 'uuid')[],
): ProofResult<Outline<F | 'uuid'> | undefined> {
  if (outline === undefined) return verifyElectionAbsent(stateRoot, uuid, absence)
  const verified = verifyOutline(stateRoot, outline, fields)
  if (!verified.ok) return refuseProof('outline', verified.error)
  const provedUuid = (verified.value as Outline<'uuid'>).uuid
  return provedUuid === uuid ? verified : refuseProof(`the outline is of election ${provedUuid}`)
}
type BallotField = (typeof BALLOT_FIELDS)[number]

/** The verified answer to a {@link BallotQuestion} about an election that exists. */
export interface BallotStanding {
  readonly election: Outline<BallotField>
  /** Undefined if the proof shows that the ballot is not on the board, or if the query named no ballot. */
  readonly onBoard?: BoardProof
  /**
   * Undefined if the proof shows that the credential is not on the roll, or if the query named no credential.
   */
  readonly counting?: CountingProof
}

export function verifyBallot(
  stateRoot: Uint8Array,
  { uuid, ballotId, credential }: BallotQuestion,
  proof: BallotProof,
): ProofResult<BallotStanding | undefined> {
  const outline = verifyElectionFields(stateRoot, uuid, proof, BALLOT_FIELDS)
  if (!outline.ok) return outline
  const election = outline.value
  if (election === undefined) return ok(undefined)

  const onBoard = ballotId === undefined ? ok(undefined) : verifyBallotStatus(election, ballotId, proof)
  if (!onBoard.ok) return refuseProof('board', onBoard.error)

  const counting =
    credential === undefined ? ok(undefined) : verifyCredentialStatus(election, credential, proof)
  if (!counting.ok) return refuseProof('roll', counting.error)

  return ok(present({ election, onBoard: onBoard.value, counting: counting.value }))
}

/** Returns the ballot's position, or undefined if the proof shows that the ballot is not on the board. */
function verifyBallotStatus(
  election: Outline<BallotField>,
  ballotId: Uint8Array,
  { onBoard, notOnBoard }: BallotProof,
): ProofResult<BoardProof | undefined> {
  if (onBoard !== undefined && !equalBytes(onBoard.ballotId, ballotId))
    return refuseProof('the answer is about another ballot')

  const verified = onBoard
    ? verifyOnBoard(election, onBoard)
    : notOnBoard && verifyNotOnBoard(election, ballotId, notOnBoard)
  if (verified === undefined) return refuseProof('neither a ballot nor a proof that it is not there')
  return verified.ok ? ok(onBoard) : verified
}

/** Returns the credential's entry, or undefined if the proof shows that the credential is not on the roll. */
function verifyCredentialStatus(
  election: Outline<BallotField>,
  credential: Uint8Array,
  { counting, notOnRoll }: CredentialProof,
): ProofResult<CountingProof | undefined> {
  if (counting !== undefined && !equalBytes(counting.entry.credential, credential))
    return refuseProof('the answer is about another credential')

  const verified = counting
    ? verifyCounting(election, counting)
    : notOnRoll && verifyNotOnRoll(election, credential, notOnRoll)
  if (verified === undefined) return refuseProof('neither a credential nor a proof that it is not there')
  return verified.ok ? ok(counting) : verified
}

/** Like {@link verifyBallot} for each credential, but verifies the election's outline only once. */
export function verifyVoters(
  stateRoot: Uint8Array,
  uuid: string,
  credentials: readonly Uint8Array[],
  proof: VotersProof,
): ProofResult<readonly BallotStanding[] | undefined> {
  const outline = verifyElectionFields(stateRoot, uuid, proof, BALLOT_FIELDS)
  if (!outline.ok) return outline
  const election = outline.value
  if (election === undefined) return ok(undefined)

  const standings: BallotStanding[] = []
  for (const [i, credential] of credentials.entries()) {
    const counting = verifyCredentialStatus(election, credential, proof.voters[i] ?? {})
    if (!counting.ok) return refuseProof('roll', counting.error)
    standings.push(present({ election, counting: counting.value }))
  }
  return ok(standings)
}

export interface BoardGrowth {
  readonly board: BoardSize
  readonly doesExtend: boolean
}

/**
 * Verifies a proof of whether a board extends `earlier`, a previous version of that board. `stateRoot` must
 * not be older than the state from which `earlier` was read.
 */
export function verifyBoardGrowth(
  stateRoot: Uint8Array,
  uuid: string,
  earlier: BoardSize,
  { growth, ...proof }: BoardGrowthProof,
): ProofResult<BoardGrowth | undefined> {
  const board = verifyElectionFields(stateRoot, uuid, proof, BOARD_FIELDS)
  if (!board.ok) return board
  if (board.value === undefined) return ok(undefined)
  const doesExtend = verifyExtends(earlier, board.value, growth)
  return doesExtend.ok ? ok({ board: board.value, doesExtend: doesExtend.value }) : doesExtend
}

/**
 * The index of `administrator` among a record's fields. The SSZ root of a 32-byte key is the key itself, so
 * every outline reveals the administrator's key.
 */
const ADMINISTRATOR_FIELD = Object.keys(RECORD_FIELDS).indexOf('administrator')

/** Verifies a proof of the election at index `index`, or a proof that the state has no elections at all. */
export function verifyListed(
  stateRoot: Uint8Array,
  index: number,
  { outline, absence }: SummaryProof,
): ProofResult<Listed> {
  if (outline === undefined) {
    if (absence === undefined || index !== 0)
      return refuseProof('neither an election nor a proof that there is none')
    const verified = verifyNoElections(stateRoot, absence)
    return verified.ok ? ok({ length: 0 }) : verified
  }

  if (outline.index !== index)
    return refuseProof(`the election at place ${outline.index} in place of ${index}`)
  const election = verifyOutline(stateRoot, outline, SUMMARY_FIELDS)
  if (!election.ok) return election
  // SSZ hashes a list's length together with the root of its elements, so the branch contains the length at
  // this level. The branch has been verified, so the length can be trusted.
  const chunk = outline.branch[ELECTIONS_DEPTH]!
  const length = new DataView(chunk.buffer, chunk.byteOffset).getUint32(0, true)
  const isValidLength = equalBytes(encodeSszLengthChunk(length), chunk) && index < length
  if (!isValidLength) return refuseProof('the list of elections has no such length')

  return ok({ length, election: election.value, administrator: outline.roots[ADMINISTRATOR_FIELD]! })
}
