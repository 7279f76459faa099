/**
 * Makes bytes that are not a point, and that lead to Z = 0 if a verifier computes with them anyway. Points
 * that share an inversion with such a result all become (0, 0), so an attacker would know the commitments of
 * their proofs in advance.
 */
import { ed25519 } from '@noble/curves/ed25519.js'
import { toBigEndian } from '../../../core/base/bytes.ts'
import { GENERATOR, type Point } from '../../../core/crypto/group.ts'

const F = ed25519.Point.Fp
const D = ed25519.Point.CURVE().d
const I = F.pow(2n, (F.ORDER - 1n) / 4n)

/**
 * An encoding that is not on the curve, and the proof whose commitment [response]g + [challenge]point has Z =
 * 0.
 */
export interface Spoiler {
  readonly point: Uint8Array
  readonly challenge: bigint
  readonly response: bigint
}

/**
 * Returns a spoiler for proofs about g. Its `other` does the same for `key`, with the same challenge and
 * response.
 */
export function aSpoiler(key: Point = GENERATOR): Spoiler & { readonly other: Uint8Array } {
  for (let response = 1n; ; response++) {
    const [point, other] = [GENERATOR, key].map((base) => spoilerOf(base.multiply(response)))
    if (point !== undefined && other !== undefined) return { point, other, challenge: 1n, response }
  }
}

/**
 * A sum has Z = 0 if (d x1 y1 x2 y2)^2 = 1. A failed decoding has x^2 = e (y^2 - 1) / (d y^2 + 1) with e = i
 * or -i. So y^2 solves a quadratic equation.
 */
function spoilerOf(summand: Point): Uint8Array | undefined {
  const { x, y } = summand.toAffine()
  const k = F.inv(F.sqr(F.mul(D, F.mul(x, y))))
  const candidates = [I, F.neg(I)].flatMap((e) => {
    const b = F.add(e, F.mul(k, D))
    const roots = rootsOf(F.add(F.sqr(b), F.mul(4n, F.mul(e, k))))
    return roots.flatMap((root) => rootsOf(F.div(F.add(b, root), F.add(e, e))))
  })
  const found = candidates.find((one) => F.sqr(F.mul(failedX(one), one)) === k)
  return found === undefined ? undefined : toBigEndian(found, 32)
}

/** The x that RFC 8032 (section 5.1.3) has computed for this y when it finds that there is no point. */
function failedX(y: bigint): bigint {
  const [u, v] = [F.sub(F.sqr(y), 1n), F.add(F.mul(D, F.sqr(y)), 1n)]
  const power = F.pow(F.mul(u, F.pow(v, 7n)), (F.ORDER - 5n) / 8n)
  return F.mul(F.mul(F.mul(u, F.pow(v, 3n)), power), I)
}

function rootsOf(square: bigint): readonly bigint[] {
  return F.pow(square, (F.ORDER - 1n) / 2n) === 1n ? [F.sqrt(square), F.neg(F.sqrt(square))] : []
}
