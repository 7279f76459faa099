/**
 * Belenios' group Ed25519 (specification 5.2.1), and its proofs of a logarithm. The group is written
 * additively.
 */
import type { EdwardsPoint } from '@noble/curves/abstract/edwards.js'
import { ed25519 } from '@noble/curves/ed25519.js'
import { bigEndian, demand, type Hex, hash, numberOf, reversed } from './basics.ts'

export type PlainPoint = EdwardsPoint
export type PlainProof = Readonly<{ challenge: string; response: string }>
export type CiphertextJson = Readonly<{ alpha: Hex; beta: Hex }>
export type PlainCiphertext = Readonly<{ alpha: PlainPoint; beta: PlainPoint }>

export const G: PlainPoint = ed25519.Point.BASE
export const NEUTRAL: PlainPoint = ed25519.Point.ZERO
export const Q: bigint = ed25519.Point.Fn.ORDER

/** Returns the point of the curve with this canonical encoding, if there is one. */
export function onCurve(digits: Hex): PlainPoint | undefined {
  try {
    return ed25519.Point.fromHex(reversed(digits))
  } catch {
    return undefined
  }
}

export const show = (value: PlainPoint): Hex => reversed(value.toHex())
export const showAll = (values: readonly PlainPoint[]): string => values.map(show).join(',')

/** Results are cached, because tests verify many copies of one election that differ in one value. */
const points = new Map<Hex, PlainPoint>()
const multiples = new Map<string, PlainPoint>()

/** Reads a point, and refuses one outside the subgroup of order q. */
export function point(digits: Hex): PlainPoint {
  const known = points.get(digits)
  if (known !== undefined) return known
  const value = onCurve(digits)
  demand(value && show(value) === digits && value.isTorsionFree(), 'a point is not in the group')
  points.set(digits, value)
  return value
}

/** Reads a decimal scalar below q. */
export function scalar(digits: string): bigint {
  demand(/^(0|[1-9]\d*)$/.test(digits) && BigInt(digits) < Q, 'a scalar is not below the order of the group')
  return BigInt(digits)
}

export const modQ = (value: bigint): bigint => ((value % Q) + Q) % Q
export const divide = (above: bigint, below: bigint): bigint => ed25519.Point.Fn.div(modQ(above), modQ(below))

export function times(base: PlainPoint, factor: bigint | number): PlainPoint {
  const key = `${base.X} ${base.Y} ${base.Z} ${factor}`
  const multiple = multiples.get(key) ?? base.multiplyUnsafe(modQ(BigInt(factor)))
  multiples.set(key, multiple)
  return multiple
}

export const sum = (values: readonly PlainPoint[]): PlainPoint =>
  values.reduce((all, one) => all.add(one), NEUTRAL)
export const challengeOf = (text: string): bigint => numberOf(hash(text)) % Q

/** Adds up each point times the factor at its place. */
export const combine = (bases: readonly PlainPoint[], factors: readonly bigint[]): PlainPoint =>
  sum(bases.map((base, index) => times(base, factors[index]!)))

export const ciphertext = (json: CiphertextJson): PlainCiphertext => ({
  alpha: point(json.alpha),
  beta: point(json.beta),
})

export const ciphertextJson = ({ alpha, beta }: PlainCiphertext): CiphertextJson => ({
  alpha: show(alpha),
  beta: show(beta),
})

export const sumCiphertexts = (values: readonly PlainCiphertext[]): PlainCiphertext => ({
  alpha: sum(values.map(({ alpha }) => alpha)),
  beta: sum(values.map(({ beta }) => beta)),
})

/** Writes a proof as the ledger does. */
export const proofBytes = ({ challenge, response }: PlainProof): Hex =>
  bigEndian(challenge) + bigEndian(response)

/** Claims that each second point is the same multiple of its first one. */
export type LogarithmClaim = readonly (readonly [base: PlainPoint, multiple: PlainPoint])[]

/**
 * Verifies that one of the claims holds. The challenges add up to the hash of `prefix|` and the commitments.
 */
export function provesOneOf(
  prefix: string,
  claims: readonly LogarithmClaim[],
  proofs: readonly PlainProof[],
): boolean {
  if (proofs.length !== claims.length) return false
  const commitments = proofs.flatMap(({ challenge, response }, index) =>
    claims[index]!.map((pair) => combine(pair, [scalar(response), scalar(challenge)])),
  )
  const total = proofs.reduce((all, { challenge }) => all + scalar(challenge), 0n)
  return total % Q === challengeOf(`${prefix}|${showAll(commitments)}`)
}

/** Verifies a Schnorr proof for the logarithm of `key`. */
export const provesKey = (prefix: string, key: PlainPoint, proof: PlainProof): boolean =>
  provesOneOf(prefix, [[[G, key]]], [proof])
