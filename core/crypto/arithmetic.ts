/**
 * Defines the `GroupArithmetic` interface: the group operations needed to verify proofs. Use it for PUBLIC
 * points and scalars only, because its running time depends on the data. All operations on secrets are in
 * `secrets.ts`.
 *
 * The interface has two implementations, called adapters: the WebAssembly kernel, and plain BigInt arithmetic
 * for engines without WebAssembly. One test suite checks both against the contract in this file and against
 * noble-curves.
 *
 * The functions take many proofs in one call, so that the kernel can process two at a time and share one
 * field inversion among all of them.
 */
import type { BatchPlan, ProvenTexts, TextRecord, WithProofBatch } from './batch.ts'
import type { Point } from './group.ts'
import type { KernelKind } from './kernel/kinds.ts'
import type { PointValidity } from './point-validity.ts'

/** The two halves of a received ciphertext, encoded in 32 bytes each. */
export interface EncodedPair {
  readonly alpha: Uint8Array
  readonly beta: Uint8Array
}

/** A Schnorr proof, which shows that its author knows the discrete logarithm of the received `point`. */
export interface SchnorrStatement {
  readonly point: Uint8Array
  readonly challenge: bigint
  readonly response: bigint
}

export interface SchnorrCommitment {
  readonly verdict: PointValidity
  /** The encoded commitment g^response point^challenge. Empty unless `verdict` is `GOOD_POINT`. */
  readonly commitment: Uint8Array
}

/** A proof that `power` = `base`^x for the same secret x as in key = g^x. */
export interface PowerStatement {
  readonly base: Uint8Array
  readonly power: Uint8Array
  readonly challenge: bigint
  readonly response: bigint
}

/**
 * The commitments g^response key^challenge and base^response power^challenge, encoded in 64 bytes. Empty if
 * `base` or `power` is malformed or outside the subgroup.
 */
export type PowerCommitments = Uint8Array

/** The claim that a ciphertext encrypts `value`, with the challenge and the response of its proof. */
export interface CiphertextEquation {
  /**
   * The index of the ciphertext in its {@link CiphertextGroup}. Indexes past the last ciphertext refer to
   * that group's `sums`.
   */
  readonly of: number
  readonly value: number
  readonly challenge: bigint
  readonly response: bigint
}

export interface CiphertextGroup {
  readonly ciphertexts: readonly EncodedPair[]
  /** Each entry is a non-empty range from..to-1 of ciphertexts to add up. */
  readonly sums: readonly (readonly [from: number, to: number])[]
  readonly equations: readonly CiphertextEquation[]
}

export interface CiphertextCommitments {
  /**
   * The check results for alpha and beta of each ciphertext. If any result is not `GOOD_POINT`, `sums` and
   * `commitments` are empty.
   */
  readonly verdicts: readonly PointValidity[]
  /** Alpha and beta of each sum, encoded in 64 bytes. */
  readonly sums: Uint8Array
  /**
   * For each equation, A = g^response alpha^challenge and B = key^response (beta / g^value)^challenge,
   * encoded in 64 bytes.
   */
  readonly commitments: Uint8Array
}

/**
 * A row of encoded points of 32 bytes each, one point for each sum of `addWeighted`. All points of the row
 * are multiplied by the same weight, with -q < weight < q.
 */
export interface WeightedPoints {
  readonly points: Uint8Array
  readonly weight: bigint
  /**
   * Untrusted coordinates of each point's *eighth*, which is the point divided by 8 (see `eighths.ts`). If
   * these coordinates are correct, an adapter may compute the points from them, which is faster than decoding
   * `points`.
   */
  readonly eighths?: Uint8Array | undefined
}

export interface DiscreteLogs {
  /** Finds the m in 0..bound with [m]G = P; undefined if there is none. */
  find(point: Point): bigint | undefined
}

