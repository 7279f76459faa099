/**
 * Builds and verifies Merkle proofs for a client that trusts only a certified state root (T26). The `verify`
 * functions are safe to call with hostile input.
 */
import { equalBytes, ok } from '../../base/index.ts'
import { BOARD_DEPTH, ROLL_DEPTH } from '../limits.ts'
import { ceremonyRoot, decodeCeremony, encodeCeremony } from '../record/ceremony-ssz.ts'
import { computeElectionRecordRoot, decodeRecord, encodeRecord } from '../record/record.ts'
import { type Amendment, amendmentsRoot, decodeAmendments, encodeAmendments } from '../state/amendments.ts'
import { findBoardPosition, STRUCK_OFF } from '../state/election-state.ts'
import {
  type Conviction,
  convictionsRoot,
  decodeConvictions,
  encodeConvictions,
} from '../state/evidence-ssz.ts'
import {
  decodeGovernance,
  encodeGovernance,
  type Governance,
  governanceRoot,
} from '../state/governance-ssz.ts'
import { buildRollBranch, findIndexOnRoll, isProvedOnRoll, rollEntryAt } from '../state/roll.ts'
import {
  buildConvictionsBranch,
  buildGovernanceBranch,
  buildRecordBranch,
  CONVICTIONS_FIELD,
  findElectionEntry,
  GOVERNANCE_NODE,
  isRecordProved,
  nextValidatorsOf,
  requireElectionLists,
  STATE_DEPTH,
  type State,
  validatorsRoot,
} from '../state/state.ts'
import { buildListBranch, copyListValueAt } from '../trees/list-tree.ts'
import {
  hashPair,
  isProvedInList,
  isValidBranch,
  isZeroRoot,
  type ProofResult,
  refuseProof,
  toProofResult,
} from '../trees/merkle.ts'
import type {
  BlockHeader,
  BoardProof,
  Ceremony,
  ConvictionsProof,
  CountingProof,
  ElectionRecord,
  RecordProof,
} from '../types.ts'

export function proveRecord(state: State, uuid: string): RecordProof | undefined {
  const election = findElectionEntry(state, uuid)
  if (election === undefined) return undefined
  const { index, record } = election
  return { record: encodeRecord(record), index, branch: buildRecordBranch(state, index) }
}

export function verifyRecord(stateRoot: Uint8Array, proof: RecordProof): ProofResult<ElectionRecord> {
  const record = decodeRecord(proof.record)
  if (!record.ok) return refuseProof('the record is malformed', record.error)
  return isRecordProved(stateRoot, computeElectionRecordRoot(record.value), proof)
    ? record
    : refuseProof('the state root does not commit to this record')
}

/**
 * Builds a proof of the whole list of convicted validators. It thus also proves that no other validator is
 * convicted.
 */
export function proveConvictions(state: State): ConvictionsProof {
  return { convictions: encodeConvictions(state.inside.convictions), branch: buildConvictionsBranch(state) }
}

export function verifyConvictions(
  stateRoot: Uint8Array,
  { convictions: bytes, branch }: ConvictionsProof,
): ProofResult<readonly Conviction[]> {
  const convictions = decodeConvictions(bytes)
  if (!convictions.ok) return refuseProof('the convictions are malformed', convictions.error)
  return isValidBranch(stateRoot, STATE_DEPTH, CONVICTIONS_FIELD, convictionsRoot(convictions.value), branch)
    ? convictions
    : refuseProof('the state root does not commit to these convictions')
}

export interface ValidatorsProof extends ConvictionsProof {
  readonly keys: readonly Uint8Array[]
}

export function proveValidators(state: State): ValidatorsProof {
  return { keys: nextValidatorsOf(state), ...proveConvictions(state) }
}

export function verifyValidators(
  { stateRoot, nextValidatorsRoot }: Pick<BlockHeader, 'stateRoot' | 'nextValidatorsRoot'>,
  { keys, ...proof }: ValidatorsProof,
): ProofResult<{ readonly keys: readonly Uint8Array[]; readonly convictions: readonly Conviction[] }> {
  if (!equalBytes(validatorsRoot(keys), nextValidatorsRoot))
    return refuseProof('the header names other validators')
  const convictions = verifyConvictions(stateRoot, proof)
  return convictions.ok ? ok({ keys, convictions: convictions.value }) : convictions
}

/**
 * The governance state and the amendments, with their Merkle branch to the state root. The validators' keys
 * are included because approvals refer to validators by index.
 */
export interface GovernanceProof {
  readonly keys: readonly Uint8Array[]
  /** The SSZ encoding of the governance state. `amendments` is encoded in SSZ too. */
  readonly governance: Uint8Array
  readonly amendments: Uint8Array
  readonly branch: readonly Uint8Array[]
}

export function proveGovernance(state: State): GovernanceProof {
  return {
    keys: nextValidatorsOf(state),
    governance: encodeGovernance(state.inside.governance),
    amendments: encodeAmendments(state.inside.amendments),
    branch: buildGovernanceBranch(state),
  }
}

