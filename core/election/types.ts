/**
 * Defines the types of the Belenios protocol, version 1, for the group Ed25519. Section numbers refer to the
 * Belenios specification (version 3.1).
 */
import type { CodedError } from '../base/result.ts'
import type { Point } from '../crypto/group.ts'

/**
 * A homomorphic question (4.9.1). The voter chooses between `min` and `max` answers, or votes blank if
 * `blank` is true.
 */
export interface Question {
  readonly question: string
  readonly answers: readonly string[]
  readonly blank: boolean
  readonly min: number
  readonly max: number
}

/** The content of an election, from which its hash is computed (4.10). */
export interface ElectionParameters {
  readonly description: string
  readonly name: string
  readonly publicKey: Point
  readonly questions: readonly Question[]
  /** At least 14 base58 characters. */
  readonly uuid: string
  readonly administrator?: string
  readonly credentialAuthority?: string
}

/** An election as voters receive it: its exact JSON text, and the values derived from that text. */
export interface Election extends ElectionParameters {
  readonly json: string
  readonly hash: Uint8Array
  /** The election's fingerprint (phi in the specification): `hash` in base64 without padding. */
  readonly fingerprint: string
}

/** One line of the roll: a public credential (encoded point) and its voter's weight. */
export interface RollEntry {
  readonly credential: Uint8Array
  /** The voter's weight. It is at least 1, except in archives from other servers, where it may be 0. */
  readonly weight: bigint
}

/** A proof's challenge and response, both in 0..q-1. */
export interface Proof {
  readonly challenge: bigint
  readonly response: bigint
}

/** A ciphertext with encoded points, which are not checked. */
export interface EncodedCiphertext {
  readonly alpha: Uint8Array
  readonly beta: Uint8Array
}

/** The encrypted answer to one homomorphic question (4.11.1). */
export interface EncryptedAnswer {
  readonly choices: readonly EncodedCiphertext[]
  /** A 0/1 proof (two branches) for each choice. */
  readonly individualProofs: readonly (readonly Proof[])[]
  /**
   * The proof that the number of chosen answers is allowed: one branch for each number in min..max. If blank
   * is allowed, an extra branch for the blank vote comes first.
   */
  readonly overallProof: readonly Proof[]
  /** The proof that a blank vote chooses no answer, in two branches. Present only if blank is allowed. */
  readonly blankProof?: readonly Proof[]
}

/** A well-formed ballot (4.17). Its points and proofs have not been verified. */
export interface Ballot {
  readonly uuid: string
  readonly electionHash: Uint8Array
  /** The voter's public credential: an encoded point. */
  readonly credential: Uint8Array
  readonly answers: readonly EncryptedAnswer[]
  /**
   * A Schnorr signature over the ballot's other fields (4.16). The signed `hash` is not stored, because it
   * can be computed from those fields.
   */
  readonly signature: Proof
}

/**
 * A ballot that is not signed yet. Instead of casting it, the voter can still have its encryption opened to
 * check the choices.
 */
export type UnsignedBallot = Omit<Ballot, 'signature'>

/** The place of a fault in a ballot, an archive or a decryption. Indexes start at 0. */
export interface Place {
  readonly question?: number
  readonly choice?: number
  readonly proof?: 'individual' | 'overall' | 'blank' | 'signature' | 'decryption' | 'key'
}

export type BallotRefusalCode =
  | 'wrong-election'
  | 'wrong-shape'
  | 'point-malformed'
  | 'point-outside-subgroup'
  | 'individual-proof'
  | 'overall-proof'
  | 'blank-proof'
  | 'list-proof'
  | 'nonzero-proof'
  | 'numbers-proof'
  | 'limit-proof'
  | 'bad-signature'
export interface BallotRefusal extends CodedError<BallotRefusalCode> {
  readonly place: Place
}

/** A ciphertext whose two points are known to be in the subgroup. */
export interface Ciphertext {
  readonly alpha: Point
  readonly beta: Point
}

/** The weighted sum of ballots: one ciphertext for each question and choice (4.18). Immutable. */
export interface EncryptedTally {
  readonly ciphertexts: readonly (readonly Ciphertext[])[]
}

/**
 * A trustee's public key with its proof of knowledge (4.5). Only keys inside threshold parameters have a
 * `signature`.
 */
export interface TrusteePublicKey {
  readonly publicKey: Point
  readonly proof: Proof
  readonly signature?: Proof
  /**
   * The trustee's name, which the official server writes but psephos never does. No proof or signature covers
   * the name.
   */
  readonly name?: string
}

export interface SignedMessage {
  readonly message: string
  readonly signature: Proof
}

/** The public result of a threshold key ceremony (4.6.7). */
export interface ThresholdParameters {
  readonly threshold: number
  readonly certificates: readonly SignedMessage[]
  readonly coefficients: readonly SignedMessage[]
  /**
   * Each member's signature over all certificates. Archives from Belenios releases before 2.5.1 lack this
   * field, so their threshold parameters count as invalid.
   */
  readonly signatures?: readonly Proof[]
  readonly verificationKeys: readonly TrusteePublicKey[]
}

/**
 * One item in the list of trustees (4.7): a single trustee, or a group whose members share a threshold key.
 */
export type TrusteeKind =
  | { readonly kind: 'single'; readonly key: TrusteePublicKey }
  | { readonly kind: 'pedersen'; readonly parameters: ThresholdParameters }

/**
 * A partial decryption (4.20): a factor and a proof for each question and choice. Its points are encoded and
 * not checked.
 */
export interface PartialDecryption {
  readonly factors: readonly (readonly Uint8Array[])[]
  readonly proofs: readonly (readonly Proof[])[]
}

/**
 * The votes for each answer of each question. If a question allows blank votes, its row begins with the
 * number of blank votes.
 */
export type Counts = readonly (readonly bigint[])[]

export type EventType =
  | 'Setup'
  | 'Ballot'
  | 'EndBallots'
  | 'EncryptedTally'
  | 'Shuffle'
  | 'EndShuffles'
  | 'PartialDecryption'
  | 'Result'

/** Identifies the last event on a board by its hash and height. */
export interface BoardHead {
  /** SHA-256 of the last event's JSON, 32 bytes. */
  readonly hash: Uint8Array
  readonly height: number
}
