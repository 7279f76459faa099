/**
 * Proves disjunctions one by one, for voters who cheat. The product computes all proofs of a ballot at once.
 */
import {
  multiplySecrets,
  octupled,
  type Point,
  pointsToHex,
  type Random,
} from '../../../core/crypto/index.ts'
import type { Proof } from '../../../core/election/index.ts'
import { type BranchWitness, draftDisjunction } from '../../../core/election/proofs/disjunction.ts'

export interface Disjunction {
  readonly proofs: readonly Proof[]
  /** The eighths of the commitments A and B of each branch. */
  readonly eighths: readonly Point[]
}

/** Proves that one of the witnesses' statements is true. `truth` is the index of a true one. */
export function proveDisjunction(
  text: string,
  key: Point,
  witnesses: readonly BranchWitness[],
  truth: number,
  random: Random,
): Disjunction {
  const draft = draftDisjunction(key, witnesses, truth, random)
  const eighths = multiplySecrets(draft.eighths)
  return { proofs: draft.complete(text + pointsToHex(eighths.map(octupled)).join(',')), eighths }
}
