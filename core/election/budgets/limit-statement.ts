/**
 * Defines what a ballot's *limit proof* states, its layout, and its challenge (docs/specification/limit-proofs.md).
 * The prover and the verifier share this code.
 */

import { toHex } from '../../base/bytes.ts'
import { sumBigInts, sumOf } from '../../base/collections.ts'
import { tabulate } from '../../base/lists.ts'
import { memoize } from '../../base/memoize.ts'
import { octupled } from '../../crypto/eighths.ts'
import { decodeCurvePoint, POINT_BYTES, type Point, SCALAR_BYTES } from '../../crypto/group.ts'
import { hashToScalar, sha256, sha256Hex } from '../../crypto/hash.ts'
import type { AnyQuestion } from '../question-types.ts'
import { splitIntoDigits } from '../rules/budget-question.ts'
import { MAX_LIMIT_DIGITS, MAX_PROVED_LIMITS } from '../rules/limits.ts'
import type { ElectionRules } from '../rules/types.ts'
import type { Question } from '../types.ts'
import { listChoiceLimits, type WeightedLimit } from './limits.ts'

/** A limit on the choices of one question, in lowest terms. No ballot keeps it if `max` is less than `min`. */
export interface ProvedLimit extends WeightedLimit {
  readonly question: number
  /** The subsets of these numbers add up to the numbers from 0 to `max - min`. */
  readonly digits: readonly bigint[]
}

/** The ballot that a proof is about. Its id covers all of its JSON. */
export interface LimitedBallot {
  readonly id: Uint8Array
  readonly credential: Uint8Array
}

/** The points A, B, C and D, with which a proof begins. Each limit adds two more. */
const DIGIT_POINTS = 4

/** Lists the limits that each ballot of an election must prove. Most elections have none. */
export function listProvedLimits(
  questions: readonly AnyQuestion[],
  rules: ElectionRules | undefined,
): readonly ProvedLimit[] {
  return (rules?.questions ?? []).flatMap((rule, question) =>
    rule.kind === 'budget' && (rule.ballot?.kind ?? 'points') === 'points'
      ? listChoiceLimits(rule, questions[question] as Question).map((limit) => reduceLimit(limit, question))
      : [],
  )
}

function reduceLimit(limit: WeightedLimit, question: number): ProvedLimit {
  const unit = limit.weights.reduce(findCommonDivisor, 0n) || 1n
  const weights = limit.weights.map((weight) => weight / unit)
  const total = sumBigInts(weights)
  const min = (limit.min + unit - 1n) / unit
  const max = limit.max / unit < total ? limit.max / unit : total
  return { question, weights, min, max, digits: splitIntoDigits(max - min) }
}

function findCommonDivisor(a: bigint, b: bigint): bigint {
  return b === 0n ? a : findCommonDivisor(b, a % b)
}

/** Says why a draft must not have these limits; undefined if it may. */
export function findLimitsError(limits: readonly ProvedLimit[]): string | undefined {
  const impossible = limits.find(({ min, max }) => max < min)
  if (impossible)
    return `question ${impossible.question + 1}: no choice of projects can keep one of its limits`
  if (limits.length > MAX_PROVED_LIMITS)
    return `a ballot would prove ${limits.length} limits, at most ${MAX_PROVED_LIMITS}`
  const digits = countDigits(limits)
  return digits > MAX_LIMIT_DIGITS
    ? `the limits of a ballot have ${digits} binary digits, at most ${MAX_LIMIT_DIGITS}; set fewer limits, or round the costs`
    : undefined
}

export function countDigits(limits: readonly ProvedLimit[]): number {
  return sumOf(limits, ({ digits }) => digits.length)
}

/** Returns the length of the points with which a proof begins. Its scalars follow them. */
export function limitPointsBytes({ length }: readonly ProvedLimit[]): number {
  return POINT_BYTES * (DIGIT_POINTS + 2 * length)
}

/** Returns the length of every proof of these limits; 0 if there are none. */
export function limitProofBytes(limits: readonly ProvedLimit[]): number {
  if (limits.length === 0) return 0
  return limitPointsBytes(limits) + SCALAR_BYTES * (2 + limits.length + countDigits(limits))
}

/** Maximum length of the limit proof of a draft that the ledger accepts. */
export const MAX_LIMIT_PROOF_BYTES: number =
  POINT_BYTES * (DIGIT_POINTS + 2 + 3 * MAX_PROVED_LIMITS + MAX_LIMIT_DIGITS)

/** Computes the challenge x. `points` has all points of the proof. */
export function computeChallenge(
  fingerprint: string,
  limits: readonly ProvedLimit[],
  { id, credential }: LimitedBallot,
  points: Uint8Array,
): bigint {
  const parts = [fingerprint, toHex(credential), toHex(id), hashLimits(limits), toHex(points)]
  return hashToScalar(`psephos/limit-proof/1|${parts.join('|')}`)
}

const hashLimits = /* @__PURE__ */ memoize((limits: readonly ProvedLimit[]) =>
  sha256Hex(
    limits.map(({ question, min, max, weights }) => [question, min, max, ...weights].join()).join('|'),
  ),
)

const generators: Point[] = []

/** Returns h_0 to h_(count-1). They come from hashes, so no trustee knows a relation between them and g. */
export function getDigitGenerators(count: number): readonly Point[] {
  return tabulate(count, (index) => (generators[index] ??= deriveGenerator(index)))
}

function deriveGenerator(index: number): Point {
  for (let attempt = 0; ; attempt++) {
    const point = decodeCurvePoint(sha256(`psephos/limit-generator/1|${index}|${attempt}`))
    if (point.ok) return octupled(point.value)
  }
}
