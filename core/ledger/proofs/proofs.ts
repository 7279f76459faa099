/** Builds Merkle proofs for a client that trusts only a certified state root (T26). */
import { encodeCeremony } from '../record/ceremony-ssz.ts'
import { encodeRecord } from '../record/record.ts'
import { encodeAmendments } from '../state/amendments.ts'
import { findBoardPosition } from '../state/election-state.ts'
import { encodeConvictions } from '../state/evidence-ssz.ts'
import { encodeGovernance } from '../state/governance-ssz.ts'
import { buildRollBranch, findIndexOnRoll, rollEntryAt } from '../state/roll.ts'
import {
  buildConvictionsBranch,
  buildGovernanceBranch,
  buildRecordBranch,
  findElectionEntry,
  nextValidatorsOf,
  requireElectionLists,
  type State,
} from '../state/state.ts'
import { buildListBranch, copyListValueAt } from '../trees/list-tree.ts'
import type { BoardProof, ConvictionsProof, CountingProof, RecordProof } from '../types.ts'

export function proveRecord(state: State, uuid: string): RecordProof | undefined {
  const election = findElectionEntry(state, uuid)
  if (election === undefined) return undefined
  const { index, record } = election
  return { record: encodeRecord(record), index, branch: buildRecordBranch(state, index) }
}

/**
 * Builds a proof of the whole list of convicted validators. It thus also proves that no other validator is
 * convicted.
 */
export function proveConvictions(state: State): ConvictionsProof {
  return { convictions: encodeConvictions(state.inside.convictions), branch: buildConvictionsBranch(state) }
}

export interface ValidatorsProof extends ConvictionsProof {
  readonly keys: readonly Uint8Array[]
}

export function proveValidators(state: State): ValidatorsProof {
  return { keys: nextValidatorsOf(state), ...proveConvictions(state) }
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

export function proveCeremony(state: State, uuid: string): Uint8Array | undefined {
  const election = findElectionEntry(state, uuid)
  return election && encodeCeremony(election.ceremony)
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
