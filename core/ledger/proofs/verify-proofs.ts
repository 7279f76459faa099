/** Verifies the proofs of `proofs.ts` and `consistency.ts`. The functions are safe to call with hostile input. */

import { zeroHash } from '@chainsafe/persistent-merkle-tree'
import { equalBytes } from '../../base/bytes.ts'
import { ok } from '../../base/result.ts'
import { isIntegerIn } from '../checks.ts'
import { BOARD_DEPTH, MAX_BALLOTS, ROLL_DEPTH } from '../limits.ts'
import { ceremonyRoot, decodeCeremony } from '../record/ceremony-ssz.ts'
import { computeElectionRecordRoot, decodeRecord } from '../record/record.ts'
import { type Amendment, amendmentsRoot, decodeAmendments } from '../state/amendments.ts'
import { STRUCK_OFF } from '../state/election-state.ts'
import { type Conviction, convictionsRoot, decodeConvictions } from '../state/evidence-ssz.ts'
import { decodeGovernance, type Governance, governanceRoot } from '../state/governance-ssz.ts'
import { isProvedOnRoll } from '../state/roll.ts'
import {
  CONVICTIONS_FIELD,
  GOVERNANCE_NODE,
  isRecordProved,
  STATE_DEPTH,
  validatorsRoot,
} from '../state/state.ts'
import {
  computeBranchRoot,
  encodeSszLengthChunk,
  hashPair,
  isProvedInList,
  isValidBranch,
  isZeroRoot,
  type ProofResult,
  refuseProof,
  toProofResult,
  ZERO_ROOT,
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
import type { BoardSize, GrowthProof } from './consistency.ts'
import type { GovernanceProof, ValidatorsProof } from './proofs.ts'

export function verifyRecord(stateRoot: Uint8Array, proof: RecordProof): ProofResult<ElectionRecord> {
  const record = decodeRecord(proof.record)
  if (!record.ok) return refuseProof('the record is malformed', record.error)
  return isRecordProved(stateRoot, computeElectionRecordRoot(record.value), proof)
    ? record
    : refuseProof('the state root does not commit to this record')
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

export function verifyValidators(
  { stateRoot, nextValidatorsRoot }: Pick<BlockHeader, 'stateRoot' | 'nextValidatorsRoot'>,
  { keys, ...proof }: ValidatorsProof,
): ProofResult<{ readonly keys: readonly Uint8Array[]; readonly convictions: readonly Conviction[] }> {
  if (!equalBytes(validatorsRoot(keys), nextValidatorsRoot))
    return refuseProof('the header names other validators')
  const convictions = verifyConvictions(stateRoot, proof)
  return convictions.ok ? ok({ keys, convictions: convictions.value }) : convictions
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

/**
 * Whether the later board begins with all ballots of the earlier board. `earlier` and `later` must come from
 * verified records, but the proof may be hostile.
 */
export function verifyExtends(
  earlier: BoardSize,
  later: BoardSize,
  proof: GrowthProof | undefined,
): ProofResult<boolean> {
  const { ballots } = earlier
  if (!isIntegerIn(ballots, 0, MAX_BALLOTS)) return refuseProof('no board has so many ballots')
  if (later.ballots <= ballots)
    return ok(later.ballots === ballots && equalBytes(earlier.ballotsRoot, later.ballotsRoot))

  if (
    proof === undefined ||
    !isProvedInList(later.ballotsRoot, BOARD_DEPTH, ballots, proof.ballotId, proof.branch)
  )
    return refuseProof('the record does not commit to what would follow the earlier board')

  const earlierBranch = proof.branch.map((sibling, level) => {
    if (level === BOARD_DEPTH) return encodeSszLengthChunk(ballots)
    const isLeftSibling = Math.floor(ballots / 2 ** level) % 2 === 1
    return isLeftSibling ? sibling : zeroHash(level)
  })
  return ok(equalBytes(computeBranchRoot(ZERO_ROOT, ballots, earlierBranch), earlier.ballotsRoot))
}
