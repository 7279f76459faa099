/** Messages for state sync. */
import * as ssz from '../../core/base/ssz/index.ts'
import * as limits from '../limits.ts'
import { defineMessageCodec, type MessageCodec } from './codec.ts'

/** Request of `snapshot`. The response has the first few of these pieces, one in each chunk. */
export interface PiecesRequest {
  /** The height of a state that the peer keeps (`keep-state`); 0 for its newest state. */
  readonly height: number
  /** The names of the pieces, in the ledger's encoding. */
  readonly pieces: readonly Uint8Array[]
}

export const PIECES_REQUEST: MessageCodec<PiecesRequest> = defineMessageCodec(
  'request for pieces',
  ssz.container({
    height: ssz.SAFE_UINT64,
    pieces: ssz.listOf(ssz.bytesUpTo(limits.MAX_PIECE_NAME_BYTES), limits.MAX_PIECES_PER_REQUEST),
  }),
)
export const encodePiecesRequest: ssz.SszEncode<PiecesRequest> = PIECES_REQUEST.encode
export const decodePiecesRequest: ssz.SszDecode<PiecesRequest> = PIECES_REQUEST.decode
