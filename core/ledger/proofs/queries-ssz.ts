/**
 * Encodes and decodes the proofs of queries.ts in SSZ, for use in peers' answers and in receipts. The
 * decoders check only the format, and queries.ts verifies the content.
 */
import * as ssz from '../../base/ssz/index.ts'
import { LIST_DEPTH, type TransactionProof } from '../blocks/transactions-root.ts'
import * as limits from '../limits.ts'
import { RECORD_BRANCH_LENGTH, STATE_DEPTH } from '../state/state.ts'
import { MAX_BUCKET_IDS, MAX_TRIE_SIBLINGS } from '../trees/id-trie.ts'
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

const createHashListSchema = (limit: number): ssz.SszSchema<readonly Uint8Array[]> =>
  ssz.listOf(ssz.BYTES32, limit)

const PATH = {
  siblings: createHashListSchema(MAX_TRIE_SIBLINGS),
  bucket: createHashListSchema(MAX_BUCKET_IDS),
}
const ENTRY = { credential: ssz.BYTES32, weight: ssz.BIG_UINT64 }
const NEIGHBOUR = ssz.optional(
  ssz.container<RollEntryProof>({ ...ENTRY, branch: createHashListSchema(limits.ROLL_DEPTH + 1) }),
)
const OUTLINED: ssz.SszFields<SummaryProof> = {
  outline: ssz.optional(OUTLINE),
  absence: ssz.optional(ssz.container({ ...PATH, branch: createHashListSchema(STATE_DEPTH) })),
}
const CREDENTIAL: ssz.SszFields<CredentialProof> = {
  counting: ssz.optional(
    ssz.container({
      entry: ssz.container(ENTRY),
      place: ssz.UINT32,
      rollBranch: createHashListSchema(limits.ROLL_DEPTH + 1),
      ballotId: ssz.BYTES32,
      countingBranch: createHashListSchema(limits.ROLL_DEPTH + 1),
    }),
  ),
  notOnRoll: ssz.optional(ssz.container({ place: ssz.UINT32, before: NEIGHBOUR, behind: NEIGHBOUR })),
}

const elections: ssz.SszCodec<ElectionProof> = ssz.codecOf(
  ssz.container({
    record: ssz.optional(
      ssz.container({
        record: ssz.bytesUpTo(limits.MAX_RECORD_BYTES),
        index: ssz.UINT32,
        branch: createHashListSchema(RECORD_BRANCH_LENGTH),
      }),
    ),
    ceremony: ssz.optional(ssz.bytesUpTo(limits.MAX_CEREMONY_BYTES)),
    absence: OUTLINED.absence,
  }),
  limits.MAX_ELECTION_PROOF_BYTES,
)
const summaries: ssz.SszCodec<SummaryProof> = ssz.codecOf(
  ssz.container(OUTLINED),
  limits.MAX_SMALL_PROOF_BYTES,
)
const ballots: ssz.SszCodec<BallotProof> = ssz.codecOf(
  ssz.container({
    ...OUTLINED,
    onBoard: ssz.optional(
      ssz.container({
        ballotId: ssz.BYTES32,
        position: ssz.UINT32,
        branch: createHashListSchema(limits.BOARD_DEPTH + 1),
      }),
    ),
    notOnBoard: ssz.optional(ssz.container(PATH)),
    ...CREDENTIAL,
  }),
  limits.MAX_SMALL_PROOF_BYTES,
)
const voters: ssz.SszCodec<VotersProof> = ssz.codecOf(
  ssz.container({ ...OUTLINED, voters: ssz.listOf(ssz.container(CREDENTIAL), limits.MAX_PROVED_VOTERS) }),
  limits.MAX_VOTERS_PROOF_BYTES,
)
const growths: ssz.SszCodec<BoardGrowthProof> = ssz.codecOf(
  ssz.container({
    ...OUTLINED,
    growth: ssz.optional(
      ssz.container({ ballotId: ssz.BYTES32, branch: createHashListSchema(limits.BOARD_DEPTH + 1) }),
    ),
  }),
  limits.MAX_SMALL_PROOF_BYTES,
)
const validators: ssz.SszCodec<ValidatorsProof> = ssz.codecOf(
  ssz.container({
    keys: createHashListSchema(limits.MAX_VALIDATORS),
    convictions: ssz.bytesUpTo(limits.MAX_SMALL_PROOF_BYTES),
    branch: createHashListSchema(STATE_DEPTH),
  }),
  limits.MAX_SMALL_PROOF_BYTES,
)
const governances: ssz.SszCodec<GovernanceProof> = ssz.codecOf(
  ssz.container({
    keys: createHashListSchema(limits.MAX_VALIDATORS),
    governance: ssz.bytesUpTo(limits.MAX_GOVERNANCE_BYTES),
    amendments: ssz.bytesUpTo(limits.MAX_AMENDMENTS_BYTES),
    branch: createHashListSchema(STATE_DEPTH - 1),
  }),
  limits.MAX_GOVERNANCE_PROOF_BYTES,
)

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

const ranges: ssz.SszCodec<RecordRangeProof> = ssz.codecOf(
  ssz.container({
    updates: ssz.listOf(
      ssz.container({
        index: ssz.UINT32,
        isTurnout: ssz.BOOLEAN,
        bytes: ssz.bytesUpTo(limits.MAX_RECORD_BYTES),
      }),
      RANGE_RECORDS,
    ),
    end: ssz.UINT32,
    first: createHashListSchema(RECORD_BRANCH_LENGTH),
    last: createHashListSchema(RECORD_BRANCH_LENGTH),
    absence: OUTLINED.absence,
  }),
  limits.MAX_ELECTION_PROOF_BYTES,
)
export const encodeRecordRangeProof: ssz.SszEncode<RecordRangeProof> = ranges.encode
export const decodeRecordRangeProof: ssz.SszDecode<RecordRangeProof> = ranges.decode

const inclusions: ssz.SszCodec<TransactionProof> = ssz.codecOf(
  ssz.container({
    transaction: ssz.bytesUpTo(limits.MAX_TRANSACTION_BYTES),
    index: ssz.UINT32,
    branch: createHashListSchema(LIST_DEPTH + 1),
  }),
  limits.MAX_BLOCK_BYTES,
)
export const encodeTransactionProof: ssz.SszEncode<TransactionProof> = inclusions.encode
export const decodeTransactionProof: ssz.SszDecode<TransactionProof> = inclusions.decode
