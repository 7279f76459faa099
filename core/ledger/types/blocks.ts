/** The types of blocks and their execution. */
import type { CodedError } from '../../base/result.ts'
import type { AnyBallot } from '../../election/question-types.ts'

export interface BlockHeader {
  readonly networkId: Uint8Array
  readonly height: number
  readonly time: number
  /** Id of the parent block; the network id at height 1. */
  readonly parent: Uint8Array
  readonly transactionsRoot: Uint8Array
  /** Root of the state AFTER this block. */
  readonly stateRoot: Uint8Array
  readonly validatorsRoot: Uint8Array
  readonly nextValidatorsRoot: Uint8Array
  /** The protocol version of this block. Present in version 2 and later; absent in version 1. */
  readonly version?: number
}
export interface Block {
  readonly header: BlockHeader
  /**
   * The encoded transactions. Ballots come last, ascending by id; all other kinds come first, in the
   * proposer's order.
   */
  readonly transactions: readonly Uint8Array[]
}
export type BlockRejectionCode =
  | 'malformed'
  | 'wrong-network'
  | 'wrong-height'
  | 'wrong-version'
  | 'wrong-parent'
  | 'wrong-time'
  | 'wrong-order'
  | 'too-large'
  | 'wrong-transactions-root'
  | 'wrong-state-root'
  | 'wrong-validators-root'
  | 'rejected-transaction'
export type BlockRejection = CodedError<BlockRejectionCode>

/**
 * What executing a block needs in addition to the state. The execution code is pure and cannot read from
 * disk, so the caller first loads the ballots that `neededBallots` lists.
 */
export interface ExecutionInputs {
  /**
   * Whether the transaction with this id, in hexadecimal, was already verified. Execution verifies every
   * other transaction itself.
   */
  readonly isVerified: (ballotId: string) => boolean
  /** The ballots that `neededBallots` named, by id in hexadecimal. */
  readonly ballots: ReadonlyMap<string, AnyBallot>
}
