/**
 * Makes, verifies and opens the *envelopes* with which a member answers a ballot
 * (docs/specification/return-codes.md). A line says that a ciphertext (alpha, beta) encrypts v. With B = beta
 * / g^v, the member's share s, and random a and b, the line's envelope is
 *
 *     Z = g^a y^b      E = P^s alpha^a B^b
 *
 * If the line is true, E = P^s Z^r, where r is the ciphertext's randomness. Otherwise E is uniformly random.
 * This is the oblivious transfer from a smooth projective hash (Kalai 2005).
 *
 * One proof covers all lines, and is verified without r. So a member cannot spoil the envelope of one answer
 * and learn from the voter's complaint how she voted.
 */
import { assert } from '../../base/assert.ts'
import { bigEndian, concat, concatAll, fromHex, toBigEndian, toHex } from '../../base/bytes.ts'
import { sumBigInts } from '../../base/collections.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { decodeCoordinates } from '../../crypto/coordinates.ts'
import {
  GENERATOR,
  modOrder,
  ORDER,
  POINT_BYTES,
  type Point,
  pointsToHex,
  precompute,
  SCALAR_BYTES,
} from '../../crypto/group.ts'
import { hashToScalar } from '../../crypto/hash.ts'
import type { SecretSum } from '../../crypto/plain-secrets.ts'
import { arithmetic, decodePoints, linearCombination } from '../../crypto/points.ts'
import { type Random, randomScalar, randomScalars } from '../../crypto/random.ts'
import { multiplySecrets } from '../../crypto/secrets.ts'
import { extractChoiceRandomness, type Opening } from '../ballots/opening.ts'
import { ballotId } from '../ballots/tracker.ts'
import { MAX_RETURN_LINES } from '../limits.ts'
import { computeLagrange } from '../tally/result.ts'
import type { Ballot, Election } from '../types.ts'
import { deriveLinePoints, hashToDigits } from './digits.ts'
import {
  computeShareKey,
  decodeShareProof,
  encodeShareProof,
  type ReturnKey,
  SHARE_PROOF_BYTES,
} from './key.ts'
import { isShown, linesOf } from './lines.ts'

/** A valid ballot whose envelopes are asked for, with its election and that election's key. */
export interface EnvelopeSubject {
  readonly networkId: Uint8Array
  readonly election: Election
  readonly ballot: Ballot
  readonly key: ReturnKey
}

/** The verified answer of one member: an envelope for each line. */
export interface MemberEnvelopes {
  readonly index: number
  readonly lines: readonly { readonly Z: Point; readonly E: Point }[]
}

/** Length of Z, E and the responses for a and b. */
const LINE_BYTES = 2 * POINT_BYTES + 2 * SCALAR_BYTES
/** Maximum length of a member's answer. */
export const MAX_ENVELOPES_BYTES: number = SHARE_PROOF_BYTES + MAX_RETURN_LINES * LINE_BYTES

/** The public points of one line. */
interface Statement {
  readonly P: Point
  readonly alpha: Point
  readonly B: Point
}

/** The exponents of one envelope, or of its commitment, or their responses. */
interface Exponents {
  readonly s: bigint
  readonly a: bigint
  readonly b: bigint
}

/**
 * Makes a member's answer. The ballot must be the one that counts in the member's own chain, because the
 * answers to two ballots of one voter would reveal the digits of both.
 */
