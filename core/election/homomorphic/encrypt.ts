/**
 * Encrypts the answer to a homomorphic question, and proves that the answer is allowed (specification
 * 4.11.1).
 */

import { sumOf } from '../../base/collections.ts'
import { octupled } from '../../crypto/eighths.ts'
import { type Point, pointsToHex } from '../../crypto/group.ts'
import { type Random, randomScalar } from '../../crypto/random.ts'
import { multiplySecrets } from '../../crypto/secrets.ts'
import { addSecrets, draftCiphertext, encodeCiphertextText, formatProduct } from '../ballots/elgamal.ts'
import { draftDisjunction } from '../proofs/disjunction.ts'
import { choiceCount } from '../setup/questions.ts'
import type { EncryptedAnswer, Question } from '../types.ts'
import { assembleAnswer, buildProofPrefixes, firstCounted, listAnswerStatements } from './proofs.ts'

/** Says why an answer is not allowed; undefined if the answer is allowed. */
export function findChoicesError(question: Question, answer: readonly number[]): string | undefined {
  const choices = choiceCount(question)
  if (answer.length !== choices)
    return `${answer.length} numbers for ${choices} choices${question.blank ? ', blank first' : ''}`
  if (!answer.every((value) => value === 0 || value === 1)) return 'every choice is 0 or 1'

  const chosen = sumOf(answer.slice(firstCounted(question)))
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
  y: Point,
  question: Question,
  s0: string,
  answer: readonly number[],
  random: Random,
): { readonly answer: EncryptedAnswer; readonly eighths: readonly Point[] } {
  const secrets = answer.map((m) => ({ m, r: randomScalar(random) }))
  // The specification calls these sums R and M, or r_Sigma and m_Sigma if blank votes are allowed.
  const sum = addSecrets(secrets.slice(firstCounted(question)))
  const drafts = listAnswerStatements(question).map(({ branches }) =>
    draftDisjunction(
      y,
      branches.map(({ of, value }) => ({ ...(of === 'sum' ? sum : secrets[of]!), value })),
      random,
    ),
  )

  // The points are alpha and beta of each choice, and then A and B of each branch of each proof.
  const encryptions = secrets.flatMap((secret) => draftCiphertext(y, secret))
  const eighths = multiplySecrets([...encryptions, ...drafts.flatMap((draft) => draft.eighths)])
  const points = eighths.map(octupled)
  const texts = [...pointsToHex(points)]

  const ciphertexts = secrets.map(() => texts.splice(0, 2).join(','))
  const counted = [...secrets.keys()].slice(firstCounted(question))
  const prefixes = buildProofPrefixes(question, s0, ciphertexts, () => formatProduct(points, counted))
  const proofs = drafts.map((draft, i) =>
    draft.complete(prefixes[i]! + texts.splice(0, draft.eighths.length).join(',')),
  )

  return { answer: assembleAnswer(ciphertexts.map(encodeCiphertextText), proofs), eighths }
}
