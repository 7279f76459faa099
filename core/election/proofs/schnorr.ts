/**
 * Creates and verifies Schnorr proofs the way Belenios does (specification 4.5, 4.6.1).
 *
 * To prove that it knows x in X = g^x, the prover picks a random w and computes A = g^w. The proof consists
 * of challenge = H(A) and response = w - x * challenge. The verifier recomputes A = g^response X^challenge,
 * and checks that H(A) equals the challenge.
 */
import {
  GENERATOR,
  hashToScalar,
  linearCombination,
  modOrder,
  multiplySecret,
  multiplySecrets,
  type Point,
  pointToHex,
  type Random,
  randomScalar,
  type SecretSum,
} from '../../crypto/index.ts'
import type { Proof } from '../types.ts'

/** Proves knowledge of x in X = g^x. `text` builds the hashed text from the text of A. */
export function proveKnowledge(secret: bigint, text: (commitment: string) => string, random: Random): Proof {
  const w = randomScalar(random)
  const challenge = hashToScalar(text(pointToHex(multiplySecret(GENERATOR, w))))
  return { challenge, response: modOrder(w - secret * challenge) }
}

/** Verifies that the author of the proof knew the exponent of `key`. */
export function verifyKnowledge(key: Point, proof: Proof, text: (commitment: string) => string): boolean {
  const { challenge, response } = proof
  const commitment = linearCombination([
    [GENERATOR, response],
    [key, challenge],
  ])
  return hashToScalar(text(pointToHex(commitment))) === challenge
}

/**
 * Proves that g^x and `base`^x have the same exponent x = `secret` (Chaum, Pedersen 1992). `text` builds the
 * hashed text from the commitments.
 */
export function proveSamePower(
  secret: bigint,
  base: Point,
  text: (commitments: readonly [Point, Point]) => string,
  random: Random,
): Proof {
  return proveSamePowers(secret, [base], text, random)[0]!
}

/** Like {@link proveSamePower}, but for many bases at once, which is faster than one call per base. */
export function proveSamePowers(
  secret: bigint,
  bases: readonly Point[],
  text: (commitments: readonly [Point, Point]) => string,
  random: Random,
): readonly Proof[] {
  const exponents = bases.map(() => randomScalar(random))
  const commitments = multiplySecrets(
    exponents.flatMap((w, i): readonly SecretSum[] => [[[GENERATOR, w]], [[bases[i]!, w]]]),
  )
  return exponents.map((w, i) => {
    const challenge = hashToScalar(text([commitments[2 * i]!, commitments[2 * i + 1]!]))
    return { challenge, response: modOrder(w - secret * challenge) }
  })
}

/** Verifies that `key` = g^x and `power` = `base`^x for the same x. */
export function verifySamePower(
  { key, base, power }: { readonly key: Point; readonly base: Point; readonly power: Point },
  { challenge, response }: Proof,
  text: (commitments: readonly [Point, Point]) => string,
): boolean {
  const commitment = (of: Point, result: Point): Point =>
    linearCombination([
      [of, response],
      [result, challenge],
    ])
  return hashToScalar(text([commitment(GENERATOR, key), commitment(base, power)])) === challenge
}

/** Builds the text of `Hpok` (4.5), for proofs of knowledge of a trustee's private key. */
export function knowledgeText(key: Point): (commitment: string) => string {
  const prefix = `pok|Ed25519|${pointToHex(key)}|`
  return (commitment) => prefix + commitment
}

function messageText(message: string): (commitment: string) => string {
  return (commitment) => `sigmsg|${message}|${commitment}`
}

/** Signs a message (4.6.1). */
export function signMessage(signing: bigint, message: string, random: Random): Proof {
  return proveKnowledge(signing, messageText(message), random)
}

export function verifyMessage(verification: Point, message: string, signature: Proof): boolean {
  return verifyKnowledge(verification, signature, messageText(message))
}
