/** The types that the client's modules share: the genesis that it trusts, and its certified answers. */
import type { Counts, UnsignedAnyBallot } from '../core/election/index.ts'
import type {
  Amendment,
  Ceremony,
  Conviction,
  ElectionRecord,
  ElectionSummary,
  Genesis,
  Governance,
  Office,
  PaperTotals,
  Party,
} from '../core/ledger/index.ts'
import type { PeerName, SubmitOutcome } from '../network/index.ts'
import type * as api from './api.ts'

/** The root of a client's trust: the genesis file and its hash. */
export interface Trust {
  readonly genesis: Genesis
  readonly networkId: Uint8Array
}

/** The record of an election, and its key ceremony, finished or in progress. */
export interface ElectionWithCeremony {
  readonly record: ElectionRecord
  readonly ceremony: Ceremony
  /**
   * The exchanges whose trustees must still decrypt the credentials of voters who voted on paper. Present
   * only while the tally waits for these decryptions.
   */
  readonly exchanges?: readonly ExchangeCeremony[]
}

/** The key ceremony of an exchange, and the exchange's number within its election. */
export interface ExchangeCeremony {
  readonly number: number
  readonly ceremony: Ceremony
}

/** An election as certified by a quorum. */
export interface CertifiedElection extends api.ReadAt, ElectionWithCeremony {}

/** One electorate of a poll. */
export interface Electorate {
  readonly name: string
  readonly read: CertifiedElection
  /** The result, recomputed on this device; absent until the election is tallied. */
  readonly result?: Counts
  /** The totals of the paper ballots, if there are any, as soon as enough registrars agree on them. */
  readonly paper?: PaperTotals
}

/**
 * A poll with all its electorates. The electorates are read one by one, so they may be certified at different
 * block heights.
 */
export interface CertifiedPoll {
  readonly id: string
  readonly name: string
  readonly electorates: readonly Electorate[]
  /** Whether `sum` and `paper` include the votes of all electorates. */
  readonly isComplete: boolean
  /**
   * The names of the electorates whose description or translations differ from the first electorate's. The
   * same answer can mean something else in these electorates. Absent if there are none.
   */
  readonly otherDescriptions?: readonly string[]
  /** The sum of all results so far, without paper ballots. */
  readonly sum?: Counts
  /** The sum of the electorates' paper totals. */
  readonly paper?: PaperTotals
}

/**
 * The phase of an election and its numbers of voters and ballots. A `Turnout` is also a valid
 * {@link BoardMark}.
 */
export interface Turnout extends api.ReadAt, ElectionSummary {}

/** The state of a board at one height. Keep it to verify later that no ballot has vanished. */
export interface BoardMark {
  readonly uuid: string
  readonly ballotsRoot: Uint8Array
  readonly ballots: number
  readonly height: number
}

/** The certified status of a public credential. */
export type VoterStanding = api.VoterStatus &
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
 * Public keys of the validators of the next block, and all convictions of validators that signed conflicting
 * messages.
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

/** The genesis file with its amendments: the holders of each office and the parameters, at each height. */
export interface CertifiedGenesis extends api.ReadAt {
  /** The amended genesis at the height of the next block. */
  readonly next: Genesis
  /**
   * Returns the amended genesis at a height. For a future height, it includes only what is already decided.
   */
  at(height: number): Genesis
  /**
   * Lists all current and former holders of an office. Former holders matter because an election keeps the
   * parties that its draft named, even after they leave office.
   */
  everyone(office: Office): readonly Party[]
  /**
   * Returns the name of the office holder with this key at a height. For a former holder, returns the last
   * name that it had. `height` defaults to the next block's height.
   */
  nameOf(office: Office, key: Uint8Array, height?: number): string | undefined
}

/** A block that a quorum certified. */
export interface FinalisedBlock extends api.ReadAt {
  /** Encoded transactions. */
  readonly transactions: readonly Uint8Array[]
}

/** One peer's answer to a submission, with one outcome for each transaction. */
export interface Submission {
  readonly peer: PeerName
  readonly outcomes: readonly SubmitOutcome[]
  /** How many other addresses were tried and did not answer. Absent if all answered. */
  readonly silent?: number
}

/** What a receipt proves. */
export interface ReceiptContent extends api.ReceiptContent {
  /** The public credential with which the ballot was cast, and the credential's weight on the roll. */
  readonly credential: Uint8Array
  readonly weight: bigint
}

/** The content of a challenged ballot, and the election for which it was encrypted. */
export interface ChallengeContent {
  readonly uuid: string
  readonly name: string
  /** Hash, in base64, of the election for which the device encrypted. */
  readonly fingerprint: string
  readonly commitment: string
  readonly ballot: UnsignedAnyBallot
  /** The chosen answers of each question, as text. */
  readonly choices: readonly { readonly question: string; readonly chosen: readonly string[] }[]
  /**
   * The height at which the challenge file proves the election's hash. Absent if no genesis file was given to
   * check that proof.
   */
  readonly certifiedAt?: number
}
