/**
 * Encrypts and signs ballots with questions of any type (specification 4.11, 4.16, 4.17).
 *
 * Whichever answer the voter chooses, encryption takes the same steps, uses the same number of random bytes,
 * and produces a ballot of the same length (T35). The one exception is the time needed to encode rankings and
 * grades, which varies slightly (`core/election/numbers/points.ts`).
 *
 * The secret credential is needed only for the last step, the signature. Before that step, the voter can
 * choose to audit the encryption instead of casting the ballot (`opening.ts`).
 */
import { assert } from '../../base/assert.ts'
import { toHex } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { encodeCoordinates } from '../../crypto/coordinates.ts'
import { eighthOf, octupled } from '../../crypto/eighths.ts'
import { GENERATOR, modOrder, type Point, pointToHex, precompute } from '../../crypto/group.ts'
import { hashToScalar } from '../../crypto/hash.ts'
import { type Random, randomScalar } from '../../crypto/random.ts'
import { multiplySecrets } from '../../crypto/secrets.ts'
import { buildSignaturePrefix } from '../formats/ballot-json.ts'
import { byList } from '../formats/rows.ts'
import { encryptChoices, findChoicesError } from '../homomorphic/encrypt.ts'
import { buildS0 } from '../homomorphic/proofs.ts'
import { encryptLists, findListsError } from '../lists/encrypt.ts'
import { encodeNumbers } from '../numbers/encode-points.ts'
import { encryptNumbers, findNumbersError } from '../numbers/encrypt.ts'
import { proveKnowledge } from '../proofs/schnorr.ts'
import {
  type AnyAnswer,
  type AnyBallot,
  type AnyElection,
  type AnyQuestion,
  isLists,
  isNumbers,
  type UnsignedAnyBallot,
} from '../question-types.ts'
import type { Ballot, Election, UnsignedBallot } from '../types.ts'
import { publicCredential } from '../voters/credentials.ts'

type Created<T> = Result<T, CodedError<'answers-invalid'>>

export interface AcceleratedBallot {
  readonly ballot: Ballot
  readonly accelerator: Uint8Array
}

/**
 * An unsigned ballot, with the data for its accelerator (`core/election/batch-verification/accelerator.ts`).
 * `eighths` holds the points of the ballot's ciphertexts and commitments, each divided by 8.
 */
export interface EncryptedBallot {
  readonly unsigned: UnsignedBallot
  readonly eighths: readonly Point[]
}

/**
 * A voter's answer to one question: a 0 or 1 for each choice, or a rank or grade for each option. In a
 * question with lists, each list has a 0 or 1 for the list itself, followed by a 0 or 1 for each of its
 * candidates. These numbers may be given in one flat array or in one array per list.
 */
export type PlainAnswer = readonly number[] | readonly (readonly number[])[]

/**
 * Encrypts and signs a ballot. `answers` has a 0 or 1 for each choice of each question. If a question allows
 * a blank vote, its first choice stands for "blank".
 */
export function createBallot(
  election: Election,
  secret: bigint,
  answers: readonly (readonly number[])[],
  random: Random,
): Result<Ballot, CodedError<'answers-invalid'>> {
  const created = createAcceleratedBallot(election, secret, answers, random)
  return created.ok ? ok(created.value.ballot) : created
}

/**
 * Like {@link createBallot}, but also returns the accelerator. The same random bytes give the same ballot.
 */
export function createAcceleratedBallot(
  election: Election,
  secret: bigint,
  answers: readonly (readonly number[])[],
  random: Random,
): Result<AcceleratedBallot, CodedError<'answers-invalid'>> {
  const encrypted = encryptBallot(election, publicCredential(secret), answers, random)
  return encrypted.ok ? ok(signBallot(encrypted.value, secret, random)) : encrypted
}

/**
 * Encrypts and signs a ballot with questions of any type. Throws if an answer is not valid for its question.
 */
export function createAnyBallot(
  election: AnyElection,
  secret: bigint,
  answers: readonly PlainAnswer[],
  random: Random,
): AnyBallot {
  const flat = answers.map((answer) => answer.flat())
  const encrypted = encryptAnyBallot(election, publicCredential(secret), flat, random)
  assert(encrypted.ok, 'the answers of a ballot are allowed')
  return signAnyBallot(encrypted.value, secret, random)
}

