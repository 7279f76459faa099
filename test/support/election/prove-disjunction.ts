/**
 * Proves disjunctions one by one, for voters who cheat. The product computes all proofs of a ballot at once.
 */

import { octupled } from '../../../core/crypto/eighths.ts'
import { type Point, pointsToHex } from '../../../core/crypto/group.ts'
import type { Random } from '../../../core/crypto/random.ts'
import { multiplySecrets } from '../../../core/crypto/secrets.ts'
import { draftDisjunction } from '../../../core/election/proofs/disjunction.ts'
import type { Proof } from '../../../core/election/types.ts'

/** A ciphertext's randomness and plaintext, and the value that one branch claims it encrypts. */
interface BranchWitness {
  readonly randomness: bigint
  readonly plaintext: number
  readonly value: number
}

export interface Disjunction {
  readonly proofs: readonly Proof[]
  /** The eighths of the commitments A and B of each branch. */
  readonly eighths: readonly Point[]
}

/** Proves that one of the witnesses' statements is true. `truth` is the first one that the voter treats as true. */
export function proveDisjunction(
  text: string,
  key: Point,
  witnesses: readonly BranchWitness[],
  truth: number,
  random: Random,
): Disjunction {
  const claims = witnesses.map(({ randomness: r, plaintext, value }, j) => ({
    r,
    m: j === truth ? value : plaintext,
    value,
  }))
  const draft = draftDisjunction(key, claims, random)
  const eighths = multiplySecrets(draft.eighths)
  return { proofs: draft.complete(text + pointsToHex(eighths.map(octupled)).join(',')), eighths }
}
