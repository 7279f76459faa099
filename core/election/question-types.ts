/**
 * Defines the types for elections whose questions may be of any type (specification 4.9). The types in
 * `types.ts` are the special case in which all questions are homomorphic. So every `Election` is an
 * `AnyElection`, and every `Ballot` is an `AnyBallot`.
 */
import type { Ballot, Election, EncodedCiphertext, EncryptedAnswer, Proof, Question } from './types.ts'

/** A question about lists (4.9.3): voters choose one list, and at least one of that list's candidates. */
export interface ListsQuestion {
  readonly type: 'Lists'
  readonly question: string
  /** One array per list: the list's name, followed by its candidates. */
  readonly answers: readonly (readonly string[])[]
  /**
   * Any JSON, exactly as it is written in the election. It does not change which answers a ballot may have.
   */
  readonly extra?: string
}

/** A question for which voters give each answer a number from 0 to 255, such as a rank or a grade (4.9.2). */
export interface NumbersQuestion {
  readonly type: 'NonHomomorphic'
  readonly question: string
  readonly answers: readonly string[]
  /**
   * Any JSON, exactly as it is written in the election. The official Belenios server uses this field to name
   * the counting method.
   */
  readonly extra?: string
}

/** A question of any type. Only homomorphic questions have no `type` field. */
export type AnyQuestion = Question | ListsQuestion | NumbersQuestion

export type AnyElection = Omit<Election, 'questions'> & { readonly questions: readonly AnyQuestion[] }

/**
 * The encrypted answer to a question about lists (4.11.3). `choices` has one row per list of the question.
 */
export interface ListsAnswer {
  readonly choices: readonly (readonly EncodedCiphertext[])[]
  /** A 0/1 proof (two branches) for each list and candidate. */
  readonly individualProofs: readonly (readonly (readonly Proof[])[])[]
  /** Proves that exactly one list is chosen. */
  readonly overallProof: Proof
  /** For each list, a proof that the list is chosen or that none of its candidates is chosen. */
  readonly listProofs: readonly (readonly Proof[])[]
  /** Proves that at least one candidate is chosen. */
  readonly nonzeroProof: NonzeroProof
}

export interface NonzeroProof {
  readonly commitment: Uint8Array
  readonly challenge: bigint
  readonly response: readonly [bigint, bigint]
}

/** The encrypted numbers for one question, with a proof that the voter knows the randomness (4.11.2). */
export interface NumbersAnswer {
  readonly choices: EncodedCiphertext
  readonly proof: Proof
}

export type AnyAnswer = EncryptedAnswer | ListsAnswer | NumbersAnswer

export type AnyBallot = Omit<Ballot, 'answers'> & { readonly answers: readonly AnyAnswer[] }

/** A ballot that the voter has not signed yet. */
export type UnsignedAnyBallot = Omit<AnyBallot, 'signature'>

/** Whether all questions are homomorphic. */
export function isHomomorphic(election: AnyElection): election is Election {
  return election.questions.every((question) => !('type' in question))
}

export function isNumbers(question: AnyQuestion): question is NumbersQuestion {
  return 'type' in question && question.type === 'NonHomomorphic'
}

export function isLists(question: AnyQuestion): question is ListsQuestion {
  return 'type' in question && question.type === 'Lists'
}

export function isListsAnswer(answer: AnyAnswer): answer is ListsAnswer {
  return 'listProofs' in answer
}

export function isNumbersAnswer(answer: AnyAnswer): answer is NumbersAnswer {
  return 'proof' in answer
}

/** Whether all answers are to homomorphic questions. */
export function isHomomorphicBallot<B extends Pick<AnyBallot, 'answers'>>(
  ballot: B,
): ballot is B & Pick<Ballot, 'answers'> {
  return ballot.answers.every((answer) => !isListsAnswer(answer) && !isNumbersAnswer(answer))
}

/** Returns all ciphertexts of an answer, in order. */
export function ciphertextsOf(answer: AnyAnswer): readonly EncodedCiphertext[] {
  if (isNumbersAnswer(answer)) return [answer.choices]
  return isListsAnswer(answer) ? answer.choices.flat() : answer.choices
}
