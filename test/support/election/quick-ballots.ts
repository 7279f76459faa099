/**
 * Makes ballots by the hundred thousand. Each is valid, and takes a few hashes instead of dozens of point
 * multiplications. All of them share their randomness, so anyone who reads two of them learns how everybody
 * voted. Use them only for measurements.
 */
import { toHex } from '../../../core/base/bytes.ts'
import {
  encodePoint,
  GENERATOR,
  modOrder,
  type Point,
  pointsToHex,
  pointToHex,
} from '../../../core/crypto/group.ts'
import { hashToScalar } from '../../../core/crypto/hash.ts'
import { type Random, randomScalar } from '../../../core/crypto/random.ts'
import { multiplySecret } from '../../../core/crypto/secrets.ts'
import { buildSignaturePrefix } from '../../../core/election/formats/ballot-json.ts'
import {
  buildProofPrefixes,
  buildS0,
  listAnswerStatements,
} from '../../../core/election/homomorphic/proofs.ts'
import type { Ballot, Election, Proof } from '../../../core/election/types.ts'

/** What all ballots with the same choice share in one proof. */
interface SharedProof {
  /** The hashed text of the commitments. */
  readonly commitments: string
  /**
   * For each branch: the exponent of its commitment, its challenge (0 for the true branch), and the
   * ciphertext's randomness.
   */
  readonly branches: readonly {
    readonly exponent: bigint
    readonly challenge: bigint
    readonly randomness: bigint
  }[]
  readonly truth: number
}

/**
 * Returns a function that makes the ballots of an election with one question. The question must not allow a
 * blank vote, and must allow choosing the first answer or none. `secret` is the voter's secret, `credential`
 * the matching public credential.
 */
export function quickBallots(
  election: Election,
  random: Random,
): (secret: bigint, credential: Uint8Array, isChosen: boolean) => Ballot {
  const [without, chosen] = [0, 1].map((first) => sharedBallot(election, first, random)) as [
    SharedBallot,
    SharedBallot,
  ]
  return (secret, credential, isChosen) => (isChosen ? chosen : without)(secret, credential)
}

type SharedBallot = (secret: bigint, credential: Uint8Array) => Ballot

function sharedBallot(election: Election, first: number, random: Random): SharedBallot {
  const { publicKey, fingerprint, uuid, hash: electionHash } = election
  const question = election.questions[0]!
  const choices = question.answers.map((_, index) => {
    const plaintext = index === 0 ? first : 0
    const randomness = randomScalar(random)
    const alpha = multiplySecret(GENERATOR, randomness)
    const beta = withValue(multiplySecret(publicKey, randomness), plaintext)
    return { plaintext, randomness, alpha, beta }
  })
  const sum = choices.reduce((all, one) => ({
    plaintext: all.plaintext + one.plaintext,
    randomness: modOrder(all.randomness + one.randomness),
    alpha: all.alpha.add(one.alpha),
    beta: all.beta.add(one.beta),
  }))
  const proofs = listAnswerStatements(question).map(({ branches }): SharedProof => {
    const stated = branches.map(({ of, value }) => ({ ...(of === 'sum' ? sum : choices[of]!), value }))
    const truth = stated.findIndex(({ plaintext, value }) => plaintext === value)
    const drafts = stated.map(({ plaintext, value, randomness }, index) => {
      const [exponent, challenge] = [randomScalar(random), index === truth ? 0n : randomScalar(random)]
      const shift = modOrder(challenge * BigInt(plaintext - value))
      const a = multiplySecret(GENERATOR, exponent)
      const b = multiplySecret(publicKey, exponent)
      return {
        exponent,
        challenge,
        randomness,
        points: [a, shift === 0n ? b : b.add(multiplySecret(GENERATOR, shift))],
      }
    })
    return {
      commitments: pointsToHex(drafts.flatMap(({ points }) => points)).join(','),
      branches: drafts,
      truth,
    }
  })
  const texts = choices.map(({ alpha, beta }) => pointsToHex([alpha, beta]).join(','))
  const sumText = pointsToHex([sum.alpha, sum.beta]).join(',')
  const encoded = choices.map(({ alpha, beta }) => ({ alpha: encodePoint(alpha), beta: encodePoint(beta) }))
  const nonce = randomScalar(random)
  const signed = pointToHex(multiplySecret(GENERATOR, nonce))
  return (secret, credential) => {
    const hashed = buildProofPrefixes(question, buildS0(fingerprint, toHex(credential)), texts, () => sumText)
    const made = proofs.map((proof, index) => proved(proof, hashed[index]!))
    const answer = {
      choices: encoded,
      individualProofs: made.slice(0, choices.length),
      overallProof: made[choices.length]!,
    }
    const unsigned = { uuid, electionHash, credential, answers: [answer] }
    const challenge = hashToScalar(buildSignaturePrefix(unsigned) + signed)
    return { ...unsigned, signature: { challenge, response: modOrder(nonce - secret * challenge) } }
  }
}

function withValue(point: Point, value: number): Point {
  return value === 0 ? point : point.add(GENERATOR)
}

function proved({ commitments, branches, truth }: SharedProof, text: string): readonly Proof[] {
  const simulated = branches.reduce((sum, { challenge }) => sum + challenge, 0n)
  const real = modOrder(hashToScalar(text + commitments) - simulated)
  return branches.map(({ exponent, challenge: drafted, randomness }, index) => {
    const challenge = index === truth ? real : drafted
    return { challenge, response: modOrder(exponent - randomness * challenge) }
  })
}
