/**
 * Finds discrete logarithms in JavaScript engines that cannot run the kernel. Given P, the baby-step
 * giant-step method finds the m in 0..bound with [m]G = P. A point and its negative have the same y
 * coordinate, so each baby step b in the table also covers -b.
 */
import { normalizeZ } from '@noble/curves/abstract/curve.js'
import { ed25519 } from '@noble/curves/ed25519.js'
import type { DiscreteLogs } from './arithmetic.ts'
import { GENERATOR, IDENTITY, multiply, type Point } from './group.ts'
import { planLogarithms } from './logarithm-plan.ts'

/** Number of steps that share one inversion. */
const BLOCK = 1024

/** Prepares the search for `count` logarithms in 0..bound. The first search builds the table. */
export function createPlainLogarithms(bound: bigint, count: number): DiscreteLogs {
  const { size, width, giants } = planLogarithms(bound, count)
  const stride = multiply(GENERATOR, BigInt(width)).negate()
  let babies: Map<bigint, number> | undefined
  return {
    find: (point) => {
      babies ??= new Map(walkSteps(IDENTITY, GENERATOR, size + 1))
      const first = point.subtract(multiply(GENERATOR, BigInt(size)))
      for (const [y, giant] of walkSteps(first, stride, giants)) {
        const baby = babies.get(y)
        if (baby === undefined) continue
        const middle = width * giant + size
        const logarithm = [middle + baby, middle - baby]
          .map(BigInt)
          .find((m) => m >= 0n && m <= bound && multiply(GENERATOR, m).equals(point))
        if (logarithm !== undefined) return logarithm
      }
      return undefined
    },
  }
}

/** Yields the y coordinates of start + [i]step, each with its i, for i = 0..count-1. */
function* walkSteps(start: Point, step: Point, count: number): Generator<readonly [y: bigint, i: number]> {
  let next = start
  for (let from = 0; from < count; from += BLOCK) {
    const points = Array.from({ length: Math.min(BLOCK, count - from) }, () => {
      const point = next
      next = next.add(step)
      return point
    })
    for (const [i, { Y }] of normalizeZ(ed25519.Point, points).entries()) yield [Y, from + i]
  }
}
