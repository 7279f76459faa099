/**
 * Encrypts the answer to a homomorphic question, and proves that the answer is allowed (specification
 * 4.11.1).
 */
import { fromHex } from '../../base/index.ts'
import {
  multiplySecrets,
  octupled,
  type Point,
  pointsToHex,
  type Random,
  randomScalar,
} from '../../crypto/index.ts'
import { encryptionOf, sumOfSecrets } from '../ballots/elgamal.ts'
import { type BranchWitness, draftDisjunction } from '../proofs/disjunction.ts'
import { choiceCount } from '../setup/questions.ts'
import type { EncryptedAnswer, Question } from '../types.ts'
import { answerOf, answerStatements, firstCounted, statementTexts } from './proofs.ts'

/** Says why an answer is not allowed; undefined if the answer is allowed. */
export function choicesError(question: Question, answer: readonly number[]): string | undefined {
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

/**
 * Encrypts an answer. Also returns each of the answer's points divided by 8 (its "eighth"), in the order that
 * an accelerator stores them (`batch-verification/accelerator.ts`).
 */
export function encryptChoices(
  key: Point,
  question: Question,
  s0: string,
  answer: readonly number[],
  random: Random,
): { readonly answer: EncryptedAnswer; readonly eighths: readonly Point[] } {
  const choices = answer.map((plaintext) => ({ plaintext, randomness: randomScalar(random) }))
  const sum = sumOfSecrets(choices.slice(firstCounted(question)))
  const drafts = answerStatements(question).map(({ branches }) => {
    const witnesses = branches.map(({ of, value }): BranchWitness => {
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
