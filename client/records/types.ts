/** The types of an election's records. */
import type { Transaction } from '../../core/ledger/index.ts'
import type { CertifiedHead } from '../../network/index.ts'
import type { ReadAt } from '../api.ts'
import type { CertifiedElection, CertifiedGenesis } from '../types.ts'

/** Transactions that are acts: those of an election, and evidence, which may occur during the election. */
export type ActTransaction = Extract<
  Transaction,
  { readonly uuid: string } | { readonly kind: 'draft' | 'evidence' }
>

/**
 * The kind of an act: a transaction of this kind, or a consequence of the ledger's rules, which nobody signs.
 */
export type ActKind =
  | ActTransaction['kind']
  | ('leftOut' | 'keyMade' | 'rollAccepted' | 'frozen' | 'opened' | 'closed' | 'tallied' | 'abandoned')
  /** The acts of a mixnet: an accepted shuffle, an accepted decryption, and a skipped trustee. */
  | ('shuffled' | 'decrypted' | 'passedOver')

/** The author of an act. */
export interface Actor {
  readonly office: 'administrator' | 'registrar' | 'trustee' | 'validator'
  /** The name of the office holder at that time; for a trustee, the name in the draft. */
  readonly name: string
  /** In hexadecimal. */
  readonly publicKey: string
}

/** One act of an election. */
export interface Act {
  readonly kind: ActKind
  /** A sentence without its subject, which is `by`. Without `by`, a whole sentence. */
  readonly text: string
  readonly by?: Actor
  /** Height of the block that contains it. */
  readonly height: number
  /**
   * If absent, the act was in exactly that block. The effect of a deadline has no transaction and shows only
   * in a later or earlier act: `latest` means in that block or before it, `earliest` in that block or after
   * it.
   */
  readonly bound?: 'latest' | 'earliest'
  /** The transaction's id in hexadecimal; absent if there is no transaction. */
  readonly transaction?: string
  /** The attempt of the key ceremony, counted from 1. */
  readonly attempt?: number
  readonly roll?: RollPart
  /**
   * Public credentials to be struck off, in hexadecimal. The ledger skips false ones from a batch of tickets.
   */
  readonly struck?: readonly string[]
  /** The number of the batch of tickets that trustees open. */
  readonly batch?: number
  /** How many tickets a registrar named, or how many are in a batch that a trustee shuffled first. */
  readonly tickets?: number
  /**
   * Identifies one part of a shuffle or decryption: the SHA-256 of the whole, in
   * hexadecimal, and the part's number from 0.
   */
  readonly work?: { readonly hash: string; readonly index: number }
  /** The number of this statement among its author's statements about the paper ballots. */
  readonly number?: number
}

/** Identifies a roll, and for a chunk its part. */
export interface RollPart {
  /** In hexadecimal. */
  readonly hash: string
  readonly index?: number
  readonly voters?: number
}

/** The proof of an act: a block that a quorum of the validators signed. */
export interface ProvingBlock extends ReadAt {
  /** The block id, 64 hexadecimal digits. */
  readonly blockId: string
  /** Names of the validators whose signatures are in the certificate: a quorum. */
  readonly signers: readonly string[]
  /** The encoded header and certificate. */
  readonly head: CertifiedHead
}

/** The number of ballots from one time up to another, which is excluded. */
export interface BallotDays {
  /** Milliseconds since 1970: a midnight (UTC), or the opening. */
  readonly from: number
  /**
   * Milliseconds since 1970: a midnight (UTC), or the closing. If the election is still open, the time of the
   * record.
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
  /** In order. */
  readonly acts: readonly Act[]
  /** The blocks that `acts` refer to, in ascending order. */
  readonly blocks: readonly ProvingBlock[]
  /**
   * The ballots by day (`days.ts`). Empty if this would reveal too much about too few people, or nothing new.
   */
  readonly days: readonly BallotDays[]
}