export function makeEnvelopes(
  subject: Omit<EnvelopeSubject, 'key'>,
  index: number,
  share: bigint,
  random: Random,
): Uint8Array {
  const y = precompute(subject.election.publicKey)
  const statements = computeStatements(subject)
  const w = randomScalar(random)
  const drawn = statements.map(() => {
    const [a, b, nonceA, nonceB] = randomScalars(random, 4) as [bigint, bigint, bigint, bigint]
    return { secrets: { s: share, a, b }, nonces: { s: w, a: nonceA, b: nonceB } }
  })

  // Neighbouring sums have the same shape, because the kernel computes two sums at once.
  const sums = drawn.flatMap(({ secrets, nonces }, i) => {
    const [Z, E] = draftEnvelope(y, statements[i]!, secrets)
    const [U, V] = draftEnvelope(y, statements[i]!, nonces)
    return [Z, U, E, V]
  })
  const texts = pointsToHex([
    ...multiplySecrets([[[GENERATOR, share]], [[GENERATOR, w]], ...sums]),
    ...statements.map(({ P }) => P),
  ])

  const challenge = deriveChallenge(subject, index, texts)
  const respond = (nonce: bigint, secret: bigint): bigint => modOrder(nonce - challenge * secret)
  const lines = drawn.map(({ secrets, nonces }, i) => {
    const [Z, , E] = texts.slice(2 + 4 * i)
    return concat(
      fromHex(`${Z}${E}`)!,
      toBigEndian(respond(nonces.a, secrets.a), SCALAR_BYTES),
      toBigEndian(respond(nonces.b, secrets.b), SCALAR_BYTES),
    )
  })
  return concatAll([encodeShareProof({ index, challenge, response: respond(w, share) }), ...lines])
}

/** Verifies a member's answer as a whole. Takes no secret, so anybody gets the same result. Never throws. */
export function verifyEnvelopes(
  subject: EnvelopeSubject,
  bytes: Uint8Array,
): Result<MemberEnvelopes, CodedError<'envelopes-invalid'>> {
  const statements = computeStatements(subject)
  const length = SHARE_PROOF_BYTES + statements.length * LINE_BYTES
  if (bytes.length !== length) return refuse('envelopes-invalid', `${bytes.length} bytes, not ${length}`)

  const proof = decodeShareProof(bytes.subarray(0, SHARE_PROOF_BYTES))
  const X = proof && computeShareKey(subject.key, proof.index)
  if (proof === undefined || X === undefined) return refuse('envelopes-invalid', 'not the answer of a member')

  const { index, challenge, response: s } = proof
  const recomputeCommitment = (sum: SecretSum, power: Point): Point =>
    linearCombination([...sum, [power, challenge]])
  const points = [X, recomputeCommitment([[GENERATOR, s]], X)]
  const lines: MemberEnvelopes['lines'][number][] = []
  for (const [i, statement] of statements.entries()) {
    const line = decodeLine(bytes.subarray(SHARE_PROOF_BYTES + i * LINE_BYTES))
    if (line === undefined)
      return refuse('envelopes-invalid', `line ${i + 1} has a point or a number outside the group`)
    const { Z, E, a, b } = line
    const [first, second] = draftEnvelope(subject.election.publicKey, statement, { s, a, b })
    points.push(Z, recomputeCommitment(first, Z), E, recomputeCommitment(second, E))
    lines.push({ Z, E })
  }

  const texts = pointsToHex([...points, ...statements.map(({ P }) => P)])
  return deriveChallenge(subject, index, texts) === challenge
    ? ok({ index, lines })
    : refuse('envelopes-invalid', `the proof of member ${index} does not verify`)
}

/**
 * Opens the verified answers of as many different members as the threshold. Returns the digits to show for
 * each question. They are sorted, so that their order does not reveal the choices.
 *
 * False lines are opened too, and their meaningless digits are dropped. Otherwise the time would reveal the
 * number of crosses to a node that sees when the device closes its connection.
 */
