/** Random elections with answers, and ways to damage their ballots. */
import * as fc from 'fast-check'
import { modOrder } from '../../../core/crypto/group.ts'
import type { Ballot, Proof, Question } from '../../../core/election/types.ts'
import { signedBy, type TestVoter, withAnswer } from './builders.ts'

const aRandomQuestion: fc.Arbitrary<Question> = fc
  .record({
    count: fc.integer({ min: 1, max: 10 }),
    blank: fc.boolean(),
    bounds: fc.tuple(fc.nat(), fc.nat()),
  })
  .map(({ count, blank, bounds }) => {
    const [a, b] = bounds.map((bound) => bound % (count + 1)) as [number, number]
    const answers = Array.from({ length: count }, (_, index) => `answer ${index}`)
    return { question: 'Which?', answers, blank, min: Math.min(a, b), max: Math.max(a, b) }
  })

/** Returns an answer to the question: blank, or a random choice of an allowed size. */
export function anAnswer({ answers, blank, min, max }: Question, dice: number): readonly number[] {
  if (blank && dice % 4 === 0) return [1, ...answers.map(() => 0)]
  const size = min + (dice % (max - min + 1))
  const chosen = answers.map((_, index) => ((index + dice) % answers.length < size ? 1 : 0))
  return blank ? [0, ...chosen] : chosen
}

/** Changes numbers in one proof: of a choice, of all choices, or of the blank vote. */
function withChangedProof(ballot: Ballot, dice: number): Ballot {
  const at = dice % ballot.answers.length
  const { individualProofs, overallProof, blankProof } = ballot.answers[at]!
  const change = (proofs: readonly Proof[]): readonly Proof[] =>
    proofs.map((proof, index) =>
      index !== dice % proofs.length
        ? proof
        : dice % 2 === 0
          ? { ...proof, challenge: modOrder(proof.challenge + 1n) }
          : { ...proof, response: modOrder(proof.response + BigInt(dice) + 1n) },
    )
  if (dice % 3 === 0) return withAnswer(ballot, at, { overallProof: change(overallProof) })
  if (dice % 3 === 1 && blankProof !== undefined)
    return withAnswer(ballot, at, { blankProof: change(blankProof) })
  const choice = dice % individualProofs.length
  const changed = individualProofs.map((proofs, index) => (index === choice ? change(proofs) : proofs))
  return withAnswer(ballot, at, { individualProofs: changed })
}

function withChangedCiphertext(ballot: Ballot, dice: number): Ballot {
  const at = dice % ballot.answers.length
  const { choices } = ballot.answers[at]!
  const choice = dice % choices.length
  const { alpha, beta } = choices[choice]!
  const changed = dice % 2 === 0 ? { alpha: beta, beta: alpha } : { alpha, beta: alpha }
  return withAnswer(ballot, at, { choices: choices.map((old, index) => (index === choice ? changed : old)) })
}

/** Ways to damage a ballot. */
export const DAMAGE: readonly ((ballot: Ballot, dice: number, voter: TestVoter) => Ballot)[] = [
  (ballot, dice) => withChangedProof(ballot, dice),
  (ballot, dice, { secret }) => signedBy(withChangedProof(ballot, dice), secret),
  (ballot, dice) => withChangedCiphertext(ballot, dice),
  (ballot, dice, { secret }) => signedBy(withChangedCiphertext(ballot, dice), secret),
  (ballot, dice) => ({
    ...ballot,
    signature: { ...ballot.signature, response: modOrder(ballot.signature.response + BigInt(dice) + 1n) },
  }),
  (ballot, dice) => ({
    ...ballot,
    credential: ballot.answers[dice % ballot.answers.length]!.choices[0]!.alpha,
  }),
  (ballot, _dice, { secret }) => signedBy({ ...ballot, answers: [...ballot.answers].reverse() }, secret),
  (ballot) => ({ ...ballot, uuid: `${ballot.uuid}x` }),
]

/** Random questions, and a number that determines everything else. */
export const aCase: fc.Arbitrary<{ readonly questions: readonly Question[]; readonly dice: number }> =
  fc.record({
    questions: fc.array(aRandomQuestion, { minLength: 1, maxLength: 2 }),
    dice: fc.nat(),
  })
