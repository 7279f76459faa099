/**
 * Defines the `ProofBatch` interface, which verifies many proofs at once. docs/specification/accelerators.md
 * explains why this is as sound as verifying them one by one. Use it for PUBLIC values only, because its
 * running time depends on the data. It has two implementations: the WebAssembly kernel, and plain BigInt
 * arithmetic.
 *
 * A *record* holds the bytes of one item to verify, such as a ballot, including all its proofs. It comes with
 * the *eighth* of each of its points, which is the point divided by 8 (see `eighths.ts`). The points of a
 * record are numbered, and a point's number is called its *place*. The points at places 2i and 2i + 1 form a
 * *pair*.
 *
 * A *plan* describes all records of one kind: the offsets of their values, the messages to hash, and the
 * equations that must hold. The implementations only follow the plan, so they need to know nothing about
 * ballots.
 *
 * One batch can hold records with different plans, such as the ballots of several simultaneous elections.
 * `ProofBatch.vanishes` checks the equations of all plans together.
 */
import type { Point } from './group.ts'
import type { Random } from './random.ts'

export type MessagePart =
  | { readonly bytes: Uint8Array }
  /** The encoding of the point at this place, in hexadecimal. */
  | { readonly point: number }
  /** The scalar at this offset of the record, in decimal. */
  | { readonly scalar: number }
  /**
   * The SHA-256 of the message with this index, in base64 without padding. That message must come earlier in
   * the plan.
   */
  | { readonly hash: number }

/**
 * A message to hash, and the offsets of the scalars that must add up to its hash modulo q. A message without
 * `challenges` only supplies its hash to other messages.
 */
export interface BatchMessage {
  readonly parts: readonly MessagePart[]
  readonly challenges: readonly number[]
}

/** The offsets of a proof's two scalars in a record, 32 bytes little-endian each. */
export interface BatchProof {
  readonly challenge: number
  readonly response: number
}

/**
 * The equations A = [response]g + [challenge]alpha and B = [response]y + [challenge](beta - [value]g), where
 * y is the key.
 */
export interface BatchEquation extends BatchProof {
  /** The place of A, which is even. B has the next place. No other equation uses these two places. */
  readonly commitment: number
  /**
   * The ciphertext (alpha, beta) is the sum of the pairs at the places `from`, `from + 2` and so on, up to
   * but not including `to`. `from` is even.
   */
  readonly of: readonly [from: number, to: number]
  readonly value: number
}

export interface BatchPlan {
  readonly recordBytes: number
  /**
   * The number of points that come with a record; always even. Place 0 holds the signer's public key P. Place
   * 1 holds the signature's commitment, [response]g + [challenge]P.
   */
  readonly points: number
  /**
   * Each entry adds up the pairs at the places `from`, `from + 2` and so on, up to but not including `to`.
   * `from` is even. Each sum is itself a pair, and takes the next two unused places.
   */
  readonly sums: readonly (readonly [from: number, to: number])[]
  /** The points whose encodings the record contains, each with its place and its offset. */
  readonly written: readonly { readonly place: number; readonly at: number }[]
  readonly messages: readonly BatchMessage[]
  readonly signature: BatchProof
  readonly equations: readonly BatchEquation[]
  /**
   * The parts of a record's text, for records that are given as texts. The text contains all values of the
   * record. Every point in the text must be listed in `written`.
   */
  readonly text?: readonly MessagePart[]
}

export interface BatchRecord {
  /** The record itself, `recordBytes` long. */
  readonly bytes: Uint8Array
  /**
   * The eighth (`eighths.ts`) of each of the record's points, as 64 bytes in the form of `encodeCoordinates`.
   */
  readonly eighths: Uint8Array
}

/** Records that share one plan and one public key. The key must be in the subgroup. */
export interface BatchGroup {
  readonly plan: BatchPlan
  readonly key: Point
  readonly records: readonly BatchRecord[]
}

/**
 * A record given as text. Its ciphertexts are multiplied by `weight` before they are added to
 * `ProvenTexts.sums`. `weight` is below q.
 */
export interface TextRecord {
  readonly text: Uint8Array
  readonly weight: bigint
}

export interface ProvenTexts {
  /**
   * Whether each text is proven valid. False does not mean that the text is invalid. True means all of these:
   * - The text matches the plan.
   * - Its points are in the subgroup, and its scalars are below q.
   * - Its challenges match the hashes of its messages, which are built from the recomputed commitments.
   */
  readonly isProven: readonly boolean[]
  /**
   * The weighted sums of the proven records' ciphertexts, in the format of `encodeCoordinates`. Sum i adds up
   * ciphertext i of every proven record.
   */
  readonly sums: Uint8Array
}

/** A batch under verification. Its records are numbered consecutively across all groups. */
export interface ProofBatch {
  /**
   * Whether each record is *faithful*, which means that it passes every check except the equations:
   * - Its eighths are on the curve, and their coordinates are below p.
   * - Each point written in the record equals the point computed for its place. A computed point is either an
   *   eighth multiplied by 8, or one of the plan's sums of such points.
   * - Its scalars are below q.
   * - Its challenges match the hashes of its messages.
   */
  readonly isFaithful: readonly boolean[]
  /**
   * Whether all equations of these records hold. The records must be faithful.
   *
   * Each equation is rearranged to equal zero and multiplied by a random weight (`weights.ts`). The results
   * for all records are added up in two sums: one for the equations about A, and one for those about B (see
   * {@link BatchEquation}). Both sums must be the neutral element. The signature equations alternate between
   * the two sums, so that two neighbouring records can use the same weight for their signatures.
   *
   * The first call draws the random weights for each group, and later calls reuse them. The signature weights
   * are drawn first: one for the group's records 0 and 1, one for records 2 and 3, and so on. The weights for
   * the other equations follow, record by record.
   */
  vanishes(records: readonly number[]): boolean
  /**
   * Computes the weighted sums of the records' ciphertexts, in the format of `encodeCoordinates`. Sum i adds
   * up ciphertext i of every record. Each record needs a weight below q, and the weight must be 0 if the
   * record is not faithful. The batch must have only one group.
   */
  sums(weights: readonly bigint[]): Uint8Array
}

/** Makes a batch and runs `work` with it. `work` must not make another batch. */
export type WithProofBatch = <T>(
  groups: readonly BatchGroup[],
  random: Random,
  work: (batch: ProofBatch) => T,
) => T