export function openEnvelopes(
  { election: { questions }, key }: EnvelopeSubject,
  verified: readonly MemberEnvelopes[],
  opening: Opening,
): readonly (readonly string[])[] {
  const indexes = verified.map(({ index }) => index)
  assert(new Set(indexes).size >= key.coefficients.length, 'the threshold of members has answered')
  assert(new Set(indexes).size === indexes.length, 'each member has answered once')

  const weights = indexes.map((index) => computeLagrange(indexes, index).coefficient)
  const randomness = extractChoiceRandomness(questions, opening.randomness)
  const letterLines = linesOf(questions)

  // P^k is the product of (E / Z^r)^weight over the members.
  const sums = letterLines.map(({ question, kind, value }, at): SecretSum => {
    const row = randomness[question]!
    const r = kind === 'choice' ? row[value]! : sumBigInts(row)
    return verified.flatMap(({ lines }, i) => [
      [lines[at]!.E, weights[i]!],
      [lines[at]!.Z, modOrder(-r * weights[i]!)],
    ])
  })
  const digits = hashToDigits(multiplySecrets(sums))

  const shown = questions.map((): string[] => [])
  for (const [at, line] of letterLines.entries())
    if (isShown(line, questions, opening.answers)) shown[line.question]!.push(digits[at]!)
  return shown.map((row) => row.sort())
}

/** Computes P, alpha and B of each line. A count line is about the product of its question's ciphertexts. */
function computeStatements({
  networkId,
  election,
  ballot,
}: Omit<EnvelopeSubject, 'key'>): readonly Statement[] {
  const { uuid, name, questions } = election
  const points = deriveLinePoints({ networkId, uuid, name, questions, credential: ballot.credential })
  const rows = ballot.answers.map(({ choices }) => ({
    alphas: decodeValidPoints(choices.map(({ alpha }) => alpha)),
    betas: decodeValidPoints(choices.map(({ beta }) => beta)),
  }))

  const multiply = (factors: readonly Point[]): Point => factors.reduce((sum, point) => sum.add(point))
  return linesOf(questions).map(({ question, kind, value }, i) => {
    const { alphas, betas } = rows[question]!
    const P = points[i]!
    if (kind === 'choice') return { P, alpha: alphas[value]!, B: betas[value]!.subtract(GENERATOR) }
    const B = multiply(betas).subtract(linearCombination([[GENERATOR, BigInt(value)]]))
    return { P, alpha: multiply(alphas), B }
  })
}

/** Decodes points of a valid ballot, which are known to be in the subgroup. */
function decodeValidPoints(encoded: readonly Uint8Array[]): readonly Point[] {
  const coordinates = arithmetic().coordinates(concatAll(encoded))
  assert(coordinates !== undefined, 'the points of a valid ballot are on the curve')
  return decodeCoordinates(coordinates)!
}

/** Returns g^a y^b and P^s alpha^a B^b as sums. */
function draftEnvelope(
  y: Point,
  { P, alpha, B }: Statement,
  { s, a, b }: Exponents,
): readonly [SecretSum, SecretSum] {
  return [
    [
      [GENERATOR, a],
      [y, b],
    ],
    [
      [P, s],
      [alpha, a],
      [B, b],
    ],
  ]
}

/** Hashes the challenge. `points` are X_i, A, then Z, U, E, V of each line, and then P of each line. */
function deriveChallenge(
  { networkId, election, ballot }: Omit<EnvelopeSubject, 'key'>,
  index: number,
  points: readonly string[],
): bigint {
  const about = [networkId, election.hash, ballotId(ballot)].map((bytes) => toHex(bytes)).join('|')
  return hashToScalar(`psephos/return-envelopes/1|${about}|${index}|${points.join(',')}`)
}

/** Decodes the line at the start of `bytes`; undefined unless its points are in the subgroup. */
function decodeLine(
  bytes: Uint8Array,
): (MemberEnvelopes['lines'][number] & Omit<Exponents, 's'>) | undefined {
  const [Z, E] = decodePoints(bytes.subarray(0, 2 * POINT_BYTES)) ?? []
  const a = bigEndian(bytes.subarray(2 * POINT_BYTES, LINE_BYTES - SCALAR_BYTES))
  const b = bigEndian(bytes.subarray(LINE_BYTES - SCALAR_BYTES, LINE_BYTES))
  return Z && E && a < ORDER && b < ORDER ? { Z, E, a, b } : undefined
}
