/**
 * Defines what each proof in a homomorphic answer claims, and which text it hashes (specification 4.11.1,
 * 4.12, 4.13). The prover and all verifiers share this code.
 *
 * The proofs of an answer always come in the same order: a 0/1 proof for each choice, then the overall proof,
 * then the blank proof if blank votes are allowed.
 */
import { choiceCount } from '../setup/questions.ts'
import type { EncodedCiphertext, EncryptedAnswer, Proof, Question } from '../types.ts'

/**
 * One branch of a proof: the claim that a ciphertext encrypts `value`. `of` is the index of a choice, or
 * "sum" for the sum of all choices except the blank vote.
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

export function answerStatements(question: Question): readonly AnswerStatement[] {
  const individual = Array.from({ length: choiceCount(question) }, (_, choice): AnswerStatement => {
    return { choice, proof: 'individual', branches: individualBranches(choice) }
  })
  const all: readonly AnswerStatement[] = [
    ...individual,
    { proof: 'overall', branches: overallBranches(question) },
    { proof: 'blank', branches: BLANK_BRANCHES },
  ]
  return question.blank ? all : all.slice(0, -1)
}

/**
 * Returns the prefix of each proof's hashed text, in order. `sum` returns the text of the combined ciphertext
 * of all choices except the blank vote.
 */
export function statementTexts(
  question: Question,
  s0: string,
  ciphertexts: readonly string[],
  sum: () => string,
): readonly string[] {
  const s = answerText(s0, ciphertexts)
  const individual = ciphertexts.map((ciphertext) => intervalText(s0, ciphertext))
  return [...individual, ...(question.blank ? [blankOverallText(s), blankText(s)] : [intervalText(s, sum())])]
}

export function proofsOfAnswer(answer: EncryptedAnswer): readonly (readonly Proof[])[] {
  const { individualProofs, overallProof, blankProof } = answer
  return [...individualProofs, overallProof, ...(blankProof === undefined ? [] : [blankProof])]
}

export function answerOf(
  choices: readonly EncodedCiphertext[],
  proofs: readonly (readonly Proof[])[],
): EncryptedAnswer {
  const [overallProof, blankProof] = proofs.slice(choices.length)
  const individualProofs = proofs.slice(0, choices.length)
  return { choices, individualProofs, overallProof: overallProof!, ...(blankProof && { blankProof }) }
}

/**
 * Returns the specification's `S0`: the election's fingerprint, "|" and the credential. Every proof of a
 * ballot is bound to this text.
 */
export function ballotText(fingerprint: string, credential: string): string {
  return `${fingerprint}|${credential}`
}

/** Returns `S` = S0|alpha1,beta1,alpha2,beta2,... The proofs over a whole answer are bound to this text. */
export function answerText(s0: string, ciphertexts: readonly string[]): string {
  return `${s0}|${ciphertexts.join(',')}`
}

/**
 * Returns the prefix of the hashed text for a proof that `ciphertext` (`alpha,beta`) encrypts a value in an
 * interval.
 */
export function intervalText(s: string, ciphertext: string): string {
  return `prove|${s}|${ciphertext}|`
}

/**
 * Returns the prefix of the hashed text for the blank proof. That proof shows that either the vote is not
 * blank, or no option is chosen.
 */
export function blankText(s: string): string {
  return `bproof0|${s}|`
}

/**
 * Returns the prefix of the hashed text for the overall proof, when blank votes are allowed. That proof shows
 * that either the vote is blank, or the number of chosen options is in min..max.
 */
export function blankOverallText(s: string): string {
  return `bproof1|${s}|`
}

export function individualBranches(choice: number): readonly ProofBranch[] {
  return [
    { of: choice, value: 0 },
    { of: choice, value: 1 },
  ]
}

/**
 * Returns the branches of the overall proof. They state that the number of chosen options is in min..max or,
 * if blank is allowed, that the vote is blank.
 */
export function overallBranches(question: Question): readonly ProofBranch[] {
  const interval = Array.from({ length: question.max - question.min + 1 }, (_, index): ProofBranch => {
    return { of: 'sum', value: question.min + index }
  })
  return question.blank ? [{ of: 0, value: 1 }, ...interval] : interval
}

/**
 * The branches of the blank proof: either the vote is not blank (choice 0 is 0), or all other choices add up
 * to 0.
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
