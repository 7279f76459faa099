/**
 * Chooses the operations on lists of points with SECRET scalars. The head of `secrets.ts` applies to them.
 */
import { assert } from '../base/assert.ts'
import { bulkFor } from './bulk.ts'
import { decodeCoordinates } from './coordinates.ts'
import { encodePoints, GENERATOR, POINT_BYTES, type Point, precompute } from './group.ts'
import { startBulkSecrets } from './kernel/start.ts'
import { MIN_BULK_LENGTH } from './limits.ts'
import type { BulkSecrets, PublicWork, SecretSum } from './plain-secrets.ts'
import { arithmetic } from './points.ts'
import { multiplySecrets } from './secrets.ts'

let chosen: BulkSecrets | undefined

/** Returns the fastest implementation for lists of this length. All implementations give the same results. */
export function bulkSecretsFor(length: number): BulkSecrets {
  if (length < MIN_BULK_LENGTH) return plainBulkSecrets
  chosen ??= startBulkSecrets(publicWork) ?? plainBulkSecrets
  return chosen
}

export const publicWork: PublicWork = {
  coordinates: (points) => {
    const coordinates = arithmetic().coordinates(points)
    assert(coordinates !== undefined, 'points to multiply are on the curve')
    return coordinates
  },
  quarters: (points) => bulkFor(points.length / POINT_BYTES).quarters(points),
}

const decodePublicPoints = (points: Uint8Array): readonly Point[] =>
  decodeCoordinates(publicWork.coordinates(points))!

/** Implements the bulk operations with `multiplySecrets`, which takes an object for each point. */
export const plainBulkSecrets: BulkSecrets = {
  ofBases: (bases, scalars, plus) => {
    for (const base of bases) if (base !== GENERATOR) precompute(base)
    const sums = multiplySecrets(scalars[0]!.map((_, i) => bases.map((base, k) => [base, scalars[k]![i]!])))
    return encodePoints(
      plus === undefined ? sums : decodePublicPoints(plus).map((point, i) => point.add(sums[i]!)),
    )
  },
  sum: (points, scalars) => {
    const terms: SecretSum = decodePublicPoints(points).map((point, i) => [point, scalars[i]!])
    // The kernel computes two sums in the time of one.
    const [first, second] = multiplySecrets([0, 1].map((half) => terms.filter((_, i) => i % 2 === half)))
    return first!.add(second!)
  },
  powers: (points, key, nonces) => {
    const bases = decodePublicPoints(points)
    return [
      encodePoints(multiplySecrets(bases.map((base) => [[base, key]]))),
      encodePoints(multiplySecrets(bases.map((base, i) => [[base, nonces[i]!]]))),
    ]
  },
}