/** Encrypts a ballot whose questions are all homomorphic, and keeps the points for its accelerator. */
export function encryptBallot(
  election: Election,
  credential: Uint8Array,
  answers: readonly (readonly number[])[],
  random: Random,
): Result<EncryptedBallot, CodedError<'answers-invalid'>> {
  return encryptAnswers(election, credential, answers, random) as Created<EncryptedBallot>
}

/** Encrypts a ballot with questions of any type. `answers` has one flat array for each question. */
export function encryptAnyBallot(
  election: AnyElection,
  credential: Uint8Array,
  answers: readonly (readonly number[])[],
  random: Random,
): Created<UnsignedAnyBallot> {
  const encrypted = encryptAnswers(election, credential, answers, random)
  return encrypted.ok ? ok(encrypted.value.unsigned) : encrypted
}

function encryptAnswers(
  election: AnyElection,
  credential: Uint8Array,
  answers: readonly (readonly number[])[],
  random: Random,
): Created<{ readonly unsigned: UnsignedAnyBallot; readonly eighths: readonly Point[] }> {
  const { questions, uuid, hash: electionHash } = election
  if (answers.length !== questions.length)
    return refuse('answers-invalid', `${answers.length} answers to ${questions.length} questions`)
  for (const [index, question] of questions.entries()) {
    const error = findAnswerError(question, answers[index]!)
    if (error !== undefined) return refuse('answers-invalid', `question ${index + 1}: ${error}`)
  }

  const s0 = buildS0(election.fingerprint, toHex(credential))
  const y = precompute(election.publicKey)
  const encrypted = questions.map((question, index) =>
    encryptAnswer(y, question, s0, answers[index]!, random),
  )

  return ok({
    unsigned: { uuid, electionHash, credential, answers: encrypted.map(({ answer }) => answer) },
    eighths: encrypted.flatMap((answer) => answer.eighths),
  })
}

function findAnswerError(question: AnyQuestion, answer: readonly number[]): string | undefined {
  if (isLists(question)) return findListsError(question, answer)
  return isNumbers(question) ? findNumbersError(question, answer) : findChoicesError(question, answer)
}

/**
 * Encrypts one answer. `eighths` is empty unless the question is homomorphic, because other types of question
 * have no accelerator.
 */
function encryptAnswer(
  y: Point,
  question: AnyQuestion,
  s0: string,
  answer: readonly number[],
  random: Random,
): { readonly answer: AnyAnswer; readonly eighths: readonly Point[] } {
  if (isLists(question))
    return { answer: encryptLists(y, s0, byList(question.answers, answer), random), eighths: [] }
  if (isNumbers(question))
    return { answer: encryptNumbers(y, s0, encodeNumbers(answer), random), eighths: [] }
  return encryptChoices(y, question, s0, answer, random)
}

/**
 * Signs an encrypted ballot with a Schnorr signature (4.16), and completes its accelerator. `secret` is the
 * specification's s, the secret of the ballot's public credential g^s.
 */
export function signBallot(
  { unsigned, eighths }: EncryptedBallot,
  secret: bigint,
  random: Random,
): AcceleratedBallot {
  const w = randomScalar(random)
  const [credentialEighth, commitmentEighth] = multiplySecrets([
    [[GENERATOR, eighthOf(secret)]],
    [[GENERATOR, eighthOf(w)]],
  ]) as [Point, Point]

  // A = g^w, and challenge = H("sig|hash|A"), where `hash` is that of the unsigned ballot's JSON (4.17).
  const challenge = hashToScalar(buildSignaturePrefix(unsigned) + pointToHex(octupled(commitmentEighth)))
  return {
    ballot: { ...unsigned, signature: { challenge, response: modOrder(w - secret * challenge) } },
    accelerator: encodeCoordinates([credentialEighth, commitmentEighth, ...eighths]),
  }
}

/** Makes the same signature as {@link signBallot}, for a ballot of any type and without an accelerator. */
export function signAnyBallot(unsigned: UnsignedAnyBallot, secret: bigint, random: Random): AnyBallot {
  const prefix = buildSignaturePrefix(unsigned)
  return { ...unsigned, signature: proveKnowledge(secret, prefix, random) }
}
