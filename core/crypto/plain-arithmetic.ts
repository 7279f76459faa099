/**
 * Implements the `GroupArithmetic` interface with the noble-curves library, for JavaScript engines that
 * cannot run the kernel. It handles one statement at a time.
 */
import { assert } from '../base/assert.ts'
import type {
  CiphertextCommitments,
  CiphertextGroup,
  GroupArithmetic,
  PowerCommitments,
  PowerStatement,
  SchnorrCommitment,
  SchnorrStatement,
  WeightedPoints,
} from './arithmetic.ts'
import { encodeCoordinates } from './coordinates.ts'
import {
  decodeCurvePoint,
  encodePoint,
  encodePoints,
  GENERATOR,
  IDENTITY,
  modOrder,
  multiply,
  POINT_BYTES,
  type Point,
} from './group.ts'
import { hashPlainText, withPlainBatch } from './plain-batch.ts'
import { createPlainLogarithms } from './plain-logarithms.ts'
import { GOOD_POINT, MALFORMED_POINT, OUTSIDE_SUBGROUP, type PointValidity } from './point-validity.ts'

const NO_BYTES = new Uint8Array()

export function createPlainArithmetic(): GroupArithmetic {
  return {
    kind: 'plain',
    check: (encoded) => splitPoints(encoded).map((bytes) => validityOf(decode(bytes))),
    decode,
    coordinates: (encoded) => {
      const points = decodeCurvePoints(encoded)
      return points && encodeCoordinates(points)
    },
    combination,
    sumOfMultiples: (encoded, scalars) => {
      assert(encoded.length === scalars.length * POINT_BYTES, 'every point has 32 bytes and a scalar')
      const points = decodeCurvePoints(encoded)
      return points && combination(points.map((point, i) => [point, scalars[i]!]))
    },
    schnorrCommitments: (statements) => statements.map(commitSchnorr),
    powerCommitments: (key, statements) => statements.map((statement) => commitPower(key, statement)),
    ciphertextCommitments: (key, groups) => groups.map((group) => commitGroup(key, group)),
    withBatch: withPlainBatch,
    proveTexts: (_plan, _key, records) => ({ isProven: records.map(() => false), sums: NO_BYTES }),
    readTexts: (_plan, texts) => texts.map(() => undefined),
    hashText: hashPlainText,
    addWeighted,
    logarithms: createPlainLogarithms,
  }
}

function splitPoints(encoded: Uint8Array): readonly Uint8Array[] {
  return Array.from({ length: encoded.length / POINT_BYTES }, (_, i) =>
    encoded.subarray(i * POINT_BYTES, (i + 1) * POINT_BYTES),
  )
}

function decodeCurvePoints(encoded: Uint8Array): readonly Point[] | undefined {
  const points = splitPoints(encoded).map(decodeCurvePoint)
  return points.every((point) => point.ok) ? points.map(({ value }) => value) : undefined
}

function decode(encoded: Uint8Array): Point | 'malformed' | 'outside' {
  const point = decodeCurvePoint(encoded)
  if (!point.ok) return 'malformed'
  return point.value.isTorsionFree() ? point.value : 'outside'
}

function validityOf(decoded: ReturnType<typeof decode>): PointValidity {
  if (decoded === 'malformed') return MALFORMED_POINT
  return decoded === 'outside' ? OUTSIDE_SUBGROUP : GOOD_POINT
}

function combination(terms: readonly (readonly [Point, bigint])[]): Point {
  return terms.reduce((sum, [point, scalar]) => sum.add(multiply(point, scalar)), IDENTITY)
}

function addWeighted(sums: readonly Point[], rows: readonly WeightedPoints[]): readonly Point[] | undefined {
  let totals = sums
  for (const { points: encoded, weight } of rows) {
    assert(encoded.length === sums.length * POINT_BYTES, 'a row has a point for each sum')
    const points = decodeCurvePoints(encoded)
    if (points === undefined) return undefined
    const size = weight < 0n ? -weight : weight
    totals = totals.map((total, i) => {
      const multiple = multiply(points[i]!, size)
      return weight < 0n ? total.subtract(multiple) : total.add(multiple)
    })
  }
  return totals
}

/** Computes A = g^response point^challenge (specification 4.11.2, 4.16). */
function commitSchnorr({ point, ...proof }: SchnorrStatement): SchnorrCommitment {
  const decoded = decode(point)
  const validity = validityOf(decoded)
  if (typeof decoded === 'string') return { verdict: validity, commitment: NO_BYTES }
  return { verdict: validity, commitment: encodePoint(commit(GENERATOR, decoded, proof)) }
}

/** Computes base^response power^challenge. */
function commit(base: Point, power: Point, { challenge, response }: Omit<SchnorrStatement, 'point'>): Point {
  return multiply(base, response).add(multiply(power, challenge))
}

/** Computes A = g^response X^challenge and B = alpha^response factor^challenge (specification 4.20). */
function commitPower(X: Point, { base, power, ...proof }: PowerStatement): PowerCommitments {
  const alpha = decode(base)
  const factor = decode(power)
  if (typeof alpha === 'string' || typeof factor === 'string') return NO_BYTES

  return encodePoints([commit(GENERATOR, X, proof), commit(alpha, factor, proof)])
}

function commitGroup(y: Point, { ciphertexts, sums, equations }: CiphertextGroup): CiphertextCommitments {
  const decoded = ciphertexts.flatMap(({ alpha, beta }) => [decode(alpha), decode(beta)])
  const verdicts = decoded.map(validityOf)
  const halves = decoded.filter((point) => typeof point !== 'string')
  if (halves.length < decoded.length) return { verdicts, sums: NO_BYTES, commitments: NO_BYTES }

  /** Adds up alpha (`half` = 0) or beta (`half` = 1) over a range of ciphertexts. */
  const addRange = ([from, to]: readonly [number, number], half: 0 | 1): Point =>
    halves
      .slice(2 * from, 2 * to)
      .filter((_, i) => i % 2 === half)
      .reduce((sum, point) => sum.add(point), IDENTITY)
  const added = sums.flatMap((range) => [addRange(range, 0), addRange(range, 1)])

  const points = [...halves, ...added]
  const commitments = equations.flatMap(({ of, value, ...proof }) => {
    // A = g^response alpha^challenge, and B = y^response (beta / g^value)^challenge (specification 4.12).
    const A = commit(GENERATOR, points[2 * of]!, proof)
    const B = commit(y, points[2 * of + 1]!, proof)
    return [A, B.add(multiply(GENERATOR, modOrder(-proof.challenge * BigInt(value))))]
  })
  return { verdicts, sums: encodePoints(added), commitments: encodePoints(commitments) }
}
