/**
 * Uses the kernel to add rows of weighted points to running sums. Each row has one point for each sum. The
 * rows are added one by one, and two neighbouring points of a row are processed together.
 */
import { assert } from '../../base/assert.ts'
import type { WeightedPoints } from '../arithmetic.ts'
import { COORDINATES_BYTES } from '../coordinates.ts'
import {
  ORDER,
  POINT_BYTES,
  type Point,
  pointFromCoordinates,
  SCALAR_BYTES,
  writeCoordinates,
} from '../group.ts'
import { POINTS_AT_ONCE } from './limits.ts'
import type { KernelMemory } from './memory.ts'

export function addWeighted(
  memory: KernelMemory,
  sums: readonly Point[],
  rows: readonly WeightedPoints[],
): readonly Point[] | undefined {
  const { functions, sizes } = memory
  memory.release()
  const count = Math.ceil(sums.length / 2)
  const totals = memory.reserve(count * sizes.point)
  functions.readExtended(totals, memory.put(writeCoordinates(sums)), sums.length)

  const atOnce = Math.ceil(POINTS_AT_ONCE / Math.max(1, sums.length))
  for (let from = 0; from < rows.length; from += atOnce) {
    const mark = memory.mark()
    if (!addRows(memory, totals, sums.length, rows.slice(from, from + atOnce))) return undefined
    memory.releaseTo(mark)
  }

  const affine = memory.readCoordinates(totals, sums.length)
  return sums.map((_, i) => pointFromCoordinates(affine.subarray(i * COORDINATES_BYTES)))
}

/** Adds rows of `width` points to the totals. Returns false if a point is not on the curve. */
function addRows(
  memory: KernelMemory,
  totals: number,
  width: number,
  rows: readonly WeightedPoints[],
): boolean {
  const { functions, sizes } = memory
  const count = Math.ceil(width / 2)
  const bytes = width * POINT_BYTES
  const guessed = computeFromEighths(memory, width, rows)
  const decoded = memory.reserve(count * sizes.point)
  const flags = memory.reserve(width)
  const encoded = memory.reserve(bytes)
  const scalar = memory.reserve(SCALAR_BYTES)

  let written: bigint | undefined
  let next = 0
  for (let i = 0; i < rows.length; i++) {
    const row = rows[i]!
    const { points, weight } = row
    assert(points.length === bytes, 'a row has a point for each sum')
    memory.write(encoded, points)
    const guess = hasEighths(row, width) ? next++ : undefined
    const isGuessed =
      guess !== undefined && functions.isSameText(encoded, guessed.encodings + guess * bytes, bytes) !== 0
    if (!isGuessed) {
      functions.decode(decoded, flags, encoded, width)
      if (memory.read(flags, width).some((flag) => flag !== 0)) return false
    }

    if (weight !== written) {
      const size = weight < 0n ? -weight : weight
      assert(size < ORDER, 'a weight is less than the order')
      memory.writeScalar(scalar, size)
      written = weight
    }
    const pairs = isGuessed ? guessed.pairs + guess * count * sizes.point : decoded
    functions.addMultiples(totals, pairs, count, scalar, weight < 0n ? 1 : 0)
  }
  return true
}

function hasEighths({ eighths }: WeightedPoints, width: number): boolean {
  return width % 2 === 0 && eighths?.length === width * COORDINATES_BYTES
}

/**
 * Computes the rows' points from their eighths (`core/crypto/eighths.ts`), and encodes them. A computed point
 * is always on the curve. So if its encoding equals the encoding in the row, it is the row's point. This
 * method needs only a sixth as many multiplications as decoding.
 */
export function computeFromEighths(
  memory: KernelMemory,
  width: number,
  candidates: readonly WeightedPoints[],
): { readonly pairs: number; readonly encodings: number } {
  const { functions, sizes } = memory
  const rows = candidates.filter((row) => hasEighths(row, width))
  const count = rows.length * Math.floor(width / 2)
  const pairs = memory.reserve(count * sizes.point)
  const encodings = memory.reserve(2 * count * POINT_BYTES)
  if (count === 0) return { pairs, encodings }

  const source = memory.reserve(2 * count * COORDINATES_BYTES)
  for (let i = 0; i < rows.length; i++)
    memory.write(source + i * width * COORDINATES_BYTES, rows[i]!.eighths!)
  functions.readEighths(pairs, memory.reserve(rows.length), source, rows.length, width / 2, width / 2)
  functions.normalise(pairs, count, memory.reserve(count * sizes.field))
  functions.encode(encodings, pairs, 2 * count)
  return { pairs, encodings }
}
