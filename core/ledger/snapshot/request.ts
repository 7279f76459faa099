/** Names the pieces of a snapshot (docs/specification/snapshots.md). */
import * as ssz from '../../base/ssz/index.ts'
import { recordCodec } from '../schemas.ts'

/** Each kind is encoded as its index, so never reorder this list. */
const KINDS = [
  'summary',
  'roots',
  'election',
  'contents',
  'roll',
  'pendingRoll',
  'board',
  'strikes',
  'ciphertexts',
  'tickets',
  'mixnet',
  'parts',
] as const
export type SnapshotPieceKind = (typeof KINDS)[number]

/** Names one piece. A number that its kind does not use is 0. */
export interface SnapshotRequest {
  readonly kind: SnapshotPieceKind
  /** The election's index in the state. */
  readonly election: number
  /** The index of a pending roll in the record, or the owner number of the trustee that has sent the parts. */
  readonly owner: number
  /** The piece's position in its list. */
  readonly number: number
}

/** Size of an encoded request. */
export const SNAPSHOT_REQUEST_BYTES = 11

const requests: ssz.SszCodec<SnapshotRequest> = /* @__PURE__ */ recordCodec(SNAPSHOT_REQUEST_BYTES, {
  kind: ssz.oneOf('kind of piece', KINDS),
  election: ssz.UINT32,
  owner: ssz.UINT16,
  number: ssz.UINT32,
})

export const encodeSnapshotRequest: ssz.SszEncode<SnapshotRequest> = (request) => requests.encode(request)
export const decodeSnapshotRequest: ssz.SszDecode<SnapshotRequest> = (bytes) => requests.decode(bytes)

/** Describes a piece for logs and errors. Different requests have different texts. */
export function formatSnapshotRequest({ kind, election, owner, number }: SnapshotRequest): string {
  return `${kind} ${election}/${owner}/${number}`
}
