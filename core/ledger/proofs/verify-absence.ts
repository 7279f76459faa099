/** Verifies the proofs of `absence.ts` against a certified state root. It is safe to call with hostile input. */
import { compareCredentials } from '../../election/voters/credential-order.ts'
import { isIntegerIn } from '../checks.ts'
import { isProvedOnRoll } from '../state/roll.ts'
import { hashUuid, STATE_DEPTH, UUIDS_FIELD } from '../state/state.ts'
import { type AbsenceProof, computeAbsenceRoot, isIdProvedAbsent } from '../trees/id-trie.ts'
import { isValidBranch, type ProofResult, ROOT_BYTES, refuseProof, toProofResult } from '../trees/merkle.ts'
import type { ElectionRecord } from '../types.ts'
import type { NoElectionProof, NotOnRollProof, RollEntryProof } from './absence.ts'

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

/** Verifies a proof that this ballot is not on the board. The election's record must already be verified. */
export function verifyNotOnBoard(
  { idsRoot }: Pick<ElectionRecord, 'idsRoot'>,
  ballotId: Uint8Array,
  proof: AbsenceProof,
): ProofResult {
  const isProved = isIdProvedAbsent(idsRoot, ballotId, proof)
  return toProofResult(isProved, 'the record does not commit to the absence of this ballot')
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
