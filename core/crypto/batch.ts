/**
 * The ProofBatch port: verifies many proofs at once. For PUBLIC values only, because the time depends on the
 * data. docs/accelerators.md explains why this is as convincing as verifying them one by one.
 *
 * A *record* contains the bytes of one statement with all its proofs, such as a ballot. It comes with the
 * eighths of its points (`eighths.ts`). A *plan* describes all records of one kind: the offsets of their
 * values, the hashed messages, and the equations that must hold. So the adapters only turn bytes into
 * verdicts and know nothing of ballots. There are two: the kernel, and plain BigInt arithmetic.
 *
 * A batch may have records of many plans, such as the ballots of elections that take place at the same time.
 * They share the two sums.
 *
 * Each point of a record has a numbered *place*. Two neighbouring places, the first of them even, form a
 * *pair*.
 */
import type { Point } from './group.ts'
import type { Random } from './random.ts'

export type MessagePart =
  | { readonly bytes: Uint8Array }
  /** The encoding of the point at this place, in hexadecimal. */
  | { readonly point: number }
  /** The scalar at this offset of the record, in decimal. */
  | { readonly scalar: number }
  /** The SHA-256 of an earlier message, in base64 without padding. */
  | { readonly hash: number }

/**
 * A hashed message, and the offsets of the scalars that must add up to its hash modulo q. If there are none,
 * other messages use the hash.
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
  /** The place of A, which is even. B has the next place. No other equation uses them. */
  readonly commitment: number
  /** (alpha, beta) is the sum of the pairs at the places from, from + 2, ... below `to`. `from` is even. */
  readonly of: readonly [from: number, to: number]
  readonly value: number
}

export interface BatchPlan {
  readonly recordBytes: number
  /**
   * The number of points beside a record, which is even. Place 1 has the signature's commitment [response]g +
   * [challenge]P for P at place 0.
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
   * For records that come as texts: the parts of a record's text, which contains all values of the record.
   * Its points are in `written`.
   */
  readonly text?: readonly MessagePart[]
}

export interface BatchRecord {
  /** As many bytes as the plan defines. */
  readonly bytes: Uint8Array
  /**
   * The coordinates of the eighths of the plan's points, 64 bytes each, in the form of `encodeCoordinates`.
   */
  readonly eighths: Uint8Array
}

/** Records of one plan, whose equations are about one key. The key must be in the subgroup. */
export interface BatchGroup {
  readonly plan: BatchPlan
  readonly key: Point
  readonly records: readonly BatchRecord[]
}

/**
 * A record that comes as its text, and the weight of its ciphertexts in `ProvenTexts.sums`, which is less
 * than q.
 */
export interface TextRecord {
  readonly text: Uint8Array
  readonly weight: bigint
}

export interface ProvenTexts {
  /**
   * For each text, whether it is proven to be valid. Then it is the text of a record, its points are in the
   * subgroup, and its scalars are reduced. Also, its challenges are the hashes of its messages, with the
   * commitments that follow from the equations. False means that nothing is known.
   */
  readonly isProven: readonly boolean[]
  /**
   * The weighted sums of the ciphertexts of all proven records, by place, in the form of `encodeCoordinates`.
   */
  readonly sums: Uint8Array
}

/** The records of all groups, numbered one after the other. */
export interface ProofBatch {
  /**
   * For each record, whether everything except the equations holds. All coordinates are below p and belong to
   * points of the curve. Eight times these points, and the sums of these, are the points that the record
   * contains. Its scalars are reduced, and its challenges are the hashes of its messages.
   */
  readonly isFaithful: readonly boolean[]
  /**
   * Whether all equations of these records hold. The records must be faithful. Each equation is multiplied by
   * a random weight (`weights.ts`), and the weighted equations of all records are added up in two sums: one
   * for the equations about A, the other for those about B. Both sums must be the neutral element. The
   * equations of the signatures go alternately into the first and the second sum, so that two neighbouring
   * records can share a weight.
   *
   * The first call draws the weights of each group, and later calls use the same ones. There is one for the
   * signatures of the group's records 0 and 1, one for those of 2 and 3, and so on. Then come the weights of
   * the equations, record by record.
   */
  vanishes(records: readonly number[]): boolean
  /**
   * Adds up the records' ciphertexts by place, in the form of `encodeCoordinates`. Each record needs a weight
   * below q, which must be 0 if the record is not faithful. Only for a batch with one group.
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
