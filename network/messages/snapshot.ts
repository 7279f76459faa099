/** Messages for state sync. */
import * as ssz from '../../core/base/ssz/index.ts'
import * as limits from '../limits.ts'
import { defineMessageCodec, type MessageCodec } from './codec.ts'

/** Request of `snapshot`: asks for one piece of a state. The response is that piece. */
export interface SnapshotRequest {
  /** The height of a state that the peer keeps (`keep-state`); 0 for its newest state. */
  readonly height: number
  /** Names the piece, in the ledger's encoding. */
  readonly piece: Uint8Array
}

export const SNAPSHOT_REQUEST: MessageCodec<SnapshotRequest> = defineMessageCodec(
  'snapshot request',
  ssz.container({ height: ssz.SAFE_UINT64, piece: ssz.bytesUpTo(limits.MAX_PIECE_NAME_BYTES) }),
)
export const encodeSnapshotRequest: ssz.SszEncode<SnapshotRequest> = SNAPSHOT_REQUEST.encode
export const decodeSnapshotRequest: ssz.SszDecode<SnapshotRequest> = SNAPSHOT_REQUEST.decode
