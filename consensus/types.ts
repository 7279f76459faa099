/**
 * Defines the types of the consensus protocol, which agrees on one opaque block id for each height. The code
 * in this folder knows nothing about ballots, and uses no clock, socket or disk.
 */
import type { CodedError } from '../core/base/result.ts'

/**
 * A block's id, as 64 lower-case hexadecimal digits. The id does not depend on the round or its proposer, so
 * a block keeps its id when it is proposed again.
 */
export type BlockId = string

/** The validators of one height, by index. Every validator's vote has the same weight. */
export interface ValidatorSet {
  /** Ed25519 public keys of 32 bytes, all different. There are 1 to MAX_VALIDATORS of them. */
  readonly keys: readonly Uint8Array[]
}

/**
 * A statement that a validator signs. An honest validator signs at most one of each kind for a given height
 * and round.
 */
export type Statement =
  | { readonly kind: 'proposal'; readonly height: number; readonly round: number; readonly blockId: BlockId }
  | { readonly kind: 'prepare'; readonly height: number; readonly round: number; readonly blockId: BlockId }
  | { readonly kind: 'commit'; readonly height: number; readonly round: number; readonly blockId: BlockId }
  | {
      readonly kind: 'roundChange'
      readonly height: number
      /** The round that the validator wants to enter, at least 1. */
      readonly round: number
      /**
       * The highest round in which the validator saw a quorum of prepares, and the block that those prepares
       * were for.
       */
      readonly prepared?: { readonly round: number; readonly blockId: BlockId }
    }

export type StatementKind = Statement['kind']
type StatementByKind = { readonly [S in Statement as S['kind']]: S }
export type StatementOf<K extends StatementKind> = StatementByKind[K]

/** A statement with its author and the author's signature over `statementBytes(networkId, statement)`. */
export interface Signed<K extends StatementKind = StatementKind> {
  readonly statement: StatementOf<K>
  /** The author's index in the validator set. */
  readonly validator: number
  /** 64 bytes. */
  readonly signature: Uint8Array
}

export type Message =
  | {
      readonly kind: 'proposal'
      readonly signed: Signed<'proposal'>
      /** After round 0: a quorum of round changes for this round. In round 0: empty. */
      readonly roundChanges: readonly Signed<'roundChange'>[]
      /**
       * A quorum of prepares for the block with the highest prepared round in `roundChanges`. Empty if no
       * round change names a prepared block.
       */
      readonly prepares: readonly Signed<'prepare'>[]
    }
  | { readonly kind: 'prepare'; readonly signed: Signed<'prepare'> }
  | { readonly kind: 'commit'; readonly signed: Signed<'commit'> }
  | {
      readonly kind: 'roundChange'
      readonly signed: Signed<'roundChange'>
      /** The prepared certificate: a quorum of prepares if the statement has `prepared`. Otherwise empty. */
      readonly prepares: readonly Signed<'prepare'>[]
    }

declare const authentic: unique symbol
/**
 * A message that has passed `authenticate`, which verifies all its signatures, including nested ones. `step`
 * accepts only such messages.
 */
export type AuthenticMessage = Message & { readonly [authentic]: true }

/**
 * One of our own messages before it is signed. The `sign` effect carries it, and the signed message comes
 * back as an input.
 */
export type Draft = {
  readonly [M in Message as M['kind']]: Omit<M, 'signed'> & { readonly statement: StatementOf<M['kind']> }
}[StatementKind]

export interface Certificate {
  readonly height: number
  readonly round: number
  readonly blockId: BlockId
  /** The signatures of at least a quorum of different validators, sorted by validator index. */
  readonly signatures: readonly { readonly validator: number; readonly signature: Uint8Array }[]
}

export interface Evidence {
  readonly first: Signed
  readonly second: Signed
}

export type Input =
  /**
   * A new block is needed, because transactions are waiting or the heartbeat interval has passed. This input
   * begins the height.
   */
  | { readonly type: 'work' }
  /**
   * A message from another validator, or our own message after it was signed. `isLate` is set if a proposed
   * block's timestamp is too old by our clock [R23].
   */
  | { readonly type: 'message'; readonly message: AuthenticMessage; readonly isLate?: true }
  | { readonly type: 'blockBuilt'; readonly round: number; readonly blockId: BlockId }
  | { readonly type: 'blockChecked'; readonly blockId: BlockId; readonly isValid: boolean }
  | { readonly type: 'timeout'; readonly round: number }

/**
 * An action that `step` asks the node to carry out. The node must carry out effects in the order given.
 *
 * For safety, the node must write all inputs so far durably to its WAL before it carries out a `sign`. That
 * includes the input that caused the effect, unless that is our own proposal.
 */
export type Effect =
  /**
   * Build a block for this height. We are the proposer and are free to choose the block's content. Answer
   * with `blockBuilt`.
   */
  | { readonly type: 'buildBlock'; readonly round: number }
  /**
   * Execute this proposed block to check it, and answer with `blockChecked`. The core remembers the answer
   * and does not ask again in later rounds.
   */
  | { readonly type: 'checkBlock'; readonly blockId: BlockId }
  /**
   * Sign the draft, send the signed message to all validators, and pass it back to `step` as an input.
   * Signing must go through the last-signed record, the node's guard against double signing. If the record
   * refuses, drop the draft.
   */
  | { readonly type: 'sign'; readonly draft: Draft }
  /**
   * Send our signed message again, because too few validators responded to it [R13]. A transport that filters
   * out duplicates must let a resent message through now and then.
   */
  | { readonly type: 'resend'; readonly message: Message }
  /** Start this round's timer, replacing any running timer. When it expires, answer with `timeout`. */
  | { readonly type: 'setTimer'; readonly round: number; readonly afterMs: number }
  /** The block is final. Store it with the certificate, and start the next height with a new state. */
  | { readonly type: 'finalise'; readonly certificate: Certificate }
  | { readonly type: 'evidence'; readonly evidence: Evidence }
  /** The message was refused and had no other effect. The peer that delivered it gets a lower score. */
  | { readonly type: 'refuse'; readonly validator: number; readonly reason: CodedError<MessageRefusalCode> }

export type MessageRefusalCode =
  'wrong-height' | 'not-the-proposer' | 'unjustified-proposal' | 'unjustified-round-change' | 'round-too-far'

export interface HeightOptions {
  readonly height: number
  readonly validators: ValidatorSet
  /** Our index in the validator set. Undefined for an observer, which follows consensus but never signs. */
  readonly self?: number
  readonly timing: Timing
}

/**
 * The settings for round timeouts, in milliseconds. A round's timeout is `min(base + round * step, cap)`. The
 * values come from the genesis file, so they are the same for all validators.
 */
export interface Timing {
  readonly roundTimeoutMs: number
  readonly roundTimeoutStepMs: number
  readonly roundTimeoutCapMs: number
}

/** A report for operators: which validators voted in each round of this height. */
export interface HeightReport {
  readonly height: number
  readonly round: number
  readonly proposer: number
  readonly phase:
    | 'waiting-for-work'
    | 'waiting-for-proposal'
    | 'checking'
    | 'preparing'
    | 'committing'
    | 'finalised'
  readonly rounds: readonly {
    readonly round: number
    readonly proposal?: BlockId
    readonly prepares: readonly number[]
    readonly commits: readonly number[]
    readonly roundChanges: readonly number[]
  }[]
}
