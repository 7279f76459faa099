/** The responses of the HTTP API about blocks, validators and ballots. `types.ts` has their addresses. */
import type { FinalTransaction, MeasureSummary, Standing } from '../../../client/api.ts'
import type { ElectionStatus } from '../../../core/ledger/record/status.ts'
import type { TransactionKind } from '../../../core/ledger/transactions/transaction.ts'

/** Proves a header. */
export interface HeaderCertificate {
  /** The header of a block, in Base64. */
  readonly header: string
  /** The validators' signatures on that header, in Base64. Another node may have another quorum. */
  readonly signatures: string
}

/** Proves a response, so that you need not trust the server. */
export interface ApiCertificate extends HeaderCertificate {
  /** The proof that the election, the ballot or the motions are in the state of that block, in Base64. */
  readonly proof: string
}

/** The header of a final block. Ids and roots are in hexadecimal. */
export interface HeaderDetails {
  /** The network id. */
  readonly network: string
  /** The height of the block, from 1. */
  readonly height: number
  /** The time of the block. */
  readonly time: string
  /** The id of the block. */
  readonly block: string
  /** The id of the block before. At height 1, the network id. */
  readonly parent: string
  /** The protocol version at this height. */
  readonly version: number
  /** The root of the block's transactions. */
  readonly transactionsRoot: string
  /** The root of the state after the block. */
  readonly stateRoot: string
  /** The root of the validators' keys at this height. */
  readonly validatorsRoot: string
  /** The root of the validators' keys at the next height. */
  readonly nextValidatorsRoot: string
  /** The proof of this header. */
  readonly certificate: HeaderCertificate
}

export interface BlockDetails extends HeaderDetails {
  /** The transactions, in the order of the block. */
  readonly transactions: readonly BlockTransaction[]
}

export interface BlockTransaction extends FinalTransaction {
  /** The kind of the transaction. An `erased` one has no id, and its bytes are a stub or empty. */
  readonly kind: TransactionKind | 'erased'
}

export interface ValidatorList extends HeaderDetails {
  /** The number of validators that must sign a block of this height. */
  readonly quorum: number
  /** The validators of this height, in the order of their set. */
  readonly validators: readonly ListedValidator[]
  /** The validators of the next height, if they are other ones. */
  readonly nextValidators?: readonly ListedValidator[]
}

export interface ListedValidator {
  /** Its public key, in hexadecimal. */
  readonly publicKey: string
  /** Its name in the genesis file, or in the motion that admitted it. The header does not prove the name. */
  readonly name?: string
}

export interface MotionList {
  /** The number of approvals that decide a motion. */
  readonly quorum: number
  /** The open motions, oldest first. */
  readonly motions: readonly ListedMotion[]
  /** The height of the block at which the node read this. */
  readonly height: number
  /** The time of that block. */
  readonly time: string
  /** The proof of the motions. */
  readonly certificate: ApiCertificate
}

export interface ListedMotion {
  /** The id that `psephos governance approve` takes. */
  readonly id: string
  /** What it would change. */
  readonly measure: MeasureSummary
  /** The height at which that would take effect, at the latest. */
  readonly from: number
  /** The last height at which it can be decided. It lapses sooner if another motion is decided. */
  readonly until: number
  /** The validators that have approved it. The first one has proposed it. */
  readonly approved: readonly ListedValidator[]
}

export interface BallotDetails
  extends Partial<Pick<Standing, 'isSealed' | 'isStruckOff' | 'whyInvalid' | 'replacedBy'>> {
  /** The id of the election. */
  readonly uuid: string
  /** The tracker, in Base64 as on a receipt. */
  readonly tracker: string
  /** Where the election stands. */
  readonly status: ElectionStatus
  /** Whether the ballot is final. It stays true if the ballot is replaced. */
  readonly isOnBoard: boolean
  /** Whether the ballot counts now. Until the count, it can be replaced or struck off. */
  readonly counts: boolean
  /** The public credential of a final ballot, in hexadecimal. */
  readonly credential?: string
  /** A final ballot as an encoded transaction, in Base64. It proves which credential cast the ballot. */
  readonly bytes?: string
  /** The height of the block at which the node read this. */
  readonly height: number
  /** The time of that block. */
  readonly time: string
  /** The proof that the ballot is on the board, or that it is not. */
  readonly certificate: ApiCertificate
}
