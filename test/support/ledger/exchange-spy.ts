/**
 * A spy who tries to link credentials to voters. The spy has the knowledge of all registrars, the public
 * ledger and some trustees: each voter's ballot by name, every shuffle, the credentials in the order of the
 * last shuffle, and each corrupt trustee's key share and shuffle randomness.
 */
import { invert } from '@noble/curves/abstract/modular.js'
import { equalBytes } from '../../../core/base/bytes.ts'
import { encodePoint, GENERATOR, modOrder, multiply, ORDER, type Point } from '../../../core/crypto/group.ts'
import { decodePoint } from '../../../core/crypto/points.ts'
import { type Random, randomScalar } from '../../../core/crypto/random.ts'
import type { EncodedCiphertext } from '../../../core/election/types.ts'

/** The data of an exchange that the public and the registrars can see. */
export interface SpyKnowledge {
  /** The ciphertext of each voter, in an order that the spy knows. */
  readonly ballots: readonly EncodedCiphertext[]
  /** The ciphertexts before the first shuffle, and after each. */
  readonly stages: readonly (readonly EncodedCiphertext[])[]
  /** The number of the trustee that made each shuffle. */
  readonly shufflers: readonly number[]
  /** The decrypted credentials, in the order of the last stage. */
  readonly credentials: readonly Uint8Array[]
}

/** A trustee that works for the spy. */
export interface CorruptTrustee {
  /** From 1. */
  readonly number: number
  readonly share: bigint
  /** Gives the same bytes as the randomness with which it shuffled. */
  readonly replay: () => Random
}

/** The spy's findings about one voter. */
export interface SpyTrace {
  /** The credential, if the shares at hand decrypt the voter's ballot. */
  readonly opened: Uint8Array | undefined
  /** The places in the last stage at which the voter's ciphertext can be. */
  readonly places: readonly number[]
}

/** Finds out as much as possible about each voter. */
export function traces(seen: SpyKnowledge, corrupt: readonly CorruptTrustee[]): readonly SpyTrace[] {
  const ways = seen.shufflers.map((shuffler, i) => {
    const trustee = corrupt.find(({ number }) => number === shuffler)
    return trustee && wayThrough(seen.stages[i]!, seen.stages[i + 1]!, trustee)
  })
  const [first = []] = seen.stages
  return seen.ballots.map((ballot) => {
    const opened = encodePoint(decryptedWith(corrupt, ballot))
    const start = first.findIndex(({ alpha }) => equalBytes(alpha, ballot.alpha))
    // A shuffle hides the ciphertext, unless its trustee tells the way.
    const places = ways.reduce<readonly number[]>(
      (known, way) => (way === undefined ? [...first.keys()] : known.map((place) => way[place]!)),
      [start],
    )
    return { opened: seen.credentials.find((credential) => equalBytes(credential, opened)), places }
  })
}

/** How the spy chooses among the places that remain. */
type Hunch = (seen: SpyKnowledge, places: readonly number[], voter: number) => number | undefined

export const HUNCHES: Readonly<Record<string, Hunch>> = {
  'the same place': (_, places, voter) => places[voter % places.length],
  'the opposite place': (_, places, voter) => places[places.length - 1 - (voter % places.length)],
  'the place on the roll': ({ credentials }, places, voter) =>
    places.toSorted((a, b) => Buffer.compare(credentials[a]!, credentials[b]!))[voter % places.length],
  'the most similar ciphertext': ({ ballots, stages }, places, voter) => {
    const bits = new Map(places.map((place) => [place, distance(ballots[voter]!, stages.at(-1)![place]!)]))
    return places.toSorted((a, b) => bits.get(a)! - bits.get(b)!)[0]
  },
}

/** Guesses the credential of each voter. */
export function guesses(seen: SpyKnowledge, found: readonly SpyTrace[], hunch: Hunch): readonly Uint8Array[] {
  return found.map(({ opened, places }, voter) => opened ?? seen.credentials[hunch(seen, places, voter)!]!)
}

/** Decrypts with the shares at hand, as if they were enough. */
function decryptedWith(corrupt: readonly CorruptTrustee[], { alpha, beta }: EncodedCiphertext): Point {
  const secret = corrupt.reduce((sum, { number, share }) => {
    const others = corrupt.filter((other) => other.number !== number).map((other) => BigInt(other.number))
    const above = others.reduce((all, other) => modOrder(all * other), 1n)
    const below = others.reduce((all, other) => modOrder(all * (other - BigInt(number))), 1n)
    return modOrder(sum + share * above * invert(below, ORDER))
  }, 0n)
  return pointOf(beta).subtract(multiply(pointOf(alpha), secret))
}

/** For each place before a shuffle, the place after it. */
function wayThrough(
  before: readonly EncodedCiphertext[],
  after: readonly EncodedCiphertext[],
  { replay }: CorruptTrustee,
): readonly number[] {
  // The shuffle first draws its order, then a number by which it encrypts each ciphertext anew.
  const random = replay()
  for (let drawn = 1; drawn < before.length; drawn++) random(16)
  return before.map(({ alpha }) => {
    const anew = encodePoint(pointOf(alpha).add(multiply(GENERATOR, randomScalar(random))))
    return after.findIndex((other) => equalBytes(other.alpha, anew))
  })
}

/** How many bits of two ciphertexts differ. */
function distance(one: EncodedCiphertext, other: EncodedCiphertext): number {
  const bits = (a: Uint8Array, b: Uint8Array): number =>
    a.reduce((sum, byte, i) => sum + (byte ^ b[i]!).toString(2).replaceAll('0', '').length, 0)
  return bits(one.alpha, other.alpha) + bits(one.beta, other.beta)
}

function pointOf(encoded: Uint8Array): Point {
  const point = decodePoint(encoded)
  if (!point.ok) throw new Error(point.error.detail)
  return point.value
}
