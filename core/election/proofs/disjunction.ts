/**
 * Creates and checks proofs that one of several statements is true, without revealing which one
 * (Cramer, Damgard, Schoenmakers 1994). The interval proofs (specification 4.12), the proofs of possibly
 * blank votes (4.13) and the list proofs (4.14) all have this form. A proof has one branch for each
 * statement. Branch j states that a ciphertext (alpha, beta) encrypts the value M_j.
 *
 * The verifier recomputes the commitments of each branch, in `GroupArithmetic.ciphertextCommitments`:
 *
 *     A_j = g^response alpha^challenge      B_j = y^response (beta / g^M_j)^challenge
 *
 * The challenges must add up to the hash of a prefix followed by all commitments. The prefix binds the proof
 * to the election, the credential and the ciphertexts (T01, T02, T03).
 *
 * The prover knows that alpha = g^r and beta = y^r g^m, so it can compute the same points from g and y alone:
 *
 *     A_j = g^w      B_j = y^w g^(challenge (m - M_j))      where w = response + r challenge
 *
 * In the true branch, m = M_j, and w is the specification's w. In a false branch, the specification draws the
 * response, and this code draws w, which gives the same distribution. So true and false branches perform the
 * same operations on secret scalars.
 */

import { toHex } from '../../base/bytes.ts'
import { sumBigInts } from '../../base/collections.ts'
import { modOrder, POINT_BYTES, type Point } from '../../crypto/group.ts'
import { hashToScalar } from '../../crypto/hash.ts'
import type { SecretSum } from '../../crypto/plain-secrets.ts'
import { type Random, randomScalar } from '../../crypto/random.ts'
import { draftCiphertext } from '../ballots/elgamal.ts'
import type { Proof } from '../types.ts'

/** The prover's input for one branch: the ciphertext's r and m, and the value M_j that the branch claims. */
interface BranchWitness {
  readonly r: bigint
  readonly m: number
  readonly value: number
}

/**
 * A proof whose commitments are not computed yet. This lets the caller compute the commitments of many proofs
 * in one call.
 */
export interface DraftedDisjunction {
  /** The commitments A and B of each branch, divided by 8 (`core/crypto/eighths.ts`). */
  readonly eighths: readonly SecretSum[]
  /** Completes the proof. `hashed` is the prefix, followed by the commitments. */
  readonly complete: (hashed: string) => readonly Proof[]
}

/** Prepares the proof that one of the witnesses' statements is true. */
export function draftDisjunction(
  y: Point,
  witnesses: readonly BranchWitness[],
  random: Random,
): DraftedDisjunction {
  const i = witnesses.findIndex(({ m, value }) => m === value)
  const branches = witnesses.map(({ r, m, value }, j) => {
    const w = randomScalar(random)
    // The true branch also draws a challenge, but gets its real one from the hash.
    const drawn = randomScalar(random)
    const challenge = j === i ? 0n : drawn
    return { r, w, challenge, shift: modOrder(challenge * BigInt(m - value)) }
  })

  return {
    eighths: branches.flatMap(({ w, shift }) => draftCiphertext(y, { r: w, m: shift })),
    complete: (hashed) => {
      const simulated = sumBigInts(branches, ({ challenge }) => challenge)
      const trueChallenge = modOrder(hashToScalar(hashed) - simulated)
      return branches.map(({ r, w, challenge: drafted }, j) => {
        const challenge = j === i ? trueChallenge : drafted
        return { challenge, response: modOrder(w - r * challenge) }
      })
    },
  }
}

/**
 * Checks that the challenges add up to the hash of the prefix and the commitments (4.12, 4.13.3).
 * `commitments` holds the recomputed A_j and B_j, as concatenated encoded points.
 */
export function verifyChallengeSum(
  prefix: string,
  commitments: Uint8Array,
  proofs: readonly Proof[],
): boolean {
  let challenges = 0n
  for (const { challenge } of proofs) challenges += challenge
  return hashToScalar(prefix + formatPoints(commitments)) === modOrder(challenges)
}

/** Writes concatenated encoded points as `A0,B0,A1,B1,...`. There must be at least one point. */
export function formatPoints(encoded: Uint8Array): string {
  let text = toHex(encoded.subarray(0, POINT_BYTES))
  for (let at = POINT_BYTES; at < encoded.length; at += POINT_BYTES)
    text += `,${toHex(encoded.subarray(at, at + POINT_BYTES))}`
  return text
}
