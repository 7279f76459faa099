/**
 * An adversary that uses accelerators to get an invalid ballot counted, or to waste the time of others. It
 * chooses the commitments first and fits the challenges to their hash, so that only the equations fail. It
 * can fit a signature in the same way, without a credential.
 */
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { encodeCoordinates } from '../../../core/crypto/coordinates.ts'
import { eighthOf, octupled } from '../../../core/crypto/eighths.ts'
import {
  encodePoint,
  GENERATOR,
  modOrder,
  multiply,
  type Point,
  pointsToHex,
} from '../../../core/crypto/group.ts'
import { hashToScalar } from '../../../core/crypto/hash.ts'
import { decodePoint } from '../../../core/crypto/points.ts'
import { type Random, randomScalar } from '../../../core/crypto/random.ts'
import type { AcceleratedBallot } from '../../../core/election/ballots/create-ballot.ts'
import { buildSignaturePrefix } from '../../../core/election/formats/ballot-json.ts'
import {
  buildProofPrefixes,
  buildS0,
  firstCounted,
  listAnswerStatements,
} from '../../../core/election/homomorphic/proofs.ts'
import type { Ballot, Election, EncryptedAnswer, Proof, Question } from '../../../core/election/types.ts'
import { withPoint } from './accelerated.ts'
import { signedBy, type TestVoter } from './builders.ts'

/**
 * Creates a ballot with any plaintexts, signed with the adversary's own credential. Its points and hashes are
 * correct.
 */
export function fittedBallot(
  election: Election,
  voter: TestVoter,
  plaintexts: readonly (readonly number[])[],
  random: Random,
): AcceleratedBallot {
  const s0 = buildS0(election.fingerprint, toHex(voter.publicCredential))
  const fitted = election.questions.map((question, index) =>
    fittedAnswer(election.publicKey, question, s0, plaintexts[index]!, random),
  )
  const { uuid, hash: electionHash } = election
  const answers = fitted.map(({ answer }) => answer)
  const signature = { challenge: 0n, response: 0n }
  const credential = voter.publicCredential
  const ballot = signedBy({ uuid, electionHash, credential, answers, signature }, voter.secret)
  const own = unwrap(decodePoint(credential))
  const eighths = [multiply(own, eighthOf(1n)), GENERATOR, ...fitted.flatMap((answer) => answer.eighths)]
  return { ballot, accelerator: withSignaturePoint(ballot, encodeCoordinates(eighths)) }
}

/**
 * Returns the ballot with a signature whose commitment fits its challenge, but whose equation fails. Works
 * with any credential.
 */
export function withFittedSignature(
  { ballot, accelerator }: AcceleratedBallot,
  random: Random,
): AcceleratedBallot {
  const eighth = multiply(GENERATOR, randomScalar(random))
  const challenge = hashToScalar(buildSignaturePrefix(ballot) + toHex(encodePoint(octupled(eighth))))
  return {
    ballot: { ...ballot, signature: { challenge, response: randomScalar(random) } },
    accelerator: withPoint(accelerator, 1, () => eighth),
  }
}

/** Returns the accelerator with the correct point for the ballot's signature. */
export function withSignaturePoint({ credential, signature }: Ballot, accelerator: Uint8Array): Uint8Array {
  const { challenge, response } = signature
  const own = unwrap(decodePoint(credential))
  const eighth = multiply(GENERATOR, eighthOf(response)).add(multiply(own, eighthOf(challenge)))
  return withPoint(accelerator, 1, () => eighth)
}

/** Changes the response of the ballot's signature, which no hash covers. */
export function withShiftedSignature(
  { ballot, accelerator }: AcceleratedBallot,
  shift: bigint,
): AcceleratedBallot {
  const { challenge, response } = ballot.signature
  return {
    ballot: { ...ballot, signature: { challenge, response: modOrder(response + shift) } },
    accelerator,
  }
}

function fittedAnswer(
  key: Point,
  question: Question,
  s0: string,
  plaintexts: readonly number[],
  random: Random,
): { readonly answer: EncryptedAnswer; readonly eighths: readonly Point[] } {
  const halves = plaintexts.map((plaintext) => {
    const r = eighthOf(randomScalar(random))
    const shift = multiply(GENERATOR, eighthOf(modOrder(BigInt(plaintext))))
    return [multiply(GENERATOR, r), multiply(key, r).add(shift)] as const
  })
  const ciphertexts = halves.map(([alpha, beta]) => [octupled(alpha), octupled(beta)] as const)
  const sum = ciphertexts
    .slice(firstCounted(question))
    .reduce(([a, b], [alpha, beta]) => [a.add(alpha), b.add(beta)] as const)
  const texts = buildProofPrefixes(
    question,
    s0,
    ciphertexts.map((pair) => pointsToHex(pair).join(',')),
    () => pointsToHex(sum).join(','),
  )
  const commitments: Point[] = []
  const proofs = listAnswerStatements(question).map(({ branches }, index) => {
    const eighths = branches.flatMap(() => [0, 1].map(() => multiply(GENERATOR, randomScalar(random))))
    commitments.push(...eighths)
    const hash = hashToScalar(texts[index]! + pointsToHex(eighths.map(octupled)).join(','))
    const made = branches.map((): Proof => {
      return { challenge: randomScalar(random), response: randomScalar(random) }
    })
    const others = made.slice(1).reduce((total, { challenge }) => total + challenge, 0n)
    return [{ ...made[0]!, challenge: modOrder(hash - others) }, ...made.slice(1)]
  })
  const [overallProof, blankProof] = proofs.slice(plaintexts.length)
  const answer = {
    choices: ciphertexts.map(([alpha, beta]) => ({ alpha: encodePoint(alpha), beta: encodePoint(beta) })),
    individualProofs: proofs.slice(0, plaintexts.length),
    overallProof: overallProof!,
    ...(blankProof === undefined ? {} : { blankProof }),
  }
  return { answer, eighths: [...halves.flat(), ...commitments] }
}