export interface GroupArithmetic {
  readonly kind: KernelKind | 'wide' | 'plain'
  /**
   * Faster operations for long lists of points. Only the kernel has them; `bulkFor` works with any adapter.
   */
  readonly bulk?: BulkArithmetic
  check(encoded: Uint8Array): readonly PointValidity[]
  decode(encoded: Uint8Array): Point | 'malformed' | 'outside'
  /**
   * Converts encoded points to affine coordinates, in the format of `encodeCoordinates`. Returns undefined if
   * any point is not on the curve.
   */
  coordinates(encoded: Uint8Array): Uint8Array | undefined
  /** Computes [k1]P1 + [k2]P2 + ... for scalars in 0..q-1. */
  combination(terms: readonly (readonly [Point, bigint])[]): Point
  /**
   * Like `combination`, for many concatenated encoded points. Undefined if a point is not on the curve. Does
   * not check the subgroup.
   */
  sumOfMultiples(encoded: Uint8Array, scalars: readonly bigint[]): Point | undefined
  schnorrCommitments(statements: readonly SchnorrStatement[]): readonly SchnorrCommitment[]
  /** Recomputes the commitments of each {@link PowerStatement}. All statements are about the same key. */
  powerCommitments(key: Point, statements: readonly PowerStatement[]): readonly PowerCommitments[]
  /** Computes the sums and commitments of all groups, with the same key. */
  ciphertextCommitments(key: Point, groups: readonly CiphertextGroup[]): readonly CiphertextCommitments[]
  readonly withBatch: WithProofBatch
  /**
   * Verifies records, such as ballots, that are given as texts (see `batch.ts`). If an adapter cannot do this
   * faster than `ciphertextCommitments`, it reports every record as not proven.
   */
  proveTexts(plan: BatchPlan, key: Point, records: readonly TextRecord[]): ProvenTexts
  /**
   * Converts texts to records for {@link withBatch}. The result is undefined for a text that does not match
   * the plan. If an adapter cannot do this faster than ordinary parsing, it returns undefined for every text.
   */
  readTexts(plan: BatchPlan, texts: readonly Uint8Array[]): readonly (Uint8Array | undefined)[]
  hashText(plan: BatchPlan, record: Uint8Array): Uint8Array
  /**
   * Multiplies each row's points by the row's weight, and adds point i to sum i. Returns undefined if a point
   * is not on the curve. Does not check the subgroup.
   */
  addWeighted(sums: readonly Point[], rows: readonly WeightedPoints[]): readonly Point[] | undefined
  /**
   * Prepares the search for `count` discrete logarithms in 0..bound. The searches share one table. `bound` is
   * at most MAX_LOGARITHM.
   */
  logarithms(bound: bigint, count: number): DiscreteLogs
}

/** The sum over the first points of a list of pairs, and the sum over their second points. */
export type PairSums = readonly [first: Point, second: Point]

/** Operations on lists of concatenated encoded points. A list has at most 2 * MAX_BULK_PAIRS points. */
export interface BulkArithmetic {
  /**
   * Multiplies pairs of points by each list of scalars in 0..q-1, and adds up the products. A list has one
   * scalar for each pair, or one for each point. Returns undefined unless all points are `within` that set.
   * `eighths` are untrusted, as in {@link WeightedPoints}.
   */
  sumsOfPairs(
    pairs: Uint8Array,
    lists: readonly (readonly bigint[])[],
    within: 'curve' | 'subgroup',
    eighths?: Uint8Array,
  ): readonly PairSums[] | undefined
  areOnCurve(points: Uint8Array): readonly boolean[]
  /** Computes sum i from point i of each weighted row. There is a row, and all points are on the curve. */
  addRows(rows: readonly WeightedPoints[]): Uint8Array
  /** Returns the coordinates of all P, of all [2^64]P, [2^128]P and [2^192]P. The points are on the curve. */
  quarters(points: Uint8Array): readonly Uint8Array[]
}
