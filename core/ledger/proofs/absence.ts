/**
 * Creates and verifies proofs of absence against a certified state root (T26). They show that an election
 * does not exist, that a ballot is not on a board, or that a credential is not on a roll. A client needs such
 * a proof from only one peer, because the proof cannot be forged. The verifiers are safe to call with hostile
 * input.
 */
import { equalBytes, present } from '../../base/index.ts'
import { compareCredentials, type RollEntry } from '../../election/index.ts'
import { isIntegerIn } from '../checks.ts'
import { findBoardPosition } from '../state/election-state.ts'
import { buildRollBranch, findRollLowerBound, isProvedOnRoll, rollEntryAt } from '../state/roll.ts'
import {
  buildUuidsBranch,
  findElectionEntry,
  hashUuid,
  requireElectionLists,
  STATE_DEPTH,
  type State,
  UUIDS_FIELD,
} from '../state/state.ts'
import { type AbsenceProof, computeAbsenceRoot, isIdProvedAbsent, proveIdAbsent } from '../trees/id-trie.ts'
import { isValidBranch, type ProofResult, ROOT_BYTES, refuseProof, toProofResult } from '../trees/merkle.ts'
import type { ElectionRecord } from '../types.ts'

/**
 * Proof that no election has a given uuid. It has two parts: the uuid's path in the Merkle tree of all uuids,
 * and the branch from that tree's root to the state root.
 */
export interface NoElectionProof extends AbsenceProof {
  readonly branch: readonly Uint8Array[]
}

export interface RollEntryProof extends RollEntry {
  readonly branch: readonly Uint8Array[]
}

/**
 * Proof that a credential is not on a roll. The roll is sorted, so the proof shows the two adjacent entries
 * between which the credential would be. At either end of the roll the proof has only one entry. If the
 * election has no roll, the proof has none.
 */
export interface NotOnRollProof {
  readonly place: number
  readonly before?: RollEntryProof
  readonly behind?: RollEntryProof
}

export function proveNoElection(state: State, uuid: string): NoElectionProof | undefined {
  if (findElectionEntry(state, uuid) !== undefined) return undefined
  const { places } = state.inside
  return { ...proveIdAbsent(places, hashUuid(uuid)), branch: buildUuidsBranch(state) }
}

export function verifyNoElection(
  stateRoot: Uint8Array,
  uuid: string,
  { branch, ...path }: NoElectionProof,
): ProofResult {
  const root = computeAbsenceRoot(path, hashUuid(uuid))
  return toProofResult(
    root !== undefined && isValidBranch(stateRoot, STATE_DEPTH, UUIDS_FIELD, root, branch),
    'the state root does not commit to the absence of this election',
  )
}

/**
 * Verifies that the state with this root has no elections at all. `proof` is a proof of absence for any uuid,
 * and its path must be empty.
 */
export function verifyNoElections(stateRoot: Uint8Array, proof: NoElectionProof): ProofResult {
  return proof.siblings.length === 0 && proof.bucket.length === 0
    ? verifyNoElection(stateRoot, '', proof)
    : refuseProof('the set of elections is not empty')
}

export function proveNotOnBoard(state: State, uuid: string, ballotId: Uint8Array): AbsenceProof | undefined {
  const election = requireElectionLists(state, uuid)
  if (election === undefined || findBoardPosition(election, ballotId) !== undefined) return undefined
  return proveIdAbsent(election.seen, ballotId)
}

/** Verifies a proof that this ballot is not on the board. The election's record must already be verified. */
export function verifyNotOnBoard(
  { idsRoot }: Pick<ElectionRecord, 'idsRoot'>,
  ballotId: Uint8Array,
  proof: AbsenceProof,
): ProofResult {
  const isProved = isIdProvedAbsent(idsRoot, ballotId, proof)
  return toProofResult(isProved, 'the record does not commit to the absence of this ballot')
}

export function proveNotOnRoll(
  state: State,
  uuid: string,
  credential: Uint8Array,
): NotOnRollProof | undefined {
  const election = requireElectionLists(state, uuid)
  if (election === undefined) return undefined
  const { roll } = election
  if (roll === undefined) return { place: 0 }

  const place = findRollLowerBound(roll, credential)
  if (place < roll.voters && equalBytes(rollEntryAt(roll, place).credential, credential)) return undefined

  const proveEntry = (index: number): RollEntryProof => ({
    ...rollEntryAt(roll, index),
    branch: buildRollBranch(roll, index),
  })
  const before = place === 0 ? undefined : proveEntry(place - 1)
  const behind = place === roll.voters ? undefined : proveEntry(place)
  return present({ place, before, behind })
}

/**
 * Verifies a proof that this credential is not on the roll. The election's record must already be verified.
 * If the election has no accepted roll, every credential is absent.
 */
export function verifyNotOnRoll(
  { roll }: Pick<ElectionRecord, 'roll'>,
  credential: Uint8Array,
  proof: NotOnRollProof,
): ProofResult {
  const { place, before, behind } = proof
  const isEmptyProof = place === 0 && before === undefined && behind === undefined
  const isProved = roll === undefined ? isEmptyProof : isBetweenNeighbours(roll, credential, proof)
  return toProofResult(isProved, 'the record does not commit to the absence of this credential')
}

/** Whether the proof shows adjacent entries of the roll between which the credential would be sorted. */
function isBetweenNeighbours(
  { root, voters }: NonNullable<ElectionRecord['roll']>,
  credential: Uint8Array,
  { place, before, behind }: NotOnRollProof,
): boolean {
  if (credential.length !== ROOT_BYTES || !isIntegerIn(place, 0, voters)) return false

  const isEntryAt = (entry: RollEntryProof | undefined, index: number): entry is RollEntryProof =>
    entry !== undefined && isProvedOnRoll(root, entry, index, entry.branch)
  const isLowerBoundProved =
    place === 0
      ? before === undefined
      : isEntryAt(before, place - 1) && compareCredentials(before.credential, credential) < 0
  const isUpperBoundProved =
    place === voters
      ? behind === undefined
      : isEntryAt(behind, place) && compareCredentials(credential, behind.credential) < 0
  return isLowerBoundProved && isUpperBoundProved
}
