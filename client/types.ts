/**
 * Defines the types that the client's modules share: the genesis file that the client trusts, and the
 * certified data that it returns.
 */

import type { Certificate } from '../consensus/types.ts'
import type { UnsignedAnyBallot } from '../core/election/question-types.ts'
import type { ElectionSummary } from '../core/ledger/proofs/outline.ts'
import type { Amendment } from '../core/ledger/state/amendments.ts'
import type { Conviction } from '../core/ledger/state/evidence-ssz.ts'
import type { Governance } from '../core/ledger/state/governance-ssz.ts'
import type { Office } from '../core/ledger/state/measure.ts'
import type { Institution } from '../core/ledger/state/offices.ts'
import type { BlockHeader, ElectionWithCeremony, Genesis, Party } from '../core/ledger/types.ts'
import type { SubmitOutcome } from '../network/messages/transactions.ts'
import type { PeerName } from '../network/types.ts'
import type * as api from './api.ts'

/** The root of a client's trust: the genesis file, its hash, and a checkpoint that was verified from it. */
export interface TrustRoot {
  readonly genesis: Genesis
  readonly networkId: Uint8Array
  readonly checkpoint?: Checkpoint | undefined
  /** Set if the genesis file has carriage returns, which psephos never writes. */
  readonly hasOtherLineEnds?: true
}

/** An election as certified by a quorum. */
export interface CertifiedElection extends api.ReadAt, ElectionWithCeremony {}

/**
 * The phase of an election and its numbers of voters and ballots. A `CertifiedTurnout` is also a valid
 * {@link BoardMark}.
 */
export interface CertifiedTurnout extends api.ReadAt, ElectionSummary {}

/** The state of a board at one height. Keep it to verify later that no ballot has vanished. */
export interface BoardMark {
  readonly uuid: string
  readonly ballotsRoot: Uint8Array
  readonly ballots: number
  readonly height: number
}

/** The certified status of a public credential. */
export type CertifiedVoter = Omit<api.VoterStatus, 'status'> &
  (
    | { readonly isOnRoll: false }
    | {
        readonly isOnRoll: true
        readonly weight: bigint
        /** The credential's position on the roll, counted from 0. */
        readonly place: number
      }
  )

/**
 * The public keys of the next block's validators, and a record (`Conviction`) of every case in which a
 * validator was proved to have signed conflicting messages.
 */
export interface CertifiedValidators extends api.ReadAt {
  readonly keys: readonly Uint8Array[]
  readonly convictions: readonly Conviction[]
}

/**
 * The validators' decisions and open motions. Decisions and motions refer to a validator by its position in
 * `keys`, the validator set of the next block.
 */
export interface CertifiedGovernance extends api.ReadAt {
  readonly keys: readonly Uint8Array[]
  readonly governance: Governance
  /** The amendments of the genesis file, in the order in which they take effect. */
  readonly amendments: readonly Amendment[]
}

/**
 * The genesis file with its amendments applied. It gives the office holders and the network's parameters at
 * any height.
 */
export interface CertifiedGenesis extends api.ReadAt {
  /** The amended genesis at the height of the next block. */
  readonly next: Genesis
  /** Undefined if the network has always had several validators. */
  readonly lone?: LonePeriod | undefined
  /**
   * Returns the amended genesis at a height. For a future height, it includes only what is already decided.
   */
  at(height: number): Genesis
  /**
   * Lists all current and former holders of an office. Former holders matter because an office holder named
   * in a draft keeps its role in that election, even after leaving office.
   */
  everyone(office: Office): readonly Party[]
  /**
   * Returns the name that the office holder with this key has at `height`. For a former holder, returns its
   * most recent name. `height` defaults to the next block's height.
   */
  nameOf(office: Office, key: Uint8Array, height?: number): string | undefined
  /** Returns the present trustee whose earlier, present or decided key this is. */
  institutionOf(key: Uint8Array): Institution | undefined
  /** Returns a trustee as a new draft must name it, which is with the newest key that is decided for it. */
  renewTrustee(trustee: Party): Party
}

/** A block that a quorum certified. */
export interface FinalisedBlock extends api.ReadAt {
  /** Encoded transactions. An entry for which `isStub` is true stands for one that the peers have erased. */
  readonly transactions: readonly Uint8Array[]
}

/** One peer's response to a submission, with one outcome for each transaction. */
export interface SubmitResponse {
  readonly peer: PeerName
  readonly outcomes: readonly SubmitOutcome[]
  /** How many other addresses were tried and did not answer. Absent if all answered. */
  readonly silent?: number
}

/** What a receipt proves. */
export interface VerifiedReceipt extends api.ReceiptContent {
  /** The public credential with which the ballot was cast, and the credential's weight on the roll. */
  readonly credential: Uint8Array
  readonly weight: bigint
}

/**
 * The content of a ballot that the voter challenged (had the device reveal instead of cast), and the election
 * for which it was encrypted.
 */
export interface ChallengeContent {
  readonly uuid: string
  readonly name: string
  /** The base64 hash of the election for which the voting device encrypted the ballot. */
  readonly fingerprint: string
  readonly commitment: string
  readonly ballot: UnsignedAnyBallot
  /** The chosen answers of each question, as text. A budget with points, ranks or Equal Shares also has its marks. */
  readonly choices: readonly {
    readonly question: string
    readonly chosen: readonly string[]
    readonly marks?: readonly number[]
  }[]
  /**
   * The height of the block that certifies the election's hash, as the challenge file proves. Absent if the
   * caller gave no genesis file to check that proof against.
   */
  readonly certifiedAt?: number
}

/** The last time in which the network had only one validator. */
export interface LonePeriod {
  readonly name: string
  /** The first height with more validators. Missing if the validator is still alone. */
  readonly endHeight?: number
  /** The time of the block at `endHeight`. Missing if that block was not read. */
  readonly endTime?: number
}

/** The public keys of a validator set, in the set's order. */
export type ValidatorKeys = readonly Uint8Array[]

/** A header and its certificate. They have not necessarily been verified. */
export interface SignedHead {
  readonly header: BlockHeader
  /** The block id, 64 hexadecimal digits. */
  readonly id: string
  readonly certificate: Certificate
}

/** A header and its certificate, with the keys of the validators at that height. */
export interface SignedHeader extends SignedHead {
  readonly validators: ValidatorKeys
}

/**
 * A signed header, plus the keys of the validators at the next height. A client needs these keys to verify
 * later blocks.
 */
export interface LightBlock extends SignedHeader {
  readonly nextValidators: ValidatorKeys
}

/** The changes of a network's validators so far (`light/checkpoint.ts`). */
export interface Checkpoint {
  /** The blocks after which the validators changed, in ascending order. */
  readonly changes: readonly LightBlock[]
  /** The addresses of each validator after the last change, if known. They are not signed. */
  readonly addresses: readonly (readonly string[])[]
}
