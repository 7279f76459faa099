/** Builds elections, voters and ballots, and damages them. Everything is derived from seeds. */
import { ed25519 } from '@noble/curves/ed25519.js'
import { concat, toBase64 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { encodePoint, GENERATOR, modOrder, type Point, pointToHex } from '../../../core/crypto/group.ts'
import { hashToScalar, sha256 } from '../../../core/crypto/hash.ts'
import { type Random, randomScalar } from '../../../core/crypto/random.ts'
import { multiplySecret } from '../../../core/crypto/secrets.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { ballotJson } from '../../../core/election/formats/ballot-json.ts'
import { createElection, createUuid } from '../../../core/election/setup/election.ts'
import type { Ballot, Election, EncryptedAnswer, Question } from '../../../core/election/types.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../../core/election/voters/credentials.ts'

/** Returns random bytes that are derived from a seed. */
export function seeded(seed: string): Random {
  let counter = 0
  return (length) => {
    const blocks: Uint8Array[] = []
    for (let made = 0; made < length; made += 32) blocks.push(sha256(`${seed}|${counter++}`))
    return concat(...blocks).slice(0, length)
  }
}

export function aQuestion(question: Partial<Question> = {}): Question {
  return { question: 'Which colour?', answers: ['Red', 'Blue'], blank: false, min: 0, max: 1, ...question }
}

/** Questions with six ciphertexts: two, and three with a blank vote. */
export const SIX_CIPHERTEXTS: readonly Question[] = [
  aQuestion(),
  aQuestion({ question: 'Which animals?', answers: ['Owl', 'Fox', 'Bee'], blank: true, min: 1, max: 2 }),
]

export interface BeleniosElectionOptions {
  readonly seed?: string
  readonly description?: string
  readonly questions?: readonly Question[]
  readonly publicKey?: Point
}

export function anElection(options: BeleniosElectionOptions = {}): Election {
  const random = seeded(`election ${options.seed ?? ''}`)
  const uuid = createUuid(random)
  return createElection({
    description: options.description ?? 'A small one.',
    name: 'Favourites',
    publicKey: options.publicKey ?? multiplySecret(GENERATOR, randomScalar(random)),
    questions: options.questions ?? SIX_CIPHERTEXTS,
    uuid,
  })
}

export interface TestVoter {
  /** The private credential. */
  readonly credential: string
  readonly secret: bigint
  readonly publicCredential: Uint8Array
}

export function aVoter(election: Election, name = 'alice'): TestVoter {
  const credential = createCredential(seeded(`voter ${name}`))
  const secret = credentialSecret(election.uuid, credential)
  return { credential, secret, publicCredential: publicCredential(secret) }
}

/** Returns a valid answer to every question: blank if allowed, otherwise the first `min` answers. */
export function someAnswers(questions: readonly Question[]): readonly (readonly number[])[] {
  return questions.map(({ answers, blank, min }) =>
    blank ? [1, ...answers.map(() => 0)] : answers.map((_, index) => (index < min ? 1 : 0)),
  )
}

export function aBallot(
  election: Election,
  voter: TestVoter = aVoter(election),
  answers: readonly (readonly number[])[] = someAnswers(election.questions),
  seed = 'ballot',
): Ballot {
  return unwrap(createBallot(election, voter.secret, answers, seeded(seed)))
}

/** Returns the ballot with a changed answer to one question. */
export function withAnswer(ballot: Ballot, index: number, change: Partial<EncryptedAnswer>): Ballot {
  const answers = ballot.answers.map((answer, at) => (at === index ? { ...answer, ...change } : answer))
  return { ...ballot, answers }
}

/** Returns the ballot with the voter's credential and a valid signature by the voter. */
export function signedBy(ballot: Ballot, secret: bigint, seed = 'signature'): Ballot {
  const unsigned = { ...ballot, credential: publicCredential(secret) }
  const nonce = randomScalar(seeded(seed))
  const json = ballotJson(unsigned)
  const hash = toBase64(sha256(`${json.slice(0, json.lastIndexOf(',"signature":'))}}`))
  const challenge = hashToScalar(`sig|${hash}|${pointToHex(multiplySecret(GENERATOR, nonce))}`)
  return { ...unsigned, signature: { challenge, response: modOrder(nonce - secret * challenge) } }
}

/** Returns the array with one element replaced. */
export function replaced<T>(values: readonly T[], index: number, value: T): readonly T[] {
  return values.map((old, at) => (at === index ? value : old))
}

/** The eight points of small order, beginning with the neutral element. */
export const TORSION_POINTS: readonly Point[] = smallOrderPoints()

function smallOrderPoints(): readonly Point[] {
  // The encoding of a point of order 8, as in every table of this curve's points of small order.
  const generator = ed25519.Point.fromHex('c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a')
  const points = [ed25519.Point.ZERO]
  for (let i = 1; i < 8; i++) points.push(points[i - 1]!.add(generator))
  return points
}

/** Adds a point of small order to an encoded point. */
export function withTorsion(encoded: Uint8Array, torsion: Point): Uint8Array {
  return encodePoint(ed25519.Point.fromBytes(Uint8Array.from(encoded).reverse()).add(torsion))
}
