/** The types of Merkle proofs about the state. */
import type { RollEntry } from '../../election/types.ts'

export interface RecordProof {
  /** The SSZ encoding of the election record. */
  readonly record: Uint8Array
  readonly index: number
  readonly branch: readonly Uint8Array[]
}
export interface ConvictionsProof {
  /** The SSZ encoding of the list of convictions. */
  readonly convictions: Uint8Array
  readonly branch: readonly Uint8Array[]
}
export interface BoardProof {
  readonly ballotId: Uint8Array
  readonly position: number
  readonly branch: readonly Uint8Array[]
}
/**
 * Proof of a credential's weight on the roll, and of the ballot that counts for the credential. `ballotId` is
 * zeros if no ballot counts, and STRUCK_OFF if the voter is struck off.
 */
export interface CountingProof {
  readonly entry: RollEntry
  readonly place: number
  readonly rollBranch: readonly Uint8Array[]
  readonly ballotId: Uint8Array
  readonly countingBranch: readonly Uint8Array[]
}
