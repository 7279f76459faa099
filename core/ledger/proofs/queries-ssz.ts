/**
 * Encodes and decodes the proofs of queries.ts in SSZ, for use in peers' answers and in receipts. The
 * decoders check only the format, and queries.ts verifies the content.
 */
import * as ssz from '../../base/ssz/index.ts'
import { LIST_DEPTH, type TransactionProof } from '../blocks/transactions-root.ts'
import * as limits from '../limits.ts'
import { hashesUpTo, optionalRecord, recordCodec, recordsUpTo } from '../schemas.ts'
import { RECORD_BRANCH_LENGTH, STATE_DEPTH } from '../state/state.ts'
import { MAX_BUCKET_IDS } from '../trees/id-bucket.ts'
import { MAX_TRIE_SIBLINGS } from '../trees/id-trie.ts'
import type { RollEntryProof } from './absence.ts'
import { OUTLINE } from './outline.ts'
import type { GovernanceProof, ValidatorsProof } from './proofs.ts'
import type {
  BallotProof,
  BoardGrowthProof,
  CredentialProof,
  ElectionProof,
  SummaryProof,
  VotersProof,
} from './queries.ts'
import { RANGE_RECORDS, type RecordRangeProof } from './record-range.ts'

const PATH = {
  siblings: hashesUpTo(MAX_TRIE_SIBLINGS),
  bucket: hashesUpTo(MAX_BUCKET_IDS),
}
const ENTRY = { credential: ssz.BYTES32, weight: ssz.BIG_UINT64 }
const NEIGHBOUR = optionalRecord<RollEntryProof>({ ...ENTRY, branch: hashesUpTo(limits.ROLL_DEPTH + 1) })
const OUTLINED: ssz.SszFields<SummaryProof> = {
  outline: ssz.optional(OUTLINE),
  absence: optionalRecord({ ...PATH, branch: hashesUpTo(STATE_DEPTH) }),
}
const CREDENTIAL: ssz.SszFields<CredentialProof> = {
  counting: optionalRecord({
    entry: ssz.container(ENTRY),
    place: ssz.UINT32,
    rollBranch: hashesUpTo(limits.ROLL_DEPTH + 1),
    ballotId: ssz.BYTES32,
    countingBranch: hashesUpTo(limits.ROLL_DEPTH + 1),
  }),
  notOnRoll: optionalRecord({ place: ssz.UINT32, before: NEIGHBOUR, behind: NEIGHBOUR }),
}

const elections: ssz.SszCodec<ElectionProof> = recordCodec(limits.MAX_ELECTION_PROOF_BYTES, {
  record: optionalRecord({
    record: ssz.bytesUpTo(limits.MAX_RECORD_BYTES),
    index: ssz.UINT32,
    branch: hashesUpTo(RECORD_BRANCH_LENGTH),
  }),
  ceremony: ssz.optional(ssz.bytesUpTo(limits.MAX_CEREMONY_BYTES)),
  absence: OUTLINED.absence,
})
const summaries: ssz.SszCodec<SummaryProof> = recordCodec(limits.MAX_SMALL_PROOF_BYTES, OUTLINED)
const ballots: ssz.SszCodec<BallotProof> = recordCodec(limits.MAX_SMALL_PROOF_BYTES, {
  ...OUTLINED,
  onBoard: optionalRecord({
    ballotId: ssz.BYTES32,
    position: ssz.UINT32,
    branch: hashesUpTo(limits.BOARD_DEPTH + 1),
  }),
  notOnBoard: optionalRecord(PATH),
  ...CREDENTIAL,
})
const voters: ssz.SszCodec<VotersProof> = recordCodec(limits.MAX_VOTERS_PROOF_BYTES, {
  ...OUTLINED,
  voters: recordsUpTo(limits.MAX_PROVED_VOTERS, CREDENTIAL),
})
const growths: ssz.SszCodec<BoardGrowthProof> = recordCodec(limits.MAX_SMALL_PROOF_BYTES, {
  ...OUTLINED,
  growth: optionalRecord({ ballotId: ssz.BYTES32, branch: hashesUpTo(limits.BOARD_DEPTH + 1) }),
})
const validators: ssz.SszCodec<ValidatorsProof> = recordCodec(limits.MAX_SMALL_PROOF_BYTES, {
  keys: hashesUpTo(limits.MAX_VALIDATORS),
  convictions: ssz.bytesUpTo(limits.MAX_SMALL_PROOF_BYTES),
  branch: hashesUpTo(STATE_DEPTH),
})
const governances: ssz.SszCodec<GovernanceProof> = recordCodec(limits.MAX_GOVERNANCE_PROOF_BYTES, {
  keys: hashesUpTo(limits.MAX_VALIDATORS),
  governance: ssz.bytesUpTo(limits.MAX_GOVERNANCE_BYTES),
  amendments: ssz.bytesUpTo(limits.MAX_AMENDMENTS_BYTES),
  branch: hashesUpTo(STATE_DEPTH - 1),
})

export const encodeElectionProof: ssz.SszEncode<ElectionProof> = elections.encode
export const decodeElectionProof: ssz.SszDecode<ElectionProof> = elections.decode
export const encodeSummaryProof: ssz.SszEncode<SummaryProof> = summaries.encode
export const decodeSummaryProof: ssz.SszDecode<SummaryProof> = summaries.decode
export const encodeBallotProof: ssz.SszEncode<BallotProof> = ballots.encode
export const decodeBallotProof: ssz.SszDecode<BallotProof> = ballots.decode
export const encodeVotersProof: ssz.SszEncode<VotersProof> = voters.encode
export const decodeVotersProof: ssz.SszDecode<VotersProof> = voters.decode
export const encodeBoardGrowthProof: ssz.SszEncode<BoardGrowthProof> = growths.encode
export const decodeBoardGrowthProof: ssz.SszDecode<BoardGrowthProof> = growths.decode
export const encodeValidatorsProof: ssz.SszEncode<ValidatorsProof> = validators.encode
export const decodeValidatorsProof: ssz.SszDecode<ValidatorsProof> = validators.decode
export const encodeGovernanceProof: ssz.SszEncode<GovernanceProof> = governances.encode
export const decodeGovernanceProof: ssz.SszDecode<GovernanceProof> = governances.decode

const ranges: ssz.SszCodec<RecordRangeProof> = recordCodec(limits.MAX_ELECTION_PROOF_BYTES, {
  updates: recordsUpTo(RANGE_RECORDS, {
    index: ssz.UINT32,
    isTurnout: ssz.BOOLEAN,
    bytes: ssz.bytesUpTo(limits.MAX_RECORD_BYTES),
  }),
  end: ssz.UINT32,
  first: hashesUpTo(RECORD_BRANCH_LENGTH),
  last: hashesUpTo(RECORD_BRANCH_LENGTH),
  absence: OUTLINED.absence,
})
export const encodeRecordRangeProof: ssz.SszEncode<RecordRangeProof> = ranges.encode
export const decodeRecordRangeProof: ssz.SszDecode<RecordRangeProof> = ranges.decode

const inclusions: ssz.SszCodec<TransactionProof> = recordCodec(limits.MAX_BLOCK_BYTES, {
  transaction: ssz.bytesUpTo(limits.MAX_TRANSACTION_BYTES),
  index: ssz.UINT32,
  branch: hashesUpTo(LIST_DEPTH + 1),
})
export const encodeTransactionProof: ssz.SszEncode<TransactionProof> = inclusions.encode
export const decodeTransactionProof: ssz.SszDecode<TransactionProof> = inclusions.decode
