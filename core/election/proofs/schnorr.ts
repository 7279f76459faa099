/**
 * Creates and verifies Schnorr proofs the way Belenios does (specification 4.5, 4.6.1, 4.16, 4.20).
 *
 * To prove that it knows x in X = g^x, the prover picks a random w and computes A = g^w. The proof consists
 * of challenge = H(A) and response = w - x * challenge. The verifier recomputes A = g^response X^challenge,
 * and checks that H(A) equals the challenge.
 */
import { GENERATOR, modOrder, type Point, pointToHex } from '../../crypto/group.ts'
import { hashToScalar } from '../../crypto/hash.ts'
import type { SecretSum } from '../../crypto/plain-secrets.ts'
import { linearCombination } from '../../crypto/points.ts'
import { type Random, randomScalar } from '../../crypto/random.ts'
import { multiplySecret, multiplySecrets } from '../../crypto/secrets.ts'
import type { Proof } from '../types.ts'

/** Proves knowledge of x in X = g^x. The hashed text is `prefix`, followed by the text of A. */
export function proveKnowledge(x: bigint, prefix: string, random: Random): Proof {
  const w = randomScalar(random)
  const challenge = hashToScalar(prefix + pointToHex(multiplySecret(GENERATOR, w)))
  return { challenge, response: modOrder(w - x * challenge) }
}

/** Verifies that the author of the proof knew x in X = g^x. */
export function verifyKnowledge(X: Point, { challenge, response }: Proof, prefix: string): boolean {
  const A = linearCombination([
    [GENERATOR, response],
    [X, challenge],
  ])
  return hashToScalar(prefix + pointToHex(A)) === challenge
}

/**
 * Proves for each base that g^x and base^x have the same exponent x (Chaum, Pedersen 1992; specification
 * 4.20). `buildText` builds the hashed text from the commitments A = g^w and B = base^w. One call for many
 * bases is faster than one call per base.
 */
export function proveSamePowers(
  x: bigint,
  bases: readonly Point[],
  buildText: (commitments: readonly [Point, Point]) => string,
  random: Random,
): readonly Proof[] {
  const nonces = bases.map(() => randomScalar(random))
  const commitments = multiplySecrets(
    nonces.flatMap((w, i): readonly SecretSum[] => [[[GENERATOR, w]], [[bases[i]!, w]]]),
  )
  return nonces.map((w, i) => {
    const challenge = hashToScalar(buildText([commitments[2 * i]!, commitments[2 * i + 1]!]))
    return { challenge, response: modOrder(w - x * challenge) }
  })
}

/** Verifies that `key` = g^x and `power` = `base`^x for the same x. */
export function verifySamePower(
  { key, base, power }: { readonly key: Point; readonly base: Point; readonly power: Point },
  { challenge, response }: Proof,
  buildText: (commitments: readonly [Point, Point]) => string,
): boolean {
  const A = linearCombination([
    [GENERATOR, response],
    [key, challenge],
  ])
  const B = linearCombination([
    [base, response],
    [power, challenge],
  ])
  return hashToScalar(buildText([A, B])) === challenge
}

/** Builds the prefix of H_pok (4.5), for proofs of knowledge of a trustee's private key. */
export function pokPrefix(key: Point): string {
  return `pok|Ed25519|${pointToHex(key)}|`
}

function messagePrefix(message: string): string {
  return `sigmsg|${message}|`
}

/** Signs a message (4.6.1). */
export function signMessage(signing: bigint, message: string, random: Random): Proof {
  return proveKnowledge(signing, messagePrefix(message), random)
}

export function verifyMessage(verification: Point, message: string, signature: Proof): boolean {
  return verifyKnowledge(verification, signature, messagePrefix(message))
}
