/** Elections and ballots as a hostile administrator and hostile voters would choose them. */
import * as fc from 'fast-check'
import { toBase64, toHex, utf8 } from '../../../core/base/bytes.ts'
import { GENERATOR, multiply, ORDER } from '../../../core/crypto/group.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { ballotPlan } from '../../../core/election/batch-verification/batch-plan.ts'
import { createElection, isUuid } from '../../../core/election/setup/election.ts'
import type { Ballot, Election, Question } from '../../../core/election/types.ts'
import { aBallot, aVoter, signedBy, TORSION_POINTS, withAnswer, withTorsion } from './builders.ts'
import { anAnswer, DAMAGE } from './random-ballots.ts'
import { aSpoiler } from './spoiler.ts'

const markOf = (kind: string, index: number): Uint8Array => sha256(`psephos mark of ${kind} ${index}`)

/** The place of the first alpha or beta whose mark in the batch plan is a valid uuid. */
const MARKED_PLACE = Array.from({ length: 500 }).findIndex(
  (_, place) => place >= 2 && isUuid(toHex(markOf('point', place))),
)

/** Texts that mean something to JSON, to `replace`, to the hashes of proofs or to the batch plan. */
const aText: fc.Arbitrary<string> = fc.oneof(
  fc.constantFrom('$&$`$1', '","credential":"', ',"signature":', '|,|', '\\"\\u0022', '\ufeff', '\u2028😀'),
  fc.nat(9).map((place) => toHex(markOf('point', place))),
  fc.constant(toBase64(markOf('election', 0))),
  fc.string({ unit: 'grapheme', minLength: 1 }),
)

const aUuid: fc.Arbitrary<string> = fc.oneof(
  fc.constantFrom(
    '1'.repeat(64),
    'f'.repeat(64),
    'z'.repeat(43),
    'fingerprint'.repeat(4),
    'signaturesignature',
  ),
  fc.stringMatching(/^[1-9a-f]{14,64}$/),
)

const aQuestion: fc.Arbitrary<Question> = fc
  .tuple(aText, fc.array(aText, { minLength: 1, maxLength: 3 }), fc.boolean(), fc.nat(3), fc.nat(3))
  .map(([question, answers, blank, a, b]) => {
    const [min, max] = [Math.min(a, b, answers.length), Math.min(Math.max(a, b), answers.length)]
    return { question, answers, blank, min, max }
  })

function electionOf(uuid: string, text: string, questions: readonly Question[]): Election {
  return createElection({
    uuid,
    name: text,
    description: text,
    questions,
    publicKey: multiply(GENERATOR, 77n),
  })
}

export const aHostileElection: fc.Arbitrary<Election> = fc
  .tuple(aUuid, aText, fc.array(aQuestion, { minLength: 1, maxLength: 2 }))
  .map((parts) => electionOf(...parts))

/** Returns an election whose uuid is the mark of one of its ballots' points. */
export function aMarkedElection(): Election {
  const answers = Array.from({ length: MARKED_PLACE >> 1 }, (_, index) => `Candidate ${index + 1}`)
  const question = { question: 'Who?', answers, blank: false, min: 1, max: 1 }
  return electionOf(toHex(markOf('point', MARKED_PLACE)), 'Marked', [question])
}

/** Returns valid ballots at both ends, and between them invalid ones and ballots for other elections. */
export function hostileBallots(election: Election, dice: number): readonly Ballot[] {
  const voter = aVoter(election, 'mallory')
  const answers = election.questions.map((question) => anAnswer(question, dice))
  const good = aBallot(election, voter, answers)
  const { choices, individualProofs } = good.answers[0]!
  const withFirst = (alpha: Uint8Array, beta: Uint8Array, proofs = individualProofs[0]!): Ballot => {
    const changes = {
      choices: choices.with(0, { alpha, beta }),
      individualProofs: individualProofs.with(0, proofs),
    }
    return signedBy(withAnswer(good, 0, changes), voter.secret)
  }
  const { point, other, challenge, response } = aSpoiler(election.publicKey)
  const last = choices.at(-1)!
  return [
    good,
    ...DAMAGE.map((damage) => damage(good, dice, voter)),
    // T43: bytes that are not points, and lead to Z = 0 if a kernel computes with them.
    withFirst(
      point,
      other,
      [0, 1].map(() => ({ challenge, response })),
    ),
    withFirst(withTorsion(choices[0]!.alpha, TORSION_POINTS[1 + (dice % 7)]!), choices[0]!.beta),
    // Signed over a text that has a point in place of the uuid.
    ...[last.alpha, last.beta].map((one) => {
      return { ...good, signature: signedBy({ ...good, uuid: toHex(one) }, voter.secret).signature }
    }),
    { ...good, signature: { challenge: ORDER - 1n, response: 0n } },
    { ...good, uuid: `\ufeff${election.uuid.slice(3)}` },
    signedBy({ ...good, electionHash: markOf('election', 0) }, voter.secret),
    aBallot(election, aVoter(election, 'honest'), answers),
  ]
}

/** Returns other compact encodings of a ballot's values, or of nearly the same values. */
export function otherRecords(election: Election, record: Uint8Array, dice: number): readonly Uint8Array[] {
  const { response } = ballotPlan(election).signature
  const unreduced = record.slice()
  let carry = ORDER
  for (let at = response; at < response + 32; at++) {
    carry += BigInt(record[at]!)
    unreduced[at] = Number(carry & 255n)
    carry >>= 8n
  }
  const at = dice % record.length
  return [unreduced, record.with(at, record[at]! ^ 1), record.subarray(0, at), Uint8Array.of(...record, 0)]
}

/** Returns other texts for a ballot's values, or for nearly the same values. */
export function otherTexts(text: string, dice: number): readonly Uint8Array[] {
  return [
    `\ufeff${text}`,
    `${text.slice(0, dice % text.length)} ${text.slice(dice % text.length)}`,
    text.replace('"challenge":"', '"challenge":"0'),
    text.replace(/"response":"(\d+)"/, (_, digits) => `"response":"${BigInt(digits) + ORDER}"`),
    text.replace(/(?<="election_uuid":")./, (first) => `\\u00${toHex(utf8(first))}`),
  ].map(utf8)
}
