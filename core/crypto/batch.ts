/**
 * The ProofBatch port: verifies many proofs at once. For PUBLIC values only, because the time depends on the
 * data. docs/accelerators.md explains why this is as sound as verifying the proofs one by one.
 *
 * A *record* contains the bytes of one statement with all its proofs, such as a ballot. It comes with the
 * eighths of its points (`eighths.ts`). A *plan* describes all records of one kind: the offsets of their
 * values, the hashed messages, and the equations that must hold. So the adapters only check bytes and know
 * nothing of ballots. There are two adapters: the kernel, and plain BigInt arithmetic.
 *
 * A batch may have records of many plans, such as the ballots of elections that take place at the same time.
 * `ProofBatch.vanishes` checks the equations of all plans together.
 *
 * Each point of a record has a numbered *place*. The places 2i and 2i + 1 form a *pair*.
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
   * The SHA-256 of the message with this index, which must come earlier in the plan. In base64 without
   * padding.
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
  /** (alpha, beta) is the sum of the pairs at the places from, from + 2, ... below `to`. `from` is even. */
  readonly of: readonly [from: number, to: number]
  readonly value: number
}

export interface BatchPlan {
  readonly recordBytes: number
  /**
   * The number of points that accompany a record; always even. Place 0 holds the signer's point P, and place
   * 1 the signature's commitment [response]g + [challenge]P.
   */
  readonly points: number
  /**
   * Sums of the pairs at the places from, from + 2, ... below `to`; `from` is even. Each sum is a pair itself
   * and has the next two free places.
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
 * A record given as text. `weight` is below q and multiplies the record's ciphertexts in `ProvenTexts.sums`.
 */
export interface TextRecord {
  readonly text: Uint8Array
  readonly weight: bigint
}

export interface ProvenTexts {
  /**
   * Whether each text is proven valid. True means that the text matches the plan, its points are in the
   * subgroup, its scalars are reduced, and its challenges equal the hashes of its messages with the
   * recomputed commitments. False does not mean that the text is invalid.
   */
  readonly isProven: readonly boolean[]
  /**
   * The weighted sums of the proven records' ciphertexts: one sum for each position in a record, in the form
   * of `encodeCoordinates`.
   */
  readonly sums: Uint8Array
}

/** A batch under verification. Its records are numbered consecutively across all groups. */
export interface ProofBatch {
  /**
   * Whether each record is *faithful*, which means that it passes every check except the equations. The
   * coordinates of its eighths are below p and on the curve. The eighths times 8, and the plan's sums of
   * those points, equal the points written in the record. Its scalars are reduced, and its challenges are the
   * hashes of its messages.
   */
  readonly isFaithful: readonly boolean[]
  /**
   * Whether all equations of these records hold. The records must be faithful. Each equation is multiplied by
   * a random weight (`weights.ts`), and the weighted equations of all records are added up in two sums: one
   * for the equations about A, the other for those about B. Both sums must be the neutral element. The
   * equations of the signatures go alternately into the first and the second sum, so that two neighbouring
   * records can share a weight.
   *
   * The first call draws the weights of each group, and later calls use the same weights. There is one weight
   * for the signatures of the group's records 0 and 1, one for records 2 and 3, and so on. Then come the
   * weights of the equations, record by record.
   */
  vanishes(records: readonly number[]): boolean
  /**
   * Adds up the weighted ciphertexts at each position of the records, and returns the sums in the form of
   * `encodeCoordinates`. Each record needs a weight below q, which must be 0 if the record is not faithful.
   * Only for a batch with one group.
   */
  sums(weights: readonly bigint[]): Uint8Array
}

/** Makes a batch and runs `work` with it. `work` must not make another batch. */
export type WithProofBatch = <T>(
  groups: readonly BatchGroup[],
  random: Random,
  work: (batch: ProofBatch) => T,
) => T

/**
 * Counts the points that a batch must store for a group of this many records, including the generator and
 * the key.
 */
export function batchPoints({ points, sums }: BatchPlan, records: number): number {
  return 2 + records * (points + 2 * sums.length)
}
