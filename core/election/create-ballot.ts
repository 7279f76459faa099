/**
 * Encrypts and signs ballots (specification 4.11.1, 4.16, 4.17). All choices take the same steps, random
 * bytes and lengths (T35). Only the signature, which comes last, needs the secret credential. Until then the
 * voter can have the ballot opened instead of cast (`opening.ts`). The accelerator needs the eighth of each
 * point, so the code computes that and doubles it three times.
 */
import { fromHex, ok, type Refusal, type Result, refuse, toHex } from '../base/index.ts'
import {
  eighthOf,
  encodeCoordinates,
  GENERATOR,
  hashToScalar,
  modOrder,
  multiplySecrets,
  octupled,
  type Point,
  pointsToHex,
  pointToHex,
  precompute,
  type Random,
  randomScalar,
  type SecretSum,
} from '../crypto/index.ts'
import { answerOf, answerStatements, ballotText, firstCounted, statementTexts } from './answer-proofs.ts'
import { signatureText } from './ballot-json.ts'
import { publicCredential } from './credentials.ts'
import { draftDisjunction, type Witness } from './disjunction.ts'
import { choiceCount } from './questions.ts'
import type { Ballot, Election, EncryptedAnswer, Question, UnsignedBallot } from './types.ts'

export interface AcceleratedBallot {
  readonly ballot: Ballot
  readonly accelerator: Uint8Array
}

/** A plaintext and the randomness with which it is encrypted. */
export interface Secret {
  readonly randomness: bigint
  readonly plaintext: number
}

/**
 * Encrypts and signs a ballot. `answers` has a 0 or 1 for each choice of each question. If blank is allowed,
 * the first choice is "blank".
 */
export function createBallot(
  election: Election,
  secret: bigint,
  answers: readonly (readonly number[])[],
  random: Random,
): Result<Ballot, Refusal<'answers-invalid'>> {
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
): Result<AcceleratedBallot, Refusal<'answers-invalid'>> {
  const encrypted = encryptBallot(election, publicCredential(secret), answers, random)
  return encrypted.ok ? ok(signBallot(encrypted.value, secret, random)) : encrypted
}

/** An unsigned ballot, with the eighths of its ciphertexts and commitments for the accelerator. */
export interface EncryptedBallot {
  readonly unsigned: UnsignedBallot
  readonly eighths: readonly Point[]
}

export function encryptBallot(
  election: Election,
  credential: Uint8Array,
  answers: readonly (readonly number[])[],
  random: Random,
): Result<EncryptedBallot, Refusal<'answers-invalid'>> {
  const { questions, uuid, hash: electionHash } = election
  if (answers.length !== questions.length)
    return refuse('answers-invalid', `${answers.length} answers to ${questions.length} questions`)
  for (const [index, question] of questions.entries()) {
    const problem = answerProblem(question, answers[index]!)
    if (problem !== undefined) return refuse('answers-invalid', `question ${index + 1}: ${problem}`)
  }
  const s0 = ballotText(election.fingerprint, toHex(credential))
  const key = precompute(election.publicKey)
  const encrypted = questions.map((question, index) =>
    encryptAnswer(key, question, s0, answers[index]!, random),
  )
  return ok({
    unsigned: { uuid, electionHash, credential, answers: encrypted.map(({ answer }) => answer) },
    eighths: encrypted.flatMap((answer) => answer.eighths),
  })
}

/** Signs an encrypted ballot (Schnorr, 4.16). `secret` must belong to its public credential. */
export function signBallot(
  { unsigned, eighths }: EncryptedBallot,
  secret: bigint,
  random: Random,
): AcceleratedBallot {
  const nonce = randomScalar(random)
  const [credentialEighth, eighth] = multiplySecrets([
    [[GENERATOR, eighthOf(secret)]],
    [[GENERATOR, eighthOf(nonce)]],
  ]) as [Point, Point]
  const challenge = hashToScalar(signatureText(unsigned) + pointToHex(octupled(eighth)))
  return {
    ballot: { ...unsigned, signature: { challenge, response: modOrder(nonce - secret * challenge) } },
    accelerator: encodeCoordinates([credentialEighth, eighth, ...eighths]),
  }
}

