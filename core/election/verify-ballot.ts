/**
 * Verifies ballots (specification 4.11 to 4.17), except for the checks that need the roll.
 *
 * Cheap checks come first (T10): election and shape, then credential and signature, which only the owner of a
 * credential can make, and last the ciphertexts and their proofs. Each point must be canonical, on the curve
 * and in the subgroup before any result that depends on it is used (T05, T06). Many ballots are verified
 * together, because they share arithmetic. Each gets the same verdict as it would alone.
 */
import { ok, type Result, toHex } from '../base/index.ts'
import {
  type Arithmetic,
  arithmetic,
  type CiphertextCommitments,
  type CiphertextGroup,
  GOOD_POINT,
  hashToScalar,
  MALFORMED_POINT,
  modOrder,
  POINT_BYTES,
  type Point,
  type PointVerdict,
} from '../crypto/index.ts'
import {
  answerStatements,
  ballotText,
  firstCounted,
  proofsOfAnswer,
  statementTexts,
} from './answer-proofs.ts'
import { signatureText } from './ballot-json.ts'
import { checkShape, refuseBallot } from './ballot-shape.ts'
import type {
  Ballot,
  BallotRefusal,
  BallotRefusalCode,
  Election,
  EncryptedAnswer,
  Place,
  Proof,
  Question,
} from './types.ts'

type Verdict = Result<void, BallotRefusal>
const GOOD: Verdict = ok(undefined)

/** Verifies a ballot except for the roll: election, shape, points, every proof, signature. */
export function verifyBallot(election: Election, ballot: Ballot): Verdict {
  return verifyBallots(election, [ballot])[0]!
}

/**
 * Verifies many ballots and returns the verdicts in their order. Tests and benchmarks can choose another
 * arithmetic than the fastest one.
 */
export function verifyBallots(
  election: Election,
  ballots: readonly Ballot[],
  by: Arithmetic = arithmetic(),
): readonly Verdict[] {
  return faults(election, ballots, false, by).map(([first]) =>
    first === undefined ? GOOD : { ok: false, error: first },
  )
}

/**
 * Every fault of a ballot with its place. If the ballot is for another election or has another shape, that is
 * the only fault.
 */
export function ballotFaults(election: Election, ballot: Ballot): readonly BallotRefusal[] {
  return faults(election, [ballot], true, arithmetic())[0]!
}

/**
 * The faults of each ballot: all of them if `isEveryFault`, otherwise only those of the first kind of check
 * that fails.
 */
function faults(
  election: Election,
  ballots: readonly Ballot[],
  isEveryFault: boolean,
  by: Arithmetic,
): readonly (readonly BallotRefusal[])[] {
  const found: BallotRefusal[][] = ballots.map((ballot) => {
    const shape = checkShape(election, ballot)
    return shape.ok ? [] : [shape.error]
  })
  const formed = ballots.flatMap((ballot, index) => (found[index]!.length === 0 ? [{ ballot, index }] : []))
  const signatures = signatureFaults(
    formed.map(({ ballot }) => signedPart(ballot, signatureText(ballot))),
    by,
  )
  for (const [i, { index }] of formed.entries()) found[index]!.push(...signatures[i]!)
  const rest = isEveryFault ? formed : formed.filter(({ index }) => found[index]!.length === 0)
  const answers = rest.flatMap(({ ballot, index }) => {
    const s0 = ballotText(election.fingerprint, toHex(ballot.credential))
    return ballot.answers.map((answer, question) => {
      return { index, s0, answer, question: election.questions[question]!, place: { question } }
    })
  })
  for (const [i, some] of faultsOfAnswers(election.publicKey, answers, by).entries())
    found[answers[i]!.index]!.push(...some)
  return found
}

/** The faults of each answer to a homomorphic question. */
export function faultsOfAnswers(
  key: Point,
  answers: readonly StatedAnswer[],
  by: Arithmetic,
): readonly (readonly BallotRefusal[])[] {
  const groups = answers.map(({ question, answer }) => ciphertextGroup(question, answer))
  const commitments = by.ciphertextCommitments(key, groups)
  return answers.map((stated, i) => answerFaults(stated, commitments[i]!))
}

/** What a voter signed. `text` comes before the commitment in the hash. */
export interface SignedText extends Pick<Ballot, 'credential' | 'signature'> {
  readonly text: string
}