export interface ProvedGovernance {
  readonly keys: readonly Uint8Array[]
  readonly governance: Governance
  readonly amendments: readonly Amendment[]
}

export function verifyGovernance(
  { stateRoot, nextValidatorsRoot }: Pick<BlockHeader, 'stateRoot' | 'nextValidatorsRoot'>,
  { keys, governance: governanceBytes, amendments: amendmentsBytes, branch }: GovernanceProof,
): ProofResult<ProvedGovernance> {
  if (!equalBytes(validatorsRoot(keys), nextValidatorsRoot))
    return refuseProof('the header names other validators')

  const governance = decodeGovernance(governanceBytes)
  if (!governance.ok) return refuseProof('governance is malformed', governance.error)
  const amendments = decodeAmendments(amendmentsBytes)
  if (!amendments.ok) return refuseProof('amendments are malformed', amendments.error)

  const node = hashPair(governanceRoot(governance.value), amendmentsRoot(amendments.value))
  return isValidBranch(stateRoot, STATE_DEPTH - 1, GOVERNANCE_NODE, node, branch)
    ? ok({ keys, governance: governance.value, amendments: amendments.value })
    : refuseProof('the state root does not commit to this governance')
}

export function proveCeremony(state: State, uuid: string): Uint8Array | undefined {
  const election = findElectionEntry(state, uuid)
  return election && encodeCeremony(election.ceremony)
}

/**
 * Verifies that `record` commits to this key ceremony, and returns the decoded ceremony. The caller must have
 * verified `record`.
 */
export function verifyCeremony(record: ElectionRecord, bytes: Uint8Array): ProofResult<Ceremony> {
  const ceremony = decodeCeremony(bytes)
  if (!ceremony.ok) return refuseProof('the ceremony is malformed', ceremony.error)
  return equalBytes(ceremonyRoot(ceremony.value), record.ceremonyRoot)
    ? ceremony
    : refuseProof('the record does not commit to this ceremony')
}

/**
 * Proves a ballot's position on its board, even if a later ballot replaced it. Returns undefined if the
 * ballot is not on the board.
 */
export function proveOnBoard(state: State, uuid: string, ballotId: Uint8Array): BoardProof | undefined {
  const election = requireElectionLists(state, uuid)
  const position = election && findBoardPosition(election, ballotId)
  if (election === undefined || position === undefined) return undefined
  return { ballotId, position, branch: buildListBranch(election.ballots, position) }
}

/**
 * Verifies that the ballot is on the board that `record` commits to. The caller must have verified `record`.
 */
export function verifyOnBoard(
  record: Pick<ElectionRecord, 'ballotsRoot' | 'ballots'>,
  proof: BoardProof,
): ProofResult {
  const { ballotId, position, branch } = proof
  return toProofResult(
    position < record.ballots && isProvedInList(record.ballotsRoot, BOARD_DEPTH, position, ballotId, branch),
    'the record does not commit to this ballot at this position',
  )
}

/**
 * Proves which ballot counts for a credential, or that none does. Returns undefined unless the election has
 * an accepted roll that contains the credential.
 */
export function proveCounting(state: State, uuid: string, credential: Uint8Array): CountingProof | undefined {
  const election = requireElectionLists(state, uuid)
  if (election?.roll === undefined) return undefined
  const { roll, counting } = election
  const voterIndex = findIndexOnRoll(roll, credential)
  if (voterIndex === undefined) return undefined

  return {
    entry: rollEntryAt(roll, voterIndex),
    place: voterIndex,
    rollBranch: buildRollBranch(roll, voterIndex),
    ballotId: copyListValueAt(counting, voterIndex),
    countingBranch: buildListBranch(counting, voterIndex),
  }
}

/**
 * Verifies against `record` that the proof's entry is on the roll, and that the proof's ballot counts for
 * that voter. An all-zero ballot id means that no ballot counts. The caller must have verified `record`.
 */
export function verifyCounting(
  record: Pick<ElectionRecord, 'roll' | 'countingRoot'>,
  proof: CountingProof,
): ProofResult {
  const { roll, countingRoot } = record
  const { entry, place, rollBranch, ballotId, countingBranch } = proof
  if (roll === undefined || place >= roll.voters)
    return refuseProof('the record has no such place on its roll')
  if (!isProvedOnRoll(roll.root, entry, place, rollBranch))
    return refuseProof('the record does not commit to this entry of the roll')
  return toProofResult(
    isProvedInList(countingRoot, ROLL_DEPTH, place, ballotId, countingBranch),
    isZeroRoot(ballotId)
      ? 'some ballot may count for this voter'
      : 'this ballot does not count for this voter',
  )
}

/** Reads from a verified `CountingProof` which ballot counts, if any, and whether the voter is struck off. */
export function countedBallotIn({ ballotId }: Pick<CountingProof, 'ballotId'>): {
  readonly ballotId?: Uint8Array
  readonly isStruckOff: boolean
} {
  if (equalBytes(ballotId, STRUCK_OFF)) return { isStruckOff: true }
  return isZeroRoot(ballotId) ? { isStruckOff: false } : { isStruckOff: false, ballotId }
}
