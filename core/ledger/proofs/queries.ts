/**
 * Defines the queries that a client can make about elections, and creates and verifies the proofs that answer
 * them. A proof shows either the requested value or its absence. Each proof names its election and is
 * verified against one certified state root. If a query needs only some fields of the election's record, the
 * proof contains only those fields (outline.ts), so that it stays small.
 *
 * The verifiers are safe to call with hostile input. They return undefined if the proof shows that the
 * election does not exist.
 */
import { equalBytes, getOrInsert, LruMap, memoize, ok, present } from '../../base/index.ts'
import type { State } from '../state/state.ts'
import type { AbsenceProof } from '../trees/id-trie.ts'
import type { ProofResult } from '../trees/merkle.ts'
import { refuseProof } from '../trees/merkle.ts'
import type { BoardProof, Ceremony, CountingProof, ElectionRecord, RecordProof } from '../types.ts'
import {
  type NoElectionProof,
  type NotOnRollProof,
  proveNoElection,
  proveNotOnBoard,
  proveNotOnRoll,
  verifyNoElection,
  verifyNotOnBoard,
  verifyNotOnRoll,
} from './absence.ts'
import { type BoardSize, type GrowthProof, proveExtends, verifyExtends } from './consistency.ts'
import {
  type ElectionSummary,
  type Outline,
  type OutlineField,
  type OutlineProof,
  proveOutline,
  SUMMARY_FIELDS,
  verifyOutline,
} from './outline.ts'
import {
  proveCeremony,
  proveCounting,
  proveOnBoard,
  proveRecord,
  verifyCeremony,
  verifyCounting,
  verifyOnBoard,
  verifyRecord,
} from './proofs.ts'

// ---- an election, whole -----------------------------------------------------------------------------------

export interface ElectionProof {
  readonly record?: RecordProof
  readonly ceremony?: Uint8Array
  readonly absence?: NoElectionProof
}

export function proveElection(state: State, uuid: string): ElectionProof {
  const absence = proveNoElection(state, uuid)
  if (absence !== undefined) return { absence }
  return present({ record: proveRecord(state, uuid), ceremony: proveCeremony(state, uuid) })
}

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

// ---- an election, in outline ------------------------------------------------------------------------------

export interface SummaryProof {
  readonly outline?: OutlineProof
  readonly absence?: NoElectionProof
}

export function proveSummary(state: State, uuid: string): SummaryProof {
  return proveElectionFields(state, uuid, SUMMARY_FIELDS)
}

export function verifySummary(
  stateRoot: Uint8Array,
  uuid: string,
  proof: SummaryProof,
): ProofResult<ElectionSummary | undefined> {
  return verifyElectionFields(stateRoot, uuid, proof, SUMMARY_FIELDS)
}

function proveElectionFields(state: State, uuid: string, fields: readonly OutlineField[]): SummaryProof {
  const absence = proveNoElection(state, uuid)
  if (absence !== undefined) return { absence }
  return present({ outline: proveOutline(state, uuid, fields) })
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

// ---- a ballot and a credential ----------------------------------------------------------------------------

const BALLOT_FIELDS = [
  'uuid',
  'reconciliation',
  'phase',
  'roll',
  'electionHash',
  'ballotsRoot',
  'ballots',
  'idsRoot',
  'countingRoot',
] as const
type BallotField = (typeof BALLOT_FIELDS)[number]

export interface BallotQuestion {
  readonly uuid: string
  readonly ballotId?: Uint8Array
  readonly credential?: Uint8Array
}

/** Proves a credential's entry on the roll with its ballot that counts, or its absence. */
export interface CredentialProof {
  readonly counting?: CountingProof
  readonly notOnRoll?: NotOnRollProof
}

/** Proves the presence or absence of the ballot and of the credential in a {@link BallotQuestion}. */
export interface BallotProof extends SummaryProof, CredentialProof {
  readonly onBoard?: BoardProof
  readonly notOnBoard?: AbsenceProof
}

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

/** Maximum number of elections whose outline for ballots is kept with a state. */
const MAX_CACHED_OUTLINES = 8
/** All voters of an election get the same outline, so it is proved once a block. */
const outlineCacheOf = memoize((_: State) => new LruMap<SummaryProof>(MAX_CACHED_OUTLINES))

export function proveBallot(state: State, { uuid, ballotId, credential }: BallotQuestion): BallotProof {
  const cache = outlineCacheOf(state)
  const election = getOrInsert(cache, uuid, () => proveElectionFields(state, uuid, BALLOT_FIELDS))
  if (election.outline === undefined) return election
  return present({
    ...election,
    onBoard: ballotId && proveOnBoard(state, uuid, ballotId),
    notOnBoard: ballotId && proveNotOnBoard(state, uuid, ballotId),
    ...(credential && proveCredential(state, uuid, credential)),
  })
}

function proveCredential(state: State, uuid: string, credential: Uint8Array): CredentialProof {
  const counting = proveCounting(state, uuid, credential)
  return counting ? { counting } : present({ notOnRoll: proveNotOnRoll(state, uuid, credential) })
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

// ---- many credentials -------------------------------------------------------------------------------------

/** Has a proof for each credential of a query, in the same order. */
export interface VotersProof extends SummaryProof {
  readonly voters: readonly CredentialProof[]
}

export function proveVoters(state: State, uuid: string, credentials: readonly Uint8Array[]): VotersProof {
  const election = proveBallot(state, { uuid })
  const asked = election.outline === undefined ? [] : credentials
  return { ...election, voters: asked.map((credential) => proveCredential(state, uuid, credential)) }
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

// ---- a board that grew ------------------------------------------------------------------------------------

const BOARD_FIELDS: readonly ('uuid' | keyof BoardSize)[] = ['uuid', 'ballotsRoot', 'ballots']

/**
 * The current size of a board, with a proof that shows whether the board extends an earlier version of
 * itself. `growth` is present only if the board has more ballots than the earlier version.
 */
export interface BoardGrowthProof extends SummaryProof {
  readonly growth?: GrowthProof
}

export function proveBoardGrowth(state: State, uuid: string, ballots: number): BoardGrowthProof {
  return present({
    ...proveElectionFields(state, uuid, BOARD_FIELDS),
    growth: proveExtends(state, uuid, ballots),
  })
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