/** Names the properties, because a copy of an `EncodedBallot` would lack them. */
export function signedPart({ credential, signature }: Omit<SignedText, 'text'>, text: string): SignedText {
  return { credential, signature, text }
}

/** Checks the signatures (4.16): A = g^response credential^challenge, and challenge = H("sig|hash|A"). */
export function signatureFaults(
  ballots: readonly SignedText[],
  by: Arithmetic,
): readonly (readonly BallotRefusal[])[] {
  const place: Place = { proof: 'signature' }
  const commitments = by.schnorrCommitments(
    ballots.map(({ credential, signature }) => ({ point: credential, ...signature })),
  )
  return ballots.map((ballot, index) => {
    const { verdict, commitment } = commitments[index]!
    if (verdict !== GOOD_POINT)
      return [refuseBallot(pointCode(verdict), 'the credential is no valid point', place).error]
    return hashToScalar(ballot.text + toHex(commitment)) === ballot.signature.challenge
      ? []
      : [refuseBallot('bad-signature', 'the signature does not verify', place).error]
  })
}

/** Builds an answer's ciphertexts, their sum, and the equations of its proofs in order. */
export function ciphertextGroup(question: Question, answer: EncryptedAnswer): CiphertextGroup {
  const { choices } = answer
  const proofs = proofsOfAnswer(answer)
  const equations = answerStatements(question).flatMap(({ branches }, index) =>
    branches.map(({ of, value }, branch) => {
      return { of: of === 'sum' ? choices.length : of, value, ...proofs[index]![branch]! }
    }),
  )
  return { ciphertexts: choices, sums: [[firstCounted(question), choices.length]], equations }
}

const UNPROVED = {
  individual: 'does not prove that the choice is 0 or 1',
  overall: 'does not prove that the number of choices is allowed',
  blank: 'does not prove that a blank vote has no other choice',
} as const

/** An answer to a homomorphic question. `s0` is the text to which its proofs are bound. */
export interface StatedAnswer {
  readonly question: Question
  readonly s0: string
  readonly answer: EncryptedAnswer
  readonly place: Place
}

function answerFaults(
  { question, s0, answer, place }: StatedAnswer,
  { verdicts, sums, commitments }: CiphertextCommitments,
): readonly BallotRefusal[] {
  const points = verdicts.flatMap((verdict, index) => {
    if (verdict === GOOD_POINT) return []
    const where = { ...place, choice: Math.floor(index / 2) }
    return [
      refuseBallot(pointCode(verdict), `${index % 2 === 0 ? 'alpha' : 'beta'} is no valid point`, where)
        .error,
    ]
  })
  // If a ciphertext is invalid, no proof of the answer can be checked.
  if (points.length > 0) return points
  const ciphertexts = answer.choices.map(({ alpha, beta }) => `${toHex(alpha)},${toHex(beta)}`)
  const texts = statementTexts(question, s0, ciphertexts, () => pointsText(sums))
  const proofs = proofsOfAnswer(answer)
  let from = 0
  return answerStatements(question).flatMap(({ branches, ...of }, index) => {
    const part = commitments.subarray(from, from + 2 * POINT_BYTES * branches.length)
    from += part.length
    return isChallenge(texts[index]!, part, proofs[index]!)
      ? []
      : [refuseBallot(`${of.proof}-proof`, UNPROVED[of.proof], { ...place, ...of }).error]
  })
}

export function pointCode(verdict: PointVerdict): BallotRefusalCode {
  return verdict === MALFORMED_POINT ? 'point-malformed' : 'point-outside-subgroup'
}

/**
 * Whether the challenges add up to the hash of the text and the commitments. `commitments` are encoded
 * points, one after the other.
 */
export function isChallenge(text: string, commitments: Uint8Array, proofs: readonly Proof[]): boolean {
  let challenges = 0n
  for (const { challenge } of proofs) challenges += challenge
  return hashToScalar(text + pointsText(commitments)) === modOrder(challenges)
}

/** Writes `A0,B0,A1,B1,...` for encoded points, one after the other. There must be at least one. */
export function pointsText(encoded: Uint8Array): string {
  let text = toHex(encoded.subarray(0, POINT_BYTES))
  for (let at = POINT_BYTES; at < encoded.length; at += POINT_BYTES)
    text += `,${toHex(encoded.subarray(at, at + POINT_BYTES))}`
  return text
}
