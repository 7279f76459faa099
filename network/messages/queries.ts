/** Clients' queries about elections, and the certified responses. */
import { assert } from '../../core/base/assert.ts'
import { concat, fromHex, toHex } from '../../core/base/bytes.ts'
import { ok } from '../../core/base/result.ts'
import * as ssz from '../../core/base/ssz/index.ts'
import * as limits from '../limits.ts'
import { defineMessageCodec, type MessageCodec } from './codec.ts'

export interface CertifiedHead {
  readonly header: Uint8Array
  readonly certificate: Uint8Array
}

export interface CertifiedResponse {
  readonly head: CertifiedHead
  /** The proof, in the form that the ledger defines for the query. */
  readonly proof: Uint8Array
}

export const CERTIFIED_RESPONSE: MessageCodec<CertifiedResponse> = defineMessageCodec(
  'certified answer',
  ssz.container({
    head: ssz.container({
      header: ssz.bytesUpTo(limits.MAX_HEADER_BYTES),
      certificate: ssz.bytesUpTo(limits.MAX_CERTIFICATE_BYTES),
    }),
    proof: ssz.bytesUpTo(limits.MAX_PROOF_BYTES),
  }),
)
/**
 * Maximum bytes of a response whose proof contains only the small fields of an election's record (its
 * "outline").
 */
export const MAX_SMALL_RESPONSE_BYTES: number =
  CERTIFIED_RESPONSE.maxBytes - limits.MAX_PROOF_BYTES + limits.MAX_SMALL_PROOF_BYTES
export const encodeCertifiedResponse: ssz.SszEncode<CertifiedResponse> = CERTIFIED_RESPONSE.encode
export const decodeCertifiedResponse: ssz.SszDecode<CertifiedResponse> = CERTIFIED_RESPONSE.decode

export const UUID_TEXT: ssz.SszSchema<string> = ssz.converted(
  ssz.textUpTo(limits.MAX_UUID_BYTES),
  (uuid) => {
    assert(uuid.length > 0, 'a uuid is not empty')
    return uuid
  },
  (text) => {
    if (text === '') throw new ssz.SszDecodeError('a uuid is empty')
    return text
  },
)
/** An election's uuid. Several protocols use it as their whole request. */
export const UUID: MessageCodec<string> = defineMessageCodec('uuid', UUID_TEXT)
export const encodeUuid: ssz.SszEncode<string> = UUID.encode
export const decodeUuid: ssz.SszDecode<string> = UUID.decode

/** Request of `archive`: the uuid, followed by a zero byte if the client also wants the ballots' limit proofs. */
export interface ArchiveRequest {
  readonly uuid: string
  readonly hasLimitProofs: boolean
}

export const encodeArchiveRequest: ssz.SszEncode<ArchiveRequest> = ({ uuid, hasLimitProofs }) =>
  hasLimitProofs ? concat(encodeUuid(uuid), Uint8Array.of(0)) : encodeUuid(uuid)
export const decodeArchiveRequest: ssz.SszDecode<ArchiveRequest> = (bytes) => {
  const hasLimitProofs = bytes.at(-1) === 0
  const uuid = decodeUuid(hasLimitProofs ? bytes.subarray(0, -1) : bytes)
  return uuid.ok ? ok({ uuid: uuid.value, hasLimitProofs }) : uuid
}

/** In a response with limit proofs, each chunk after the first begins with one of these bytes. */
export const ARCHIVE_TAGS = { piece: 0, limitProof: 1 } as const

/**
 * Request of `elections`: asks for as many elections as fit into one response, starting at position `from` of
 * the list.
 */
export interface ElectionsRequest {
  readonly from: number
}

export const ELECTIONS_REQUEST: MessageCodec<ElectionsRequest> = defineMessageCodec(
  'elections request',
  ssz.container({ from: ssz.SAFE_UINT64 }),
)
export const encodeElectionsRequest: ssz.SszEncode<ElectionsRequest> = ELECTIONS_REQUEST.encode
export const decodeElectionsRequest: ssz.SszDecode<ElectionsRequest> = ELECTIONS_REQUEST.decode

/** Request of `records`: asks for the records from position `from` on that changed above the height `since`. */
export interface RecordsRequest extends ElectionsRequest {
  readonly since: number
}

export const RECORDS_REQUEST: MessageCodec<RecordsRequest> = defineMessageCodec(
  'records request',
  ssz.container({ from: ssz.SAFE_UINT64, since: ssz.SAFE_UINT64 }),
)
export const encodeRecordsRequest: ssz.SszEncode<RecordsRequest> = RECORDS_REQUEST.encode
export const decodeRecordsRequest: ssz.SszDecode<RecordsRequest> = RECORDS_REQUEST.decode

/**
 * Request of `ballot`: whether a ballot is on the board, and which ballot counts for a credential. `ballotId`
 * and `credential` are each optional.
 */
export interface BallotRequest {
  readonly uuid: string
  readonly ballotId?: Uint8Array
  readonly credential?: Uint8Array
}

export const BALLOT_REQUEST: MessageCodec<BallotRequest> = defineMessageCodec(
  'ballot request',
  ssz.container({
    uuid: UUID_TEXT,
    ballotId: ssz.optional(ssz.BYTES32),
    credential: ssz.optional(ssz.BYTES32),
  }),
)
export const encodeBallotRequest: ssz.SszEncode<BallotRequest> = BALLOT_REQUEST.encode
export const decodeBallotRequest: ssz.SszDecode<BallotRequest> = BALLOT_REQUEST.decode

