/**
 * Defines what each proof in a homomorphic answer claims, and which text it hashes (specification 4.11.1,
 * 4.12, 4.13). The prover and all verifiers share this code.
 *
 * The proofs of an answer always come in the same order: a 0/1 proof for each choice, then the overall proof,
 * then the blank proof if blank votes are allowed.
 */

import { range } from '../range.ts'
import { choiceCount } from '../setup/questions.ts'
import type { EncodedCiphertext, EncryptedAnswer, Proof, Question } from '../types.ts'

/**
 * One branch of a proof: the claim that a ciphertext encrypts `value`, the specification's M_j. `of` is the
 * index of a choice, or "sum" for (alpha_Sigma, beta_Sigma), the sum of all choices except the blank vote.
 */
export interface ProofBranch {
  readonly of: number | 'sum'
  readonly value: number
}

/**
 * The statement that one proof makes: one of these branches is true. The proof does not reveal which branch.
 */
export interface AnswerStatement {
  readonly proof: 'individual' | 'overall' | 'blank'
  readonly choice?: number
  readonly branches: readonly ProofBranch[]
}

/** Lists the statements of an answer's proofs, in order. */
export function listAnswerStatements(question: Question): readonly AnswerStatement[] {
  const statements = Array.from({ length: choiceCount(question) }, (_, choice): AnswerStatement => {
    return { choice, proof: 'individual', branches: [0, 1].map((value) => ({ of: choice, value })) }
  })

  statements.push({ proof: 'overall', branches: listOverallBranches(question) })
  if (question.blank) statements.push({ proof: 'blank', branches: BLANK_BRANCHES })
  return statements
}

/**
 * Returns the prefix of each proof's hashed text, in order. The commitments `A0,B0,A1,B1,...` follow it.
 * `formatSum` returns `alpha,beta` of the product of all ciphertexts except that of the blank vote.
 */
export function buildProofPrefixes(
  question: Question,
  s0: string,
  ciphertexts: readonly string[],
  formatSum: () => string,
): readonly string[] {
  const s = buildS(s0, ciphertexts)
  const individual = ciphertexts.map((ciphertext) => buildIntervalPrefix(s0, ciphertext))

  // With blank votes, the overall proof uses H_bproof1, and the blank proof uses H_bproof0 (4.13).
  return question.blank
    ? [...individual, `bproof1|${s}|`, `bproof0|${s}|`]
    : [...individual, buildIntervalPrefix(s, formatSum())]
}

export function listAnswerProofs(answer: EncryptedAnswer): readonly (readonly Proof[])[] {
  const { individualProofs, overallProof, blankProof } = answer
  return [...individualProofs, overallProof, ...(blankProof === undefined ? [] : [blankProof])]
}

export function assembleAnswer(
  choices: readonly EncodedCiphertext[],
  proofs: readonly (readonly Proof[])[],
): EncryptedAnswer {
  const [overallProof, blankProof] = proofs.slice(choices.length)
  const individualProofs = proofs.slice(0, choices.length)
  return { choices, individualProofs, overallProof: overallProof!, ...(blankProof && { blankProof }) }
}

/**
 * Returns the specification's `S0`: the election's fingerprint, "|" and the public credential (4.11). Every
 * proof of a ballot is bound to this text.
 */
export function buildS0(fingerprint: string, credential: string): string {
  return `${fingerprint}|${credential}`
}

/** Returns `S` = S0|alpha,beta,alpha,beta,... over all ciphertexts, also that of the blank vote (4.11.1). */
export function buildS(s0: string, ciphertexts: readonly string[]): string {
  return `${s0}|${ciphertexts.join(',')}`
}

/** Returns the prefix of the text of H_iprove (4.12). `s` is S0 or S, and `ciphertext` is `alpha,beta`. */
export function buildIntervalPrefix(s: string, ciphertext: string): string {
  return `prove|${s}|${ciphertext}|`
}

/**
 * Returns the branches of the overall proof: M is in min..max (4.11.1). If blank votes are allowed, they
 * state that m_0 = 1 or m_Sigma is in min..max (4.13).
 */
export function listOverallBranches(question: Question): readonly ProofBranch[] {
  const interval = range(question.min, question.max + 1).map((value): ProofBranch => ({ of: 'sum', value }))
  return question.blank ? [{ of: 0, value: 1 }, ...interval] : interval
}

/**
 * The branches of the blank proof: m_0 = 0 (the vote is not blank) or m_Sigma = 0 (nothing is chosen; 4.13).
 */
export const BLANK_BRANCHES: readonly ProofBranch[] = [
  { of: 0, value: 0 },
  { of: 'sum', value: 0 },
]

/**
 * Returns the index of the first ciphertext that counts towards min and max. If blank votes are allowed,
 * ciphertext 0 stands for "blank" and does not count.
 */
export function firstCounted(question: Question): number {
  return question.blank ? 1 : 0
}
