/** The types of an election's records. */
import type { ElectionAct } from '../../core/ledger/blocks/election-index.ts'
import type { Transaction } from '../../core/ledger/transactions/transaction.ts'
import type { Act as LedgerAct, Lot } from '../../core/ledger/types.ts'
import type { CertifiedHead } from '../../network/messages/queries.ts'
import type { ReadAt } from '../api.ts'
import type { CertifiedElection, CertifiedGenesis } from '../types.ts'
import type { PhraseWithText } from './phrases.ts'

/**
 * The transactions that an election's records show: its own transactions, and evidence against validators
 * that is published during the election.
 */
export type ActTransaction =
  ElectionAct | Extract<Transaction, { readonly kind: 'draft' | 'evidence' | 'request' }>

/**
 * The kind of an act: either the kind of its transaction, or an event that follows from the ledger's rules
 * and that nobody signs. A `request` that strikes off voters, states paper totals or changes plans has the
 * kind that earlier protocol versions use for that act.
 */
export type ActKind =
  | ActTransaction['kind']
  | ('leftOut' | 'keyMade' | 'rollAccepted' | 'frozen' | 'opened' | 'closed' | 'tallied' | 'abandoned')
  /**
   * The acts that occur when ballots are shuffled: an accepted shuffle, an accepted decryption, and the
   * skipping of a trustee.
   */
  | ('shuffled' | 'decrypted' | 'passedOver')
  /**
   * A registrar takes its signature back; a request has enough signatures; the voting ends without a count;
   * a meeting's roster expires.
   */
  | ('retraction' | 'changed' | 'held' | 'meetingEnded')
  /** A registrar takes back strikes that lack signatures. */
  | 'strikeRetraction'
  /** A succession, a release, paper totals or a declaration have enough signatures. */
  | ('succeeded' | 'released' | 'totalsAgreed' | 'declared')
  /** A count begins after it has waited, leaves too few ballots sealed, or fails. */
  | ('countBegun' | 'sealed' | 'failed')
  /** A disposal has enough signatures, or takes effect; the validators lift a hold. */
  | ('disposalScheduled' | 'disposed' | 'holdOverruled')

/** The author of an act. */
export interface ActAuthor {
  readonly office: 'administrator' | 'registrar' | 'trustee' | 'validator'
  /** The name of the office holder at that time; for a trustee, the name in the draft. */
  readonly name: string
  /** The actor's public key, in hexadecimal. */
  readonly publicKey: string
}

/**
 * One step in the history of an election: a transaction, or an event that follows from the ledger's rules.
 */
export interface RecordedAct extends PhraseWithText {
  readonly kind: ActKind
  readonly by?: ActAuthor
  /** Height of the block that contains the act. */
  readonly height: number
  /**
   * Set if the exact height is unknown, because a missed deadline has no transaction of its own. `latest`
   * means that the act happened at `height` or before. `earliest` means at `height` or after.
   */
  readonly bound?: 'latest' | 'earliest'
  /** The transaction's id in hexadecimal; absent if there is no transaction. */
  readonly transaction?: string
  /** The attempt of the key ceremony, counted from 1. */
  readonly attempt?: number
  readonly roll?: RollPart
  /**
   * Public credentials to be struck off, in hexadecimal. If they come from a batch of tickets, the ledger
   * skips the invalid ones.
   */
  readonly struck?: readonly string[]
  /** The public credentials whose strikes this act takes back, in hexadecimal. */
  readonly retracted?: readonly string[]
  /**
   * The sequence number of the batch of tickets that this act shuffles or decrypts. The tickets belong to
   * voters who voted on paper.
   */
  readonly batch?: number
  /**
   * The number of tickets in a registrar's list of paper voters, or in its retraction. For the first shuffle
   * of a batch, the number of tickets in the batch.
   */
  readonly tickets?: number
  /**
   * Identifies one part of a shuffle or decryption. `hash` is the SHA-256 of all parts together, in
   * hexadecimal. `index` is the part's number, counted from 0.
   */
  readonly work?: { readonly hash: string; readonly index: number; readonly step?: number }
  /**
   * For paper totals before protocol version 5: the sequence number of this report among its registrar's.
   */
  readonly number?: number
  /** The time of the block, if the act is a transaction `request`. */
  readonly signedAt?: number
  /** The request that this act signs, retracts or makes. Strikes have none. */
  readonly request?: ActRequest
  /** Set on the draft and the freezing if the draft provides for changes, or the election was cancelled. */
  readonly isChangeable?: true
}

/** A registrar's request. It also has the fields of its kind of act, with bytes in hexadecimal. */
export interface ActRequest {
  readonly kind: LedgerAct['kind']
  readonly reason: string
  /** The time from which its signatures are void, in milliseconds since 1970. */
  readonly expiresAt: number
  /** From protocol version 5 on: its id in hexadecimal, and the number of elections that it names. */
  readonly id?: string
  readonly elections?: number
  readonly [field: string]: string | number | true | readonly Lot[] | readonly string[] | undefined
}

/** Identifies a roll and, if the act published one part of the roll, that part. */
export interface RollPart {
  /** The roll's hash, in hexadecimal. */
  readonly hash: string
  readonly index?: number
  /** The number of entries in the part. */
  readonly voters?: number
  /**
   * Set if the draft allows spare codes. A part does not say which entries they are, so `voters` has them.
   */
  readonly hasSpares?: true
  /** The number of spare codes that a signature names, if it names any. */
  readonly spares?: number
  /** The fingerprint of the sealed register that a signature names, if the draft names a maker. */
  readonly fingerprint?: string
}

/** The proof of an act: a block that a quorum of the validators signed. */
export interface ProvingBlock extends ReadAt {
  /** The block id, 64 hexadecimal digits. */
  readonly blockId: string
  /** Names of the validators that signed the certificate. These validators form a quorum. */
  readonly signers: readonly string[]
  /** The encoded header and certificate. */
  readonly head: CertifiedHead
}

/** The number of ballots cast from `from` up to, but excluding, `to`. */
export interface BallotDays {
  /** The start, in milliseconds since 1970: a midnight (UTC), or the opening of the election. */
  readonly from: number
  /**
   * The end, in milliseconds since 1970: a midnight (UTC), the closing, or the time of the record if the
   * election is still open.
   */
  readonly to: number
  readonly ballots: number
}

/**
 * All acts on the chain that concern an election, except ballots. The record counts the ballots, and the
 * archive contains them.
 */
export interface ElectionRecords {
  readonly read: CertifiedElection
  /** The holders of each office. */
  readonly genesis: CertifiedGenesis
  /** The acts, oldest first. */
  readonly acts: readonly RecordedAct[]
  /** The blocks that `acts` refer to, in ascending order. */
  readonly blocks: readonly ProvingBlock[]
  /**
   * The ballots by day (`days.ts`). Empty if there are too few ballots to hide when individuals voted, or if
   * a single row would only repeat the total.
   */
  readonly days: readonly BallotDays[]
}