/**
 * Request of `envelopes`: asks a trustee for the sealed return codes of a credential's ballot. Without
 * `credential`, it asks for a proof that the trustee has its share of the key.
 */
export type EnvelopesRequest = Omit<BallotRequest, 'ballotId'>

export const ENVELOPES_REQUEST: MessageCodec<EnvelopesRequest> = defineMessageCodec(
  'envelopes request',
  ssz.container({ uuid: UUID_TEXT, credential: ssz.optional(ssz.BYTES32) }),
)
export const encodeEnvelopesRequest: ssz.SszEncode<EnvelopesRequest> = ENVELOPES_REQUEST.encode
export const decodeEnvelopesRequest: ssz.SszDecode<EnvelopesRequest> = ENVELOPES_REQUEST.decode

/** Request of `voters`: asks about many credentials at once. The response is a certified `VotersProof`. */
export interface VotersRequest {
  readonly uuid: string
  readonly credentials: readonly Uint8Array[]
}

export const VOTERS_REQUEST: MessageCodec<VotersRequest> = defineMessageCodec(
  'voters request',
  ssz.container({ uuid: UUID_TEXT, credentials: ssz.listOf(ssz.BYTES32, limits.MAX_ASKED_VOTERS) }),
)
export const encodeVotersRequest: ssz.SszEncode<VotersRequest> = VOTERS_REQUEST.encode
export const decodeVotersRequest: ssz.SszDecode<VotersRequest> = VOTERS_REQUEST.decode

/**
 * Request of `growth`: asks for proof that the board has only been appended to since it held `ballots`
 * ballots.
 */
export interface GrowthRequest {
  readonly uuid: string
  readonly ballots: number
}

export const GROWTH_REQUEST: MessageCodec<GrowthRequest> = defineMessageCodec(
  'growth request',
  ssz.container({ uuid: UUID_TEXT, ballots: ssz.SAFE_UINT64 }),
)
export const encodeGrowthRequest: ssz.SszEncode<GrowthRequest> = GROWTH_REQUEST.encode
export const decodeGrowthRequest: ssz.SszDecode<GrowthRequest> = GROWTH_REQUEST.decode

/**
 * Request of `acts`: asks for the heights of the blocks that contain an election's non-ballot transactions,
 * starting at height `from`.
 */
export interface ActsRequest {
  readonly uuid: string
  readonly from: number
}
/**
 * Request of `left-out`: asks for the ballots of struck-off voters, starting at position `from` in the list
 * of all ballots.
 */
export type LeftOutRequest = ActsRequest

export const PAGE_REQUEST: MessageCodec<ActsRequest> = defineMessageCodec(
  'page request',
  ssz.container({ uuid: UUID_TEXT, from: ssz.SAFE_UINT64 }),
)
export const encodeActsRequest: ssz.SszEncode<ActsRequest> = PAGE_REQUEST.encode
export const decodeActsRequest: ssz.SszDecode<ActsRequest> = PAGE_REQUEST.decode
export const encodeLeftOutRequest: ssz.SszEncode<LeftOutRequest> = PAGE_REQUEST.encode
export const decodeLeftOutRequest: ssz.SszDecode<LeftOutRequest> = PAGE_REQUEST.decode

/**
 * Returns the text to put in place of the uuid in an `acts` request, to ask for transactions whose ids share
 * their first 4 bytes with `id`.
 */
export function formatIdPrefixQuery(id: Uint8Array): string {
  return `id:${toHex(id.subarray(0, 4))}`
}

/** Reads the id prefix from a text made by {@link formatIdPrefixQuery}. Undefined if the text is a uuid. */
export function parseIdPrefixQuery(subject: string): Uint8Array | undefined {
  return subject.startsWith('id:') ? fromHex(subject.slice(3), 4) : undefined
}

/**
 * Chunk of `left-out`: a struck-off voter's ballot as an encoded transaction, and its position among all
 * ballots.
 */
export interface IndexedBallot {
  readonly position: number
  readonly transaction: Uint8Array
}

export const INDEXED_BALLOT: MessageCodec<IndexedBallot> = defineMessageCodec(
  'placed ballot',
  ssz.container({ position: ssz.SAFE_UINT64, transaction: ssz.bytesUpTo(limits.MAX_TRANSACTION_BYTES) }),
)
export const encodeIndexedBallot: ssz.SszEncode<IndexedBallot> = INDEXED_BALLOT.encode
export const decodeIndexedBallot: ssz.SszDecode<IndexedBallot> = INDEXED_BALLOT.decode

/** Response of `acts`: heights, which must be at least 1 and strictly ascending. */
export const HEIGHTS: MessageCodec<readonly number[]> = defineMessageCodec(
  'list of heights',
  ssz.converted(
    ssz.listOf(ssz.SAFE_UINT64, limits.MAX_ACT_HEIGHTS),
    (heights) => heights,
    (heights) => {
      if (heights.some((height, i) => height <= (heights[i - 1] ?? 0)))
        throw new ssz.SszDecodeError('heights do not ascend')
      return heights
    },
  ),
)
export const encodeHeights: ssz.SszEncode<readonly number[]> = HEIGHTS.encode
export const decodeHeights: ssz.SszDecode<readonly number[]> = HEIGHTS.decode