/** Says why an answer is not allowed; undefined if it is. */
export function answerProblem(question: Question, answer: readonly number[]): string | undefined {
  const choices = choiceCount(question)
  if (answer.length !== choices)
    return `${answer.length} numbers for ${choices} choices${question.blank ? ', blank first' : ''}`
  if (!answer.every((value) => value === 0 || value === 1)) return 'every choice is 0 or 1'
  const chosen = answer.slice(firstCounted(question)).reduce<number>((sum, value) => sum + value, 0)
  if (question.blank && answer[0] === 1) return chosen === 0 ? undefined : 'a blank vote has no other choice'
  return chosen >= question.min && chosen <= question.max
    ? undefined
    : `${chosen} chosen, allowed are ${question.min} to ${question.max}`
}

/** Encrypts an answer. Also returns the eighths of its points in the order of an accelerator. */
export function encryptAnswer(
  key: Point,
  question: Question,
  s0: string,
  answer: readonly number[],
  random: Random,
): { readonly answer: EncryptedAnswer; readonly eighths: readonly Point[] } {
  const choices = answer.map((plaintext) => ({ plaintext, randomness: randomScalar(random) }))
  const sum = sumOfSecrets(choices.slice(firstCounted(question)))
  const drafts = answerStatements(question).map(({ branches }) => {
    const witnesses = branches.map(({ of, value }): Witness => {
      return { ...(of === 'sum' ? sum : choices[of]!), value }
    })
    const truth = witnesses.findIndex(({ plaintext, value }) => plaintext === value)
    return draftDisjunction(key, witnesses, truth, random)
  })
  const encryptions = choices.flatMap((choice) => encryptionOf(key, choice))
  const eighths = multiplySecrets([...encryptions, ...drafts.flatMap((draft) => draft.eighths)])
  const points = eighths.map(octupled)
  const texts = pointsToHex(points)
  const ciphertexts = choices.map((_, i) => `${texts[2 * i]},${texts[2 * i + 1]}`)
  const sumText = (): string => {
    const counted = points.slice(2 * firstCounted(question), encryptions.length)
    const half = (which: number): Point =>
      counted.filter((_, i) => i % 2 === which).reduce((a, b) => a.add(b))
    return pointsToHex([half(0), half(1)]).join(',')
  }
  const proofTexts = statementTexts(question, s0, ciphertexts, sumText)
  let at = encryptions.length
  const proofs = drafts.map((draft, i) => {
    const commitments = texts.slice(at, at + draft.eighths.length)
    at += draft.eighths.length
    return draft.complete(proofTexts[i]! + commitments.join(','))
  })
  const encoded = (i: number): Uint8Array => fromHex(texts[i]!)!
  return {
    answer: answerOf(
      choices.map((_, i) => ({ alpha: encoded(2 * i), beta: encoded(2 * i + 1) })),
      proofs,
    ),
    eighths,
  }
}

/** Returns the sums that give the eighths of a ciphertext's alpha and beta. */
export function encryptionOf(key: Point, { randomness, plaintext }: Secret): readonly [SecretSum, SecretSum] {
  return [
    [[GENERATOR, eighthOf(randomness)]],
    [
      [key, eighthOf(randomness)],
      [GENERATOR, eighthOf(BigInt(plaintext))],
    ],
  ]
}

/** Returns the plaintext and randomness of a sum of ciphertexts. */
export function sumOfSecrets(secrets: readonly Secret[]): Secret {
  return {
    randomness: modOrder(secrets.reduce((sum, { randomness }) => sum + randomness, 0n)),
    plaintext: secrets.reduce((sum, { plaintext }) => sum + plaintext, 0),
  }
}
