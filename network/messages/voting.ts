/**
 * The requests with which a voter's device reads the voter's status, casts a ballot, and waits for a change.
 */
import * as ssz from '../../core/base/ssz/index.ts'
import * as limits from '../limits.ts'
import { defineMessageCodec, type MessageCodec } from './codec.ts'
import { UUID_TEXT } from './queries.ts'
import { ACCELERATOR, type OfferedTransaction } from './transactions.ts'

/**
 * Request of `voter`: everything that a device needs before it makes a ballot. The response's first chunk is
 * a certified `BallotProof` about the credential. An `ElectionProof` under the same head follows, and then a
 * `GovernanceProof` if `wantsOffices` is true.
 */
export interface VoterRequest {
  readonly uuid: string
  readonly credential: Uint8Array
  readonly wantsOffices: boolean
}

const VOTER = ssz.container<VoterRequest>({
  uuid: UUID_TEXT,
  credential: ssz.BYTES32,
  wantsOffices: ssz.BOOLEAN,
})
export const VOTER_REQUEST: MessageCodec<VoterRequest> = defineMessageCodec('voter request', VOTER)
export const encodeVoterRequest: ssz.SszEncode<VoterRequest> = VOTER_REQUEST.encode
export const decodeVoterRequest: ssz.SszDecode<VoterRequest> = VOTER_REQUEST.decode

/**
 * Request of `cast`: submits a ballot, and waits until it is final or refused, but at most `waitMs`. The
 * response's first chunk is that of `submit`. If the ballot is on the board, a certified `BallotProof` about
 * `ballotId` and `credential` follows.
 */
export interface CastRequest extends OfferedTransaction {
  readonly uuid: string
  readonly ballotId: Uint8Array
  readonly credential: Uint8Array
  readonly waitMs: number
}

export const CAST_REQUEST: MessageCodec<CastRequest> = defineMessageCodec('cast request', {
  reuseBytes: true,
  ...ssz.container<CastRequest>({
    uuid: UUID_TEXT,
    ballotId: ssz.BYTES32,
    credential: ssz.BYTES32,
    waitMs: ssz.UINT32,
    bytes: ssz.bytesUpTo(limits.MAX_TRANSACTION_BYTES),
    accelerator: ACCELERATOR,
  }),
})
export const encodeCastRequest: ssz.SszEncode<CastRequest> = CAST_REQUEST.encode
export const decodeCastRequest: ssz.SszDecode<CastRequest> = CAST_REQUEST.decode

/**
 * What a client waits for. `course` is a new election, or a change of its status or its times. `record` is
 * any change, such as a further ballot.
 */
export type WatchScope = 'course' | 'record'

/**
 * Request of `watch`: waits until a block above the height `since` has changed an election whose uuid begins
 * with one of `subjects`. So the id of a poll or a series stands for all its members.
 */
export interface WatchRequest {
  readonly subjects: readonly string[]
  readonly since: number
  readonly scope: WatchScope
  /**
   * If the node has waited for a change in the course of this election, the response to `voter` may follow.
   */
  readonly voter?: VoterRequest | undefined
}

export const WATCH_REQUEST: MessageCodec<WatchRequest> = defineMessageCodec(
  'watch request',
  ssz.container({
    subjects: ssz.listOf(ssz.textUpTo(limits.MAX_UUID_BYTES), limits.MAX_WATCHED_SUBJECTS),
    since: ssz.SAFE_UINT64,
    scope: ssz.oneOf<WatchScope>('scope', ['course', 'record']),
    voter: ssz.optional(VOTER),
  }),
)
export const encodeWatchRequest: ssz.SszEncode<WatchRequest> = WATCH_REQUEST.encode
export const decodeWatchRequest: ssz.SszDecode<WatchRequest> = WATCH_REQUEST.decode

/** First chunk of the response to `watch`. It proves nothing, and only tells a client when to read. */
export interface WatchResponse {
  /** The height up to which the response is valid. */
  readonly height: number
  /** The changed elections, each with the height of its last change. */
  readonly changed: readonly { readonly uuid: string; readonly height: number }[]
  /** False if further elections may have changed, for example before the node started. */
  readonly isComplete: boolean
}

export const CHANGES: MessageCodec<WatchResponse> = defineMessageCodec(
  'list of changes',
  ssz.container({
    height: ssz.SAFE_UINT64,
    changed: ssz.listOf(
      ssz.container({ uuid: UUID_TEXT, height: ssz.SAFE_UINT64 }),
      limits.MAX_WATCHED_CHANGES,
    ),
    isComplete: ssz.BOOLEAN,
  }),
)
export const encodeChanges: ssz.SszEncode<WatchResponse> = CHANGES.encode
export const decodeChanges: ssz.SszDecode<WatchResponse> = CHANGES.decode
