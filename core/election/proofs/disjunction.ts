/**
 * Creates and checks proofs that one of several statements is true, without revealing which one
 * (specification 4.12 and 4.13; Cramer, Damgard, Schoenmakers 1994). A proof has one branch for each
 * statement. Branch j states: "this ciphertext encrypts the value M_j". A ballot's interval, overall and
 * blank proofs all have this form.
 *
 * The verifier recomputes the commitments A_j = g^response alpha^challenge and B_j = y^response (beta /
 * g^M_j)^challenge. The challenges must add up to the hash of a text followed by all commitments. The text
 * binds the proof to the election, the credential and the ciphertexts (T01, T02, T03).
 *
 * The prover knows the randomness r and the plaintext m of every ciphertext, so it can compute each
 * commitment from g and y alone, even in false branches. With e = response + r * challenge, the commitments
 * are A_j = g^e and B_j = y^e g^(challenge (m - M_j)). True and false branches perform the same operations on
 * secret scalars.
 */
import { toHex } from '../../base/index.ts'
import {
  eighthOf,
  GENERATOR,
  hashToScalar,
  modOrder,
  POINT_BYTES,
  type Point,
  type Random,
  randomScalar,
  type SecretSum,
} from '../../crypto/index.ts'
import type { Proof } from '../types.ts'

/**
 * The prover's input for one branch: the ciphertext's randomness r and plaintext m, and the value M that the
 * branch claims is encrypted.
 */
export interface BranchWitness {
  readonly randomness: bigint
  readonly plaintext: number
  readonly value: number
}

/**
 * A proof whose commitments are not computed yet. This lets the caller compute the commitments of many proofs
 * in one call.
 */
export interface DraftedDisjunction {
  /** The commitments A and B of each branch, divided by 8 (`core/crypto/eighths.ts`). */
  readonly eighths: readonly SecretSum[]
  /** Completes the proof. `hashed` is the text that the proof is bound to, followed by the commitments. */
  readonly complete: (hashed: string) => readonly Proof[]
}

/**
 * Prepares the proof that one of the witnesses' statements is true. `truth` is the index of a true statement.
 */
export function draftDisjunction(
  key: Point,
  witnesses: readonly BranchWitness[],
  truth: number,
  random: Random,
): DraftedDisjunction {
  const branches = witnesses.map(({ plaintext, value }, index) => {
    // The exponent is uniformly random in every branch. In the true branch it is the nonce w; in a simulated
    // branch it is response + r * challenge.
    const exponent = randomScalar(random)
    const drawn = randomScalar(random)
    const challenge = index === truth ? 0n : drawn
    const shift = modOrder(challenge * BigInt(plaintext - value))
    return { challenge, exponent, shift }
  })
  return {
    eighths: branches.flatMap(({ exponent, shift }): readonly SecretSum[] => [
      [[GENERATOR, eighthOf(exponent)]],
      [
        [key, eighthOf(exponent)],
        [GENERATOR, eighthOf(shift)],
      ],
    ]),
    complete: (hashed) => {
      const simulated = branches.reduce((sum, { challenge }) => sum + challenge, 0n)
      const rest = modOrder(hashToScalar(hashed) - simulated)
      return branches.map(({ challenge: drafted, exponent }, index) => {
        const challenge = index === truth ? rest : drafted
        return { challenge, response: modOrder(exponent - witnesses[index]!.randomness * challenge) }
      })
    },
  }
}

/**
 * Whether the challenges add up to the hash of the text and the commitments. `commitments` holds concatenated
 * encoded points.
 */
export function isChallenge(text: string, commitments: Uint8Array, proofs: readonly Proof[]): boolean {
  let challenges = 0n
  for (const { challenge } of proofs) challenges += challenge
  return hashToScalar(text + pointsText(commitments)) === modOrder(challenges)
}

/** Writes concatenated encoded points as `A0,B0,A1,B1,...`. There must be at least one point. */
export function pointsText(encoded: Uint8Array): string {
  let text = toHex(encoded.subarray(0, POINT_BYTES))
  for (let at = POINT_BYTES; at < encoded.length; at += POINT_BYTES)
    text += `,${toHex(encoded.subarray(at, at + POINT_BYTES))}`
  return text
}
